package io.synod.cli.backup;

import io.synod.answer.LogSummary;
import io.synod.answer.RetentionStatus;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeView;
import io.synod.cli.shared.Pause;
import io.synod.cluster.RetentionLimits;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Levels;
import io.synod.retention.Retention;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one learner says about the part of the log that it has. */
sealed interface ReportedLog {

    /** Says why a learner has given no figures. */
    enum Untold implements ReportedLog {
        /** The learner has no disk. */
        IN_MEMORY,
        /** The learner runs a version before 0.4.0. */
        EARLIER_VERSION,
        /** The learner is down, hangs or answers with an error, so it may have any part of the log. */
        UNHEARD
    }

    /**
     * The figures of a learner with a disk.
     *
     * @param first the first instance that the learner serves, which may be only in its memory by now
     * @param policy the cluster's limits; below protocol level 5, the learner's limits without the bound of its disk
     * @param isInLog whether the policy is decided in the log
     * @param own the limits by which the learner cuts
     * @param size null if the learner has not measured its log since its last cut
     */
    record Stored(long first, Retention policy, boolean isInLog, Retention own, @Nullable Size size)
            implements ReportedLog {}

    /** The size of a learner's log, in the units of the limits. */
    record Size(long instances, long bytes, long ageMillis) {

        /** A learner takes a snapshot after about this many instances or bytes. */
        private static final long SNAPSHOT_INSTANCES = 8_192;
        private static final long SNAPSHOT_BYTES = 32L << 20;

        /**
         * Returns whether a limit may have cut the log to this size. A log is cut only at snapshots, and loses their
         * bytes too, so a cut leaves somewhat less than the limit.
         */
        boolean isNear(Retention limits) {
            return isNear(instances + SNAPSHOT_INSTANCES, limits.instancesMax())
                    || isNear(bytes + SNAPSHOT_BYTES, limits.bytesMax()) || isNear(ageMillis, limits.ageMillisMax());
        }

        private static boolean isNear(long amount, long limit) {
            return amount >= limit - limit / 10;
        }
    }

    Duration ANSWER_MAX = Duration.ofSeconds(4);
    int LOOKS_MAX = 8;
    long LOOK_MILLIS = 500;

    /** Asks a learner. */
    static ReportedLog at(JsonCalls learner) {
        try {
            JsonCalls.Answer answer = learner.get("/api/retention", ANSWER_MAX);
            return switch (answer.status()) {
                case HttpURLConnection.HTTP_OK -> of(answer.as(RetentionStatus.class), learner);
                case HttpURLConnection.HTTP_CONFLICT -> Untold.IN_MEMORY;
                case HttpURLConnection.HTTP_NOT_FOUND -> ofEarlierVersion(view(learner, 1));
                default -> Untold.UNHEARD;
            };
        } catch (IOException _) {
            return Untold.UNHEARD;
        }
    }

    private static ReportedLog of(RetentionStatus status, JsonCalls learner) throws IOException {
        long first = status.firstInstance();
        if (first < 1) {
            return Untold.UNHEARD;
        }
        return new Stored(first, RetentionLimits.parse("limits", status.limits()).toRetention(), status.inLog(),
                RetentionLimits.parse("learnerLimits", status.learnerLimits()).toRetention(),
                size(view(learner, first), first));
    }

    /** Version 0.4.0 names its limits only in the summary of its log. */
    private static ReportedLog ofEarlierVersion(NodeView view) {
        LogSummary log = view.descriptor().log();
        if (log == null) {
            return view.highestLevel() < Levels.BOUND ? Untold.EARLIER_VERSION : Untold.UNHEARD;
        }
        Retention limits = new RetentionLimits(log.retentionAgeMillis(), log.retentionBytes(), log.retentionInstances())
                .or(RetentionLimits.of(Retention.ALL.toLimits())).toRetention();
        return log.usedBytes() == null ? Untold.IN_MEMORY
                : new Stored(log.firstInstance(), limits, false, limits, size(view, log.firstInstance()));
    }

    /** A learner renews its summary only when it is asked, and meanwhile answers with one that may be a day old. */
    private static NodeView view(JsonCalls learner, long first) throws IOException {
        for (int looks = 1;; looks++) {
            JsonCalls.Answer answer = learner.get("/actuator/paxos", ANSWER_MAX);
            if (!answer.isOk() && answer.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw new IOException(answer.problem());
            }
            NodeView view = answer.isOk() ? new NodeView(answer.body()) : NodeView.NONE;
            if (size(view, first) != null || view.highestLevel() < Levels.BOUND || looks == LOOKS_MAX) {
                return view;
            }
            Pause.millis(LOOK_MILLIS);
        }
    }

    private static @Nullable Size size(NodeView view, long first) {
        LogSummary log = view.descriptor().log();
        LearnerView learner = view.learner();
        if (log == null || learner == null || log.firstInstance() < first) {
            return null;
        }
        String time = log.firstTime();
        return new Size(learner.delivered() - log.firstInstance() + 1,
                Objects.requireNonNullElse(log.retainedBytes(), Objects.requireNonNullElse(log.usedBytes(), 0L)),
                time == null ? 0 : Duration.between(Instant.parse(time), Instant.now()).toMillis());
    }
}
