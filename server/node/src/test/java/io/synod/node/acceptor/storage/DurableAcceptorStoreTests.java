package io.synod.node.acceptor.storage;

import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorReplay;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.StoredBatches;
import io.synod.acceptor.state.UnreadableBatchException;
import io.synod.file.StoreFiles;
import io.synod.node.BitFlips;
import io.synod.node.acceptor.wal.SegmentSizes;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.role.Write;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DurableAcceptorStoreTests {

    /** The block before the first vote has the commit that made the store. */
    private static final int LAST = 21 * BLOCK_BYTES;

    private record OfAnotherRole() implements Write {}

    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("acceptor-0");
    }

    @Test
    void aNewStoreIsEmptyAndKeepsItsStorageId() {
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered).isEqualTo(AcceptorRecovery.empty(StoreBench.STORAGE));
        }
        StoreIdentity another =
                new StoreIdentity("test", RoleType.ACCEPTOR, 0, new StorageId(1, 5), new CommitTag(1, 2));
        DurableAcceptorStore again =
                new DurableAcceptorStore(directory(), another, table -> table, -1, System::nanoTime);
        assertThat(again.recover().inMemory()).isEqualTo(AcceptorRecovery.empty(StoreBench.STORAGE));
        again.close();
    }

    @Test
    void anErrorOfTheHostIsNoDamageAndLeavesTheStoreFreeForTheNextOpening() throws IOException {
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.commit(new AcceptorWrite.Promised(new Ballot(1, 0, 1)))).startsWith("committed");
        }
        DurableAcceptorStore store =
                new DurableAcceptorStore(directory(), StoreBench.IDENTITY, table -> table, -1, System::nanoTime);
        for (Path file : List.of(StoreBench.segment(directory(), 1), directory().resolve("store/wal/synced"))) {
            Path away = Files.move(file, temporary.resolve("away"));
            // Permissions do not bind root, but nobody can open a link to itself.
            Files.createSymbolicLink(file, file);
            assertThatThrownBy(store::recover).hasMessageContaining(file.toString()).isInstanceOfSatisfying(
                    StoreUnusableException.class, refusal -> assertThat(refusal.damage()).isNull());
            Files.move(away, file, StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(store.recover().promised()).isEqualTo(new Ballot(1, 0, 1));
        store.close();
    }

    @Test
    void everyKindOfWriteIsThereAfterARestart() {
        Ballot higher = new Ballot(4, 0, -7);
        List<AcceptorWrite> writes = List.of(new AcceptorWrite.StorageNoted(2, new StorageId(1, -2)),
                new AcceptorWrite.StorageNoted(0, StoreBench.STORAGE),
                new AcceptorWrite.StorageNoted(1, new StorageId(3, 4)),
                new AcceptorWrite.LogFormed(new LogId(-99)), new AcceptorWrite.Promised(new Ballot(1, 0, 1)),
                StoreBench.accepted(1, 0), StoreBench.accepted(2, 64), StoreBench.accepted(3, 200_000),
                StoreBench.accepted(Long.MAX_VALUE - 1, 10), new AcceptorWrite.TrimAdvanced(1),
                new AcceptorWrite.Promised(higher),
                new AcceptorWrite.BatchAccepted(2, higher, Bytes.ofUtf8("another")));
        AcceptorReplay replay = new AcceptorReplay(StoreBench.STORAGE);
        writes.forEach(replay::apply);

        try (StoreBench bench = StoreBench.open(directory())) {
            for (AcceptorWrite write : writes) {
                assertThat(bench.commit(write)).startsWith("committed");
            }
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered).isEqualTo(replay.recovery());
            assertThat(bench.commit(new AcceptorWrite.TrimAdvanced(2))).isEqualTo("committed 1");
        }
        replay.apply(new AcceptorWrite.TrimAdvanced(2));
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered).isEqualTo(replay.recovery());
        }
    }

    @Test
    void aStoreRemembersThatItWasToldToRejoinUntilItIsAMember() {
        AcceptorReplay replay = new AcceptorReplay(StoreBench.STORAGE);
        List<Boolean> rejoins = new ArrayList<>();
        for (AcceptorWrite write : List.of(new AcceptorWrite.StorageNoted(1, new StorageId(1, 8)),
                new AcceptorWrite.ToldToRejoin(StoreBench.STORAGE), new AcceptorWrite.LogFormed(new LogId(77)))) {
            replay.apply(write);
            try (StoreBench bench = StoreBench.open(directory())) {
                assertThat(bench.commit(write)).isEqualTo("committed 1");
            }
            try (StoreBench bench = StoreBench.open(directory())) {
                assertThat(bench.recovered).isEqualTo(replay.recovery());
                rejoins.add(bench.recovered.rejoins());
            }
        }
        assertThat(rejoins).containsExactly(false, true, false);
    }

    @Test
    void aWholeGroupIsOneCommitAndTheBallotOfAnAcceptIsPromised() {
        try (StoreBench bench = StoreBench.open(directory())) {
            List<Write> group = new ArrayList<>();
            for (int instance = 1; instance <= 500; instance++) {
                group.add(StoreBench.accepted(instance, 100));
                group.add(new OfAnotherRole());
            }
            assertThat(bench.commit(group)).isEqualTo("committed 1");
            assertThat(bench.commit(new OfAnotherRole())).isEqualTo("committed 2");
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered.accepted()).hasSize(500);
            assertThat(bench.recovered.promised()).isEqualTo(StoreBench.BALLOT);
        }
    }

    @Test
    void batchesAreReadBackWhileMoreAreCommitted() {
        StoredBatches stored;
        try (StoreBench bench = StoreBench.open(directory())) {
            stored = bench.stored;
            for (int instance = 1; instance <= 300; instance++) {
                bench.commit(StoreBench.accepted(instance, 1_000));
                assertThat(stored.durable()).isEqualTo(instance);
                assertThat(stored.read(instance, 1)).extracting(AcceptedEntry::instance)
                        .containsExactly((long) instance);
            }
            bench.commit(new AcceptorWrite.TrimAdvanced(100), new AcceptorWrite.Promised(StoreBench.BALLOT));
            assertThat(stored.durable()).isEqualTo(300);
            assertThat(stored.read(1, 10 * BLOCK_BYTES)).hasSize(10).first().extracting(AcceptedEntry::instance)
                    .isEqualTo(101L);
            assertThat(stored.read(295, Integer.MAX_VALUE)).hasSize(6);
            assertThat(stored.read(301, 1)).isEmpty();
        }
        assertThatThrownBy(() -> stored.read(1, 1)).isInstanceOf(UnreadableBatchException.class)
                .hasMessageContaining("closed");
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.stored.durable()).isZero();
            assertThat(bench.stored.atStart().stored()).isEqualTo(200);
            assertThat(bench.stored.atStart().highest()).isEqualTo(300);
        }
    }

    /** F01: what was reported is there although the process was killed. */
    @Test
    void whatWasReportedSurvivesAKill() throws IOException {
        try (StoreBench bench = StoreBench.open(directory())) {
            for (int instance = 1; instance <= 50; instance++) {
                bench.commit(StoreBench.accepted(instance, 1_000));
            }
            Path killed = BitFlips.copy(directory(), temporary.resolve("killed"));
            try (StoreBench after = StoreBench.open(killed)) {
                assertThat(after.recovered.accepted()).hasSize(50);
                assertThat(after.recovered.promised()).isEqualTo(StoreBench.BALLOT);
            }
        }
    }

    /** The kills come before, at and after the commit that begins the second segment. */
    @Test
    void aLogOfManySmallCommitsIsNotTakenForADamagedOne() throws IOException {
        int blocks = SegmentSizes.USUAL.first() / BLOCK_BYTES;
        try (StoreBench bench = StoreBench.open(directory())) {
            for (int instance = 1; instance <= blocks; instance++) {
                bench.commit(StoreBench.accepted(instance, instance % 3));
                if (instance >= blocks - 3) {
                    Path killed = BitFlips.copy(directory(), temporary.resolve("killed-" + instance));
                    requireInstancesAndGoOn(killed, instance);
                }
            }
        }
    }

    /** Leaves a store with 20 votes of one block each, and a last commit that begins at {@link #LAST}. */
    private void stopAfter(AcceptorWrite last) {
        try (StoreBench bench = StoreBench.open(directory())) {
            for (int instance = 1; instance <= 20; instance++) {
                bench.commit(StoreBench.accepted(instance, 100));
            }
            bench.commit(last);
        }
    }

    /** Returns a copy in which some bytes of the last commit are still the zeros of a new segment. */
    private Path without(int from, int to) throws IOException {
        Path copy = BitFlips.copy(directory(), temporary.resolve("without-" + from + "-" + to));
        StoreBench.overwrite(StoreBench.segment(copy, 1), LAST + from, new byte[to - from]);
        return copy;
    }

    private Path flippedAt(int offset) throws IOException {
        Path copy = BitFlips.copy(directory(), temporary.resolve("flipped-" + offset));
        StoreBench.flipBit(StoreBench.segment(copy, 1), offset);
        return copy;
    }

    private List<Path> withBadLastCommit() throws IOException {
        stopAfter(StoreBench.accepted(21, 100_000));
        int end = 101_000;
        return List.of(without(1, end), without(50, end), without(50_000, end), without(100_000, end),
                without(0, BLOCK_BYTES), without(512, 1_024), flippedAt(LAST), flippedAt(LAST + 50_000));
    }

    /** F03, F02: the last commit was under way, and its bytes are there in part, or garbled. */
    @Test
    void aTornTailIsCutAndTheStoreGoesOn() throws IOException {
        for (Path torn : withBadLastCommit()) {
            StoreBench.forgetSync(torn);
            requireInstancesAndGoOn(torn, 20);
        }
    }

    /** F04: the mark of what was synced tells the two apart. */
    @Test
    void aDamagedLastCommitIsNotTakenForATornOne() throws IOException {
        for (Path damaged : withBadLastCommit()) {
            requireEveryStartRefused(damaged, LAST / BLOCK_BYTES);
        }
    }

    @Test
    void theLastCommitIsMarkedWithoutAStopOrAnotherCommit() throws IOException {
        Path mark = directory().resolve("store/wal/synced");
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(StoreBench.accepted(1, 100));
            await().untilAsserted(
                    () -> assertThat(Files.readAllBytes(mark)).startsWith(StoreBench.IDENTITY.tag().mark(2)));
            requireEveryStartRefused(flippedAt(BLOCK_BYTES + 100), 1);
        }
    }

    /** F21: the bytes of the trim are there in part, wherever they end. */
    @Test
    void aKillInTheMiddleOfATrimLeavesTheStateBeforeOrAfterIt() throws IOException {
        stopAfter(new AcceptorWrite.TrimAdvanced(15));
        for (int end : new int[] {0, 1, 64, 100, 512}) {
            Path torn = without(end, BLOCK_BYTES);
            StoreBench.forgetSync(torn);
            boolean whole = end == 512;
            try (StoreBench restarted = StoreBench.open(torn)) {
                assertThat(restarted.recovered.trimPoint()).as("torn at %s", end).isEqualTo(whole ? 15 : 0);
                assertThat(restarted.recovered.accepted()).as("torn at %s", end).hasSize(whole ? 5 : 20);
            }
        }
    }

    private static void requireInstancesAndGoOn(Path directory, int instances) {
        for (int run = 0; run < 3; run++) {
            try (StoreBench bench = StoreBench.open(directory)) {
                assertThat(bench.recovered.accepted()).hasSize(instances + run);
                assertThat(bench.commit(StoreBench.accepted(instances + run + 1, 10))).isEqualTo("committed 1");
            }
        }
    }

    /** F04: wherever it is but in the last commit, and even without the mark of what was synced. */
    @Test
    void aFlippedBitInTheMiddleOfTheLogRefusesEveryStartAndSaysWhereItIs() throws IOException {
        stopAfter(StoreBench.accepted(21, 100));
        StoreBench.forgetSync(directory());
        for (int block = 1; block <= 20; block++) {
            // The bit moves from the commit's header through the state to the batch.
            requireEveryStartRefused(flippedAt(block * BLOCK_BYTES + (block - 1) * 13), block);
        }
    }

    private static void requireEveryStartRefused(Path damaged, int block) {
        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> StoreBench.open(damaged).close(), "start %s in %s", start, damaged)
                    .isInstanceOf(StoreUnusableException.class).hasMessageContainingAll(
                            "the store in " + damaged + " is damaged",
                            "commit " + (block + 1) + " was durable and cannot be read; the damage is in "
                                    + StoreBench.segment(damaged, 1) + ", behind offset " + block * BLOCK_BYTES);
        }
    }

    @Test
    void aSecondHolderIsRefusedAndToldWhereAndWhoHasIt() {
        try (StoreBench _ = StoreBench.open(directory())) {
            assertThatThrownBy(() -> StoreBench.open(directory())).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContaining("paxos.acceptor.data-directory is '" + directory() + "'")
                    .hasMessageContaining("process " + ProcessHandle.current().pid());
        }
        StoreBench.open(directory()).close();
    }

    @Test
    void aForeignDirectoryIsRefused() {
        StoreBench.openAs(directory(), "mine", 1).close();
        assertThatThrownBy(() -> StoreBench.openAs(directory(), "theirs", 1))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining(
                        "holds the store of acceptor 1 of cluster 'mine'; this is acceptor 1 of cluster 'theirs'");
        assertThatThrownBy(() -> StoreBench.openAs(directory(), "mine", 2))
                .isInstanceOf(StoreUnusableException.class).hasMessageContaining("this is acceptor 2");
        StoreBench.openAs(directory(), "mine", 1).close();
    }

    /** S10: never start empty after a read error. */
    @Test
    void aStoreOfWhichAPartIsMissingIsNotTakenForANewOne() throws IOException {
        for (String part : List.of("wal", "identity.properties", "wal/0000000001.wal")) {
            Path directory = temporary.resolve("without-" + part.replace('/', '-'));
            try (StoreBench bench = StoreBench.open(directory)) {
                bench.commit(StoreBench.accepted(1, 10));
            }
            StoreFiles.deleteTree(directory.resolve("store").resolve(part));
            assertThatThrownBy(() -> StoreBench.open(directory)).as(part).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContaining(directory.toString());
        }
    }

    @Test
    void aStoreThatWasNotFinishedIsMadeAnew() throws IOException {
        Path forming = Files.createDirectories(directory().resolve("store.forming").resolve("wal"));
        Files.writeString(forming.resolve("0000000001.wal"), "half");
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.commit(StoreBench.accepted(1, 10))).isEqualTo("committed 1");
        }
    }

    @Test
    void aPathThatCannotBeADirectoryIsRefusedByName() throws IOException {
        Path file = Files.writeString(temporary.resolve("file"), "");
        assertThatThrownBy(() -> StoreBench.open(file)).isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining(file.toString()).hasMessageContaining("paxos.acceptor.data-directory");
    }

    /** F05, S2: no commit is tried again, and the next start goes on, since no reported commit is in doubt. */
    @Test
    void afterACommitThatFailedNothingIsCommittedUntilTheNextStart() {
        FailingTable[] failing = new FailingTable[1];
        try (StoreBench bench = StoreBench.open(directory(),
                table -> failing[0] = new FailingTable(table, 3, new IOException("EIO")))) {
            assertThat(bench.commit(StoreBench.accepted(1, 10))).isEqualTo("committed 1");
            assertThat(bench.commit(StoreBench.accepted(2, 10))).isEqualTo("committed 2");
            assertThat(bench.commit(StoreBench.accepted(3, 10))).isEqualTo("failed 3: EIO");
            assertThat(bench.commit(StoreBench.accepted(4, 10))).startsWith("failed 4: an earlier commit failed");
            assertThat(failing[0].tries).as("no retry").isEqualTo(3);
            assertThatThrownBy(bench::purge).hasMessageContaining("has failed");
        }
        requireInstancesAndGoOn(directory(), 2);
    }

    /** Leaves a store in which no segment can be made, as on a full disk, until the returned file is deleted. */
    private Path blockNewSegments() throws IOException {
        StoreBench.open(directory()).close();
        return Files.createFile(Files.createDirectory(directory().resolve("store/wal/segment.forming")).resolve("x"));
    }

    /** F06: the acceptor learns of it while commits still succeed. */
    @Test
    void aStoreWithoutASpareSegmentSaysThatItIsFullUntilThereIsRoom() throws IOException {
        Path obstacle = blockNewSegments();
        try (StoreBench bench = StoreBench.open(directory())) {
            await().until(bench.stored::isFull);
            assertThat(bench.commit(StoreBench.accepted(1, 10))).isEqualTo("committed 1");

            Files.delete(obstacle);
            await().until(() -> !bench.stored.isFull());
            assertThat(bench.commit(StoreBench.accepted(2, SegmentSizes.USUAL.first()))).isEqualTo("committed 2");
        }
    }

    @Test
    void aStoreThatHasOnlyASpareLeftNamesTheSegmentToPutBack() throws IOException {
        try (StoreBench _ = StoreBench.open(directory())) {
            await().until(() -> Files.exists(StoreBench.segment(directory(), 2)));
        }
        Path segment = StoreBench.segment(directory(), 1);
        Files.delete(segment);

        assertThatThrownBy(() -> StoreBench.open(directory())).isInstanceOfSatisfying(StoreUnusableException.class,
                refusal -> assertThat(refusal.damage()).contains(segment + " may be missing", "put it back"));
    }

    /** Without file descriptors, the old segments cannot even be listed. */
    @Test
    void aStoreThatCannotFreeOldSegmentsStillSaysThatItIsFullAndMakesSpares() throws IOException {
        Path obstacle = blockNewSegments();
        Files.createDirectories(StoreBench.segment(directory(), 0).resolve("x"));
        try (StoreBench bench = StoreBench.open(directory())) {
            await().until(bench.stored::isFull);
            Files.delete(obstacle);
            await().until(() -> !bench.stored.isFull());
        }
    }

    /** F06: what was not written because the disk was full puts nothing in doubt that was. */
    @Test
    void afterAFullDiskTheNextStartGoesOn() throws IOException {
        Path obstacle = blockNewSegments();
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.commit(StoreBench.accepted(1, 10))).isEqualTo("committed 1");
            assertThat(bench.commit(StoreBench.accepted(2, SegmentSizes.USUAL.first())))
                    .startsWith("failed 2: a segment of");
            assertThat(bench.commit(StoreBench.accepted(3, 10))).startsWith("failed 3");
        }
        Files.delete(obstacle);
        requireInstancesAndGoOn(directory(), 1);
    }

    @Test
    void aWriteThatGoesBackIsNeverMadeDurable() {
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.commit(StoreBench.accepted(1, 10));
            assertThat(bench.commit(new AcceptorWrite.Promised(new Ballot(2, 0, 0)))).contains("rule S1 is broken");
        }
    }

    @Test
    void theLargestBatchFitsANewStoreAndSurvivesAPurgeAndARestart() throws Exception {
        List<AcceptorWrite> writes = List.of(StoreBench.accepted(1, 10),
                StoreBench.accepted(2, ProtocolLimits.BATCH_BYTES_MAX), StoreBench.accepted(3, 10));
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.commit(List.<Write>copyOf(writes))).isEqualTo("committed 1");
            bench.purge();
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered).isEqualTo(StoreBench.after(writes));
        }
    }

    @Test
    void eachInstanceCountsAsWholeBlocks() {
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.stored.atStart().cost(1)).isEqualTo(BLOCK_BYTES);
            assertThat(bench.stored.atStart().cost(BLOCK_BYTES)).isEqualTo(2 * BLOCK_BYTES);
        }
    }

    @Test
    void filesOfOthersAreNeitherReadNorDeleted() throws Exception {
        stopAfter(new AcceptorWrite.TrimAdvanced(15));
        Path wal = directory().resolve("store/wal");
        List<Path> others = new ArrayList<>(List.of(Files.createDirectory(wal.resolve("lost+found"))));
        for (String name : List.of("0000000001.wal.bak", "9.wal", "._0000000009.wal", "00000000009.wal")) {
            others.add(Files.copy(StoreBench.segment(directory(), 1), wal.resolve(name)));
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            bench.scrub();
            bench.purge();
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered.accepted()).hasSize(5);
        }
        assertThat(others).allMatch(Files::exists);
    }

    @Test
    void aTrimThatIsNotDurableDeletesNothing() {
        try (StoreBench bench = StoreBench.open(directory())) {
            for (int instance = 1; instance <= 3; instance++) {
                bench.commit(StoreBench.accepted(instance, 200_000));
            }
            // The second write breaks rule S1, and so fails the commit after the trim was taken in.
            assertThat(bench.commit(new AcceptorWrite.TrimAdvanced(3), new AcceptorWrite.Promised(Ballot.NONE)))
                    .startsWith("failed 4");
        }
        requireInstancesAndGoOn(directory(), 3);
    }

    @Test
    void trimGivesTheRoomBackWithoutAFurtherCommit() {
        int batchBytes = 1 << 20;
        int instances = 150;
        // With a clock that stands still, the loop makes every commit, and segments are prepared beside it.
        try (StoreBench bench = StoreBench.open(directory(), table -> table, -1, () -> 0)) {
            for (int instance = 1; instance <= instances; instance++) {
                assertThat(bench.commit(StoreBench.accepted(instance, batchBytes))).startsWith("committed");
            }
            bench.commit(new AcceptorWrite.TrimAdvanced(instances - 1));
            // The segment in use and three spares may stay.
            await().until(() -> bench.usedBytes() < 5L * SegmentSizes.USUAL.largest());
        }
        try (StoreBench bench = StoreBench.open(directory())) {
            assertThat(bench.recovered).isEqualTo(StoreBench.after(List.of(StoreBench.accepted(instances, batchBytes),
                    new AcceptorWrite.TrimAdvanced(instances - 1))));
        }
    }
}
