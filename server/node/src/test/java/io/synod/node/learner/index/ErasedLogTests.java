package io.synod.node.learner.index;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.Delivered;
import io.synod.learner.state.BufferedValues;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.log.Selection;
import io.synod.node.policy.erasure.ErasurePass;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** What the delivered log, its index and its checkpoints do for an erasure. */
@Timeout(60)
class ErasedLogTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(1, 3);
    private static final Bytes ANN = Bytes.ofUtf8("ann");

    private final LogState state = LogState.empty();
    private final DeliveredLog log = Logs.inMemory(4_096, 100_000_000);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @BeforeEach
    void beginTheLog() {
        RocksDB.loadLibrary();
        log.nameLog(LOG);
        decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)));
    }

    private void decide(EntryWriter entries) {
        Bytes batch = entries.take();
        long instance = log.last() + 1;
        log.append(new Delivered(instance, batch, state.apply(instance, batch)));
    }

    private void write(long number, String text, String... streams) {
        decide(new EntryWriter(0).keyedValue(SESSION, number, Bytes.ofUtf8("key " + number),
                new Labels(List.of(streams), Map.of()).attachTo(Bytes.ofUtf8(text))));
    }

    private void eraseAnn() {
        decide(new EntryWriter(0).erasure(new LogEntry.Erasure(ANN, new LogPosition(log.last() + 1, 0))));
    }

    private List<String> read(Selection selection) {
        List<String> values = new ArrayList<>();
        var unused = log.read(LogPosition.atStartOf(1), 100, Long.MAX_VALUE, selection,
                (instance, _, _, _, value) -> values.add(instance + " " + value.utf8()));
        return values;
    }

    private static List<Long> all(StreamCopies copies) {
        return Stream.generate(copies::previous).takeWhile(instance -> instance > 0).toList();
    }

    private String stored(long instance) {
        return new String(Objects.requireNonNull(log.unmasked(instance)).batch().toByteArray(), ISO_8859_1);
    }

    @Test
    void e2ReadersLoseTheValuesAtOnceAndMemoryLosesThemInThePass() {
        // The second value spans chunks of the window.
        write(1, "secret", "ann", "shop");
        write(2, "secret".repeat(100_000), "ann");
        write(3, "open", "shop");
        eraseAnn();
        write(4, "later", "ann");
        Runnable readsAsErased = () -> {
            assertThat(read(Selection.ALL)).containsExactly("2 ", "3 ", "4 open", "6 later");
            assertThat(read(log.select(StreamFilter.of(List.of("shop"))))).containsExactly("4 open");
            assertThat(read(log.select(StreamFilter.of(List.of("a*"))))).containsExactly("6 later");
        };
        readsAsErased.run();
        assertThat(stored(2)).contains("secret");
        assertThat(log.erasedThrough()).isEqualTo(4);

        ErasurePass pass = new ErasurePass(log.erasures().upTo(6), 6, List.of());
        for (long instance = 3; instance >= 2; instance--) {
            Delivered erased = Objects.requireNonNull(pass.visit(Objects.requireNonNull(log.unmasked(instance))));
            log.replaceInMemory(erased);
            assertThat(log.unmasked(instance)).isEqualTo(erased);
        }
        log.erasures().finish(6);
        readsAsErased.run();
        assertThat(stored(2) + stored(3)).doesNotContain("secret");
        assertThat(log.erasedThrough()).isEqualTo(6);
    }

    @Test
    void e6SkippingALogWithAnErasureLeavesAnErasureToFinish() {
        LogState ahead = LogState.of(state.snapshot(LOG));
        var unused = ahead.apply(2, Bytes.EMPTY);
        log.restore(ahead.snapshot(LOG), 0);
        assertThat(log.erasedThrough()).isEqualTo(2);
        unused = ahead.apply(3, Bytes.EMPTY);
        log.restore(ahead.snapshot(LOG), 3);
        assertThat(log.erasedThrough()).isEqualTo(2);
    }

    private void writeWithCopies() {
        write(1, "delivered", "ann");
        write(2, "of another stream", "bob");
        write(1, "a duplicate", "ann");
        write(4, "waits", "ann");
        write(2, "a duplicate of another stream", "bob");
        write(3, "ends the wait", "bob");
        write(5, "of another stream", "bob");
    }

    @Test
    void e3TheIndexNamesTheCopiesThatDeliverNothingAndNoOtherInstance() throws Exception {
        writeWithCopies();
        try (StreamIndex index = IndexRig.index(log, directory)) {
            assertThat(all(index.copiesOf(Set.of(ANN), 8))).containsExactly(7L, 5L, 4L, 2L);
            assertThat(all(index.copiesOf(Set.of(ANN, Bytes.ofUtf8("bob")), 6))).containsExactly(6L, 5L, 4L, 3L, 2L);
            assertThat(all(index.copiesOf(Set.of(), 8))).isEmpty();
        }
        try (StreamIndex none = IndexRig.index(log, null)) {
            assertThat(all(none.copiesOf(Set.of(ANN), 4))).containsExactly(4L, 3L, 2L, 1L);
        }
    }

    /** A repair, or a store that goes back, may bring such an instance back as it was before the erasure. */
    @Test
    void e3AnIndexThatIsMadeAfterAnErasureNamesTheErasedCopiesToo() throws Exception {
        writeWithCopies();
        eraseAnn();
        ErasurePass pass = new ErasurePass(log.erasures().upTo(9), 9, List.of());
        for (long instance : List.of(7L, 5L, 4L, 2L)) {
            log.replaceInMemory(Objects.requireNonNull(pass.visit(Objects.requireNonNull(log.unmasked(instance)))));
        }
        try (StreamIndex index = IndexRig.index(log, directory)) {
            assertThat(all(index.copiesOf(Set.of(ANN), 9))).containsExactly(7L, 5L, 4L, 2L);
        }
    }

    @Test
    void e3AnIndexThatLacksTheCopiesIsMadeAgain() throws Exception {
        writeWithCopies();
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            table.beginSegment(1);
            table.commit(new IndexTable.Progress(LOG, 1, new IndexTable.Totals(9, 0, 0), 0, 9));
        }
        try (StreamIndex index = IndexRig.index(log, directory)) {
            assertThat(all(index.copiesOf(Set.of(ANN), 8))).containsExactly(7L, 5L, 4L, 2L);
        }
    }

    private String files() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        return all.toString();
    }

    @Test
    void e3CheckpointsLoseTheValuesThatWaitAndKeepTheApplicationsBytes() throws Exception {
        write(2, "secret", "ann");
        CheckpointStore store = new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> Long.MAX_VALUE, () -> 1_000, null);
        Checkpoint early = store.put("early", state.snapshot(LOG), new ByteArrayInputStream(new byte[] {1, 2}));
        assertThat(files()).contains("secret");
        store.eraseBuffered();
        store = new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.BOUND,
                () -> Long.MAX_VALUE, () -> 1_000,
                null);
        Checkpoint late = store.put("late", state.snapshot(LOG), new ByteArrayInputStream(new byte[] {3}));

        assertThat(files()).doesNotContain("secret");
        assertThat(BufferedValues.areErasedIn(store.state(early))).isTrue();
        assertThat(store.state(late)).isEqualTo(store.state(early));
        ByteArrayOutputStream application = new ByteArrayOutputStream();
        store.writeTo(early, application);
        assertThat(application.toByteArray()).containsExactly(1, 2);
        assertThat(store.newest("early")).isEqualTo(early);
    }
}
