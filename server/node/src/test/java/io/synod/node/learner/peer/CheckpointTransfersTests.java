package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpServer;
import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.cluster.http.ServiceCalls;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.retention.Holding;
import io.synod.runtime.thread.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The peer has a snapshot of the object "seats" at instance 1, and the log after it. */
@Timeout(60)
class CheckpointTransfersTests {

    private static final LogId LOG = new LogId(0xABC);
    private static final String SEATS = ObjectLayout.SNAPSHOTS + "seats";
    private static final Offer OFFER = new Offer(1, SEATS, 0);
    private static final byte[] SNAPSHOT = {1, 2, 3};

    @TempDir
    private Path directory;

    private final LogState state = LogState.empty();
    private DeliveredLog log;
    private CheckpointStore theirs;
    private CheckpointStore own;
    private CheckpointTransfers transfers;
    private HttpServer server;
    private PeerSource peer;

    private CheckpointStore open(String folder, int level) {
        return new CheckpointStore(directory.resolve(folder), 3, () -> LOG, () -> Long.MAX_VALUE, () -> level,
                () -> Long.MAX_VALUE,
                () -> 1, null);
    }

    private void openOwn(int level) {
        own = open("own", level);
        transfers = new CheckpointTransfers(own);
    }

    @BeforeEach
    void serve() throws IOException {
        theirs = open("theirs", Levels.OLDEST);
        own = open("own", Levels.OLDEST);
        transfers = new CheckpointTransfers(own);
        MemoryLearnerStore store = new MemoryLearnerStore(StorageId.UNKNOWN);
        log = Logs.onStore(8, 1 << 20, store);
        log.nameLog(LOG);
        EntryWriter batch = new EntryWriter(64);
        batch.genesis(new LogEntry.Genesis(SessionLimits.DEFAULT));
        batch.open(new LogEntry.OpenSession(3, 1, 100));
        deliver(batch.take());
        theirs.put(SEATS, state.snapshot(LOG), new ByteArrayInputStream(ObjectLayout.checkpointOf(SNAPSHOT)));

        PeerSeals seals = new PeerSeals(() -> null, 1, new SplittableRandom(1));
        PeerMembership membership = new PeerMembership(() -> Memberships.configured(LOG,
                Membership.configured(Levels.OLDEST, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1)),
                Levels.OWN);
        PeerServer served =
                new PeerServer(log, store, theirs, seals, membership, 0);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/peer", exchange -> {
            try (exchange) {
                byte[] body = BufferedExchange.ask(served,
                        () -> new HeldLog(0, LOG, Holding.inMemory(log.first(), log.last()), List.of()), exchange);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        peer = new PeerCalls(() -> new PeerAddresses(List.of(), List.of()), ServiceCalls.plain(),
                seals, membership, Scheduler.SYSTEM)
                .at("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void deliver(Bytes batch) {
        long instance = log.last() + 1;
        log.append(new Delivered(instance, batch, state.apply(instance, batch.checksum(), batch)));
    }

    private void deliver(long firstNumber, Bytes... values) {
        EntryWriter batch = new EntryWriter(64);
        batch.beginValues(new SessionId(1, 1), firstNumber);
        for (Bytes value : values) {
            batch.value(value);
        }
        batch.endValues();
        deliver(batch.take());
    }

    private static Bytes value(String object, long number, byte... rest) {
        byte[] head = ObjectLayout.head(object, false);
        return Bytes.wrap(ByteBuffer.allocate(head.length + 2 * Long.BYTES + rest.length).put(head).putLong(9)
                .putLong(number).put(rest).array());
    }

    private ObjectLayout.Contents extended() throws Exception {
        transfers.copy(peer, LOG, OFFER);
        transfers.extend(peer, LOG, SEATS);
        Checkpoint newest = Objects.requireNonNull(own.newest(SEATS));
        assertThat(own.state(newest))
                .isEqualTo(own.needsState(SEATS) ? state.snapshot(LOG) : LearnerSnapshot.bare(log.last(), LOG));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        own.writeTo(newest, bytes);
        return ObjectLayout.read(bytes.toByteArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.RETENTION, Levels.BARE_CHECKPOINTS})
    void aSnapshotIsExtendedByTheDeliveredValuesOfItsObject(int level) throws Exception {
        openOwn(level);
        deliver(1, value("other", 0), value("seats", 1));
        deliver(2, value("seats", 1), value("seats", 2));

        ObjectLayout.Contents contents = extended();

        assertThat(contents.snapshot()).isEqualTo(SNAPSHOT);
        assertThat(contents.later()).containsExactly(new ObjectLayout.Value(2, 1, 0, value("seats", 1)),
                new ObjectLayout.Value(3, 0, 0, value("seats", 2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.RETENTION, Levels.BARE_CHECKPOINTS})
    void aDeletionInTheLogDropsTheStateAndWhatCameBeforeIt(int level) throws Exception {
        openOwn(level);
        deliver(1, value("seats", 1), value("seats", -1, new byte[] {2, '#', 12}), value("seats", 2));

        ObjectLayout.Contents contents = extended();

        assertThat(contents.snapshot()).isEmpty();
        assertThat(contents.later()).containsExactly(new ObjectLayout.Value(2, 2, 0, value("seats", 2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.RETENTION, Levels.BARE_CHECKPOINTS})
    void nothingIsTakenFromAPeerThatHasChangedToAnotherLog(int level) throws Exception {
        openOwn(level);
        transfers.copy(peer, LOG, OFFER);
        deliver(1, value("seats", 1));
        log.nameLog(new LogId(7));

        assertThatThrownBy(() -> transfers.copy(peer, LOG, OFFER)).hasMessageContaining("another log");
        assertThatThrownBy(() -> transfers.extend(peer, LOG, SEATS)).hasMessageContaining("another log");
        assertThat(own.all()).hasSize(1);
    }

    @Test
    void o7ABareCheckpointIsNoBeginningAndStillSpreadsAtALowerLevel() throws Exception {
        theirs.put(SEATS, LearnerSnapshot.bare(1, LOG), new ByteArrayInputStream(ObjectLayout.checkpointOf(SNAPSHOT)));
        assertThat(peer.snapshots()).isEmpty();
        assertThatThrownBy(() -> peer.beginning(1)).isInstanceOf(PeerSource.GoneException.class);

        transfers.copy(peer, LOG, OFFER);
        assertThatThrownBy(() -> transfers.extend(peer, LOG, SEATS)).hasMessageContaining("no instance after 1");
        deliver(1, value("seats", 1));
        transfers.extend(peer, LOG, SEATS);

        assertThat(open("own", Levels.OLDEST).all()).map(Checkpoint::instance).containsExactly(1L, 2L);
        assertThat(open("own", Levels.OLDEST).atOrBelow(2)).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void o7AScrubOrAnErasureDropsTheStateOfAnObjectAfterTheUpgrade(boolean scrubs) throws Exception {
        Checkpoint books = theirs.put("books", state.snapshot(LOG), new ByteArrayInputStream(SNAPSHOT));
        Checkpoint seats = Objects.requireNonNull(theirs.newest(SEATS));
        for (int level : List.of(Levels.RETENTION, Levels.BARE_CHECKPOINTS)) {
            CheckpointStore store = open("theirs", level);
            if (scrubs) {
                var _ = store.check(seats) + store.check(books);
            } else {
                store.eraseBuffered();
            }
            assertThat(store.state(seats).isBare()).isEqualTo(level == Levels.BARE_CHECKPOINTS);
            assertThat(store.state(books)).isEqualTo(state.snapshot(LOG));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        theirs.writeTo(seats, bytes);
        assertThat(bytes.toByteArray()).isEqualTo(ObjectLayout.checkpointOf(SNAPSHOT));
        assertThat(open("theirs", Levels.OLDEST).all()).containsExactly(books, seats);
    }

    @Test
    void o7TheFileOfVersion060Opens() throws Exception {
        try (InputStream fixture = CheckpointTransfersTests.class.getResourceAsStream("/bare-0.6.0.checkpoint")) {
            Files.copy(Objects.requireNonNull(fixture), directory.resolve("own/" + CheckpointFiles.fileName(SEATS, 1)));
        }
        CheckpointStore store = open("own", Levels.OLDEST);
        Checkpoint seats = Objects.requireNonNull(store.at(SEATS, 1));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.writeTo(seats, bytes);
        assertThat(ObjectLayout.read(bytes.toByteArray()).snapshot()).isEqualTo(SNAPSHOT);
        assertThat(store.isBare(seats)).isTrue();
    }

    @Test
    void skippedCommandsAreOfferedAlsoWhenTheLogAfterThemIsGone() throws Exception {
        String skips = ObjectLayout.SKIPS + "seats";
        theirs.put(skips, state.snapshot(LOG), new ByteArrayInputStream(SNAPSHOT));
        for (int number = 1; number < 20; number++) {
            deliver(number, value("other", number));
        }

        assertThat(peer.checkpoints().offers()).containsExactly(new Offer(1, skips, 0));
    }

    @Test
    void anApplicationsCheckpointIsNotTakenWithoutAStateOfThisLog() throws Exception {
        PeerSource other = mock();
        when(other.snapshot(1)).thenReturn(state.snapshot(new LogId(7)), LearnerSnapshot.bare(1, LOG));
        Offer books = new Offer(1, "books", 0);

        assertThatThrownBy(() -> transfers.copy(other, LOG, books)).hasMessageContaining("another log");
        assertThatThrownBy(() -> transfers.copy(other, LOG, books)).hasMessageContaining("no longer has");
    }

    @Test
    void o6ADeletionIsListedAndIsNoOffer() throws Exception {
        theirs.put("books", state.snapshot(LOG), new ByteArrayInputStream(SNAPSHOT));
        theirs.delete("books", 1);

        assertThat(peer.checkpoints().deletions()).hasSize(1).isEqualTo(theirs.deletions());
        assertThat(peer.checkpoints().offers()).containsExactly(OFFER);
    }
}
