package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.FileBudget;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start makes of the log's end and of its states (rules G4 and G6). */
public class LogStartTests {

    private final SimulatedFileSystem disk = new SimulatedFileSystem();
    private final ModelledLog log = new ModelledLog(disk.getPath("/volume"), 4_500);
    private final Path mark = log.directory.resolve("synced");

    public LogStartTests() throws IOException {}

    private void flipIn(int segment, int record) throws IOException {
        StoredFile file = new StoredFile(log.segments().get(segment));
        file.flip(file.records.get(record).start() + StoredFile.HEAD_BYTES);
    }

    private void requireLost(long first, long last) throws IOException, InterruptedException {
        log.open();
        assertThat(log.table.load().last()).as("G6: the end").isEqualTo(log.model.last());
        assertThat(log.scrub(new ArrayList<>())).isEqualTo(InstanceRanges.of(first, last));
    }

    /** A disk may store the sectors of one write in any order. */
    @Test
    public void aTornCommitIsCutAlthoughItsEndIsSound() throws IOException, InterruptedException {
        log.append(1);
        Content before = log.model;
        log.append(3);
        Files.delete(mark);
        flipIn(0, 1);
        log.settle(before);

        log.open();

        log.requireWhole();
        log.requirePurged();
        assertThat(log.remnants).isEmpty();
    }

    @Test
    public void aLaterCommitShowsThatABadRecordWasDurable() throws IOException, InterruptedException {
        log.append(2);
        log.append(1);
        Files.delete(mark);
        flipIn(0, 1);

        requireLost(2, 2);
        assertThat(log.lost).isEqualTo(InstanceRanges.of(2, 2));
    }

    @Test
    public void aLaterSegmentShowsThatABadRecordWasDurable() throws IOException, InterruptedException {
        log.append(6);
        Content before = log.model;
        assertThat(log.segments()).hasSize(1);
        log.append(1);
        Files.delete(mark);
        new StoredFile(log.segments().getLast()).cutTo(0);
        flipIn(0, 5);
        log.settle(before);

        requireLost(6, 6);
    }

    @Test
    void aStopNotesTheEndInTheState() throws IOException, InterruptedException {
        log.append(2);
        log.table.close();
        Files.delete(mark);
        flipIn(0, 1);

        requireLost(2, 2);
    }

    @Test
    public void theMarkOfAnEarlierStateDoesNotUndoATruncation() throws IOException, InterruptedException {
        log.append(3);
        log.changes().truncate(1).commit();

        log.open();

        log.requireWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartChangesNoSegmentThatIsKnownToBeDurable(boolean isCopied) throws IOException {
        log.append(8);
        if (isCopied) {
            log.changes().snapshot().commit();
            var _ = log.copy(1);
            log.table.close();
        }
        List<Path> segments = log.segments();

        log.open();
        assertThat(log.segments()).isEqualTo(segments);
        log.append(1);

        assertThat(log.segments()).hasSize(segments.size() + (isCopied ? 1 : 0));
    }

    /** Nothing tells the next process which of the two copies the disk lacks. */
    @Test
    public void aPowerCutAfterAFailedSyncOfAStateLeavesAState() throws IOException, InterruptedException {
        for (int turn = 0; turn < 120; turn++) {
            SeededRandom random = new SeededRandom(turn);
            SimulatedFileSystem other = new SimulatedFileSystem();
            ModelledLog small = new ModelledLog(other.getPath("/volume"), 4_500);
            small.append(2);
            other.fail(Operation.SYNC, turn % 2, random);
            assertThatThrownBy(small.changes().note(1).note(2).truncate(1)::commit).isInstanceOf(IOException.class);
            other.failAfter(turn / 2 % 20);
            var _ = catchIOException(small::open);
            other.cutPower(small.volume, random);

            small.open();

            small.requireWhole();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state-a", "state-b"})
    public void theNewerStateCountsAndAScrubRepairsTheOther(String name) throws IOException, InterruptedException {
        StoredFile stale = new StoredFile(log.directory.resolve(name));
        log.changes().append(2).snapshot().commit();
        stale.putBack();
        log.open();
        log.requireWhole();
        stale.putBack();

        assertThat(log.table.checkOtherFiles().bytes()).isEqualTo(Content.SNAPSHOT_BYTES);

        Files.delete(log.directory.resolve(otherThan(name)));
        log.open();
        log.requireWhole();
    }

    @ParameterizedTest
    @ValueSource(strings = {"state-a", "state-b"})
    public void theOnlySoundStateIsOverwrittenLast(String name) throws IOException {
        for (int turn = 0; turn < 24; turn++) {
            SimulatedFileSystem other = new SimulatedFileSystem();
            ModelledLog small = new ModelledLog(other.getPath("/volume"), 4_500);
            other.flip(small.directory.resolve(name), 20, 0);
            StoredFile damaged = new StoredFile(small.directory.resolve(name));
            StoredFile sound = new StoredFile(small.directory.resolve(otherThan(name)));
            other.failAfter(turn % 12);

            var _ = catchIOException(turn < 12 ? small::open : small.table::checkOtherFiles);

            assertThat(sound.isChanged() && !damaged.isChanged()).as("G4: a crash could tear the only state").isFalse();
            assertThat(turn % 12 < 11 || sound.isChanged()).isTrue();
        }
    }

    private static String otherThan(String name) {
        return name.equals("state-a") ? "state-b" : "state-a";
    }

    @Test
    void withoutAStateAllFilesBecomeARemnant() throws IOException, InterruptedException {
        log.changes().append(8).snapshot().append(1).commit();
        Content before = log.model;
        for (String name : List.of("state-a", "state-b")) {
            Files.delete(log.directory.resolve(name));
        }
        assertThat(SegmentedLog.identityIn(log.directory)).isNull();
        assertThat(ModelledLog.contentOf(log.directory).records()).isEqualTo(before.records());
        assertThatThrownBy(() -> SegmentedLog.handOver(log.directory, ModelledLog.IDENTITY))
                .hasMessageContaining("both copies");

        log.open();

        assertThat(log.table.load().last()).isZero();
        assertThat(log.table.load().logId()).isEqualTo(before.log());
        assertThat(log.segments()).isEmpty();
        assertThat(log.remnants).hasSize(1);
        Content remnant = ModelledLog.contentOf(log.remnants.getFirst());
        assertThat(remnant.ids()).isEqualTo(before.ids());
        assertThat(remnant.notes()).containsOnlyKeys(1L);
    }

    @Test
    void aLogThatIsHandedOverKeepsItsEnd() throws IOException, InterruptedException {
        log.append(2);
        StoreIdentity other =
                new StoreIdentity("other", RoleType.LEARNER, 2, new StorageId(3, 4), ModelledLog.IDENTITY.tag());
        StoredFile stale = new StoredFile(log.directory.resolve("state-b"));

        SegmentedLog.handOver(log.directory, other);

        stale.putBack();
        assertThat(SegmentedLog.identityIn(log.directory)).isEqualTo(other);
        flipIn(0, 1);
        requireLost(2, 2);
    }

    @Test
    void aDamagedNewestSnapshotIsLeftOutAndDroppedByTheNextCommit() throws IOException, InterruptedException {
        log.changes().append(1).snapshot().append(1).snapshot().commit();
        new StoredFile(log.files(".snapshot").getLast()).flip(100);
        log.open();
        assertThatThrownBy(() -> log.table.readSnapshot(2)).hasMessageContaining("is damaged");
        log.settle(log.model.after(new LogChange.SnapshotDropped(2)));

        log.requireWhole();
        log.append(1);

        log.requirePurged();
        assertThat(log.table.readSnapshot(2)).isEmpty();
        log.changes().truncate(2).snapshot().commit();
        log.append(1);
        log.requireWhole();
    }

    @Test
    void aStartOpensOnlyTheNewestSegmentAndReadsKeepFewFilesOpen() throws IOException {
        SimulatedFileSystem other = new SimulatedFileSystem();
        ModelledLog many = new ModelledLog(other.getPath("/volume"), 1);
        int openMax = FileBudget.ofThisProcess().segments();
        while (many.model.last() < openMax + 10) {
            many.append(20);
        }
        many.table.close();
        assertThat(other.openChannels()).isZero();

        many.open();

        assertThat(other.openChannels()).as("the newest segment's reader and writer").isEqualTo(2);
        assertThat(Content.of(many.table)).isEqualTo(many.model);
        assertThat(other.openChannels()).isEqualTo(openMax + 1);
        assertThat(many.table.read(1)).isNotEmpty();
        many.table.close();
        assertThat(other.openChannels()).isZero();
    }
}
