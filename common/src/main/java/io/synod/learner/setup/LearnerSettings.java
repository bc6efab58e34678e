package io.synod.learner.setup;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.role.SettingRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of a learner.
 *
 * @param id the learner's configured id; 0 for the learner inside a client
 * @param replicaHere the id of the replica in this learner's process; -1 if there is none. The learner prefers to get
 *     its batches from that replica's acceptor. This setting applies only if the cluster consists of replicas
 * @param layout the cluster
 * @param quorums the quorums of the cluster
 * @param sessionFloor the smallest session limits that a cluster may be formed with; only a
 *     {@link io.synod.learner.ClientLearner} uses them
 * @param leaseNanos how long an acceptor remembers a registration; the learner registers again after a third of this
 *     time
 * @param sourceSilentNanos how long the acceptor that supplies the batches may be silent, or may fail to vote while
 *     other acceptors vote. After this time the learner asks another acceptor for batches
 * @param windowInstances how many undelivered instances are kept; must be a power of two
 * @param windowBytesMax how many bytes of undelivered batches are kept, in addition to the batch that is delivered next
 * @param resendInstancesMax how many instances are asked for at once
 * @param repairNanosMin the shortest time that the learner waits for a missing instance to arrive before requesting it
 * @param repairNanosMax the longest wait between two requests for the same missing instance
 * @param reportNanos the time between two reports while the learner's durable position keeps changing. A report says
 *     how far the learner's log is durable
 * @param trim when, and whether, this learner asks acceptors to trim
 * @param catchUp whether the learner takes trimmed instances from another learner; if not, it stops when it needs a
 *     trimmed instance
 * @param storing how the delivered log is stored, and what counts as durable
 */
public record LearnerSettings(
        int id,
        int replicaHere,
        ClusterLayout layout,
        Quorums quorums,
        SessionLimits sessionFloor,
        long leaseNanos,
        long sourceSilentNanos,
        int windowInstances,
        long windowBytesMax,
        int resendInstancesMax,
        long repairNanosMin,
        long repairNanosMax,
        long reportNanos,
        Trim trim,
        boolean catchUp,
        Storing storing) {

    /**
     * When a learner asks acceptors to trim.
     *
     * @param allowed whether this learner may ask for trims. The trim after a change of members is requested even if
     *     this is false
     * @param everyInstances the learner asks for a trim each time it has delivered this many instances
     * @param everyBytes the learner asks sooner if it has delivered this many bytes
     * @param slackInstances how many of the newest instances the learner leaves untrimmed, so that the learners inside
     *     clients can still get those instances
     * @param goneNanos how long another learner must have been silent before acceptors may stop waiting for it
     * @param othersFirstNanos how long the learner waits before it asks for a trim that is due. The delay lets another
     *     learner ask first. Use 0 if this learner should be the first to ask
     * @param takeOverNanos how long the learner waits after a change of members before it asks for a trim. That trim
     *     covers the instances that the former members decided. The delay lets the learners inside clients get those
     *     instances first. The learner always waits at least {@code leaseNanos}
     */
    public record Trim(boolean allowed, long everyInstances, long everyBytes, long slackInstances, long goneNanos,
            long othersFirstNanos, long takeOverNanos) {

        /** The default of {@code takeOverNanos}: three seconds. */
        public static final long TAKE_OVER_NANOS = 3_000 * MILLIS;
        public static final Trim NEVER = new Trim(false, 100_000, 32L << 20, 8_192, 600_000 * MILLIS, 0);

        public Trim(boolean allowed, long everyInstances, long everyBytes, long slackInstances, long goneNanos,
                long othersFirstNanos) {
            this(allowed, everyInstances, everyBytes, slackInstances, goneNanos, othersFirstNanos, TAKE_OVER_NANOS);
        }

        public Trim {
            SettingRange.requireAtLeast("everyInstances", everyInstances, 1);
            SettingRange.requireAtLeast("everyBytes", everyBytes, 1);
            SettingRange.requireAtLeast("slackInstances", slackInstances, 0);
            SettingRange.requireAtLeast("othersFirstNanos", othersFirstNanos, 0);
        }

        public Trim withTakeOverNanos(long value) {
            return new Trim(allowed, everyInstances, everyBytes, slackInstances, goneNanos, othersFirstNanos, value);
        }
    }

    /**
     * How the delivered log is stored.
     *
     * @param durable whether the service stores the log; if not, every delivered instance counts as durable
     * @param snapshotInstances a snapshot is taken each time this many instances have been delivered
     * @param snapshotBytes a snapshot is taken sooner if this many bytes have been delivered
     * @param snapshotSliceBytes how many bytes of a snapshot are written in a round; delivery waits until the snapshot
     *     is complete
     * @param unstoredInstancesMax delivery waits while this many instances are delivered but not stored
     * @param unstoredBytesMax delivery waits while this many bytes are delivered but not stored
     */
    public record Storing(
            boolean durable,
            long snapshotInstances,
            long snapshotBytes,
            int snapshotSliceBytes,
            int unstoredInstancesMax,
            long unstoredBytesMax) {

        public static final Storing MEMORY = new Storing(false, 8_192, 32L << 20, 4 << 20, 65_536, 32L << 20);

        public Storing {
            SettingRange.requireAtLeast("snapshotInstances", snapshotInstances, 1);
            SettingRange.requireAtLeast("snapshotBytes", snapshotBytes, 1);
            SettingRange.requireAtLeast("snapshotSliceBytes", snapshotSliceBytes, 1);
            SettingRange.requireAtLeast("unstoredInstancesMax", unstoredInstancesMax, 1);
            SettingRange.requireAtLeast("unstoredBytesMax", unstoredBytesMax, 1);
        }

        public Storing withDurable(boolean value) {
            return new Storing(value, snapshotInstances, snapshotBytes, snapshotSliceBytes, unstoredInstancesMax,
                    unstoredBytesMax);
        }
    }

    private static final int NO_REPLICA = -1;
    private static final long SILENT_HEARTBEATS = 4;
    private static final long MILLIS = 1_000_000;

    public LearnerSettings {
        if (layout.acceptorIds().count() != quorums.acceptors()) {
            throw new IllegalArgumentException(
                    "the layout has " + layout.acceptorIds().count() + " acceptors, the quorums have "
                            + quorums.acceptors());
        }
        SettingRange.requireBetween("id", id, 0, Ids.MAX);
        if (windowInstances < 2 || Integer.bitCount(windowInstances) != 1) {
            throw new IllegalArgumentException(
                    "windowInstances must be a power of two and at least 2, not " + windowInstances);
        }
        SettingRange.requireAtLeast("leaseNanos", leaseNanos, 1);
        SettingRange.requireAtLeast("sourceSilentNanos", sourceSilentNanos, 1);
        SettingRange.requireAtLeast("windowBytesMax", windowBytesMax, 1);
        SettingRange.requireAtLeast("resendInstancesMax", resendInstancesMax, 1);
        SettingRange.requireAtLeast("repairNanosMin", repairNanosMin, 1);
        SettingRange.requireAtLeast("repairNanosMax", repairNanosMax, repairNanosMin);
        SettingRange.requireAtLeast("reportNanos", reportNanos, 1);
    }

    /** The settings of a configured learner. */
    public static LearnerSettings of(int id, ClusterLayout layout, Quorums quorums) {
        return defaults(id, id, layout, quorums);
    }

    /** The settings of the learner inside a client. */
    public static LearnerSettings ofClient(ClusterLayout layout, Quorums quorums) {
        return defaults(0, NO_REPLICA, layout, quorums);
    }

    /** The settings of the learner inside a client that runs in the process of a replica. */
    public static LearnerSettings ofClientAt(int replica, ClusterLayout layout, Quorums quorums) {
        return defaults(0, replica, layout, quorums);
    }

    private static LearnerSettings defaults(int id, int replicaHere, ClusterLayout layout,
            Quorums quorums) {
        return new LearnerSettings(
                id,
                replicaHere,
                layout,
                quorums,
                SessionLimits.FLOOR,
                3_000 * MILLIS,
                200 * MILLIS,
                8_192,
                64L << 20,
                1_024,
                MILLIS,
                100 * MILLIS,
                100 * MILLIS,
                Trim.NEVER,
                false,
                Storing.MEMORY);
    }

    /** Returns a copy with different members. This learner need not be one of them. */
    public LearnerSettings withMembers(ClusterLayout members, Quorums newQuorums) {
        return new LearnerSettings(id, replicaHere, members, newQuorums, sessionFloor, leaseNanos,
                sourceSilentNanos,
                windowInstances, windowBytesMax, resendInstancesMax, repairNanosMin, repairNanosMax, reportNanos, trim,
                catchUp,
                storing);
    }

    public LearnerSettings withSessionFloor(SessionLimits value) {
        return copy(value, leaseNanos, sourceSilentNanos, windowInstances, windowBytesMax, trim, catchUp, storing);
    }

    public LearnerSettings withLeaseNanos(long value) {
        return copy(sessionFloor, value, sourceSilentNanos, windowInstances, windowBytesMax, trim, catchUp, storing);
    }

    /**
     * Returns a copy with the cluster's timing from {@code paxos.timing}. The copy has the new lease, and counts an
     * acceptor as silent after four of its beacons (periodic status messages) have failed to arrive.
     */
    public LearnerSettings withTiming(long heartbeatNanos, long newLeaseNanos) {
        return withLeaseNanos(newLeaseNanos).withSourceSilentNanos(SILENT_HEARTBEATS * heartbeatNanos);
    }

    public LearnerSettings withSourceSilentNanos(long value) {
        return copy(sessionFloor, leaseNanos, value, windowInstances, windowBytesMax, trim, catchUp, storing);
    }

    public LearnerSettings withWindow(int instances, long bytesMax) {
        return copy(sessionFloor, leaseNanos, sourceSilentNanos, instances, bytesMax, trim, catchUp, storing);
    }

    public LearnerSettings withTrim(Trim value) {
        return copy(sessionFloor, leaseNanos, sourceSilentNanos, windowInstances, windowBytesMax, value, catchUp,
                storing);
    }

    public LearnerSettings withStoring(Storing value) {
        return copy(sessionFloor, leaseNanos, sourceSilentNanos, windowInstances, windowBytesMax, trim, catchUp, value);
    }

    public LearnerSettings withCatchUp(boolean value) {
        return copy(sessionFloor, leaseNanos, sourceSilentNanos, windowInstances, windowBytesMax, trim, value, storing);
    }

    private LearnerSettings copy(SessionLimits newFloor, long newLeaseNanos, long newSourceSilentNanos,
            int newWindowInstances, long newWindowBytesMax, Trim newTrim, boolean newCatchUp, Storing newStoring) {
        return new LearnerSettings(id, replicaHere, layout, quorums, newFloor, newLeaseNanos,
                newSourceSilentNanos,
                newWindowInstances, newWindowBytesMax, Math.min(resendInstancesMax, newWindowInstances),
                repairNanosMin, repairNanosMax, reportNanos, newTrim, newCatchUp, newStoring);
    }

    /** The nodes a report goes to: all acceptors and the other learners, each node once. */
    public List<NodeId> reportTargets() {
        if (layout.replicas()) {
            return layout.acceptorNodes();
        }
        List<NodeId> nodes = new ArrayList<>(layout.acceptorNodes());
        for (int other = 0; other < layout.learners(); other++) {
            if (other != id && layout.learnerIds().contains(other)) {
                nodes.add(layout.learner(other));
            }
        }
        return List.copyOf(nodes);
    }
}
