package io.synod.cli.backup;

import io.synod.answer.LogSummary;
import io.synod.answer.RetentionStatus;
import io.synod.cli.backup.ReportedLog.Stored;
import io.synod.cli.backup.ReportedLog.Untold;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeView;
import io.synod.cli.shared.Pause;
import io.synod.cluster.RetentionLimits;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.Levels;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Estimates the holding of a learner of 0.4.0 or 0.5.0, which states only its limits and the size of its log. */
final class EstimatedHoldings {

    static final Duration ANSWER_MAX = Duration.ofSeconds(4);

    private static final int LOOKS_MAX = 8;
    private static final long LOOK_MILLIS = 500;
    /** A learner takes a snapshot after about this many instances or bytes. */
    private static final long SNAPSHOT_INSTANCES = 8_192;
    private static final long SNAPSHOT_BYTES = 32L << 20;

    private EstimatedHoldings() {}

    /** @param firstOnDisk corrects the learner's answer, which counts the instances that it has only in memory */
    static ReportedLog at(JsonCalls learner, long firstOnDisk) {
        try {
            JsonCalls.Answer answer = learner.get("/api/retention", ANSWER_MAX);
            return switch (answer.status()) {
                case HttpURLConnection.HTTP_OK -> of(answer.as(RetentionStatus.class), learner, firstOnDisk);
                case HttpURLConnection.HTTP_CONFLICT -> Untold.IN_MEMORY;
                case HttpURLConnection.HTTP_NOT_FOUND -> ofEarlierVersion(view(learner, 1), firstOnDisk);
                default -> Untold.UNHEARD;
            };
        } catch (IOException _) {
            return Untold.UNHEARD;
        }
    }

    private static ReportedLog of(RetentionStatus status, JsonCalls learner, long firstOnDisk) throws IOException {
        long first = status.firstInstance();
        if (first < 1) {
            return Untold.UNHEARD;
        }
        return new Stored(holding(view(learner, first), first, firstOnDisk,
                RetentionLimits.parse("limits", status.limits()).toRetention(),
                RetentionLimits.parse("learnerLimits", status.learnerLimits()).toRetention()), status.inLog());
    }

    /** Version 0.4.0 names its limits only in the summary of its log. */
    private static ReportedLog ofEarlierVersion(NodeView view, long firstOnDisk) {
        LogSummary log = view.descriptor().log();
        if (log == null) {
            return view.highestLevel() < Levels.BOUND ? Untold.EARLIER_VERSION : Untold.UNHEARD;
        }
        Retention limits = new RetentionLimits(log.retentionAgeMillis(), log.retentionBytes(), log.retentionInstances())
                .toRetention();
        return log.usedBytes() == null ? Untold.IN_MEMORY
                : new Stored(holding(view, log.firstInstance(), firstOnDisk, limits, limits), false);
    }

    /** A learner renews its summary only when it is asked, and meanwhile answers with one that may be a day old. */
    private static NodeView view(JsonCalls learner, long first) throws IOException {
        for (int looks = 1;; looks++) {
            JsonCalls.Answer answer = learner.get("/actuator/paxos", ANSWER_MAX);
            if (!answer.isOk() && answer.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw new IOException(answer.problem());
            }
            NodeView view = answer.isOk() ? new NodeView(answer.body()) : NodeView.NONE;
            if (summary(view, first) != null || view.highestLevel() < Levels.BOUND || looks == LOOKS_MAX) {
                return view;
            }
            Pause.millis(LOOK_MILLIS);
        }
    }

    private static @Nullable LogSummary summary(NodeView view, long first) {
        LogSummary log = view.descriptor().log();
        return log == null || view.learner() == null || log.firstInstance() < first ? null : log;
    }

    private static Holding holding(NodeView view, long first, long firstOnDisk, Retention policy, Retention own) {
        LearnerView learner = view.learner();
        long last = learner == null ? 0 : learner.delivered();
        LogSummary log = summary(view, first);
        return new Holding(true, Math.max(first, firstOnDisk), last, Holding.Lack.NONE, policy, ChosenLimits.NONE, own,
                log == null ? ChosenLimits.NONE : reach(log, last, first >= firstOnDisk));
    }

    /** A log is cut only at snapshots, and loses their bytes too, so a cut leaves up to a tenth less than the limit. */
    private static ChosenLimits reach(LogSummary log, long last, boolean isTimeOfDisk) {
        String time = isTimeOfDisk ? log.firstTime() : null;
        long age = time == null ? 0 : Duration.between(Instant.parse(time), Instant.now()).toMillis() + 1;
        long bytes = Objects.requireNonNullElse(log.retainedBytes(), Objects.requireNonNullElse(log.usedBytes(), 0L));
        return new ChosenLimits(Math.max(0, age), (bytes + SNAPSHOT_BYTES) * 10 / 9,
                (Math.max(0, last - log.firstInstance() + 1) + SNAPSHOT_INSTANCES) * 10 / 9);
    }
}
