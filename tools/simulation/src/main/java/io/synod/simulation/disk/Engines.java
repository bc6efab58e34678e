package io.synod.simulation.disk;

import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogTable;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;

/** The engines through which one process uses a learner's disk. */
public final class Engines implements LogTable.Opener, IndexEngine.Opener {

    private static final long FREE_BYTES = 1L << 40;

    private final LearnerDisk disk;
    private final SimulatedScheduler scheduler;
    private final SeededRandom random;
    private final TableObserver observer;

    public Engines(LearnerDisk disk, SimulatedScheduler scheduler, SeededRandom random, TableObserver observer) {
        this.disk = disk;
        this.scheduler = scheduler;
        this.random = random;
        this.observer = observer;
    }

    @Override
    public LogTable open(Path directory, StoreIdentity identity, LogOwner owner) throws IOException {
        return SEGMENTS.open(directory, identity, owner);
    }

    @Override
    public IndexEngine open(Path directory) throws IOException {
        return new SimulatedIndexEngine(disk.indexIn(directory), random);
    }

    /** The host has crashed, perhaps during a commit. */
    public void crashed() {
    }
}
