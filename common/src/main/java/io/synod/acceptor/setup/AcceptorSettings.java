package io.synod.acceptor.setup;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.role.SettingRange;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an acceptor.
 *
 * @param id the acceptor's id, from 0
 * @param layout which roles the cluster has
 * @param quorums the quorum sizes, for as many acceptors as the layout has
 * @param trimQuorum how many configured learners must hold an instance durably before it may be trimmed; 0 is allowed
 *     only if there are no learners, in which case nothing is ever trimmed
 * @param trimMin the smaller trim quorum, which is enough if the acceptor is nearly full or members have changed;
 *     {@link #TRIM_MIN_BY_DISKS} unless somebody has chosen it
 * @param heartbeatIntervalNanos how often the acceptor sends beacons, and how often it repeats its requests to form the
 *     log
 * @param leaseNanos how long a learner stays registered unless it renews its registration
 * @param clientsMax how many clients may be registered at a time; configured learners are not counted
 * @param datagramBytesMax the size of the largest datagram, header included; a promise is split into pages of this size
 * @param promisePagesMax the maximum number of pages that are sent in answer to one prepare
 * @param resendInstancesMax how many instances one resend request covers, at most
 * @param replyBytesMax the byte limit of the answer to one prepare or resend request; the message that crosses this
 *     limit is still sent whole
 * @param storedInstancesMax how many instances above the trim point the acceptor accepts
 * @param storedBytesMax how many bytes the acceptor stores before it refuses new instances
 * @param cachedBytesMax how many bytes of the newest batches stay in memory if a store has them too
 * @param continuation describes the former log that a newly formed log continues; null if there is no former log
 * @param formingLevel the protocol level that a new log is formed with
 */
public record AcceptorSettings(
        int id,
        ClusterLayout layout,
        Quorums quorums,
        int trimQuorum,
        int trimMin,
        long heartbeatIntervalNanos,
        long leaseNanos,
        int clientsMax,
        int datagramBytesMax,
        int promisePagesMax,
        int resendInstancesMax,
        int replyBytesMax,
        int storedInstancesMax,
        long storedBytesMax,
        long cachedBytesMax,
        @Nullable Continuation continuation,
        int formingLevel) {

    /** Stands for the smaller trim quorum that follows the number of learners with disks. */
    public static final int TRIM_MIN_BY_DISKS = 0;

    public AcceptorSettings {
        if (quorums.acceptors() != layout.acceptorIds().count()) {
            throw new IllegalArgumentException("quorums are of " + quorums.acceptors() + " acceptors, the cluster has "
                    + layout.acceptorIds().count());
        }
        SettingRange.requireBetween("id", id, 0, layout.acceptors() - 1L);
        SettingRange.requireBetween("trimQuorum", trimQuorum, Math.min(1, layout.learners()), layout.learners());
        SettingRange.requireBetween("trimMin", trimMin, TRIM_MIN_BY_DISKS, trimQuorum);
        SettingRange.requireAtLeast("heartbeatIntervalNanos", heartbeatIntervalNanos, 1);
        SettingRange.requireBetween("leaseNanos", leaseNanos, heartbeatIntervalNanos, Long.MAX_VALUE / 2);
        SettingRange.requireBetween("formingLevel", formingLevel, Levels.OWN.lowest(), Levels.OWN.highest());
        SettingRange.requireAtLeast("clientsMax", clientsMax, 0);
        SettingRange.requireBetween("datagramBytesMax", datagramBytesMax, ProtocolLimits.DATAGRAM_BYTES_MIN,
                ProtocolLimits.DATAGRAM_BYTES_MAX);
        SettingRange.requireBetween("promisePagesMax", promisePagesMax, 1, 64);
        SettingRange.requireBetween("resendInstancesMax", resendInstancesMax, 1, 1 << 20);
        SettingRange.requireBetween("replyBytesMax", replyBytesMax, 1, 1 << 30);
        SettingRange.requireBetween("storedInstancesMax", storedInstancesMax, 1, 1 << 30);
        SettingRange.requireBetween("storedBytesMax", storedBytesMax, 1, Long.MAX_VALUE / 2);
        SettingRange.requireBetween("cachedBytesMax", cachedBytesMax, 0, Long.MAX_VALUE / 2);
    }

    /**
     * Returns the smaller trim quorum that applies (rule S9). By default, a cluster that can spare one of its disks
     * never relies on a single copy. A cluster with fewer disks must, or one failed learner would stop it.
     *
     * @param chosen a {@link #trimMin}
     * @param disks how many learners have disks
     */
    public static int trimMinOf(int chosen, int trimQuorum, int disks) {
        return chosen != TRIM_MIN_BY_DISKS ? chosen : Math.min(trimQuorum, disks >= 3 ? 2 : 1);
    }

    /** Returns the membership that these settings describe, with the given protocol level. */
    public Membership configured(int level) {
        return Membership.configured(level, layout, quorums, trimQuorum);
    }

    /** Returns the defaults for an acceptor. */
    public static AcceptorSettings of(int id, ClusterLayout layout, Quorums quorums) {
        return new AcceptorSettings(id, layout, quorums, layout.learnerMajority(), TRIM_MIN_BY_DISKS,
                50_000_000L, 3_000_000_000L, 1_024, ProtocolLimits.DATAGRAM_BYTES_MAX, 8, 4_096, 128 << 10, 1 << 20,
                256L << 20, 256L << 10, null, Levels.OLDEST);
    }

    /**
     * Sets how many learners must hold an instance before it is trimmed: {@code learners} normally, and {@code min} if
     * the acceptor is nearly full.
     */
    public AcceptorSettings withTrimQuorum(int learners, int min) {
        return new AcceptorSettings(id, layout, quorums, learners, min, heartbeatIntervalNanos, leaseNanos, clientsMax,
                datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, cachedBytesMax, continuation, formingLevel);
    }

    public AcceptorSettings withTiming(long intervalNanos, long learnerLeaseNanos) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, intervalNanos, learnerLeaseNanos,
                clientsMax,
                datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, cachedBytesMax, continuation, formingLevel);
    }

    public AcceptorSettings withClientsMax(int clients) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clients,
                datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, cachedBytesMax, continuation, formingLevel);
    }

    public AcceptorSettings withDatagramBytesMax(int bytes) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax,
                bytes,
                promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax, storedBytesMax, cachedBytesMax,
                continuation, formingLevel);
    }

    /** Bounds the answers to one prepare and to one resend request. */
    public AcceptorSettings withReplies(int pages, int instances, int bytes) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax,
                datagramBytesMax, pages, instances, bytes, storedInstancesMax, storedBytesMax, cachedBytesMax,
                continuation, formingLevel);
    }

    public AcceptorSettings withStored(int instances, long bytes) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax,
                datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, instances, bytes, cachedBytesMax,
                continuation, formingLevel);
    }

    public AcceptorSettings withCachedBytes(long bytes) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax,
                datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, bytes, continuation, formingLevel);
    }

    /** Sets the former log that a newly formed log continues; null if there is no former log. */
    public AcceptorSettings withContinuation(@Nullable Continuation former) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax, datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, cachedBytesMax, former, formingLevel);
    }

    /**
     * Sets the protocol level that a new log is formed with. The level is part of the log id, so all acceptors must be
     * given the same level.
     */
    public AcceptorSettings withFormingLevel(int level) {
        return new AcceptorSettings(id, layout, quorums, trimQuorum, trimMin, heartbeatIntervalNanos, leaseNanos,
                clientsMax, datagramBytesMax, promisePagesMax, resendInstancesMax, replyBytesMax, storedInstancesMax,
                storedBytesMax, cachedBytesMax, continuation, level);
    }
}
