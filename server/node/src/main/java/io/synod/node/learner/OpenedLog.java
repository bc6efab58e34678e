package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.Availability;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSources;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.IncompatibleNodeException;
import org.jspecify.annotations.Nullable;

/** A learner's delivered log, with the checkpoints and the index that lie beside its store. */
record OpenedLog(LearnerStorage storage, DeliveredLog log, @Nullable CheckpointStore checkpoints, StreamIndex index) {

    static OpenedLog open(LearnerHost host, Learner role, LearnerStorage storage, LogSources sources) {
        LearnerServiceSettings settings = storage.configuration();
        LearnerPlatform platform = storage.platform();
        Continuation former = settings.continuation();
        DeliveredLog log = new DeliveredLog(settings.memory().instances(), settings.memory().bytes(), storage.store(),
                former, sources, platform.machines()::erasures);
        // Until acceptors name the new log, the stored instances belong to the former log.
        log.nameLog(former != null && !role.logId().isKnown() && log.last() > 0 ? former.log() : role.logId());
        Availability availability = log.availability();
        SuspectLog suspect = role.suspectLog();
        if (suspect != null) {
            availability.stop(suspect.text(), true);
        }
        // A node that has failed delivers nothing more, and its readers must not take the log for merely idle.
        host.loop().whenEnded(() -> {
            Throwable failure = host.loop().failure();
            if (failure instanceof IncompatibleNodeException incompatible && incompatible.isOfAnotherLog()) {
                availability.leaveOut("the cluster has left this learner out: " + incompatible);
            }
            if (failure != null) {
                availability.stop("the learner has failed: " + failure.getMessage(), availability.isSuspect());
            }
        });
        CheckpointStore checkpoints = !settings.isDurable() ? null
                : new CheckpointStore(settings.directory().resolve(CheckpointStore.DIRECTORY),
                        settings.checkpointsKept(), log::logId, log::last, () -> host.newest().level(),
                        () -> storage.store().freeBytes() - settings.freeBytesMin(),
                        log.clock()::presentMillis, former);
        return new OpenedLog(storage, log, checkpoints,
                new StreamIndex(log, settings.isDurable() ? settings.directory().resolve(StreamIndex.DIRECTORY) : null,
                        platform.indexEngine(), platform.scheduler()));
    }

    /** Opens the index of idempotency keys, which lies where the log does: on the disk, or in memory. */
    KeyLookup openKeys(ReadIndexes readIndexes) {
        LearnerServiceSettings settings = storage.configuration();
        LearnerPlatform platform = storage.platform();
        KeyIndex keys = settings.keysKeptFor().isZero() ? null
                : new KeyIndex(log, index, settings.directory(),
                        settings.isDurable() ? platform.indexEngine() : IndexEngine.Opener.MEMORY,
                        settings.keysKeptFor(), platform.scheduler());
        return new KeyLookup(log, keys, readIndexes, settings.isDurable(), platform.scheduler());
    }
}
