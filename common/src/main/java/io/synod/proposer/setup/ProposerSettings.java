package io.synod.proposer.setup;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.membership.Memberships;
import io.synod.role.SettingRange;
import java.util.concurrent.TimeUnit;

/**
 * The settings of a proposer. Immutable.
 *
 * @param id the proposer's id, from 0
 * @param layout which roles the cluster has
 * @param quorums the quorum sizes
 * @param sessionLimits the limits on client sessions. If this proposer proposes the log's first batch, it writes these
 *     limits into the genesis entry of that batch
 * @param timing intervals and timeouts
 * @param batching how large an instance's batch may be
 * @param window how many instances and bytes may be in flight
 * @param queue how many entries and bytes may wait to be proposed
 * @param changes how members are changed
 */
public record ProposerSettings(
        int id,
        ClusterLayout layout,
        Quorums quorums,
        SessionLimits sessionLimits,
        Timing timing,
        Batching batching,
        Window window,
        Queue queue,
        Changes changes) {

    /**
     * Intervals and timeouts, in nanoseconds.
     *
     * @param heartbeatNanos how often the leader sends a heartbeat
     * @param leaderTimeoutNanos for how long a leader must be silent before it is replaced
     * @param candidateNanosMax how long a candidate waits for a phase-1 quorum before it gives up
     * @param retryNanosMin the shortest wait before an accept is repeated
     * @param retryNanosMax the longest wait before a prepare or an accept is repeated
     */
    public record Timing(
            long heartbeatNanos,
            long leaderTimeoutNanos,
            long candidateNanosMax,
            long retryNanosMin,
            long retryNanosMax) {

        public static final Timing DEFAULT = new Timing(millis(50), millis(300), millis(6_000), millis(2), millis(250));

        public Timing {
            SettingRange.requireAtLeast("heartbeatNanos", heartbeatNanos, 1);
            SettingRange.requireAtLeast("leaderTimeoutNanos", leaderTimeoutNanos, 2 * heartbeatNanos);
            SettingRange.requireAtLeast("candidateNanosMax", candidateNanosMax, leaderTimeoutNanos);
            SettingRange.requireAtLeast("retryNanosMin", retryNanosMin, 1);
            SettingRange.requireAtLeast("retryNanosMax", retryNanosMax, retryNanosMin);
        }

        /**
         * Returns a copy with another heartbeat interval and leader timeout. It also sets {@code candidateNanosMax} to
         * 20 leader timeouts.
         */
        public Timing withIntervals(long heartbeat, long leaderTimeout) {
            return new Timing(heartbeat, leaderTimeout, 20 * leaderTimeout, retryNanosMin, retryNanosMax);
        }

        private static long millis(long millis) {
            return TimeUnit.MILLISECONDS.toNanos(millis);
        }
    }

    /**
     * How large a batch may be.
     *
     * @param valueBytesMax the size of the largest value, in bytes; a larger value is refused
     * @param batchBytesMax the maximum number of bytes in a batch of several values, chosen so that the accept fits a
     *     datagram. Links allow {@linkplain io.synod.role.Links#batchBytes larger batches}. A value above this limit
     *     gets a batch of its own
     * @param valuesMax the maximum number of values in an instance, 1 or more; an entry without values counts as one
     *     value
     * @param intervalNanosPerClient how much each client after the first 16 adds to the minimum interval between
     *     batches. A full batch is proposed without waiting for that interval. A setting of 0 turns the wait off
     */
    public record Batching(int valueBytesMax, int batchBytesMax, int valuesMax, long intervalNanosPerClient) {

        /** The bytes that a datagram with an accept needs in addition to the batch, rounded up generously. */
        public static final int DATAGRAM_OVERHEAD_BYTES = 256;

        public static final Batching DEFAULT =
                new Batching(1 << 20, batchBytes(ProtocolLimits.DATAGRAM_BYTES_MAX), ProtocolLimits.VALUES_MAX,
                        200_000);

        public Batching {
            SettingRange.requireBetween("valueBytesMax", valueBytesMax, 1, ProtocolLimits.VALUE_BYTES_MAX);
            SettingRange.requireAtLeast("batchBytesMax", batchBytesMax, 64);
            SettingRange.requireBetween("valuesMax", valuesMax, 1, ProtocolLimits.VALUES_MAX);
            SettingRange.requireAtLeast("intervalNanosPerClient", intervalNanosPerClient, 0);
        }

        /** Returns the size of the largest batch whose accept fits a datagram of {@code datagramBytesMax} bytes. */
        public static int batchBytes(int datagramBytesMax) {
            return datagramBytesMax - DATAGRAM_OVERHEAD_BYTES;
        }
    }

    /**
     * The limits on the proposals in flight.
     *
     * @param instancesMax the maximum number of undecided instances. It must not exceed {@link Memberships#ALPHA}
     *     (rule M2)
     * @param partialInstancesMax once this many instances are undecided, a batch that is not full waits for more
     *     values. So batches grow under load, while an idle proposer sends a value at once
     * @param bytesMax the maximum total size of the undecided instances; a single batch may exceed this limit
     * @param stragglersMax the maximum number of stragglers. A straggler is a decided instance that is kept because an
     *     acceptor has not accepted it yet
     * @param stragglerBytesMax the maximum total size of the stragglers
     */
    public record Window(
            int instancesMax,
            int partialInstancesMax,
            int bytesMax,
            int stragglersMax,
            int stragglerBytesMax) {

        public static final Window DEFAULT = new Window(512, 4, 2 << 20, 1_536, 8 << 20);

        public Window {
            SettingRange.requireBetween("instancesMax", instancesMax, 1, Memberships.ALPHA);
            SettingRange.requireAtLeast("partialInstancesMax", partialInstancesMax, 1);
            SettingRange.requireAtLeast("bytesMax", bytesMax, 1);
            SettingRange.requireBetween("stragglersMax", stragglersMax, 0, 1 << 20);
            SettingRange.requireAtLeast("stragglerBytesMax", stragglerBytesMax, 0);
        }

        public Window withInstancesMax(int instances) {
            return new Window(instances, partialInstancesMax, bytesMax, stragglersMax, stragglerBytesMax);
        }

        public Window withPartialInstancesMax(int instances) {
            return new Window(instancesMax, instances, bytesMax, stragglersMax, stragglerBytesMax);
        }

        public Window withBytesMax(int bytes) {
            return new Window(instancesMax, partialInstancesMax, bytes, stragglersMax, stragglerBytesMax);
        }
    }

    /**
     * The limits on the entries that wait to be proposed.
     *
     * @param entriesMax the maximum number of entries
     * @param bytesMax the maximum number of bytes of entries
     * @param sessionsMax for how many sessions at most the leader remembers which values it has queued. If a client
     *     resends a remembered value, the leader skips it
     */
    public record Queue(int entriesMax, int bytesMax, int sessionsMax) {

        public static final Queue DEFAULT = new Queue(65_536, 32 << 20, 8_192);

        public Queue {
            SettingRange.requireAtLeast("entriesMax", entriesMax, 1);
            SettingRange.requireAtLeast("bytesMax", bytesMax, 1);
            SettingRange.requireAtLeast("sessionsMax", sessionsMax, 1);
        }

        public Queue with(int entries, int bytes) {
            return new Queue(entries, bytes, sessionsMax);
        }
    }

    /**
     * How members are changed.
     *
     * @param distance the number of instances after which a change takes effect that the leader makes by itself: a
     *     rejoin, or a raise of the level; {@link Memberships#ALPHA}, or less in tests
     * @param learnersMin when a change removes or moves a learner, this many learners of the new membership must hold
     *     all instances that acceptors have trimmed; 1 or more
     * @param raisesLevel whether a leader raises a log to {@link Levels#FLOOR} (rule M27)
     */
    public record Changes(int distance, int learnersMin, boolean raisesLevel) {

        public static final Changes DEFAULT = new Changes(Memberships.ALPHA, 1, true);

        public Changes {
            SettingRange.requireAtLeast("distance", distance, 1);
            SettingRange.requireAtLeast("learnersMin", learnersMin, 1);
        }
    }

    public ProposerSettings {
        SettingRange.requireBetween("id", id, 0, Ids.MAX);
        if (quorums.acceptors() != layout.acceptorIds().count()) {
            throw new IllegalArgumentException(
                    "quorums are of " + quorums.acceptors() + " acceptors, but the layout has "
                            + layout.acceptorIds().count());
        }
        if (queue.bytesMax() < batching.valueBytesMax()) {
            throw new IllegalArgumentException("the queue of " + queue.bytesMax()
                    + " bytes has no room for one value of " + batching.valueBytesMax() + " bytes");
        }
    }

    /** Returns the default settings of a proposer. */
    public static ProposerSettings of(int id, ClusterLayout layout, Quorums quorums) {
        return new ProposerSettings(
                id, layout, quorums, SessionLimits.DEFAULT, Timing.DEFAULT, Batching.DEFAULT, Window.DEFAULT,
                Queue.DEFAULT, Changes.DEFAULT);
    }

    /** Returns a copy with other members, which need not include this proposer. */
    public ProposerSettings withMembers(ClusterLayout members, Quorums newQuorums) {
        return new ProposerSettings(id, members, newQuorums, sessionLimits, timing, batching, window, queue, changes);
    }

    public ProposerSettings withSessionLimits(SessionLimits limits) {
        return new ProposerSettings(id, layout, quorums, limits, timing, batching, window, queue, changes);
    }

    public ProposerSettings withTiming(Timing newTiming) {
        return new ProposerSettings(id, layout, quorums, sessionLimits, newTiming, batching, window, queue, changes);
    }

    public ProposerSettings withBatching(Batching newBatching) {
        return new ProposerSettings(id, layout, quorums, sessionLimits, timing, newBatching, window, queue, changes);
    }

    public ProposerSettings withWindow(Window newWindow) {
        return new ProposerSettings(id, layout, quorums, sessionLimits, timing, batching, newWindow, queue, changes);
    }

    public ProposerSettings withQueue(Queue newQueue) {
        return new ProposerSettings(id, layout, quorums, sessionLimits, timing, batching, window, newQueue, changes);
    }

    public ProposerSettings withChanges(Changes newChanges) {
        return new ProposerSettings(id, layout, quorums, sessionLimits, timing, batching, window, queue, newChanges);
    }
}
