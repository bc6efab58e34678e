package io.synod.simulation.check;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.view.AcceptorView;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.TrimRequest;
import io.synod.role.Sender;
import io.synod.simulation.failure.RunFailure;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Sees what learners say to one incarnation of an acceptor, and that it trims only what the trim quorum of them has
 * reported, or the smaller one where it is nearly full or members have changed (rule S9).
 */
public final class TrimCheck {

    /**
     * What the acceptor goes by.
     *
     * @param learners the learners that are configured
     * @param quorum at how many of them an instance must be durable before it is trimmed
     * @param min at how many where the acceptor is nearly full; 0 for the default, which follows the number of disks
     * @param leaseNanos how long it waits for a silent learner at least
     * @param instancesMax how many instances it stores
     * @param bytesMax how many bytes
     * @param takenOver the last instance that was taken over from a former log, which no learner need have reported
     */
    public record Limits(Ids learners, int quorum, int min, long leaseNanos, int instancesMax, long bytesMax,
            long takenOver) {}

    /** What an instance counts beside its bytes. */
    private static final int INSTANCE_BYTES = 128;

    private final NodeId self;
    private final Limits limits;
    private final @Nullable Report[] reports;
    private final long[] reporterIncarnations;
    private final long[] seenNanos;
    private final boolean[] excluded;
    private Ids learners;
    /** Those of the membership before, whom acceptors hear too. */
    private Ids former;
    private int quorum;
    /** The last instance that former members decided. */
    private long lastOfFormer;

    private long trimPoint;
    private long highest;
    /** At least what it stores: what it trimmed is not taken off. */
    private long bytes;

    public TrimCheck(NodeId self, Limits limits) {
        this.self = self;
        this.limits = limits;
        this.learners = limits.learners();
        this.former = limits.learners();
        this.quorum = limits.quorum();
        this.reports = new Report[Ids.MAX + 1];
        this.reporterIncarnations = new long[Ids.MAX + 1];
        this.seenNanos = new long[Ids.MAX + 1];
        this.excluded = new boolean[Ids.MAX + 1];
    }

    /** The acceptor starts, with what it remembers. */
    public void start(Acceptor acceptor, long nowNanos) {
        Arrays.fill(seenNanos, nowNanos);
        AcceptorView view = acceptor.view(nowNanos);
        trimPoint = view.trimPoint();
        highest = view.highestInstance();
        bytes = view.storedBytes();
    }

    /**
     * Other members belong to the cluster: what a learner reported counts only if it was one of those before, too (rule
     * M21).
     */
    public void use(Memberships memberships, long nowNanos) {
        Membership newest = memberships.newest();
        Membership before = memberships.previous();
        if (newest.number() <= 1) {
            return;
        }
        learners = newest.layout().learnerIds();
        former = before == null ? learners : before.layout().learnerIds();
        quorum = newest.trimQuorum();
        lastOfFormer = memberships.start() - 1;
        Ids stay = Ids.of(newest.learners().stream()
                .filter(learner -> before != null && before.learners().contains(learner)).map(Member::id).toList());
        for (int learner = 0; learner < reports.length; learner++) {
            if (!stay.contains(learner)) {
                reports[learner] = null;
                seenNanos[learner] = nowNanos;
                excluded[learner] = false;
            }
        }
    }

    /**
     * The acceptor, which is of a log, is given a message of a learner: what one of another log asks for or reports
     * counts for nothing.
     */
    public void received(Sender from, Message message, LogId log, long nowNanos) {
        if (message instanceof TrimRequest request && !request.logId().equals(log)) {
            return;
        }
        int sender = from.id();
        if (!learners.contains(sender) && !former.contains(sender)) {
            return;
        }
        if (message instanceof RegisterLearner || message instanceof Report || message instanceof TrimRequest
                || message instanceof PurgeRequest purge && purge.logId().equals(log)) {
            seenNanos[sender] = nowNanos;
            excluded[sender] = false;
        }
        if (message instanceof TrimRequest request) {
            for (int learner : request.excluded()) {
                excluded[learner] |=
                        nowNanos - seenNanos[learner] >= Math.max(request.goneNanos(), limits.leaseNanos());
            }
        }
        if (message instanceof Report report && report.logId().equals(log) && !isOutdated(from, report)) {
            reports[sender] = report;
            reporterIncarnations[sender] = from.incarnation();
        }
    }

    /**
     * Under one storage id reports only rise; within one incarnation of a learner, so do the generations of storage
     * ids.
     */
    private boolean isOutdated(Sender from, Report report) {
        Report before = reports[from.id()];
        if (before == null) {
            return false;
        }
        return before.storageId().equals(report.storageId())
                ? before.held() > report.held()
                : reporterIncarnations[from.id()] == from.incarnation()
                        && before.storageId().generation() > report.storageId().generation();
    }

    /** The acceptor records a write. */
    public void wrote(AcceptorWrite write, long nowNanos) {
        switch (write) {
            case AcceptorWrite.BatchAccepted accepted -> {
                highest = Math.max(highest, accepted.instance());
                bytes += accepted.batch().length() + INSTANCE_BYTES;
            }
            case AcceptorWrite.TrimAdvanced(long point) -> {
                if (point != limits.takenOver()) {
                    check(point, nowNanos);
                }
                trimPoint = point;
            }
            default -> {
                // Nothing else changes what may be trimmed.
            }
        }
    }

    private void check(long point, long nowNanos) {
        int heard = 0;
        int durable = 0;
        int waitedFor = 0;
        int disks = 0;
        for (int learner = 0; learner < learners.end(); learner++) {
            if (!learners.contains(learner)) {
                continue;
            }
            Report report = reports[learner];
            heard += nowNanos - seenNanos[learner] < limits.leaseNanos() ? 1 : 0;
            disks += report != null && report.storageId().isInMemory() ? 0 : 1;
            waitedFor += excluded[learner] ? 0 : 1;
            durable += !excluded[learner] && report != null && report.held() >= point ? 1 : 0;
        }
        boolean nearlyFull = highest - trimPoint > limits.instancesMax() * 0.75 || bytes > limits.bytesMax() * 0.75;
        int min = limits.min() > 0 ? limits.min() : disks >= 3 && quorum >= 2 ? 2 : 1;
        int needed = nearlyFull ? min : Math.max(min, point <= lastOfFormer ? Math.min(quorum, heard) : quorum);
        if (durable < Math.max(1, Math.min(needed, waitedFor))) {
            throw RunFailure.safety("S9",
                    "%s trims to %d, which is durable at %d of the %d learners that it waits for; %d are needed (it"
                            + " is %s full)",
                    self, point, durable, waitedFor, needed, nearlyFull ? "nearly" : "not nearly");
        }
    }
}
