package io.synod.simulation.learner;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.CheckpointCatalog;
import io.synod.simulation.world.VirtualDisk;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A copy of a learner's store and of the checkpoints that belong in a backup. It may be restored many times. */
public final class Backup {

    private final LearnerDisk copy;

    /** @param continuation what the learner's log takes over from former logs; null for nothing */
    public Backup(LearnerDisk disk, @Nullable Continuation continuation) {
        List<Checkpoint> linked =
                new CheckpointCatalog<>(1, continuation, disk.checkpoints.stream().map(Checkpoint::toEntry).toList())
                        .forBackup(disk.logId, disk.first).stream().map(CheckpointCatalog.Entry::contents).toList();
        this.copy = disk.copy(disk.device, linked::contains);
    }

    /** The log in which the last instance was delivered. */
    public LogId log() {
        return copy.logId;
    }

    /** The earliest instance after which another log can continue from this backup. */
    public long earliest() {
        return copy.earliest();
    }

    /** The last instance in the backup. */
    public long last() {
        return copy.last;
    }

    /** Returns the protocol level of a log that continues after an instance of this backup. */
    public int levelAfter(long last) {
        Map.Entry<Long, LearnerSnapshot> base = copy.snapshots.floorEntry(last);
        LogState state = base == null ? LogState.empty() : LogState.of(base.getValue());
        copy.log.subMap(state.position(), false, last, true)
                .forEach((instance, it) -> state.apply(instance, it.batch()));
        return state.nextLevel();
    }

    /** Returns a data directory with the backup's contents. */
    public LearnerDisk restore(VirtualDisk device) {
        return copy.copy(device, _ -> true);
    }
}
