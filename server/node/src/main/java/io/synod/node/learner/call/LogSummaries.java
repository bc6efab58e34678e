package io.synod.node.learner.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.cluster.RetentionLimits;
import io.synod.health.ConsumerHealth;
import io.synod.learner.state.LogState;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.retention.LogExtent;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.CheckpointRisk;
import io.synod.response.ConsumerStatus;
import io.synod.response.LogSummary;
import io.synod.retention.Retention;
import io.synod.runtime.storage.StorageState;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
* Keeps a recent {@link LogSummary} for reports and meters. Counting what lies before consumers reads the log, so a
* worker does that, for at most a tenth of the time, and only when somebody asks. Thread-safe.
*/
public final class LogSummaries {

    private static final Logger logger = Logger.of(LogSummaries.class);

    private static final int CONSUMERS_SHOWN = 20;
    private static final long REST_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(400);
    private static final Duration WAIT = Duration.ofMillis(100);
    private static final int REST_FACTOR = 10;

    /** A summary, and all the consumers that it was made of. */
    public record Recent(LogSummary summary, List<ConsumerStatus> consumers, int objectCount) {}

    /** The components of a {@link LogSummary} that describe retention. */
    public record Limits(@Nullable Long bytesMax, @Nullable Long instancesMax, @Nullable Long ageMillisMax,
            @Nullable LogExtent extent, @Nullable String policy, @Nullable String overruled) {

        public static Limits inMemory(Retention memory) {
            return new Limits(limit(memory.bytesMax()), limit(memory.instancesMax()), limit(memory.ageMillisMax()),
                    null, null, null);
        }

        public static Limits onDisk(KeptRetention retention) {
            KeptRetention.View view = retention.view();
            Retention limits = view.limits();
            ChosenLimits chosen = view.log().policy().limits();
            return new Limits(limit(limits.bytesMax(), chosen, Kind.BYTES),
                    limit(limits.instancesMax(), chosen, Kind.INSTANCES),
                    limit(limits.ageMillisMax(), chosen, Kind.AGE), retention.extent(),
                    view.log().isInLog() ? text(view.cluster().toLimits()) : null, text(view.overruled()));
        }

        /** A limit that nobody has chosen is the largest number, because programs expect a number there. */
        private static @Nullable Long limit(long value, ChosenLimits chosen, Kind kind) {
            return chosen.has(kind) ? limit(value) : Long.valueOf(value);
        }

        private static @Nullable Long limit(long value) {
            return value == Long.MAX_VALUE ? null : value;
        }

        private static @Nullable String text(ChosenLimits limits) {
            return limits.equals(ChosenLimits.NONE) ? null : RetentionLimits.of(limits).toString();
        }
    }

    private final Consumers consumers;
    private final FailureMessages messages;
    private final LearnerStore store;
    private final Checkpoints checkpoints;
    private final Supplier<Limits> limits;
    private volatile @Nullable Recent recent;
    private volatile long dueNanos = System.nanoTime();
    @GuardedBy("this")
    private @Nullable ScheduledThread counting;

    public LogSummaries(Consumers consumers, FailureMessages messages, LearnerStore store, Checkpoints checkpoints,
            Supplier<Limits> limits) {
        this.checkpoints = checkpoints;
        this.messages = messages;
        this.limits = limits;
        this.consumers = consumers;
        this.store = store;
    }

    /** Waits up to 100 ms for a new count, and returns the newest; null if none has succeeded yet. */
    public @Nullable Recent recent() {
        ScheduledThread started = startIfDue();
        if (started != null) {
            var unused = started.join(WAIT);
        }
        // The messages are added only now, since a count may be older than an erasure.
        Recent last = recent;
        return last == null ? null
                : new Recent(last.summary.with(messages.shown(last.summary.consumers(), any -> true)), last.consumers,
                        last.objectCount);
    }

    private synchronized @Nullable ScheduledThread startIfDue() {
        if (counting != null && counting.isAlive() || System.nanoTime() - dueNanos < 0) {
            return null;
        }
        counting = Scheduler.SYSTEM.start("paxos-log-summary", this::count);
        return counting;
    }

    /** Retention reaches the oldest of the applications' newest checkpoints first. */
    private @Nullable CheckpointRisk checkpointAtRisk(@Nullable LogExtent extent) {
        return extent == null ? null
                : checkpoints.newestOfEach().stream().filter(one -> !ObjectLayout.isCheckpointOfObject(one.name()))
                        .findFirst().map(one -> consumers.riskOf(one, extent.bytesAfter(one.instance()))).orElse(null);
    }

    private void count() {
        DeliveredLog log = consumers.log();
        long startNanos = System.nanoTime();
        try {
            List<ConsumerStatus> all = consumers.list().shown();
            long millis = LogSearch.millisFrom(log, log.first());
            Comparator<ConsumerStatus> urgency = Comparator.comparingInt(ConsumerHealth::urgency)
                    .thenComparingDouble(ConsumerStatus::retentionUsed)
                    .thenComparingLong(ConsumerStatus::instancesBehind);
            StorageState disk = store.state();
            Limits kept = limits.get();
            recent = new Recent(new LogSummary(log.first(),
                    millis == 0 || millis == Long.MAX_VALUE ? null : Instant.ofEpochMilli(millis).toString(),
                    disk.directory() == null ? null : disk.usedBytes(),
                    disk.directory() == null ? null : disk.freeBytes(), kept.bytesMax, kept.instancesMax,
                    kept.ageMillisMax, kept.extent == null ? null : kept.extent.keptBytes(), kept.policy,
                    kept.overruled,
                    all.size(), all.stream().sorted(urgency.reversed()).limit(CONSUMERS_SHOWN).toList(),
                    checkpointAtRisk(kept.extent)), all,
                    consumers.ask(LogState::objectCount));
        } catch (InterruptedException | RuntimeException e) {
            // The learner's own health says what has failed.
            logger.debug("The consumers were not counted: {}", e.toString());
        }
        long now = System.nanoTime();
        dueNanos = now + Math.max(REST_NANOS_MIN, REST_FACTOR * (now - startNanos));
    }
}
