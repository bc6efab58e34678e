package io.synod.node.acceptor.storage;

import static io.synod.node.learner.storage.FileSearch.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.file.StoreFiles;
import io.synod.node.BitFlips;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.node.oldstore.OldAcceptorStore;
import io.synod.node.oldstore.OldVotes;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule A8: a start converts a store that a release has written ({@link OldStores}). */
class ConversionTests {

    @FunctionalInterface
    private interface Opening {
        OldVotes open(StoreDirectory directory) throws IOException;
    }

    @TempDir
    private Path temporary;

    private static void requireConverted(Path directory, AcceptorRecovery expected) throws IOException {
        for (int start = 0; start < 2; start++) {
            try (StoreBench bench = StoreBench.open(directory)) {
                assertThat(bench.recovered).isEqualTo(expected);
            }
            requireOnlyNewFiles(directory);
        }
    }

    private static void requireOnlyNewFiles(Path directory) throws IOException {
        assertThat(namesIn(directory.resolve("store"))).containsExactly("identity.properties", "wal");
        assertThat(directory.resolve("store/identity.properties")).content().contains("format=3");
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
        }
    }

    private static OldVotes read(StoreDirectory directory) throws IOException {
        return OldAcceptorStore.open(directory, StoreBench.STORAGE);
    }

    private static void start(Path directory, long freeBytes, Opening old) {
        try (StoreDirectory held = StoreDirectory.open(directory, StoreBench.IDENTITY, (_, _) -> {
            throw new AssertionError("an old store was taken for no store");
        })) {
            new AcceptorStart(held, SegmentSizes.USUAL, () -> old.open(held)).open(freeBytes).close();
        }
    }

    @Test
    void aKilledStoreKeepsItsWholeStateAndGoesOn() throws IOException {
        Path directory = OldStores.unpack("killed", temporary);
        requireConverted(directory, StoreBench.after(OldStores.small()));

        AcceptorWrite trim = new AcceptorWrite.TrimAdvanced(9);
        try (StoreBench bench = StoreBench.open(directory)) {
            assertThat(bench.commit(OldStores.LATER, trim)).isEqualTo("committed 1");
        }
        requireConverted(directory, StoreBench.after(OldStores.small(), OldStores.LATER, trim));
    }

    @Test
    void votesOfSeveralSegmentsAreCopiedAndDeadBatchesAreNot() throws IOException {
        Path directory = OldStores.unpack("large", temporary);
        assertThat(holding(directory, OldStores.DEAD)).isNotEmpty();

        requireConverted(directory, StoreBench.after(OldStores.large()));

        assertThat(holding(directory, OldStores.DEAD)).isEmpty();
    }

    /** The expected values are those that release 0.7.0 reads from this store. */
    @Test
    void aStoreOfFormat1KeepsItsIdentityAndItsVotes() throws IOException {
        Path directory = OldStores.unpack("format-1", temporary);
        Path file = directory.resolve("store/identity.properties");
        assertThat(file).content().contains("format=1");
        StoreIdentity identity = StoreIdentity.read(file);

        for (int start = 0; start < 2; start++) {
            try (StoreBench bench = StoreBench.openAs(directory, identity.cluster(), 0)) {
                assertThat(bench.recovered.storageId()).isEqualTo(new StorageId(1, 0x1ddcf3598f951fd1L));
                assertThat(bench.recovered.rejoins()).isFalse();
                assertThat(bench.recovered.noted()).containsExactly(StorageId.UNKNOWN,
                        new StorageId(1, 0xc67c1c8c47d15934L), new StorageId(1, 0xb4d47a23ead463e4L));
                assertThat(bench.recovered.logId()).isEqualTo(new LogId(8381463857689143801L));
                assertThat(bench.recovered.promised()).isEqualTo(new Ballot(1, 0, 6967841197379400365L));
                assertThat(bench.recovered.memberships()).isNull();
                assertThat(bench.recovered.accepted()).map(vote -> vote.value().length()).containsExactly(25, 25, 50,
                        17, 25, 40, 17, 25, 40, 17, 25, 40, 17, 25, 55, 17, 25, 42, 37, 17);
                assertThat(bench.recovered.accepted().getLast().value().checksum()).isEqualTo(74483826262L);
            }
        }
        requireOnlyNewFiles(directory);
        assertThat(StoreIdentity.read(file)).isEqualTo(identity);
    }

    @Test
    void withoutRoomItNamesBytesThatSufficeAndChangesNoFile() throws IOException {
        Path directory = OldStores.unpack("large", temporary);
        Map<Path, Integer> before = StoreBench.checksums(directory);

        StoreUnusableException refusal = catchThrowableOfType(StoreUnusableException.class,
                () -> start(directory, 1_000, ConversionTests::read));

        assertThat(refusal).hasMessageContainingAll(directory.toString(), "its disk has 1000", "make room");
        assertThat(refusal.damage()).isNull();
        long needed = Long.parseLong(String.valueOf(refusal.getMessage()).replaceAll(".* needs (\\d+) free.*", "$1"));
        assertThatThrownBy(() -> start(directory, needed - 1, ConversionTests::read)).hasMessageContaining("make room");
        assertThat(StoreBench.checksums(directory)).isEqualTo(before);

        start(directory, needed, ConversionTests::read);
        requireConverted(directory, StoreBench.after(OldStores.large()));
        assertThat(StoreFiles.bytesBelow(directory.resolve("store"))).isLessThanOrEqualTo(needed);
    }

    @Test
    void aCopyThatFailsLeavesTheStoreToTheEarlierVersion() throws IOException {
        Path directory = OldStores.unpack("large", temporary);
        Map<Path, Integer> before = StoreBench.checksums(directory);

        assertThatThrownBy(() -> start(directory, Long.MAX_VALUE / 2, held -> new FailingVotes(read(held))))
                .isInstanceOf(StoreUnusableException.class).hasMessageContainingAll("is unchanged", "EIO");

        assertThat(StoreBench.checksums(directory)).isEqualTo(before);
    }

    /** Gives the first part of the batches, and then fails. */
    private record FailingVotes(OldVotes votes) implements OldVotes {

        @Override
        public AcceptorRecovery state() {
            return votes.state();
        }

        @Override
        public long bytes() {
            return votes.bytes();
        }

        @Override
        public List<AcceptedEntry> readAfter(long instance, int bytesMax) throws IOException {
            if (instance > state().trimPoint()) {
                throw new IOException("EIO");
            }
            return votes.readAfter(instance, bytesMax);
        }

        @Override
        public void close() {
            votes.close();
        }
    }

    @Test
    void tooManyOpenFilesAtTheStartAreNotCalledDamage() throws IOException {
        Path directory = OldStores.unpack("killed", temporary);

        assertThatThrownBy(() -> start(directory, Long.MAX_VALUE / 2, _ -> {
            throw new FileSystemException("0000000001.wal", null, "Too many open files");
        })).hasMessageContaining("raise the limit of open files")
                .hasMessageNotContainingAny("damaged", "empty directory");
    }

    @Test
    void aConversionThatWasKilledBeforeOrAfterItsSwitchIsFinished() throws IOException {
        Path converted = OldStores.unpack("killed", temporary.resolve("converted"));
        StoreBench.open(converted).close();
        for (String name : List.of("wal.forming", "wal")) {
            Path killed = OldStores.unpack("killed", temporary.resolve(name));
            Path copy = BitFlips.copy(converted.resolve("store/wal"), killed.resolve("store").resolve(name));
            StoreFiles.write(killed.resolve("store/identity.properties"), StoreBench.IDENTITY.toLines());
            Files.delete(name.equals("wal") ? killed.resolve("store/engine/CURRENT") : copy.resolve("0000000001.wal"));

            requireConverted(killed, StoreBench.after(OldStores.small()));
        }
    }

    /** Somebody has copied the files of an earlier version over a converted store. */
    @Test
    void aStoreWithBothFormatsIsRefusedAndUnchanged() throws IOException {
        Path converted = OldStores.unpack("killed", temporary.resolve("converted"));
        StoreBench.open(converted).close();
        Path directory = OldStores.unpack("flushing", temporary);
        Files.move(converted.resolve("store/wal"), directory.resolve("store/wal"));
        Map<Path, Integer> before = StoreBench.checksums(directory);

        assertThatThrownBy(() -> StoreBench.open(directory)).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll("it has both " + directory.resolve("store/wal"), "rejoin acceptor 0");

        assertThat(StoreBench.checksums(directory)).isEqualTo(before);
    }

    /** A quota fails the commits of all acceptors at once, and release 0.7.0 never opens such a store again. */
    @Test
    void aStoreWhoseCommitHadFailedIsConverted() throws IOException {
        Path directory = OldStores.unpack("killed", temporary);
        Files.writeString(directory.resolve("store/failed"), "a commit failed: Disk quota exceeded\n");

        requireConverted(directory, StoreBench.after(OldStores.small()));
    }

    @Test
    void aStoreThatWasNotedAsDamagedStaysRefused() throws IOException {
        Path directory = OldStores.unpack("killed", temporary);
        Files.writeString(directory.resolve("store/damaged"), "the MANIFEST is lost\n");

        assertThatThrownBy(() -> StoreBench.open(directory)).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll("is damaged", "the MANIFEST is lost");
    }

    @Test
    void behindALinkTheEnginesFilesAreDeletedAndNoOthers() throws IOException {
        Path directory = OldStores.unpack("large", temporary);
        Path disk = Files.move(directory.resolve("store/engine"), temporary.resolve("disk"));
        Files.createSymbolicLink(directory.resolve("store/engine"), disk);
        Path beside = Files.writeString(disk.resolve("notes.log"), "mine");
        Path below = Files.writeString(Files.createDirectory(disk.resolve("learner")).resolve("000008.sst"), "mine");

        requireConverted(directory, StoreBench.after(OldStores.large()));

        assertThat(StoreFiles.tree(disk)).filteredOn(Files::isRegularFile).containsExactlyInAnyOrder(beside, below);
    }
}
