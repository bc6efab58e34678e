package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogCopy;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.oldstore.OldStoreWriter;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.retention.Retention.Mark;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** Rule G8, on real files. {@code ConversionSweepTests} cuts the power at each step. */
class LearnerConversionTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.LEARNER, 0, new StorageId(1, 5), new CommitTag(11, 12));
    private static final StoreIdentity FRESH =
            new StoreIdentity("test", RoleType.LEARNER, 0, new StorageId(1, 6), new CommitTag(13, 14));
    private static final LogId LOG = new LogId(-7);
    private static final long FAR = 5_000_000_000L;
    private static final long LAST = FAR + 3;
    private static final InstanceRanges HOLES = InstanceRanges.of(12, 13).union(InstanceRanges.of(21, FAR - 1));
    private static final List<Long> KEPT = LongStream
            .concat(LongStream.rangeClosed(3, 20), LongStream.rangeClosed(FAR, LAST))
            .filter(instance -> !HOLES.contains(instance)).boxed().toList();
    private static final LogReader.Loaded CONTENTS = new LogReader.Loaded(LOG, 3, LAST,
            new TreeMap<>(Map.of(2L, new Mark(2, 20), FAR, new Mark(FAR, 20))),
            new TreeMap<>(Map.of(2L, snapshot(2).length - Long.BYTES, FAR, snapshot(FAR).length - Long.BYTES)),
            new TreeMap<>(Map.of(FAR + 1, Bytes.ofUtf8("an erasure"))));

    @TempDir
    private static Path original;
    @TempDir
    private Path data;
    private Path store;

    private static byte[] record(long instance) {
        return record(instance, "<value " + instance + ">");
    }

    /** Each record fills a block of an SST file. */
    private static byte[] record(long instance, String text) {
        return LogRecords.record(new Delivered(instance, Bytes.wrap(FileSearch.filled(text, 5_000)), List.of()));
    }

    private static byte[] snapshot(long instance) {
        byte[] state = FileSearch.filled("<snapshot " + instance + ">", 5_000);
        return ByteBuffer.allocate(Long.BYTES + state.length).putLong(LOG.value()).put(state).array();
    }

    /** The store was killed, and has cut and overwritten records, a small and a huge hole, and an open erasure. */
    @BeforeAll
    static void writeOldStore() throws IOException, RocksDBException {
        try (OldStoreWriter writer = new OldStoreWriter(original, IDENTITY, LOG, true)) {
            for (long instance = 1; instance <= 3; instance++) {
                writer.put(instance, record(instance, "<dead>"));
            }
            writer.flush();
            writer.snapshot(2, snapshot(2), new Mark(2, 20));
            writer.snapshot(FAR, snapshot(FAR), new Mark(FAR, 20));
            writer.put(13, new byte[0]);
            for (long instance : KEPT) {
                writer.put(instance, record(instance));
                if (instance == 10 || instance == 20) {
                    writer.flush();
                }
            }
            writer.beginErasure(FAR + 1, "an erasure".getBytes(StandardCharsets.UTF_8));
            writer.keep(3, LAST);
        }
        StoreNotes.note(original, new StoreDamage(HOLES, "lost"));
    }

    @BeforeEach
    void copyOldStore() throws IOException {
        store = data.resolve("store");
        copyTo(store);
    }

    private static void copyTo(Path target) throws IOException {
        for (Path file : StoreFiles.tree(original)) {
            Path copy = target.resolve(original.relativize(file));
            if (Files.notExists(copy)) {
                Files.copy(file, copy);
            }
        }
    }

    private void start() {
        try (StoreDirectory opened = LearnerStart.open(data, FRESH)) {
            assertThat(opened.identity()).isEqualTo(IDENTITY);
        }
    }

    private void requireConverted(InstanceRanges holes) throws IOException {
        assertThat(StoreFiles.list(store)).map(file -> String.valueOf(file.getFileName()))
                .containsExactly("identity.properties", "log", "unreadable");
        assertThat(store.resolve("identity.properties")).content().contains("format=3");
        assertThat(StoreNotes.holesIn(store)).isEqualTo(holes);
        assertThat(FileSearch.holding(data, "<dead>")).isEmpty();
        try (LogCopy copy = SegmentedCopy.open(store.resolve("log"))) {
            requireContents(copy, holes);
        }
    }

    private static void requireContents(LogCopy copy, InstanceRanges holes) throws IOException {
        assertThat(copy.load()).isEqualTo(CONTENTS);
        copy.requireWhole(holes, _ -> true);
        for (long instance : KEPT) {
            assertThat(copy.read(instance)).isEqualTo(holes.contains(instance) ? new byte[0] : record(instance));
        }
        assertThat(copy.read(12)).isEmpty();
        assertThat(copy.read(13)).isEmpty();
        assertThat(copy.readSnapshot(FAR)).isEqualTo(snapshot(FAR));
    }

    private Map<Path, Integer> checksums() throws IOException {
        Map<Path, Integer> checksums = new TreeMap<>();
        for (Path file : StoreFiles.tree(store)) {
            checksums.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
        }
        return checksums;
    }

    private void requireRefusedAndUnchanged(String... words) throws IOException {
        Map<Path, Integer> before = checksums();
        assertThatThrownBy(this::start).isInstanceOf(StoreUnusableException.class).hasMessageContainingAll(words);
        assertThat(checksums()).isEqualTo(before);
    }

    private Path fileWith(String text) throws IOException {
        return FileSearch.holding(store, text).getFirst();
    }

    private void damage(String text) throws IOException {
        Path file = fileWith(text);
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void aStoreKeepsItsIdentityItsHolesAndItsOpenErasureAndLeavesNoOldFile() throws IOException {
        for (String name : List.of("reached", "log-id", "checked-files", "sorted.forming", "patch.forming",
                "dropped.partial", "rebuilt-7")) {
            Files.writeString(store.resolve(name), "1");
        }

        for (int start = 0; start < 2; start++) {
            start();
            requireConverted(HOLES);
        }
    }

    @Test
    void aStoreWhoseCommitHadFailedIsConverted() throws IOException {
        Files.writeString(store.resolve("failed"), "a commit failed: Disk quota exceeded\n");

        start();

        requireConverted(HOLES);
    }

    /** The damaged blocks are the first and the last of a file, and one in the middle of another. */
    @Test
    void damagedRecordsBecomeHolesAndTheirNeighboursDoNot() throws IOException {
        InstanceRanges damaged = InstanceRanges.parse("6,11,20");
        for (InstanceRanges.Range range : damaged.ranges()) {
            damage("<value " + range.first() + ">");
        }

        start();

        requireConverted(HOLES.union(damaged));
    }

    @Test
    void aDamagedSnapshotIsLeftOut() throws IOException {
        damage("<snapshot 2>");
        assertThatIOException().isThrownBy(() -> CopyCheck.read(data)).withMessageContaining(".sst");

        start();

        try (LogCopy copy = LogCopies.open(store)) {
            assertThat(copy.load().snapshots()).containsOnlyKeys(FAR);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remnant-12", "store/dropped/5-7-1"})
    void anUnfinishedRepairIsLeftToTheEarlierVersion(String folder) throws IOException {
        Files.createDirectories(data.resolve(folder));

        requireRefusedAndUnchanged(folder.replace("/5-7-1", "").replace("store/", ""), "0.7.0", "move that out");

        Files.delete(data.resolve(folder));
        start();
        requireConverted(HOLES);
    }

    @Test
    void aStoreThatWasBeingReplacedIsNotTakenForNone() throws IOException {
        Files.move(store, data.resolve("store.rebuilt"));

        assertThatThrownBy(() -> LearnerStart.convert(data, "test", 0)).hasMessageContaining("0.7.0");
        assertThat(store).doesNotExist();
    }

    @Test
    void aStoreWithANoteOfDamageIsRefused() throws IOException {
        Files.writeString(store.resolve("damaged"), "the MANIFEST is lost\n");

        requireRefusedAndUnchanged("the MANIFEST is lost", "0.7.0");
    }

    @Test
    void aMissingFileCanBePutBackAndARepairTakesTheOthersMeanwhile() throws IOException {
        Path file = fileWith("<value 20>");
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);

        requireRefusedAndUnchanged(String.valueOf(file.getFileName()), "put it back", "0.7.0");
        try (CopyReader reader = CopyReader.open(data, LOG, null)) {
            assertThat(KEPT).filteredOn(instance -> reader.read(instance) == null).containsExactly(11L, 14L, 15L, 16L,
                    17L, 18L, 19L, 20L);
        }

        Files.write(file, bytes);
        start();
        requireConverted(HOLES);
    }

    @Test
    void aLostCommitRefusesTheStore() throws IOException {
        damage("<value " + LAST + ">");

        requireRefusedAndUnchanged("durable and cannot be read", ".log", "0.7.0");
    }

    /** The earlier version must open the store that it is to repair, although a killed start has raised the format. */
    @Test
    void aRefusalUndoesAKilledConversion() throws IOException {
        Files.createDirectory(data.resolve("remnant-1"));
        Map<Path, Integer> before = checksums();
        Files.write(store.resolve("identity.properties"), IDENTITY.toLines());
        Files.writeString(Files.createDirectory(store.resolve("log.forming")).resolve("a"), "<value 3>");

        assertThatThrownBy(this::start).hasMessageContaining("0.7.0");

        assertThat(checksums()).isEqualTo(before);
    }

    @Test
    void withoutRoomItNamesBytesThatSufficeAndChangesNoFile() throws IOException {
        Map<Path, Integer> before = checksums();
        Conversion conversion = Conversion.of(store);

        StoreUnusableException refusal = catchThrowableOfType(StoreUnusableException.class, () -> conversion.run(10));

        assertThat(refusal).hasMessageContainingAll("its disk has 10", "make room");
        assertThat(checksums()).isEqualTo(before);
        long needed = Long.parseLong(String.valueOf(refusal.getMessage()).replaceAll(".* needs (\\d+) free.*", "$1"));
        conversion.run(needed);
        assertThat(StoreFiles.bytesBelow(store)).isLessThan(needed);
        requireConverted(HOLES);
    }

    /** Somebody has copied the files of an earlier version over a converted store. */
    @Test
    void aStoreWithBothFormatsIsRefused() throws IOException {
        start();
        Files.delete(store.resolve("identity.properties"));
        copyTo(store);

        requireRefusedAndUnchanged("has both");
    }

    @Test
    void behindALinkTheEnginesFilesAreDeletedAndNoOthers() throws IOException {
        Path disk = Files.move(store.resolve("engine"), data.resolve("disk"));
        Files.createSymbolicLink(store.resolve("engine"), disk);
        Path other = Files.writeString(disk.resolve("notes.log"), "mine");

        start();

        requireConverted(HOLES);
        assertThat(StoreFiles.list(disk)).containsExactly(other);
    }

    @Test
    void aBackupIsReadWithoutAChangeAndConvertedForItsNewOwner() throws IOException {
        Map<Path, Integer> before = checksums();
        assertThat(CopyCheck.read(data)).isEqualTo(new CopyCheck.Held(LOG, 3, LAST, HOLES));
        try (LogCopy copy = LogCopies.open(store)) {
            requireContents(copy, HOLES);
        }
        assertThat(checksums()).isEqualTo(before);

        CopyCheck.handOver(data, 2, new StorageId(1, 9));

        requireConverted(HOLES);
        assertThat(StoreIdentity.read(store.resolve("identity.properties")).id()).isEqualTo(2);
    }

    @Test
    void aDamagedBackupIsNotRestoredWithANewHole() throws IOException {
        damage("<value 6>");

        assertThatIOException().isThrownBy(() -> CopyCheck.handOver(data, 2, new StorageId(1, 9)))
                .withMessageContaining(".sst");
    }
}
