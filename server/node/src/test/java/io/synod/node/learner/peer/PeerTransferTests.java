package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.ServiceCalls;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreReports;
import io.synod.node.part.ClusterClock;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.protocol.stream.Labels;
import io.synod.retention.Holding;
import io.synod.runtime.storage.StorageState;
import io.synod.runtime.thread.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one learner serves another takes, also where the connection breaks off or bytes are not as they were sent. */
@Timeout(60)
class PeerTransferTests {

    private static final long FIRST = 101;
    private static final long SNAPSHOT = 200;
    private static final long LAST = 900;
    private static final InstanceRanges.Range ALL = new InstanceRanges.Range(FIRST, LAST);
    private static final long CLUSTER = 42;
    private static final SealKey KEY = SealKey.draw(1, new SplittableRandom(2));

    /** A store that keeps a part of a log, and a snapshot before it. */
    private static final class PartialStore implements LearnerStore {
        private final LearnerSnapshot snapshot =
                new LearnerSnapshot(SNAPSHOT, LogId.UNKNOWN, batch(5_000_000, 200_000));

        @Override
        public LearnerRecovery recover() {
            return LearnerRecovery.empty(new StorageId(1, 1));
        }

        @Override
        public void attach(StoreReports reports) {}

        private volatile @Nullable StoreDamage damage;
        private volatile long largeFrom = Long.MAX_VALUE;

        @Override
        public void append(RecordWindow window, LogId logId) {}

        @Override
        public ClusterClock clock() {
            return new ClusterClock(Scheduler.SYSTEM);
        }

        @Override
        public void snapshot(LearnerSnapshot taken) {}

        @Override
        public void restore(LearnerSnapshot taken) {}

        @Override
        public void beginErasure(long instance, Bytes batch) {}

        @Override
        public NavigableMap<Long, Bytes> unfinishedErasures() {
            return Collections.emptyNavigableMap();
        }

        @Override
        public void rewrite(List<Delivered> instances) {}

        @Override
        public void rewrite(LearnerSnapshot rewritten) {}

        @Override
        public void dropSnapshot(long instance) {}

        @Override
        public void purge(long through) {}

        @Override
        public long first() {
            return FIRST;
        }

        @Override
        public long stored() {
            return LAST;
        }

        @Override
        public @Nullable Delivered read(long instance) {
            StoreDamage known = damage;
            if (known != null && instance >= known.first() && instance <= known.last()) {
                throw new RecordDamagedException(instance, known.what(), new IOException());
            }
            return instance < FIRST || instance > LAST ? null
                    : new Delivered(instance, batch(instance, instance < largeFrom ? 300 : 100_000), List.of());
        }

        @Override
        public @Nullable LearnerSnapshot snapshotAtOrBelow(long instance) {
            return instance < snapshot.instance() ? null : snapshot;
        }

        @Override
        public List<Long> snapshots() {
            return List.of(snapshot.instance());
        }

        @Override
        public @Nullable StoreDamage damage() {
            return damage;
        }

        @Override
        public void suspect(SuspectLog why) {}

        @Override
        public StorageState state() {
            return StorageState.MEMORY;
        }

        @Override
        public @Nullable String failure() {
            return null;
        }

        @Override
        public void close() {}
    }

    private volatile @Nullable KeyRing serverKeys;
    private @Nullable KeyRing keys;
    private final PartialStore store = new PartialStore();
    private volatile Memberships served = membership(1, Levels.OLDEST);
    private Memberships known = membership(1, Levels.OLDEST);
    private volatile PeerServer peerServer = peerServer(Checkpoints.NONE);
    private volatile Holding holding = Holding.inMemory(FIRST, LAST);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private UnaryOperator<byte[]> damage = bytes -> bytes;
    private Consumer<Headers> change = _ -> {};
    private HttpServer server;
    private PeerSource source;

    private PeerServer peerServer(Checkpoints checkpoints) {
        return new PeerServer(Logs.onStore(2, 1, store), store, checkpoints,
                new PeerSeals(() -> this.serverKeys, CLUSTER, new SplittableRandom(1)),
                new PeerMembership(() -> served, Levels.OWN), 0);
    }

    private static Memberships membership(int number, int level) {
        Membership first = Membership.configured(level, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1);
        return Memberships.configured(LogId.UNKNOWN, new Membership(number, level, false, first.quorums(), 1,
                first.acceptors(), first.proposers(), first.learners()));
    }

    private static Bytes batch(long seed, int bytes) {
        byte[] batch = new byte[bytes];
        new SplittableRandom(seed).nextBytes(batch);
        return Bytes.wrap(batch);
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/peer", this::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        source = new PeerCalls(() -> new PeerAddresses(List.of(), List.of()), ServiceCalls.plain(),
                new PeerSeals(() -> keys, CLUSTER, new SplittableRandom(3)),
                new PeerMembership(() -> known, new Levels(Levels.OLDEST, Levels.OLDEST)), Scheduler.SYSTEM)
                .at("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked.add(exchange.getRequestURI().toString());
        try {
            byte[] whole = BufferedExchange.ask(peerServer, () -> new HeldLog(0, LogId.UNKNOWN, holding, List.of()),
                    exchange);
            change.accept(exchange.getResponseHeaders());
            byte[] sent = damage.apply(whole);
            exchange.sendResponseHeaders(200, whole.length);
            exchange.getResponseBody().write(sent);
            exchange.getResponseBody().flush();
            if (sent.length < whole.length) {
                throw new IOException("the connection breaks off");
            }
            exchange.close();
        } catch (ProblemException e) {
            exchange.sendResponseHeaders(e.status(), -1);
            exchange.close();
        }
    }

    @Test
    void aProxyWithoutARouteIsNotTakenForALossOfTheLog() {
        server.removeContext("/peer");

        assertThatThrownBy(source::snapshots).hasMessageContaining("answers 404");
        assertThatThrownBy(() -> take(FIRST)).hasMessageContaining("answers 404")
                .isNotInstanceOf(PeerSource.GoneException.class);
    }

    private List<Bytes> take(long from) throws IOException, InterruptedException {
        List<Bytes> taken = new ArrayList<>();
        var _ = source.fetchFrom(from, (_, first, batches) -> {
            assertThat(first).isEqualTo(from + taken.size());
            taken.addAll(batches);
        });
        return taken;
    }

    private static List<Bytes> log(long from) {
        List<Bytes> log = new ArrayList<>();
        for (long instance = from; instance <= LAST; instance++) {
            log.add(batch(instance, 300));
        }
        return log;
    }

    @Test
    void theLogIsTakenFromAnyInstanceThatIsThere() throws Exception {
        assertThat(take(FIRST)).isEqualTo(log(FIRST));
        assertThat(take(LAST)).isEqualTo(log(LAST));
        assertThat(take(LAST + 1)).isEmpty();
    }

    @Test
    void twoRangesAreUnderWayWhileTheLearnerTakesOne() throws Exception {
        var _ = source.fetchFrom(FIRST, (_, first, _) -> {
            if (first == FIRST) {
                await().until(() -> asked.stream().filter(call -> call.startsWith("/peer/records")).count() == 3);
            }
        });
    }

    @Test
    void s12WhatIsThereNoMoreIsToldAsGone() {
        assertThatThrownBy(() -> take(FIRST - 1)).isInstanceOf(PeerSource.GoneException.class);
        holding = Holding.inMemory(1, LAST);
        assertThatThrownBy(() -> take(FIRST - 1)).as("dropped since the peer has named its holding")
                .isInstanceOf(PeerSource.GoneException.class);
    }

    @Test
    void anInstanceThatThePeerHasNotStoredYetIsFetched() throws Exception {
        holding = Holding.inMemory(FIRST, LAST - 1);
        assertThat(take(LAST)).isEqualTo(log(LAST));
    }

    /** An answer has only the end of a range that is too large for it. */
    @Test
    void aRangeThatExceedsAnAnswerIsFetchedInSmallerOnes() throws Exception {
        store.largeFrom = LAST - 60;

        assertThat(take(FIRST)).isEqualTo(LongStream.rangeClosed(FIRST, LAST)
                .mapToObj(instance -> Objects.requireNonNull(store.read(instance)).batch()).toList());
        assertThat(asked).hasSizeLessThan(25);
    }

    /** Retention may cut the log where it keeps no snapshot, so that a checkpoint is the earliest state. */
    @Test
    void e3ALaterSnapshotIsOfferedInPlaceOfACheckpointThatLacksAHeldValue(@TempDir Path directory) throws Exception {
        CheckpointStore kept =
                new CheckpointStore(directory, 2, () -> LogId.UNKNOWN, () -> Long.MAX_VALUE, () -> Levels.BOUND,
                        () -> Long.MAX_VALUE, () -> 1_000, null);
        peerServer = peerServer(kept);
        LogState state = stateAt(FIRST);
        kept.put("shop", state.snapshot(LogId.UNKNOWN), InputStream.nullInputStream());
        assertThat(source.snapshots()).containsExactly(FIRST);

        var _ = state.apply(FIRST + 1, new EntryWriter(0).keyedValue(new SessionId(1, 3), 2, Bytes.ofUtf8("key"),
                new Labels(List.of("ann"), Map.of()).attachTo(Bytes.ofUtf8("held"))).take());
        kept.put("shop", state.snapshot(LogId.UNKNOWN), InputStream.nullInputStream());
        assertThat(source.snapshots()).containsExactly(store.snapshot.instance());
        assertThat(source.beginning(FIRST).instance()).isEqualTo(FIRST);
        assertThatThrownBy(() -> source.beginning(FIRST + 1)).hasMessageContaining("has dropped its snapshot");
    }

    /** What cannot be read is taken from somebody else, and so is a snapshot after which it would be missing. */
    @Test
    void whatIsDamagedIsNotGivenAndWhatStandsBeforeAndAfterItIs() throws Exception {
        long damaged = store.snapshot.instance() + 20;
        store.damage = new StoreDamage(damaged, damaged + 2, "a bit flipped");
        assertThat(take(FIRST)).isEqualTo(log(FIRST).subList(0, (int) (damaged - FIRST)));
        assertThatThrownBy(() -> take(damaged)).isInstanceOf(PeerSource.GoneException.class);
        assertThat(take(damaged + 3)).isEqualTo(log(damaged + 3));
        assertThatThrownBy(() -> source.snapshot(damaged)).isInstanceOf(PeerSource.GoneException.class);
    }

    /** Rules M3 and M17: what is given may depend on what this learner does not know. */
    @Test
    void nothingIsTakenFromALearnerOfAnotherLevelOrANewerMembership() throws Exception {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        served = membership(1, Levels.LINKS);
        assertThatThrownBy(() -> take(FIRST)).isInstanceOf(PeerSource.RefusedException.class)
                .hasMessage("it speaks protocol level 3, and this build speaks only 2");
        assertThatThrownBy(() -> source.snapshot(SNAPSHOT)).isInstanceOf(PeerSource.RefusedException.class);
        served = membership(2, Levels.OLDEST);
        requireNothingTaken("a newer membership");
        known = served;
        assertThat(take(LAST)).hasSize(1);
        known = membership(3, Levels.OLDEST);
        assertThat(take(LAST)).hasSize(1);
        change = headers -> headers.set(PeerMembership.NUMBER, "1");
        requireNothingTaken("a number that was changed on its way");
        change = headers -> headers.remove(PeerMembership.LEVEL);
        assertThatThrownBy(() -> take(FIRST)).isInstanceOf(PeerSource.RefusedException.class)
                .hasMessageContaining("it names no protocol level");
    }

    /** What came before the break counts; the rest is asked for from there on. */
    @Test
    void aTransferThatBreaksOffIsTakenUpWhereItBroke() throws Exception {
        takeOverBreaks();
    }

    private void takeOverBreaks() throws Exception {
        damage = bytes -> Arrays.copyOf(bytes, Math.min(bytes.length, 80_000));
        List<Bytes> taken = new ArrayList<>();
        int breaks = 0;
        while (taken.size() < LAST - FIRST + 1 && breaks < 100) {
            try {
                var _ = source.fetchFrom(FIRST + taken.size(), (_, _, batches) -> taken.addAll(batches));
            } catch (IOException e) {
                breaks++;
            }
        }
        assertThat(breaks).isPositive();
        assertThat(taken).isEqualTo(log(FIRST));
    }

    @Test
    void noDamagedByteIsTaken() {
        for (int at : new int[] {0, 7, 8, 15, 16, 19, 20, 100, 10_000}) {
            damage = bytes -> {
                byte[] flipped = bytes.clone();
                flipped[at] ^= 0x40;
                return flipped;
            };
            assertThatThrownBy(() -> source.fetch(LogId.UNKNOWN, ALL, LogPart.BYTES_MAX)).as("byte %s", at)
                    .hasMessageContaining("checksum");
        }
    }

    @Test
    void aSnapshotComesWholeAlsoInParts() throws Exception {
        assertThat(source.snapshot(SNAPSHOT)).isEqualTo(store.snapshot);
        asked.clear();
        damage = bytes -> Arrays.copyOf(bytes, Math.min(bytes.length, 80_000));
        assertThat(source.snapshot(SNAPSHOT)).isEqualTo(store.snapshot);
        assertThat(asked).hasSizeGreaterThan(2);
        damage = bytes -> {
            byte[] flipped = bytes.clone();
            flipped[77] ^= 1;
            return flipped;
        };
        assertThatThrownBy(() -> source.snapshot(SNAPSHOT)).isInstanceOf(IOException.class)
                .hasMessageContaining("checksum");
    }

    /** Returns the state of a log in which only one session was opened. */
    private static LogState stateAt(long instance) {
        LogState state = LogState.empty();
        var _ = state.apply(1, new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark()
                .levelMark().open(new LogEntry.OpenSession(1, 2, 100)).take());
        while (state.position() < instance) {
            var _ = state.apply(state.position() + 1, Bytes.EMPTY);
        }
        return state;
    }

    private LearnerSnapshot store(CheckpointStore target, String name, long instance) throws IOException {
        LearnerSnapshot state = stateAt(instance).snapshot(LogId.UNKNOWN);
        var _ = target.put(name, state, new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8)));
        return state;
    }

    /** Whoever begins at the oldest of them can give each application the log after its own. */
    @Test
    void theNewestCheckpointOfEachNameAfterWhichTheLogIsThereIsTaken(@TempDir Path directory) throws Exception {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        CheckpointStore target =
                new CheckpointStore(directory, 3, () -> LogId.UNKNOWN, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                        () -> Long.MAX_VALUE, () -> 1, null);
        peerServer = peerServer(target);
        assertThat(source.checkpoints().offers()).isEmpty();
        assertThat(source.snapshot(SNAPSHOT)).isEqualTo(store.snapshot);
        LearnerSnapshot gone = store(target, "no log after it", FIRST - 2);
        store(target, "", FIRST);
        store(target, "", 500);
        LearnerSnapshot oldest = store(target, "Orders & \u00E9\n2", 300);
        Offer orders = new Offer(300, "Orders & \u00E9\n2", 1);
        assertThat(source.checkpoints().offers()).containsExactly(orders, new Offer(500, "", 1));
        assertThat(source.snapshot(300)).isEqualTo(oldest);
        assertThat(source.snapshots()).containsExactly(store.snapshot.instance(), 300L);
        assertThat(source.snapshot(gone.instance())).isEqualTo(gone);
        List<String> taken = new ArrayList<>();
        for (Offer beginning : source.checkpoints().offers()) {
            source.checkpoint(LogId.UNKNOWN, beginning,
                    bytes -> taken.add(new String(bytes.readAllBytes(), StandardCharsets.UTF_8)));
        }
        assertThat(taken).containsExactly(orders.name(), "");
        assertThatThrownBy(() -> source.checkpoint(LogId.UNKNOWN, new Offer(300, "", 0), InputStream::close))
                .isInstanceOf(PeerSource.GoneException.class);
    }

    private void seal(KeyRing server, KeyRing own) {
        serverKeys = server;
        keys = own;
    }

    private void requireNothingTaken(String as) {
        assertThatThrownBy(() -> source.fetchFrom(FIRST, (_, _, _) -> {
            throw new AssertionError("something was taken");
        })).as(as).isInstanceOf(IOException.class);
    }

    @Test
    void whatIsSealedComesWholeAlsoInPartsAndWhileKeysAreRotated() throws Exception {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        assertThat(take(FIRST)).isEqualTo(log(FIRST));
        assertThat(source.snapshot(SNAPSHOT)).isEqualTo(store.snapshot);
        SealKey next = SealKey.draw(2, new SplittableRandom(4));
        seal(KeyRing.of(next, KEY), KeyRing.of(KEY, next));
        assertThat(take(LAST)).isEqualTo(log(LAST));
        asked.clear();
        damage = bytes -> Arrays.copyOf(bytes, Math.min(bytes.length, 80_000));
        assertThat(source.snapshot(SNAPSHOT)).isEqualTo(store.snapshot);
        assertThat(asked).hasSizeGreaterThan(2);
        takeOverBreaks();
    }

    /** S11: who answers is believed, so it must be a node of the cluster, and answer this question. */
    @Test
    void s11NothingIsTakenFromWhoHasNotTheKey() throws Exception {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        serverKeys = null;
        assertThatThrownBy(() -> take(FIRST)).isInstanceOf(PeerSource.RefusedException.class)
                .hasMessageContaining("plain text");
        serverKeys = KeyRing.of(SealKey.draw(2, new SplittableRandom(5)));
        assertThatThrownBy(() -> take(FIRST)).isInstanceOf(PeerSource.RefusedException.class)
                .hasMessageContaining("key 2");
        serverKeys = KeyRing.of(SealKey.draw(1, new SplittableRandom(5)));
        requireNothingTaken("another key of the same number");
        serverKeys = KeyRing.of(KEY);
        change = headers -> headers.set(PeerServer.LOG_ID, "77");
        requireNothingTaken("the name of another log");
        change = _ -> {};
        for (int at : new int[] {0, 3, 4, 100, 10_000, 65_535}) {
            damage = bytes -> {
                byte[] flipped = bytes.clone();
                flipped[at] ^= 0x40;
                return flipped;
            };
            assertThatThrownBy(() -> source.fetch(LogId.UNKNOWN, ALL, LogPart.BYTES_MAX)).as("byte %s", at)
                    .isInstanceOf(IOException.class);
        }
    }

    /** S11: what was once an answer is none to another question, though it is the same one. */
    @Test
    void s11AnAnswerThatWasRecordedIsNotTakenAgain() throws Exception {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        List<byte[]> bodies = new ArrayList<>();
        List<String> seals = new ArrayList<>();
        damage = bytes -> {
            bodies.add(bytes);
            return bytes;
        };
        change = headers -> seals.add(headers.getFirst(PeerSeals.SEALED));
        assertThat(take(LAST)).hasSize(1);
        damage = _ -> bodies.getFirst();
        change = headers -> headers.set(PeerSeals.SEALED, seals.getFirst());
        assertThatThrownBy(() -> take(LAST)).isInstanceOf(IOException.class).hasMessageContaining("sealed");
    }

    @Test
    void whoHasAKeyAnswersNobodyWhoDrewNothing() {
        seal(KeyRing.of(KEY), KeyRing.of(KEY));
        keys = null;
        assertThatThrownBy(() -> take(FIRST)).isInstanceOf(IOException.class).hasMessageContaining("400");
    }

    /** A learner of version 0.7.0 catches up by this call, and reads these frames. */
    @Test
    void anOlderLearnerGetsFramesUpToAHoleAndThenTheReason() throws IOException {
        store.damage = new StoreDamage(FIRST + 2, FIRST + 2, "a bit flipped");
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        PeerExchange exchange = mock();
        when(exchange.body()).thenReturn(body);
        ByteBuffer frames = ByteBuffer.allocate(2 * 320);
        for (long instance = FIRST; instance < FIRST + 2; instance++) {
            Bytes batch = batch(instance, 300);
            frames.putLong(instance).putLong(batch.checksum() ^ instance << 40).putInt(300).put(batch.toByteArray());
        }

        peerServer.log(FIRST, exchange);

        assertThat(body.toByteArray()).isEqualTo(frames.array());
        Map.of(FIRST + 2, 503, FIRST - 1, 410)
                .forEach((from, status) -> assertThatThrownBy(() -> peerServer.log(from, exchange))
                        .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(status)));
    }
}
