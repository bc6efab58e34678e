package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.segment.LogTable;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableLearnerStoreTests {

    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("learner-0");
    }

    private static void requireReadable(StoreRig rig, List<Delivered> delivered) {
        for (Delivered instance : delivered) {
            assertThat(rig.store.read(instance.instance())).isEqualTo(instance);
        }
    }

    @Test
    void aNewStoreIsEmptyAndKeepsItsStorageId() {
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.recovered.storageId()).isEqualTo(StoreRig.STORAGE);
            assertThat(rig.recovered.logId()).isEqualTo(LogId.UNKNOWN);
            assertThat(rig.state.position()).isZero();
            assertThat(rig.store.first()).isEqualTo(1);
        }
        StoreIdentity another = StoreIdentity.draw("test", RoleType.LEARNER, 0, new StorageId(1, 9),
                new SplittableRandom(1));
        try (StoreRig rig = StoreRig.open(directory(), another)) {
            assertThat(rig.recovered.storageId()).isEqualTo(StoreRig.STORAGE);
        }
    }

    /** F02: all that was said to be stored is there although the process was killed, sessions and order included. */
    @Test
    void whatWasStoredSurvivesAKillAndTheNextLifeGoesOn() {
        Path killed = temporary.resolve("killed");
        List<Delivered> delivered;
        LearnerSnapshot last;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(40, 100);
            rig.snapshot();
            delivered.addAll(rig.append(25, 3_000));
            rig.settle();
            requireReadable(rig, delivered);
            last = rig.state.snapshot(StoreRig.LOG);
            StoreRig.copy(directory(), killed);
        }
        try (StoreRig rig = StoreRig.open(killed)) {
            assertThat(rig.recovered.logId()).isEqualTo(StoreRig.LOG);
            assertThat(rig.state.snapshot(StoreRig.LOG)).isEqualTo(last);
            assertThat(rig.store.stored()).isEqualTo(65);
            requireReadable(rig, delivered);
            delivered.addAll(rig.append(10, 50));
            rig.settle();
            requireReadable(rig, delivered);
            assertThat(rig.store.read(76)).isNull();
        }
    }

    @Test
    void whatAnOpeningThatFailsHadOpenedIsFreeForTheNext() {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(5, 10);
        }
        AtomicInteger openings = new AtomicInteger();
        DurableLearnerStore store = new DurableLearnerStore(directory(), StoreRig.identity("test", 0),
                () -> StoreRig.ALL, _ -> {}, null, (segments, identity, owner) -> {
                    if (openings.incrementAndGet() == 1) {
                        throw new IOException("EIO");
                    }
                    return LogTable.Opener.SEGMENTS.open(segments, identity, owner);
                }, Scheduler.SYSTEM, CommitPacing.USUAL);

        assertThatThrownBy(store::recover).isInstanceOf(StoreUnusableException.class).hasMessageContaining("EIO");
        assertThat(store.recover().since()).hasSize(5);
        assertThat(store.read(5)).isEqualTo(delivered.getLast());
        store.close();
    }

    @Test
    void whatWasHandedOverIsReadAtOnceAndIsThereAfterAnOrderlyEnd() {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(500, 200);
            requireReadable(rig, delivered);
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.state.position()).isEqualTo(500);
            requireReadable(rig, delivered);
        }
    }

    @Test
    void theNewestSnapshotAtOrBelowAPositionIsFound() {
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(10, 10);
            LearnerSnapshot ten = rig.snapshot();
            rig.append(10, 10);
            LearnerSnapshot twenty = rig.snapshot();
            rig.append(10, 10);
            rig.settle();
            assertThat(rig.store.snapshotAtOrBelow(9)).isNull();
            assertThat(rig.store.snapshotAtOrBelow(19)).isEqualTo(ten);
            assertThat(rig.store.snapshotAtOrBelow(20)).isEqualTo(twenty);
            assertThat(rig.store.snapshotAtOrBelow(30)).isEqualTo(twenty);
        }
    }

    /** M23: a new learner begins at the oldest of them; applications put checkpoints near the newest. */
    @Test
    void ofManySnapshotsTheNewestAndOthersSpreadOverTheLogAreKept() {
        Retention retention = new Retention(2_000, Long.MAX_VALUE, Long.MAX_VALUE);
        try (StoreRig rig = StoreRig.openQuick(directory(), retention)) {
            for (int taken = 1; taken <= 500; taken++) {
                rig.append(10, 1);
                rig.snapshot();
                rig.settle();
                List<Long> kept = rig.store.snapshots();
                long newest = taken * 10L;
                assertThat(kept).hasSizeLessThanOrEqualTo(24).endsWith(newest);
                assertThat(kept).containsAll(
                        LongStream.rangeClosed(Math.max(1, taken - 11), taken).mapToObj(at -> at * 10).toList());
                long first = rig.store.first();
                assertThat(kept.getFirst()).as("after %s", newest).isBetween(first - 1, first - 1 + 2_000 / 4);
            }
        }
    }

    /** S12, L2: what goes, goes from the low end, up to a snapshot, and the first that is left is told. */
    @Test
    @Tag("slow")
    void retentionDropsTheOldestInstancesUpToASnapshot() {
        Retention retention = new Retention(100, Long.MAX_VALUE, Long.MAX_VALUE);
        try (StoreRig rig = StoreRig.open(directory(), retention)) {
            for (int i = 0; i < 20; i++) {
                rig.append(30, 20);
                rig.snapshot();
                rig.settle();
            }
            assertThat(rig.store.first()).isEqualTo(511);
            assertThat(rig.cutTo).as("told").isBetween(481L, 511L);
            assertThat(rig.store.read(510)).isNull();
            assertThat(rig.store.read(511)).isNotNull();
            assertThat(rig.store.snapshotAtOrBelow(509)).isNull();
            assertThat(rig.store.snapshotAtOrBelow(600)).isNotNull();
        }
        try (StoreRig rig = StoreRig.open(directory(), retention)) {
            assertThat(rig.store.first()).isEqualTo(511);
            assertThat(rig.state.position()).isEqualTo(600);
        }
    }

    /** S12: a restart is no reason to drop anything. */
    @Test
    void afterARestartRetentionDropsNoMoreThanBefore() {
        for (int run = 0; run < 3; run++) {
            try (StoreRig rig = StoreRig.open(directory())) {
                rig.append(10, 20);
                rig.snapshot();
                rig.settle();
                assertThat(rig.store.first()).as("in run %s", run).isEqualTo(1);
                assertThat(rig.store.read(1)).isNotNull();
            }
        }
    }

    @Test
    void whatASnapshotOfAPeerReplacesIsNotToldAsCutByRetention() {
        StoreRig before = StoreRig.open(directory());
        try (before) {
            before.append(10, 20);
            before.settle();
            before.store.restore(
                    new LearnerSnapshot(50, StoreRig.LOG, before.state.snapshot(StoreRig.LOG).state()));
        }
        assertThat(before.store.first()).isEqualTo(51);
        assertThat(before.cutTo).isZero();
        try (StoreRig after = StoreRig.open(directory())) {
            assertThat(after.state.position()).isEqualTo(50);
            assertThat(after.store.first()).isEqualTo(51);
        }
    }

    @Test
    void retentionCountsBytesAndAgeToo() {
        try (StoreRig rig = StoreRig.open(directory(), new Retention(Long.MAX_VALUE, 250_000, 5_000))) {
            rig.logMillis = 1_000;
            for (int i = 0; i < 10; i++) {
                rig.append(10, 10_000);
                rig.snapshot();
            }
            rig.settle();
            assertThat(rig.store.first()).as("by bytes").isEqualTo(91);
            rig.logMillis = 7_000;
            rig.append(10, 10);
            rig.snapshot();
            rig.settle();
            assertThat(rig.store.first()).as("by age").isEqualTo(101);
        }
    }

    @Test
    void c3AWallClockThatIsBehindAndThenAheadDropsNothingYoung() {
        Retention minute = new Retention(Long.MAX_VALUE, Long.MAX_VALUE, 60_000);
        long begun = 1_800_000_000_000L;
        try (StoreRig rig = StoreRig.openQuick(directory(), minute)) {
            for (int step = 0; step < 4; step++) {
                rig.logMillis = begun + step * 20_000L;
                rig.wallMillis = step < 2 ? 1_000 : 2 * begun;
                rig.append(10, 10);
                rig.snapshot();
                rig.settle();
            }
            assertThat(rig.store.first()).isOne();
        }
        try (StoreRig rig = StoreRig.openQuick(directory(), minute)) {
            assertThat(rig.store.clock().logMillis()).as("after a restart").isEqualTo(begun + 60_000);
            rig.logMillis = begun + 90_000;
            rig.append(10, 10);
            rig.snapshot();
            rig.settle();
            assertThat(rig.store.first()).isEqualTo(21);
        }
    }

    @Test
    void c3TheBeginningAfterASkipIsAsOldAsTheNextTimestamp() {
        try (StoreRig rig = StoreRig.openQuick(directory(), StoreRig.ALL)) {
            rig.logMillis = 1_000;
            rig.append(3, 10);
            while (rig.state.position() < 9) {
                Bytes skipped = StoreRig.batch(rig.state.position() + 1, 10);
                rig.state.apply(rig.state.position() + 1, skipped.checksum(), skipped);
            }
            rig.store.restore(rig.state.snapshot(StoreRig.LOG));
            rig.logMillis = 9_000;
            rig.append(10);
            rig.settle();

            assertThat(rig.store.extent().marks().firstEntry().getValue().timeMillis()).isEqualTo(9_000);
        }
    }

    /** L2: a state that is large, of many sessions and held values, takes its room from the log's. */
    @Test
    void snapshotsCountAmongTheBytesThatAreKept() {
        int snapshotBytes = 100_000;
        long bytesMax = 1_000_000;
        List<Long> snapshots = new ArrayList<>();
        Retention retention = new Retention(Long.MAX_VALUE, bytesMax, Long.MAX_VALUE);
        try (StoreRig rig = StoreRig.openQuick(directory(), retention)) {
            for (int i = 0; i < 20; i++) {
                rig.append(10, 10_000);
                rig.store.snapshot(new LearnerSnapshot(rig.state.position(), StoreRig.LOG,
                        Bytes.wrap(new byte[snapshotBytes])));
                snapshots.add(rig.state.position());
                rig.settle();
            }
            rig.append(1);
            rig.settle();
            long kept = snapshots.stream().map(rig.store::snapshotAtOrBelow).filter(Objects::nonNull)
                    .map(LearnerSnapshot::instance).distinct().count() * snapshotBytes;
            for (long instance = rig.store.first(); instance <= rig.store.stored(); instance++) {
                kept += LogRecords.length(Objects.requireNonNull(rig.store.read(instance)));
            }
            assertThat(kept).isBetween(bytesMax / 2, bytesMax);
        }
    }

    /** Returns what a store held of which a bit in the middle of its only segment has flipped since. */
    private List<Delivered> storeWithAFlippedBit() throws Exception {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(200, 500);
            // A copy ends the segment, so that a start does not read it.
            rig.settle().store.copyTo(directory().resolveSibling("copy"));
            delivered.add(rig.append(500));
            rig.snapshot();
        }
        Path file = StoreRig.file(directory(), ".segment");
        StoreRig.flipBit(file, Files.size(file) / 2);
        return delivered;
    }

    /** S9: without its note the next run would report again what this one has taken back. */
    @Test
    void whatCouldNotBeNotedIsNotedOnceItCan() throws Exception {
        List<Delivered> delivered = storeWithAFlippedBit();
        // The note is written under this name, and moved.
        Path inTheWay = Files.createDirectories(directory().resolve("store").resolve("unreadable.new"));
        StoreDamage damage;
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(delivered).as("some cannot be read")
                    .anySatisfy(instance -> assertThatThrownBy(() -> rig.store.read(instance.instance()))
                            .isInstanceOf(RecordDamagedException.class));
            damage = Objects.requireNonNull(rig.store.damage());
            await().untilAsserted(() -> assertThat(rig.damaged).as("told").isEqualTo(damage));
            assertThat(directory().resolve("store").resolve("unreadable")).doesNotExist();
            Files.delete(inTheWay);
            await().until(() -> Files.isRegularFile(directory().resolve("store").resolve("unreadable")));
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.recovered.damage()).isEqualTo(damage);
        }
    }

    /**
     * F04: what a reader finds damaged long after the start is known from then on, here and at the next start; the rest
     * continues.
     */
    @Test
    void whatAReaderFindsDamagedIsRememberedAndTheStoreGoesOn() throws Exception {
        List<Delivered> delivered = storeWithAFlippedBit();
        Path file = StoreRig.file(directory(), ".segment");
        StoreDamage damage;
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.recovered.damage()).isNull();
            assertThat(rig.recovered.storageId()).isEqualTo(StoreRig.STORAGE);
            List<Long> lost = new ArrayList<>();
            for (Delivered instance : delivered) {
                try {
                    assertThat(rig.store.read(instance.instance())).isEqualTo(instance);
                } catch (RecordDamagedException e) {
                    lost.add(e.instance());
                    assertThat(e).hasMessageContaining(file.getFileName().toString()).hasMessageContaining("offset");
                }
            }
            assertThat(lost).hasSize(1);
            damage = Objects.requireNonNull(rig.store.damage());
            assertThat(damage.first()).isEqualTo(lost.getFirst());
            assertThat(damage.last()).isEqualTo(lost.getLast());
            assertThat(damage.text()).contains(file.getFileName().toString(), "offset");
            delivered = rig.append(10, 50);
            rig.settle();
            requireReadable(rig, delivered);
            await().untilAsserted(() -> assertThat(rig.damaged).as("told").isEqualTo(damage));
        }
        StoreIdentity another = StoreIdentity.draw("test", RoleType.LEARNER, 0, new StorageId(1, 9),
                new SplittableRandom(1));
        try (StoreRig rig = StoreRig.open(directory(), another)) {
            assertThat(rig.recovered.damage()).isEqualTo(damage);
            assertThat(rig.recovered.storageId()).as("what was reported is void").isEqualTo(another.storageId());
            assertThat(rig.store.damage()).isEqualTo(damage);
            assertThat(rig.state.position()).isEqualTo(211);
        }
    }

    @Test
    void aDoubtIsRememberedAlsoWhenTheProcessEndsAtOnce() {
        SuspectLog suspect =
                new SuspectLog(LearnerStopped.Reason.HASH_DIFFERS, "the hash differs;\na majority has another");
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(5, 10);
            rig.store.suspect(suspect);
        }
        for (int run = 0; run < 2; run++) {
            try (StoreRig rig = StoreRig.open(directory())) {
                assertThat(rig.recovered.suspectLog()).isEqualTo(
                        new SuspectLog(LearnerStopped.Reason.HASH_DIFFERS, "the hash differs; a majority has another"));
                assertThat(rig.state.position()).isEqualTo(5);
            }
        }
    }

    /** F21: whenever the process dies, the next start finds one complete state or another. */
    @Test
    @Tag("slow")
    void aKillInTheMiddleOfSnapshotsAndRetentionLeavesAStateThatIsComplete() {
        Retention retention = new Retention(50, Long.MAX_VALUE, Long.MAX_VALUE);
        try (StoreRig rig = StoreRig.open(directory(), retention)) {
            for (int i = 0; i < 12; i++) {
                rig.append(30, 2_000);
                rig.snapshot();
                if (i % 2 == 0) {
                    rig.settle();
                }
                long stored = rig.store.stored();
                Path killed = StoreRig.copy(directory(), temporary.resolve("killed-" + i));
                try (StoreRig after = StoreRig.open(killed, retention)) {
                    assertThat(after.state.position()).isGreaterThanOrEqualTo(stored);
                    for (long at = after.store.first(); at <= after.store.stored(); at++) {
                        assertThat(after.store.read(at)).isNotNull();
                    }
                }
            }
        }
    }

    /** F03: the last commit was under way, and its bytes are there in part. If it was synced, a remnant keeps them. */
    @Test
    void aTornTailIsCutAndTheStoreGoesOn() throws IOException {
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(20, 100);
            rig.settle();
            long before = Files.size(StoreRig.file(directory(), ".segment"));
            rig.append(100_000);
            rig.settle();
            long after = Files.size(StoreRig.file(directory(), ".segment"));
            for (long end : new long[] {before + 1, before + 50, (before + after) / 2, after - 1}) {
                Path damaged = StoreRig.copy(directory(), temporary.resolve("damaged-" + end));
                Path torn = StoreRig.copy(directory(), temporary.resolve("torn-" + end));
                StoreRig.forgetSync(torn);
                byte[] bytes = Files.readAllBytes(StoreRig.file(torn, ".segment"));
                Files.write(StoreRig.file(torn, ".segment"), Arrays.copyOf(bytes, (int) end));
                Files.write(StoreRig.file(damaged, ".segment"), Arrays.copyOf(bytes, (int) end));
                try (StoreRig again = StoreRig.open(damaged)) {
                    assertThat(again.state.position()).isEqualTo(20);
                    assertThat(StoreCopies.remnantsIn(damaged)).isNotEmpty();
                }
                for (int run = 0; run < 3; run++) {
                    try (StoreRig again = StoreRig.open(torn)) {
                        assertThat(again.state.position()).isEqualTo(20 + run);
                        assertThat(StoreCopies.remnantsIn(torn)).isEmpty();
                        again.append(10);
                        again.settle();
                    }
                }
            }
        }
    }

    /** K11, G4: one flipped bit in a killed store costs at most the record that it is in. */
    @Test
    void noFlippedBitKeepsAStoreFromStartingOrCostsASecondInstance() throws IOException {
        List<Delivered> delivered;
        Path killed = temporary.resolve("killed");
        try (StoreRig rig = StoreRig.openQuick(directory(), StoreRig.ALL)) {
            delivered = rig.append(20, 500);
            rig.snapshot();
            rig.settle().store.copyTo(temporary.resolve("ends-the-segment"));
            delivered.addAll(rig.append(20, 500));
            rig.settle();
            StoreRig.copy(directory(), killed);
        }
        BitFlips flips = new BitFlips(killed, flip -> {
            try (StoreRig rig = StoreRig.open(flip.directory())) {
                Set<Delivered> left = new HashSet<>(inRemnants(flip.directory()));
                delivered.forEach(one -> left.add(readOrNull(rig, one.instance())));
                left.remove(null);

                assertThat(left).isSubsetOf(delivered)
                        .hasSizeGreaterThanOrEqualTo(flip.kind() == FileKind.LOG_SEGMENT ? 39 : 40);
                assertThat(rig.recovered.storageId()).isEqualTo(StoreRig.STORAGE);
            }
        });
        flips.inEach(FileKind.OF_A_LEARNER);
        flips.at(killed.resolve("store/log/state-a"), 0, 8 * 100);
    }

    private static @Nullable Delivered readOrNull(StoreRig rig, long instance) {
        try {
            return rig.store.read(instance);
        } catch (RecordDamagedException _) {
            return null;
        }
    }

    private static List<Delivered> inRemnants(Path data) throws IOException {
        List<Delivered> found = new ArrayList<>();
        for (Path remnant : StoreCopies.remnantsIn(data)) {
            try (CopyReader copy = CopyReader.open(remnant, StoreRig.LOG, null)) {
                LongStream.rangeClosed(1, copy.holding().last()).mapToObj(copy::read).filter(Objects::nonNull)
                        .forEach(found::add);
            }
        }
        return found;
    }

    @Test
    void theIdentityIsWrittenAnewWhereverItIsDamaged() throws IOException {
        StoreRig.open(directory()).close();
        Path file = directory().resolve("store").resolve(StoreDirectory.IDENTITY);
        byte[] sound = Files.readAllBytes(file);
        for (int at = 0; at < sound.length; at++) {
            TableRig.flip(file, at, at % Byte.SIZE);
            try (StoreDirectory opened = LearnerStart.open(directory(), StoreRig.identity("test", 0))) {
                assertThat(opened.identity()).isEqualTo(StoreRig.identity("test", 0));
            }
            assertThat(file).as("after a flip at %s", at).hasBinaryContent(sound);
        }
    }

    /** K11: without a state nobody knows which erasures the files lack, so they give their instances as a remnant. */
    @Test
    void aStoreThatHasLostBothStatesBeginsAgainAndKeepsAllInARemnant() throws IOException {
        List<Delivered> delivered;
        LearnerSnapshot snapshot;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(10, 100);
            snapshot = rig.snapshot();
            delivered.addAll(rig.append(10, 100));
        }
        Files.delete(directory().resolve("store/log/state-a"));
        StoreRig.flipBit(directory().resolve("store/log/state-b"), 20);
        assertThatThrownBy(() -> StoreRig.open(directory(), StoreRig.identity("test", 1)))
                .hasMessageContaining("holds the store of learner 0");

        for (int start = 0; start < 2; start++) {
            try (StoreRig rig = StoreRig.open(directory())) {
                assertThat(rig.recovered.logId()).isEqualTo(StoreRig.LOG);
                assertThat(rig.state.position()).isZero();
            }
            assertThat(inRemnants(directory())).isEqualTo(delivered);
        }
        try (CopyReader remnant = CopyReader.open(directory().resolve("remnant-1"), StoreRig.LOG, null)) {
            assertThat(remnant.erasedThrough()).isZero();
            assertThat(remnant.snapshotToBeginAt()).isEqualTo(snapshot);
        }
    }

    /**
     * K11: a store goes back to what it can replay, and everything sound after that stays in its remnant.
     */
    @Test
    void aFlippedBitInTheReplayedPartCostsOnlyItsRecord() throws IOException {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory())) {
            delivered = rig.append(200, 500);
        }
        Path file = StoreRig.file(directory(), ".segment");
        for (int part = 1; part < 10; part++) {
            Path flipped = StoreRig.copy(directory(), temporary.resolve("flipped-" + part));
            StoreRig.flipBit(flipped.resolve(directory().relativize(file).toString()), part * Files.size(file) / 10);
            try (StoreRig rig = StoreRig.open(flipped);
                    CopyReader remnant =
                            CopyReader.open(StoreCopies.remnantsIn(flipped).getFirst(), StoreRig.LOG, null)) {
                assertThat(delivered).filteredOn(one -> !one.equals(remnant.read(one.instance()))).hasSize(1);
                assertThat(rig.state.position()).isEqualTo(remnant.holding().holes().first() - 1);
            }
        }
    }

    @Test
    void aForeignDirectoryOrOneInUseIsRefused() {
        try (StoreRig _ = StoreRig.open(directory())) {
            assertThatThrownBy(() -> StoreRig.open(directory())).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContaining(
                            "paxos.learner.data-directory is '" + directory()
                                    + "', which another node of this process");
        }
        assertThatThrownBy(() -> StoreRig.open(directory(), StoreRig.identity("theirs", 1)))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContaining("holds the store of learner 0 of cluster 'test'; this is learner 1 of cluster"
                        + " 'theirs'");
    }

    /** F05, G6: nothing is stored any more, and that is told until it is taken. The next start goes on. */
    @Test
    void afterACommitThatFailedNothingIsStoredUntilTheNextStart() throws InterruptedException {
        try (StoreRig rig = StoreRig.open(directory(), new FailingLogTable(2, new IOException("EIO")))) {
            // Only one, since of several the first may have its own commit.
            rig.append(1, 10);
            rig.settle();
            rig.append(5, 10);
            assertThat(rig.awaitFailure()).contains("EIO");
            assertThat(rig.store.stored()).isEqualTo(1);
            assertThat(rig.store.failure()).contains("EIO");
            assertThat(rig.store.flush(Duration.ofSeconds(20))).isFalse();
            rig.append(5, 10);
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.state.position()).isEqualTo(1);
        }
    }
}
