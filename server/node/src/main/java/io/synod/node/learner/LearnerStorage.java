package io.synod.node.learner;

import io.synod.cluster.RetentionLimits;
import io.synod.file.StoreFiles;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.learner.storage.RetentionFiles;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.retention.Retention;
import io.synod.storage.CommitTimes;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** A learner's open store, before the learner exists. */
public sealed interface LearnerStorage {

    /** The store of a learner in memory. */
    record InMemory(LearnerServiceSettings configuration, LearnerPlatform platform, MemoryLearnerStore store,
            LearnerRecovery recovery, CommitTimes commitTimes, StoreCopies copies) implements LearnerStorage {}

    /** The store of a learner on disk, with the files of its retention. */
    record OnDisk(LearnerServiceSettings configuration, LearnerPlatform platform, DurableLearnerStore store,
            LearnerRecovery recovery, CommitTimes commitTimes, StoreCopies copies, KeptRetention.Storage retention)
            implements LearnerStorage {}

    LearnerServiceSettings configuration();

    LearnerPlatform platform();

    LearnerStore store();

    /** Returns what the learner starts with. */
    LearnerRecovery recovery();

    CommitTimes commitTimes();

    /** Returns the copies in the data directory, where a restore stages a backup even for a learner in memory. */
    StoreCopies copies();

    /**
     * Opens the store.
     *
     * @param fresh the id of the store if it is new
     * @param closeLater receives the action that closes the store, before anything can fail
     * @throws StoreUnusableException if the store is in use, damaged beyond repair, or another node's
     */
    static LearnerStorage open(LearnerServiceSettings configuration, LearnerPlatform platform, StorageId fresh,
            Consumer<Runnable> closeLater) {
        CommitTimes commitTimes = new CommitTimes();
        StoreCopies copies =
                new StoreCopies(configuration.directory(), configuration.freeBytesMin(), platform.scheduler());
        if (!configuration.isDurable()) {
            MemoryLearnerStore store = new MemoryLearnerStore(fresh, platform.scheduler());
            closeLater.accept(store::close);
            return new InMemory(configuration, platform, store, store.recover(), commitTimes, copies);
        }
        AtomicReference<Retention> cutLimits = new AtomicReference<>(Retention.ALL);
        StoreIdentity identity = StoreIdentity.draw(configuration.cluster(), RoleType.LEARNER, configuration.id(),
                fresh, platform.random());
        DurableLearnerStore store = new DurableLearnerStore(configuration.directory(), identity, cutLimits::get,
                commitTimes, configuration.continuation(), platform.logTables(), platform.scheduler());
        closeLater.accept(store::close);
        closeLater.accept(copies::close);
        LearnerRecovery recovery;
        try {
            // Version 0.6.0 has left a second copy of small values here, and the recovery may need that room.
            StoreFiles.deleteTree(configuration.directory().resolve("backup/stream-excerpts"));
            recovery = store.recover();
            copies.open();
        } catch (IOException e) {
            throw new StoreUnusableException("the copies that an earlier run has left cannot be deleted: " + e, e);
        }
        RetentionFiles files = RetentionFiles.open(configuration.directory(),
                RetentionLimits.of(configuration.retention().configured()), store.stored() == 0);
        return new OnDisk(configuration, platform, store, recovery, commitTimes, copies,
                new KeptRetention.Storage(store, files, cutLimits::set));
    }
}
