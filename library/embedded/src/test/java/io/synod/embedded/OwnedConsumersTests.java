package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.ConsumerClaim;
import io.synod.DeniedException;
import io.synod.LogConsumer;
import io.synod.LogGoneException;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Owners and standbys on each way to a cluster, at three members on real sockets. */
@Tag("long")
@Timeout(60)
class OwnedConsumersTests {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final AtomicInteger NAMES = new AtomicInteger();

    enum Way {
        UDP, URL, EMBEDDED
    }

    @TempDir
    static Path directory;

    private static Members members;

    /** Names both the consumer and its stream. */
    private final String name = "shop-" + NAMES.incrementAndGet();
    private final List<AutoCloseable> open = new ArrayList<>();

    /** One instance of an application. */
    private final class Instance {

        final List<String> values = new CopyOnWriteArrayList<>();
        final FutureTask<Boolean> run;
        final Thread thread;
        final LogConsumer<String> consumer;

        Instance(LogConsumer<String> consumer) {
            this(consumer, () -> {});
        }

        Instance(LogConsumer<String> consumer, Runnable handler) {
            this.consumer = consumer;
            open.add(consumer);
            run = new FutureTask<>(() -> consumer.forEach(entry -> {
                values.add(entry.value());
                handler.run();
            }), true);
            thread = Thread.ofPlatform().daemon().start(run);
        }

        void awaitValues(Duration time, String... expected) {
            await().pollInterval(Duration.ofMillis(10)).atMost(time)
                    .untilAsserted(() -> assertThat(values).as("%s", run).containsExactly(expected));
        }

        void awaitFailure(Class<? extends SynodException> type, String text) {
            assertThatThrownBy(run::get).hasCauseInstanceOf(type).hasMessageContaining(text);
        }
    }

    private static String token(String holder) {
        return holder + "-".repeat(HttpToken.CHARS_MIN);
    }

    private static String entry(String holder, HttpRole role, Grant grant) throws IOException {
        Files.writeString(directory.resolve(holder), token(holder));
        return new HttpToken(holder, role, HttpToken.hashOf(token(holder)), grant).entry();
    }

    @BeforeAll
    static void start() throws IOException {
        Path tokens = Files.write(directory.resolve("tokens"), List.of(entry("all", HttpRole.SUBMITTER, Grant.ALL),
                entry("reader", HttpRole.READER, Grant.ALL), entry("shop", HttpRole.SUBMITTER,
                        Grant.parse(List.of("read:stream:shop-", "write:consumer:shop-", "read:consumer:bank")))));
        members = new Members(directory, 3);
        members.startAll(member -> member.tokensFile(tokens).tokenFile(directory.resolve("all")));
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : open.reversed()) {
            one.close();
        }
    }

    private <C extends AutoCloseable> C kept(@Nullable C closeable) {
        open.add(Objects.requireNonNull(closeable));
        return closeable;
    }

    private Synod byUdp(String holder) {
        return kept(Synod.connect(Map.of("paxos.cluster.replicas", members.addresses(), "synod.token-file",
                directory.resolve(holder).toString())));
    }

    /** The token is limited to the names of the shop. */
    private Synod byUrl(String address) {
        return kept(Synod.connect("synod://" + token("shop") + "@" + address));
    }

    private Synod connect(Way way) {
        return switch (way) {
            case UDP -> byUdp("all");
            case URL -> byUrl("127.0.0.1:" + members.httpPort(1));
            case EMBEDDED -> members.synod(2);
        };
    }

    private LogConsumer<String> consumer(Synod synod) {
        return synod.log(Codec.TEXT).consumer(name).streams(name);
    }

    private Position append(String value) {
        return members.synod(0).log(Codec.TEXT).append(Append.of(value).to(name)).join();
    }

    private static String place(Position position) {
        return position.instance() + ":" + position.index();
    }

    private String state() throws IOException, InterruptedException {
        return members.call(0, "/api/consumers/state?name=" + name, null, "Authorization", "Bearer " + token("all"))
                .body();
    }

    private void operate(String verb, Position value) throws IOException, InterruptedException {
        HttpResponse<String> answer = members.call(0, "/api/consumers/" + verb,
                JsonObject.write(Map.of("name", name, "position", place(value))), "Authorization",
                "Bearer " + token("all"), "Content-Type", "application/json");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"UDP,close", "URL,close", "EMBEDDED,close", "UDP,interrupt", "URL,interrupt", "EMBEDDED,interrupt",
            "UDP,disconnect", "URL,disconnect"})
    void aStandbyGetsNothingAndTakesOverWithinASecondOfAnOrderlyStop(Way way, String how) throws Exception {
        append("a");
        Synod synod = connect(way);
        Instance first = new Instance(consumer(synod));
        first.awaitValues(SOON, "a");
        long epoch = first.consumer.epoch();
        Instance second = new Instance(consumer(connect(way)));
        append("b");
        first.awaitValues(SOON, "a", "b");
        await().during(Duration.ofMillis(300)).until(second.values::isEmpty);

        long stoppedNanos = System.nanoTime();
        switch (how) {
            case "close" -> first.consumer.close();
            case "interrupt" -> first.thread.interrupt();
            default -> synod.close();
        }
        first.thread.join();
        append("c");
        second.awaitValues(SOON, "c");

        assertThat(Duration.ofNanos(System.nanoTime() - stoppedNanos)).isLessThan(SECOND);
        assertThat(second.consumer.epoch()).isGreaterThan(epoch);
        if (how.equals("disconnect")) {
            first.awaitFailure(RefusedException.class, "closed");
        } else {
            assertThat(first.run.get()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aResetOrADeletionEndsTheRunBeforeItGetsANewerValue(Way way) {
        Position a = append("a");
        Synod synod = connect(way);
        Instance first = new Instance(consumer(synod));
        first.awaitValues(SOON, "a");
        consumer(synod).resetToEarliest();
        append("b");
        first.awaitFailure(ConflictException.class, "after a reset");
        assertThat(first.values).containsExactly("a");

        consumer(synod).reset(a.next());
        Instance second = new Instance(consumer(synod));
        second.awaitValues(SOON, "b");
        consumer(synod).delete();
        append("c");
        second.awaitFailure(ConflictException.class, "was deleted");
        consumer(synod).delete();

        assertThatThrownBy(() -> consumer(synod).reset(new Position(a.log(), 1_000_000, 0)))
                .isInstanceOf(SynodException.class).hasMessageContaining("beyond the end");
        assertThatThrownBy(() -> consumer(synod).reset(new Position("0000000000000001", 2, 0)))
                .isInstanceOf(LogGoneException.class);
        assertThat(consumer(synod).position()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aMoveBackwardsResetsAConsumerWhoseOwnerClaimsAgainAtOnce(Way way) throws Exception {
        Position a = append("a");
        Synod script = connect(way);
        LogConsumer<String> consumer = consumer(connect(Way.EMBEDDED));
        for (int round = 0; round < 10; round++) {
            ConsumerClaim<String> former = kept(consumer.claim());
            former.move(a.next());
            CompletableFuture<Position> moved =
                    script.log(Codec.TEXT).append(Append.<String>empty().moving(name, a.next(), a));
            assertThatThrownBy(() -> former.follow(a.next()).poll(SOON)).isInstanceOf(ConflictException.class);
            former.close();
            ConsumerClaim<String> next = kept(consumer.claim());

            assertThat(moved).succeedsWithin(SOON);
            assertThat(consumer.position()).isEqualTo(a);
            next.close();
        }
    }

    @Test
    void aQuestionAboutAMoveBackwardsFindsNoConflictWithANewOwner() throws Exception {
        Position a = append("a");
        kept(consumer(connect(Way.EMBEDDED)).claim()).move(a);
        LogPosition at = new LogPosition(a.instance(), a.index());
        ServiceCalls calls = new ServiceCalls(directory.resolve("all"), null);
        open.add(calls::closeClient);
        HttpStreamCalls learner = new HttpStreamCalls(calls, new PeerAddress("127.0.0.1", members.httpPort(0)));

        for (LogPosition target : List.of(LogPosition.atStartOf(1), LogPosition.NOWHERE)) {
            AppendFindings findings = learner.check(LogId.parse(a.log()),
                    new AtomicAppend(false, List.of(), List.of(new AtomicAppend.Move(name, at, target)), List.of()));
            assertThat(findings.consumers()).containsExactly(at);
            assertThat(findings.fences()).containsExactly(0L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aValueThatCannotBeDecodedIsNamedAndCanBeSkipped(Way way) throws Exception {
        Position bad = append("many");
        append("3");
        LogConsumer<Integer> numbers = connect(way).log(new Codec<Integer>() {
            @Override
            public byte[] encode(Integer value) {
                return Codec.TEXT.encode(value.toString());
            }

            @Override
            public Integer decode(byte[] bytes) {
                return Integer.valueOf(Codec.TEXT.decode(bytes));
            }
        }).consumer(name).streams(name);

        assertThatThrownBy(() -> numbers.forEach(_ -> {})).isInstanceOf(NumberFormatException.class)
                .hasStackTraceContaining(bad + " of the stream '" + name + "'");
        assertThat(state()).contains("NumberFormatException", "\"stream\":\"" + name);
        // A learner fetches the message from the other learners in the background.
        await().until(() -> state().contains("For input string"));
        operate("skip", bad);
        numbers.forEach(entry -> {
            assertThat(entry.value()).isEqualTo(3);
            numbers.close();
        });
    }

    @Test
    void aHungHandlerShowsAndItsRunGoesOnAfterASkip() throws Exception {
        Position a = append("a");
        CompletableFuture<Boolean> returns = new CompletableFuture<>();
        Instance hung = new Instance(consumer(connect(Way.URL)).hungAfter(Duration.ofMillis(50)), returns::join);
        await().until(() -> state().contains("\"hung\":true"));
        long epoch = hung.consumer.epoch();
        operate("skip", a);
        append("b");
        returns.complete(true);

        hung.awaitValues(SOON, "a", "b");
        assertThat(hung.consumer.epoch()).isGreaterThan(epoch);
    }

    @ParameterizedTest
    @EnumSource
    void aClaimParksAndMovesUntilItIsLost(Way way) throws Exception {
        Position a = append("a");
        LogConsumer<String> consumer = consumer(connect(way)).lease(SECOND);
        ConsumerClaim<String> claim = kept(consumer.claim());
        StreamEntry<String> entry = Objects.requireNonNull(claim.follow(null).pollEntry(SOON));
        claim.park(entry, new IllegalStateException("half a pair: \ud83d\n"), 3);
        claim.move(a.next());
        assertThat(claim.isPassed(a)).isTrue();
        assertThat(claim.parkedCount()).isOne();
        assertThat(claim.due()).isEmpty();
        operate("retry", a);
        await().until(() -> claim.due().equals(List.of(a)));
        claim.unpark(a);
        assertThat(claim.due()).isEmpty();
        assertThat(state()).contains("\"parked\":[]", claim.owner());
        claim.move(null);
        assertThat(consumer.position()).isNull();
        claim.move(a);
        Append<String> forwards = Append.<String>empty().moving(name, a, new Position(a.log(), a.instance() + 1, 0));
        assertThatThrownBy(members.synod(0).log(Codec.TEXT).append(forwards)::join)
                .hasCauseInstanceOf(ConflictException.class).hasMessageContaining("has an owner");
        assertThatThrownBy(members.synod(0).log(Codec.TEXT).append(Append.of("result").moving(name, a, a.next()))::join)
                .hasCauseInstanceOf(ConflictException.class).hasMessageContaining("has an owner");

        consumer.reset(a.next());
        assertThatThrownBy(() -> claim.follow(a).poll(SOON)).isInstanceOf(ConflictException.class)
                .hasMessageContaining("epoch " + claim.epoch());
        assertThatThrownBy(() -> claim.move(a)).isInstanceOf(ConflictException.class);
        assertThat(claim.awaitHeld()).isFalse();
        claim.close();
        ConsumerClaim<String> next = kept(consumer.claim());
        assertThat(next.generation()).isNotEqualTo(claim.generation());
        assertThat(next.origin()).isEqualTo(a.next());
    }

    @Test
    void aSilentLearnerDoesNotCostTheLeaseAndAnOwnerThatIsCutOffLosesIt() throws Exception {
        append("a");
        Balancer balancer = kept(new Balancer(members, 3));
        ConsumerClaim<String> claim = kept(consumer(byUrl(balancer.address())).lease(Duration.ofSeconds(3)).claim());
        Instance standby = new Instance(consumer(connect(Way.EMBEDDED)));
        balancer.dropAnswers();
        await().during(Duration.ofMillis(3_500)).atMost(Duration.ofSeconds(5)).until(claim::isHeld);
        assertThat(standby.values).isEmpty();

        balancer.close();
        standby.awaitValues(SOON, "a");
        assertThat(claim.isHeld()).isFalse();
    }

    private Append<String> withFifteenMoves(StreamEntry<String> entry) {
        Append<String> result = Append.of(entry.value()).to(name + "-results");
        for (int i = 0; i < 15; i++) {
            result = result.moving(name + entry.value() + i, null, entry.position());
        }
        return result;
    }

    @Test
    void resultsWithFifteenMovesAreWrittenOnceAndTheNextValueHasAnOwnerAgain() {
        Position a = append("a");
        append("b");
        Synod synod = connect(Way.EMBEDDED);
        LogConsumer<String> consumer = consumer(synod);
        List<Long> epochs = new ArrayList<>();
        consumer.process(entry -> {
            epochs.add(consumer.epoch());
            if (entry.value().equals("b")) {
                consumer.close();
            }
            return epochs.size() == 1 ? withFifteenMoves(entry).ifUnchanged(name, a) : withFifteenMoves(entry);
        });

        assertThat(synod.log(Codec.TEXT).stream(name + "-results").read().values()).containsExactly("a", "b");
        assertThat(epochs).hasSize(3);
        assertThat(epochs.getLast()).isGreaterThan(epochs.getFirst());
    }

    @Test
    void aResultWithFifteenMovesIsNotWrittenAfterAReset() {
        Position a = append("a");
        Synod synod = connect(Way.EMBEDDED);
        LogConsumer<String> consumer = consumer(synod);
        consumer.reset(a);
        assertThatThrownBy(() -> consumer.process(entry -> {
            consumer.reset(a);
            return withFifteenMoves(entry);
        })).isInstanceOf(ConflictException.class).hasMessageContaining("after a reset");

        assertThat(synod.log(Codec.TEXT).stream(name + "-results").read().values()).isEmpty();
    }

    @Test
    void aSingleNodeWaitsForNoOwnerOfAFormerRunButForThoseOfItsOwn(@TempDir Path own) {
        CompletableFuture<Boolean> returns = new CompletableFuture<>();
        open.add(() -> returns.complete(true));
        // A handler that outlasts the closing leaves its lease behind, as a killed process does.
        try (Synod former = EmbeddedSynod.open(own)) {
            former.log(Codec.TEXT).append(Append.of("a").to(name)).join();
            new Instance(consumer(former).lease(Duration.ofHours(1)), returns::join).awaitValues(SOON, "a");
        }
        Synod next = kept(EmbeddedSynod.open(own));
        new Instance(consumer(next)).awaitValues(SOON, "a");

        Instance standby = new Instance(consumer(next));
        await().during(SECOND).until(() -> standby.consumer.epoch() == 0);
    }

    @ParameterizedTest
    @EnumSource
    void aMoveForwardsPassesTheValueAtWhichTheOwnerHangsUnreported(Way way) {
        Position a = append("a");
        LogConsumer<String> consumer = consumer(connect(Way.EMBEDDED));
        consumer.reset(a);
        CompletableFuture<Boolean> returns = new CompletableFuture<>();
        Instance hung = new Instance(consumer, returns::join);
        hung.awaitValues(SOON, "a");

        assertThat(connect(way).log(Codec.TEXT).append(Append.<String>empty().moving(name, a, a.next())))
                .succeedsWithin(SOON);
        returns.complete(true);
        hung.awaitFailure(ConflictException.class, "is at " + a.next());
    }

    @Test
    void neitherAMereQuestionNorAnAppendThatFailsAnywayEndsAStuckOwnersEpoch() throws Exception {
        Position a = append("a");
        ConsumerClaim<String> claim = kept(consumer(connect(Way.EMBEDDED)).claim());
        claim.failed(claim.follow(null).pollEntry(SOON), new IllegalStateException(), 1);
        await().until(() -> state().contains("IllegalStateException"));
        ServiceCalls calls = new ServiceCalls(directory.resolve("reader"), null);
        open.add(calls::closeClient);
        AtomicAppend.Move move =
                new AtomicAppend.Move(name, LogPosition.NOWHERE, new LogPosition(a.instance(), a.index() + 1));

        assertThat(new HttpStreamCalls(calls, new PeerAddress("127.0.0.1", members.httpPort(0)))
                .check(LogId.parse(a.log()), new AtomicAppend(false, List.of(), List.of(move), List.of())).fences())
                .containsExactly(claim.epoch());
        Append<String> doomed = Append.<String>empty().moving(name, null, a.next()).moving(name + "-none", a, null);
        assertThatThrownBy(members.synod(0).log(Codec.TEXT).append(doomed)::join)
                .hasCauseInstanceOf(ConflictException.class);
        claim.move(a);
    }

    @Test
    void aLimitedTokenClaimsOnlyWhatItMayWrite() {
        assertThatThrownBy(connect(Way.URL).log(Codec.TEXT).consumer("bank")::claim)
                .isInstanceOf(DeniedException.class);
    }

    @Test
    void aReadersTokenOnUdpRunsWithoutAnEpochUntilThereIsAnOwner() throws InterruptedException {
        append("a");
        Instance unowned = new Instance(consumer(byUdp("reader")));
        unowned.awaitValues(SOON, "a");
        assertThat(unowned.consumer.epoch()).isZero();
        kept(consumer(connect(Way.EMBEDDED)).claim()).move(append("b").next());
        unowned.awaitFailure(ConflictException.class, "owned by another process");
    }
}
