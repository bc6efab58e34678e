package io.synod.simulation.disk;

import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens the log and the indexes of one process on a learner's disk. */
public final class Engines implements LogTable.Opener, IndexEngine.Opener {

    private static final int SEGMENT_BYTES_MIN = 1 << 10;
    private static final int SEGMENT_BYTES_MAX = 64 << 10;

    private final LearnerDisk disk;
    private final SimulatedScheduler scheduler;
    private final SeededRandom random;
    private final TableObserver observer;
    private @Nullable WatchedTable opened;

    public Engines(LearnerDisk disk, SimulatedScheduler scheduler, SeededRandom random, TableObserver observer) {
        this.disk = disk;
        this.scheduler = scheduler;
        this.random = random;
        this.observer = observer;
    }

    @Override
    public LogTable open(Path directory, StoreIdentity identity, LogOwner owner) throws IOException {
        LogTable table = SegmentedLog.open(directory, identity, disk.watching(owner),
                (int) random.logBetween(SEGMENT_BYTES_MIN, SEGMENT_BYTES_MAX));
        scheduler.check(disk::onOpened);
        opened = new WatchedTable(table, disk, scheduler, random, observer);
        return opened;
    }

    @Override
    public IndexEngine open(Path directory) throws IOException {
        return new SimulatedIndexEngine(disk.indexIn(directory), random);
    }

    /** The host has crashed, perhaps during a change of the log. */
    public void crashed() {
        long before = disk.table().last();
        if (opened != null) {
            opened.crashed();
        }
        disk.cutPower(random.fork("power cut"));
        if (disk.table().last() > before) {
            observer.stored(disk.table().last());
        }
    }
}
