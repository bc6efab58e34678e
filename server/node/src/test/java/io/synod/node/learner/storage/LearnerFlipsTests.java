package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.Logged;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * F30: after a flipped bit a learner has its whole log, or names the damaged file at the start or to a reader. It never
 * takes damage for the beginning or the end of its log, and never gives a wrong snapshot.
 */
@Timeout(120)
class LearnerFlipsTests {

    private static final String REMEDY = "start the learner on an empty directory";

    @TempDir
    private Path directory;

    private final List<Delivered> written = new ArrayList<>();
    private final List<LearnerSnapshot> snapshots = new ArrayList<>();
    private Path killed;
    private Path backup;
    private int refusedReads;

    /** Leaves a store that was killed with a full segment and a growing one. */
    @BeforeEach
    void killAStore() throws IOException {
        Path live = directory.resolve("live");
        try (StoreRig rig = StoreRig.openQuick(live, StoreRig.ALL)) {
            append(rig);
            append(rig);
            rig.store.copyTo(directory.resolve("ends-the-segment"));
            append(rig);
            killed = BitFlips.copy(live, directory.resolve("killed"));
            backup = directory.resolve("backup");
            rig.store.copyTo(backup.resolve("store"));
        }
    }

    private void append(StoreRig rig) {
        written.addAll(rig.append(20, 500));
        // A start replays nothing before a snapshot, so only readers meet the damage there.
        snapshots.add(rig.snapshot());
        written.addAll(rig.append(2, 500));
        rig.settle();
    }

    private void startAndRead(BitFlips.Flip flip) {
        try (StoreRig rig = StoreRig.open(flip.directory())) {
            assertThat(rig.store.first()).isEqualTo(1);
            if (rig.store.stored() != written.size()) {
                assertThat(rig.store.stored()).isGreaterThanOrEqualTo(snapshots.getLast().instance());
                assertThat(flip.directory()).isDirectoryContaining("glob:**/remnant-*");
            }
            assertThat(rig.recovered.logId()).isEqualTo(StoreRig.LOG);
            assertThat(rig.recovered.storageId()).isEqualTo(StoreRig.STORAGE);
            assertThat(rig.store.snapshots()).hasSizeGreaterThanOrEqualTo(snapshots.size() - 1);
            for (long instance : rig.store.snapshots()) {
                try {
                    assertThat(rig.store.snapshotAtOrBelow(instance)).isIn(snapshots);
                } catch (RecordDamagedException e) {
                    assertThat(e).hasMessageContaining(String.valueOf(flip.file().getFileName()));
                }
            }
            for (Delivered delivered : written.subList(0, (int) rig.store.stored())) {
                try {
                    assertThat(rig.store.read(delivered.instance())).isEqualTo(delivered);
                } catch (RecordDamagedException _) {
                    assertThat(Objects.requireNonNull(rig.store.damage()).text())
                            .contains(String.valueOf(flip.file().getFileName()));
                    refusedReads++;
                }
            }
        }
    }

    @Test
    void aFlipInAnyKindOfFileIsNamedOrChangesNothing() throws IOException {
        BitFlips flips = new BitFlips(killed, this::startAndRead);
        flips.inEach(FileKind.OF_A_LEARNER);

        Path oldest = StoreRig.file(killed, ".segment");
        flips.at(oldest, 8 * 100, Files.size(oldest) / 2 * 8);
        assertThat(refusedReads).isPositive();
    }

    /** Nothing but {@link CopyCheck} vouches for a store that a learner has set aside. */
    @Test
    void aFlipInABackupIsNamedByItsCheckOrChangesNothing() throws IOException {
        new BitFlips(backup, flip -> {
            try {
                assertThat(CopyCheck.read(flip.directory()))
                        .isEqualTo(new CopyCheck.Held(StoreRig.LOG, 1, written.size(), InstanceRanges.NONE));
            } catch (IOException e) {
                assertThat(e).hasMessageContaining(String.valueOf(flip.file().getFileName()));
                return;
            }
            try (StoreRig rig = StoreRig.open(flip.directory())) {
                written.forEach(delivered -> assertThat(rig.store.read(delivered.instance())).isEqualTo(delivered));
            }
        }).inEach(BitFlips.files(backup).keySet());
    }

    @Test
    void aFlipInANoteNeverLiftsADoubtOrDropsAHoleSilently() throws IOException {
        try (StoreDirectory store = StoreDirectory.open(killed, StoreRig.identity("test", 0), SegmentedLog::create)) {
            new StoreNotes(killed, store).update(new StoreDamage(3, 5, "a checksum differs"),
                    new SuspectLog(LearnerStopped.Reason.HASH_DIFFERS, "instance 7 differs"));
        }
        BitFlips doubts = new BitFlips(killed, flip -> {
            try (Logged logged = new Logged(DurableLearnerStore.class.getName());
                    StoreRig rig = StoreRig.open(flip.directory())) {
                if (rig.recovered.damage() == null) {
                    assertThat(logged.text()).contains(flip.file().toString(), "a new scrub");
                }
                assertThat(rig.recovered.suspectLog()).isNotNull();
            } catch (StoreUnusableException e) {
                assertThat(flip.file()).hasFileName("doubted");
                flip.requireNamedIn(e, REMEDY);
            }
        });
        doubts.inEach(Set.of(FileKind.DOUBT));
        doubts.at(killed.resolve("store/doubted"), 7);
        doubts.at(killed.resolve("store/unreadable"), 7);
    }
}
