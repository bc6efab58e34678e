package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Command;
import io.synod.ConflictException;
import io.synod.ConnectOptions;
import io.synod.DeniedException;
import io.synod.History;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Query;
import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applications that have only one address of a balancer and a token, at three members on real sockets. */
@Timeout(120)
class ConnectionByUrlTests {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    static Path directory;

    private static Members members;

    private Balancer balancer;

    interface Blob {
        @Command
        void set(byte[] bytes);

        @Query
        int length();
    }

    private static final class InMemory implements Blob {
        private byte[] held = new byte[0];

        @Override
        public void set(byte[] bytes) {
            held = bytes;
        }

        @Override
        public int length() {
            return held.length;
        }
    }

    private static String token(String name) {
        return name + "-".repeat(HttpToken.CHARS_MIN);
    }

    private static String entry(String name, HttpRole role, String... rights) {
        return new HttpToken(name, role, HttpToken.hashOf(token(name)),
                rights.length == 0 ? Grant.ALL : Grant.parse(List.of(rights))).entry();
    }

    private static Path writeTokens(String... more) throws IOException {
        List<String> entries = new ArrayList<>(List.of(entry("all", HttpRole.SUBMITTER),
                entry("reader", HttpRole.READER), entry("shop", HttpRole.OPERATOR, "write:stream:shop-",
                        "write:consumer:shop-", "write:object:shop-", "read:stream:prices-")));
        entries.addAll(List.of(more));
        return Files.move(Files.write(directory.resolve("tokens.new"), entries), directory.resolve("tokens"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    @BeforeAll
    static void start() throws IOException {
        Path tokens = writeTokens(entry("brief", HttpRole.SUBMITTER));
        Path own = Files.writeString(directory.resolve("own.token"), token("all"));
        members = new Members(directory, 3);
        members.startAll(member -> member.tokensFile(tokens).tokenFile(own));
        members.synod(0).log(Codec.TEXT).append(Append.of("secret").to("bank-1")).join();
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    @BeforeEach
    void balance() throws IOException {
        balancer = new Balancer(members, 3);
    }

    @AfterEach
    void endBalancer() throws IOException {
        balancer.close();
    }

    private Synod connect(String name) {
        return Synod.connect("synod://" + token(name) + "@" + balancer.address());
    }

    private static List<StreamEntry<String>> stored(String stream) {
        return members.synod(0).log(Codec.TEXT).stream(stream).read().entries();
    }

    private static void assertStoredInOrder(String stream, List<CompletableFuture<Position>> appended) {
        List<Position> positions = appended.stream().map(CompletableFuture::join).toList();
        List<StreamEntry<String>> stored = stored(stream);
        assertThat(stored.stream().map(StreamEntry::value).toList())
                .isEqualTo(IntStream.range(0, appended.size()).mapToObj(Integer::toString).toList());
        assertThat(stored.stream().map(StreamEntry::position).toList()).isEqualTo(positions);
    }

    @Test
    void valuesArriveOnceAndInOrderThroughBrokenConnections() throws Exception {
        try (Synod synod = connect("all"); LogReader<String> reader = synod.log(Codec.TEXT).stream("a").followAll()) {
            Log<String> log = synod.log(Codec.TEXT);
            List<CompletableFuture<Position>> appended = new ArrayList<>();
            for (int i = 0; i < 6_000; i++) {
                Append<String> append = Append.of("" + i).to("a");
                appended.add(log.append(i % 7 == 0 ? append.withKey("a" + i) : append));
                if (i % 1_000 == 999) {
                    for (int read = Math.max(0, i - 1_900); read < i - 900; read++) {
                        assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("" + read);
                    }
                    balancer.breakAll();
                }
            }
            assertStoredInOrder("a", appended);
            assertThat(balancer.connections()).isGreaterThan(3);
        }
    }

    @Test
    void anotherMemberTellsTheOutcomesThatASilentMemberOwes() {
        try (Synod synod = connect("all")) {
            Log<String> log = synod.log(Codec.TEXT);
            History<String> empty = log.stream("b").read();
            Position first = log.append(Append.of("0").to("b").ifUnchanged(empty).withKey("b")).join();
            balancer.dropAnswers();

            var repeated = log.append(Append.of("0").to("b").ifUnchanged(empty).withKey("b"));
            var late = log.append(Append.of("late").to("b").ifUnchanged(empty));
            var move = log.append(Append.<String>empty().moving("b", null, first));
            var plain = log.append(Append.of("1").to("b"));

            assertStoredInOrder("b", List.of(repeated, plain));
            assertThatThrownBy(late::join).hasCauseInstanceOf(ConflictException.class);
            assertThat(move).succeedsWithin(SOON);
            assertThat(log.consumer("b").position()).isEqualTo(first);
            assertThat(balancer.connections()).isGreaterThan(1);
        }
    }

    @Test
    void aReadLeavesAMemberThatOnlySendsHeartbeats() {
        try (Synod synod = Synod.connect("synod://" + token("all") + "@" + balancer.address() + ",127.0.0.1:"
                + members.httpPort(1))) {
            var stream = synod.log(Codec.TEXT).stream("bank-1");
            assertThat(stream.read().entries()).hasSize(1);
            balancer.dropRequests();
            assertThat(CompletableFuture.supplyAsync(stream::read)).succeedsWithin(SOON.dividedBy(2));
        }
    }

    @Test
    void anErasureOutlastsItsConnection() {
        try (Synod synod = connect("shop")) {
            synod.log(Codec.TEXT).append(Append.of("name").to("shop-erased")).join();
            balancer.breakAt("\"missing\"");
            synod.log(Codec.TEXT).erase("shop-erased");
            assertThat(stored("shop-erased")).isEmpty();
            assertThat(balancer.connections()).isGreaterThan(1);
        }
    }

    @Test
    void withoutAConnectionASentValueIsUnknownAndAnUnsentValueIsRefused() throws IOException {
        try (Synod synod = Synod.connect("synod://" + token("all") + "@" + balancer.address(),
                ConnectOptions.DEFAULT.withDeadline(Duration.ofSeconds(2)))) {
            Log<String> log = synod.log(Codec.TEXT);
            log.append(Append.of("0").to("c")).join();
            balancer.dropAnswers();
            var sent = log.append(Append.of("1").to("c"));
            await().until(() -> stored("c").size() == 2);
            balancer.close();

            assertThatThrownBy(sent::join).hasCauseInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(log.append("2")::join).hasCauseInstanceOf(RefusedException.class)
                    .hasMessageContaining(balancer.address() + " cannot be reached");
        }
    }

    @Test
    void neitherALockHolderNorAStalledReaderReceives40MegabytesOfOtherValues() throws InterruptedException {
        try (Synod synod = connect("all"); Locks locks = new Locks(synod, "d"); Lease lease = locks.acquire("job")) {
            Position start = synod.position().join();
            Log<byte[]> others = members.synod(1).log(Codec.BYTES);
            IntStream.range(0, 400).mapToObj(_ -> others.append(new byte[100_000])).toList()
                    .forEach(CompletableFuture::join);
            locks.acquire("later").close();

            assertThat(lease.isHeld()).isTrue();
            assertThat(balancer.answeredBytes()).as("less than one of the values").isLessThan(100_000);
            try (LogReader<byte[]> reader = synod.log(Codec.BYTES).follow(start)) {
                assertThat(reader.poll(SOON)).isNotNull();
                for (int i = 0; i < 20; i++) {
                    synod.log(Codec.TEXT).append("beside the reader").join();
                }
                assertThat(balancer.answeredBytes()).isLessThan(1 << 20);
                for (int i = 1; i < 400; i++) {
                    assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).hasSize(100_000);
                }
            }
            assertThat(balancer.connections()).isOne();
        }
    }

    @Test
    void aSnapshotGoesToOneMemberAndACopyFindsItAtAnother() throws Exception {
        long instance;
        try (Synod synod = connect("shop")) {
            Replicated<Blob> blob = synod.replicate("shop-blob", Blob.class, new InMemory());
            blob.call().set(new byte[900_000]);
            instance = blob.snapshot();
        }
        try (Synod synod = connect("shop")) {
            assertThat(synod.replicate("shop-blob", Blob.class, new InMemory()).read().length()).isEqualTo(900_000);
        }
        await().atMost(SOON).until(() -> members.call(2, "/api/checkpoints/latest?name=synod-object/shop-blob", null,
                "Authorization", "Bearer " + token("all")).headers().firstValueAsLong("Synod-Instance")
                .orElse(0) >= instance);
    }

    @Test
    void theLastTokenServesWhileItsSupplierFails() throws IOException {
        Iterator<String> onlyOne = List.of(token("all")).iterator();
        ConnectOptions failing = ConnectOptions.DEFAULT.withTokens(onlyOne::next);
        try (Synod synod = Synod.connect("synod://" + balancer.address(), failing)) {
            synod.log(Codec.TEXT).append("before").join();
            balancer.breakAll();

            assertThat(synod.log(Codec.TEXT).append("after")).succeedsWithin(SOON);
        }
    }

    /** A member takes no JWT, but a listed token of that form makes the library act as for one. */
    private static String expiringIn(long seconds) {
        String claims = "{\"exp\":" + (System.currentTimeMillis() / 1_000 + seconds) + "}";
        return token("e30." + Base64.getUrlEncoder().encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".");
    }

    private static String entryOf(String name, HttpRole role, String token) {
        return new HttpToken(name, role, HttpToken.hashOf(token), Grant.ALL).entry();
    }

    @Test
    @Tag("slow")
    void anExpiredTokenIsAnOutageAndTheNextTokensAreTakenWithinTheConnection() throws Exception {
        List<String> tokens = List.of(expiringIn(-3), expiringIn(-2), expiringIn(3_600));
        AtomicInteger present = new AtomicInteger();
        AtomicInteger asked = new AtomicInteger();
        ConnectOptions options = ConnectOptions.DEFAULT.withTokens(() -> {
            asked.incrementAndGet();
            return tokens.get(present.get());
        });
        String brief = entry("brief", HttpRole.SUBMITTER);
        String second = entryOf("second", HttpRole.SUBMITTER, tokens.get(1));
        try (Synod synod = Synod.connect("synod://" + balancer.address(), options);
                LogReader<String> reader = synod.log(Codec.TEXT).stream("g").followAll()) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThat(reader.poll(Duration.ofSeconds(5))).as("neither a value nor a denial").isNull();
            writeTokens(brief, entryOf("first", HttpRole.SUBMITTER, tokens.getFirst()), second);
            log.append(Append.of("0").to("g")).join();
            assertThat(reader.poll(SOON)).isNotNull();
            var connections = balancer.connections();

            present.set(1);
            asked.set(0);
            await().atMost(SOON).until(() -> asked.get() >= 3);
            writeTokens(brief, second, entryOf("third", HttpRole.READER, tokens.get(2)));
            await().atMost(SOON).until(() -> asked.get() >= 6);
            log.append(Append.of("1").to("g")).join();
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("1");
            assertThat(balancer.connections()).isEqualTo(connections);

            present.set(2);
            await().atMost(SOON).until(() -> balancer.connections() > connections);
            assertThatThrownBy(log.append("2")::join).hasMessageContaining("role submitter");
        }
    }

    @Test
    void aReadersTokenAppendsNothing() {
        try (Synod synod = connect("reader")) {
            Log<String> log = synod.log(Codec.TEXT);

            assertThat(log.stream("bank-1").read().values()).containsExactly("secret");
            assertThatThrownBy(log.append(Append.of("x").to("e"))::join).hasCauseInstanceOf(DeniedException.class)
                    .hasMessageContaining("role submitter");
            assertThatThrownBy(() -> new Locks(synod, "e").acquire("job")).isInstanceOf(DeniedException.class)
                    .hasMessageContaining("role submitter");
            assertThat(stored("e")).isEmpty();
        }
    }

    @Test
    void refusedValuesLeaveTheirNeighboursInOrder() {
        try (Synod synod = connect("shop")) {
            Log<String> log = synod.log(Codec.TEXT);
            Position now = log.append(Append.of("x").to("shop-0")).join();
            List<Append<String>> foreign = List.of(Append.of("x").to("bank-2"), Append.of("x"),
                    Append.of("x").to("prices-1"), Append.of("x").to("shop-1", "bank-2").withKey("k"),
                    Append.of("x").to("shop-1").and("y").to("bank-2"),
                    Append.of("x").to("shop-1").ifUnchanged("bank-1", now),
                    Append.of("x").to("shop-1").moving("bank", null, now));
            List<CompletableFuture<Position>> allowed = new ArrayList<>();
            List<CompletableFuture<Position>> denied = new ArrayList<>();
            var large = log.append(Append.of("x".repeat(2 << 20)).to("shop-1"));
            for (int i = 0; i < 3 * foreign.size(); i++) {
                denied.add(log.append(foreign.get(i % foreign.size())));
                allowed.add(log.append(Append.of("" + i).to("shop-1")));
            }

            assertStoredInOrder("shop-1", allowed);
            assertThatThrownBy(large::join).cause().isInstanceOfSatisfying(RefusedException.class,
                    refusal -> assertThat(refusal.reason()).isEqualTo(RefusedException.Reason.TOO_LARGE));
            assertThat(denied).allSatisfy(one -> assertThatThrownBy(one::join)
                    .hasCauseInstanceOf(DeniedException.class).hasMessageContaining("may not"));
            assertThat(stored("bank-2")).isEmpty();
        }
    }

    @Test
    void aLimitedTokenReadsOnlyItsOwnNames() throws InterruptedException {
        try (Synod synod = connect("shop")) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThat(log.stream("shop-2").update(_ -> Append.of("x").to("shop-2"))).isPresent();
            new Locks(synod, "shop-locks").acquire("job").close();
            List<ThrowingCallable> foreign = List.of(() -> log.stream("bank-1").read(),
                    () -> log.stream("shop-2").and(log.streamsWithPrefix("b")).readLast(1),
                    () -> log.followAll().poll(SOON),
                    () -> log.stream("bank-1").followAll().poll(SOON), () -> log.consumer("bank").position(),
                    () -> log.erase("bank-1"), () -> new Locks(synod, "bank").acquire("job"),
                    () -> synod.replicate("bank", Blob.class, new InMemory()).read().length());

            assertThat(foreign).allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(SynodException.class)
                    .hasMessageContainingAll("the token of shop may not"));
            assertThat(log.listStreams("").streams()).isNotEmpty().allMatch(one -> one.name().startsWith("shop-"));
            var _ = log.erase("shop-2");
            assertThat(log.stream("shop-2").read().values()).isEmpty();
        }
    }

    @Test
    void aWithdrawnTokenEndsItsConnectionsAndASupplierGoesOnWithoutLoss() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        ConnectOptions renewing = ConnectOptions.DEFAULT.withTokens(() -> switch (asked.incrementAndGet()) {
            case 1, 2 -> token("brief");
            case 3 -> throw new IllegalStateException("the provider is down");
            default -> token("all");
        });
        try (Synod fixed = connect("brief");
                Synod synod = Synod.connect("synod://" + balancer.address(), renewing);
                LogReader<String> ended = fixed.log(Codec.TEXT).stream("bank-1").followAll()) {
            Log<String> log = synod.log(Codec.TEXT);
            assertThat(ended.poll(SOON)).isNotNull();
            List<CompletableFuture<Position>> appended = new ArrayList<>(List.of(log.append(Append.of("0").to("f"))));
            writeTokens();
            while (asked.get() < 4) {
                appended.add(log.append(Append.of("" + appended.size()).to("f")));
                appended.get(Math.max(0, appended.size() - 10)).join();
            }

            assertStoredInOrder("f", appended);
            assertThatThrownBy(() -> ended.poll(SOON)).isInstanceOf(DeniedException.class)
                    .hasMessageNotContaining(token("brief"));
            assertThatThrownBy(fixed.log(Codec.TEXT).append("x")::join).hasCauseInstanceOf(DeniedException.class);
        }
    }
}
