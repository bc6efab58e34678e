package io.synod.node.learner;

import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.Maintenance.Job;
import io.synod.node.learner.storage.OriginsFile;
import io.synod.node.policy.repair.MaintenanceQueue.Lane;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Has a learner's {@link StreamOrigins} cover each instance, and stores them, before retention drops that instance
 * (rule T10). The origins usually follow the deliveries. They stay behind after a restart or when their table is full,
 * and a job then reads the instances again. Thread-safe.
 */
final class OriginKeeper {

    private static final Logger logger = Logger.of(OriginKeeper.class);

    /** The store's thread waits so long for the origins. After that, the rest of the cut is left to a later commit. */
    private static final Duration WAIT = Duration.ofSeconds(1);

    /** The job reads so much beyond a cut, so that the file need not be written for each cut. */
    private static final long AHEAD_BYTES = 64L << 20;

    private final DeliveredLog log;
    private final StreamOrigins origins;
    private final OriginsFile file;
    private final Maintenance maintenance;
    private final Scheduler scheduler;
    private final Job job = new Job("paxos-origins", Lane.ORIGINS, this::run);

    /** The last instance that retention wants to drop. */
    private volatile long due;
    /** The last instance for which another learner has asked. */
    private volatile long asked;
    /** The last instance that may be dropped. */
    private volatile long saved;
    /** Only the job uses this field. */
    private boolean failureTold;

    /** Loads the origins of a log that has delivered nothing in this process. */
    OriginKeeper(DeliveredLog log, LearnerServiceSettings configuration, Maintenance maintenance, Scheduler scheduler) {
        this.maintenance = maintenance;
        this.log = log;
        this.origins = log.origins();
        this.file = new OriginsFile(configuration.directory());
        this.scheduler = scheduler;
        load(configuration.continuation());
        saved = origins.through();
        origins.skip(log.first() - 1);
    }

    /** Begins to serve the learners that have a gap, and to report this learner's own gap when it begins or grows. */
    void start(Runnable onGap) {
        origins.listen(onGap, this::extendTo);
    }

    private void load(@Nullable Continuation former) {
        try {
            OriginsFile.Content stored = file.read();
            if (stored != null) {
                // A new log may have other values in the instances that it has not taken over.
                long shared = former != null && former.ends(stored.log()) ? former.lastOf(stored.log())
                        : stored.log().equals(log.logId()) ? Long.MAX_VALUE : 0;
                origins.load(stored.origins(), Math.min(shared, log.last()));
            }
        } catch (IOException | IllegalArgumentException e) {
            logger.warn("{} cannot be used, so this learner must find out again which streams have lost values: {}",
                    file.path(), e.getMessage());
        }
    }

    /** Returns the instance up to which the log may be dropped now, if retention would drop it up to another. */
    long allowCut(long wanted) {
        if (wanted > saved) {
            due = wanted;
            try {
                var unused = scheduler.awaitDone(maintenance.request(job), WAIT.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return Math.min(wanted, saved);
    }

    /** Has the origins cover the log through an instance, as far as their table has room. */
    private void extendTo(long instance) {
        if (instance > origins.through() && origins.hasRoom()) {
            asked = Math.max(asked, instance);
            save();
        }
    }

    /** Has the origins stored soon. */
    void save() {
        var unused = maintenance.request(job);
    }

    private Duration run() {
        try {
            readOn();
        } catch (ProblemException e) {
            logger.warn("Retention waits until the log can be read again: {}", e.toString());
        }
        long through = origins.through();
        try {
            if (!maintenance.isClosed()) {
                file.write(log.logId(), origins.toBytes());
                failureTold = false;
                saved = through;
            }
        } catch (IOException e) {
            if (!failureTold) {
                logger.warn("{} cannot be written. After a restart, this learner may have to ask the others which"
                        + " streams have lost values: {}", file.path(), e.toString());
            }
            failureTold = true;
            // The disk may be full, and only the cut makes room. The next cut tries again.
            saved = Math.max(saved, Math.min(through, due));
        }
        return Duration.ZERO;
    }

    private void readOn() {
        long aheadBytes = 0;
        for (long next = origins.through() + 1; next <= log.last() && aheadBytes < AHEAD_BYTES
                && !maintenance.isClosed(); next = origins.through() + 1) {
            boolean isDue = next <= due;
            Delivered delivered = readOrNull(next);
            if (delivered == null && isDue && !maintenance.isClosed()) {
                origins.skip(next);
            } else if (delivered == null || !origins.note(delivered, isDue)) {
                return;
            } else if (!isDue && next > asked) {
                aheadBytes += delivered.batch().length();
            }
        }
    }

    private @Nullable Delivered readOrNull(long instance) {
        try {
            return log.unmasked(instance);
        } catch (RecordDamagedException e) {
            return null;
        }
    }
}
