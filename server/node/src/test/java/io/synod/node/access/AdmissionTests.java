package io.synod.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.Logged;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who counts as a caller, for how long, and what is noted of those who are refused. */
class AdmissionTests {

    private static final String READER = "r".repeat(HttpToken.CHARS_MIN);
    private static final String OPERATOR = "o".repeat(HttpToken.CHARS_MAX);

    /** A clock that began at 0 would hide a wrong sign. */
    private final AtomicLong nanos = new AtomicLong(TimeUnit.DAYS.toNanos(1));

    private void later(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private static String entry(String name, HttpRole role, String token) {
        return new HttpToken(name, role, HttpToken.hashOf(token)).entry();
    }

    @Test
    void whoeverFailsTooOftenIsLookedAtOnceASecondAndNobodyElseIs() {
        FailedTries tries = new FailedTries();
        for (int i = 0; i < FailedTries.BURST; i++) {
            assertThat(tries.mayTry("10.0.0.1", nanos.get())).isTrue();
            tries.failed("10.0.0.1", nanos.get());
        }
        assertThat(tries.mayTry("10.0.0.1", nanos.get())).isFalse();
        assertThat(tries.mayTry("10.0.0.2", nanos.get())).isTrue();
        later(1_000);
        assertThat(tries.mayTry("10.0.0.1", nanos.get())).isTrue();
        tries.failed("10.0.0.1", nanos.get());
        assertThat(tries.mayTry("10.0.0.1", nanos.get())).isFalse();
        later(60_000);
        assertThat(tries.mayTry("10.0.0.1", nanos.get())).isTrue();
    }

    @Test
    void theAddressesOfOneIpv6NetworkAreOneSource() {
        FailedTries tries = new FailedTries();
        for (int i = 0; i < FailedTries.BURST; i++) {
            tries.failed("2001:db8:0:1::" + Integer.toHexString(i), nanos.get());
        }
        assertThat(tries.size()).isEqualTo(1);
        assertThat(tries.mayTry("2001:db8:0:1::ffff%eth0", nanos.get())).isFalse();
        assertThat(tries.mayTry("2001:db8:0:2::1", nanos.get())).isTrue();
    }

    @Test
    void l2TheTableOfSourcesIsBounded() {
        FailedTries tries = new FailedTries();
        for (int i = 0; i < 3 * FailedTries.SOURCES_MAX; i++) {
            tries.failed("10." + (i >> 16) + "." + (i >> 8 & 255) + "." + (i & 255), nanos.get());
        }
        assertThat(tries.size()).isEqualTo(FailedTries.SOURCES_MAX);
    }

    @Test
    void aTicketIsGoodOnceAndForAShortTime() {
        Tickets tickets = new Tickets(nanos::get);
        Caller reader = new Caller("app", HttpRole.READER);
        String ticket = tickets.give(reader);
        assertThat(tickets.redeem(ticket)).isEqualTo(reader);
        assertThat(tickets.redeem(ticket)).isNull();
        String old = tickets.give(reader);
        later(TimeUnit.SECONDS.toMillis(Tickets.SECONDS));
        assertThat(tickets.redeem(old)).isNull();
        assertThat(tickets.redeem("")).isNull();
    }

    @Test
    void l2WhoTakesTicketsAndUsesNoneLosesHisOldestAndNobodyElseHis() {
        Tickets tickets = new Tickets(nanos::get);
        Caller other = new Caller("other", HttpRole.READER);
        String others = tickets.give(other);
        List<String> own = new ArrayList<>();
        for (int i = 0; i <= Tickets.EACH_MAX; i++) {
            own.add(tickets.give(new Caller("app", HttpRole.READER)));
        }
        assertThat(new TreeSet<>(own)).hasSize(Tickets.EACH_MAX + 1);
        assertThat(tickets.redeem(own.get(0))).isNull();
        assertThat(tickets.redeem(own.get(1))).isNotNull();
        assertThat(tickets.redeem(others)).isEqualTo(other);
    }

    @Test
    void l2RefusedCallsAreWrittenAFewASecondAndTheNextLineSaysHowManyWereNot() {
        AuditTrail log = new AuditTrail(nanos::get);
        AuditTrail.Request request = new AuditTrail.Request(null, "127.0.0.1", "POST", "/api/values");
        try (Logged logged = new Logged(AuditTrail.NAME)) {
            for (int i = 0; i < AuditTrail.REFUSED_MAX + 7; i++) {
                log.refused(request, 401, "two\nlines");
            }
            assertThat(logged.lines()).hasSize(AuditTrail.REFUSED_MAX);
            later(1_000);
            log.refused(request, 401, "two\nlines");
            assertThat(logged.lines().getLast()).isEqualTo("event=refused who=anonymous role=none from=127.0.0.1"
                    + " method=POST path=/api/values status=401 unlogged=7 reason=\"two?lines\"");
        }
    }

    @Test
    void theFileOfTokensIsReadAgainAndAWrongOneChangesNothing(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("tokens"), entry("app", HttpRole.READER, READER));
        TokenRegistry registry = new TokenRegistry(
                PropertyValues.of(Map.of("paxos.security.tokens-file", file.toString())),
                nanos::get);
        assertThat(registry.find(READER)).isEqualTo(new Caller("app", HttpRole.READER));
        assertThat(registry.find(OPERATOR)).isNull();
        try (Logged logged = new Logged(TokenRegistry.class.getName())) {
            Files.writeString(file, entry("ops", HttpRole.OPERATOR, OPERATOR));
            assertThat(registry.find(READER)).as("looked at once a second").isNotNull();
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertThat(registry.find(READER)).isNull();
            assertThat(registry.find(OPERATOR)).isEqualTo(new Caller("ops", HttpRole.OPERATOR));
            for (String wrong : List.of("ops:king:x", "")) {
                Files.writeString(file, wrong);
                nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
                assertThat(registry.find(OPERATOR)).isNotNull();
            }
            Files.delete(file);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertThat(registry.find(OPERATOR)).isNotNull();
            assertThat(String.join("\n", logged.lines())).contains("Tokens were read again: [ops]",
                    "The previous tokens stay in force: paxos.security.tokens-file (line 1) is 'ops:...'",
                    "it holds no token", "it cannot be read");
        }
    }

    @Test
    void aCallerIsValidOnlyWhileItsEntryIsUnchanged(@TempDir Path folder) throws IOException {
        String entry = entry("app", HttpRole.READER, READER);
        Path file = Files.writeString(folder.resolve("tokens"), entry);
        Caller caller = Objects.requireNonNull(
                new TokenRegistry(PropertyValues.of(Map.of("paxos.security.tokens-file", file.toString())), nanos::get)
                        .find(READER));
        assertThat(caller.isValid()).isTrue();

        Files.writeString(file, entry + " read:stream:a");
        later(1_000);

        assertThat(caller.isValid()).isFalse();
    }

    @Test
    void callersHaveTheSameRightsOnlyWithTheSameRoleAndGrant() {
        Caller app = new Caller("app", HttpRole.READER);
        Caller other = new Caller("other", HttpRole.READER);
        Grant limited = Grant.parse(List.of("read:stream:a"));

        assertThat(app).isNotEqualTo(other);
        assertThat(app.hasRightsOf(other)).isTrue();
        assertThat(app.hasRightsOf(new Caller("app", HttpRole.OPERATOR))).isFalse();
        assertThat(app.hasRightsOf(new Caller("app", HttpRole.READER, limited, () -> true))).isFalse();
    }

    @Test
    void onlyAnOpenConnectionWhoseTokenHasEndedIsEndedAndThenAborted() {
        List<String> calls = new CopyOnWriteArrayList<>();
        AtomicBoolean isValid = new AtomicBoolean(true);
        Caller lasting = new Caller("app", HttpRole.READER);
        Caller ending = lasting.validWhile(isValid::get);
        TokenWatch.start(ending, () -> calls.add("closed"), () -> calls.add("closed")).close();

        try (var _ = TokenWatch.start(lasting, () -> calls.add("valid"), () -> calls.add("valid"));
                var _ = TokenWatch.start(ending, () -> calls.add("end"), () -> calls.add("abort"))) {
            isValid.set(false);
            await().until(() -> calls.size() >= 2);
        }

        assertThat(calls).containsExactly("end", "abort");
    }

    @Test
    void aConnectionIsWatchedAfterATimeWithoutAny() throws NoSuchFieldException {
        Caller withdrawn = new Caller("app", HttpRole.READER).validWhile(() -> false);
        TokenWatch.start(withdrawn, () -> {}, () -> {}).close();
        // The shared task ends at its next look, and only this field shows that.
        Field isRunning = TokenWatch.class.getDeclaredField("isRunning");
        isRunning.setAccessible(true);
        await().until(() -> !isRunning.getBoolean(null));

        AtomicBoolean isEnded = new AtomicBoolean();
        try (var _ = TokenWatch.start(withdrawn, () -> isEnded.set(true), () -> {})) {
            await().untilTrue(isEnded);
        }
    }

    @ParameterizedTest
    @CsvSource({"learner-0,true", "app.LOCALHOST,true", "127.0.0.1,true", "[::1],true", "site.example,false",
            "localhost.example,false", "127.0.0.1.example,false"})
    void aNameThatAForeignSiteCanHaveIsToldApart(String host, boolean isNobodyElses) {
        assertThat(HostNames.isNobodyElses(host)).isEqualTo(isNobodyElses);
    }

    @Test
    void theAuditTrailQuotesOnlyWhyATokenWasRefused() {
        AuditTrail trail = new AuditTrail(nanos::get);
        AuditTrail.Request anonymous = new AuditTrail.Request(null, "127.0.0.1", "GET", "/");
        AuditTrail.Request known = new AuditTrail.Request(new Caller("app", HttpRole.READER), "127.0.0.1", "GET", "/");
        try (Logged logged = new Logged(AuditTrail.NAME)) {
            trail.refused(anonymous, new ProblemException(401, ProblemType.WRONG_TOKEN, "it has expired"));
            trail.refused(known, new ProblemException(403, ProblemType.ROLE_TOO_SMALL, "the stream 'secret'"));

            assertThat(logged.text()).contains("it has expired", "who=app role=reader").doesNotContain("secret");
        }
    }
}
