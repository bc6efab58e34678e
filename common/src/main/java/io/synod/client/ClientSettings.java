package io.synod.client;

import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.role.SettingRange;

/**
 * The settings of a client.
 *
 * @param layout the cluster
 * @param learner the settings of the learner inside the client
 * @param proposer the id of the proposer to begin with
 * @param producers how many sessions to have at once; each session belongs to a producer, which has its own order of
 *     values and its own window
 * @param window how many values each producer may have in flight (sent but not yet delivered); this limit must not
 *     exceed the window of {@link SessionLimits#FLOOR}
 * @param windowBytes how many bytes each producer may have in flight; one block may exceed this limit
 * @param queueValuesMax how many values may wait in each producer for room in the window
 * @param queueBytesMax how many bytes may wait in each producer for room; a single value may exceed this limit
 * @param blockBytesMax the size limit for a block of several values, chosen so that its message fits into one datagram.
 *     A block that is sent over a link {@linkplain io.synod.role.Links#batchBytes may be larger}
 * @param valueBytesMax the maximum size of a value, in bytes
 * @param deadlineNanos the longest time that a value waits for its outcome; {@link Long#MAX_VALUE} for no limit
 * @param idleNanos how long the client may be idle before it closes its sessions and deregisters from the acceptors;
 *     {@link Long#MAX_VALUE} for no limit
 * @param resendNanosMin the shortest time before something is sent again
 * @param resendNanosMax the longest time before something is sent again
 * @param locates whether the client may ask the cluster's learners for facts that its own learner cannot know: a
 *     value's index within its instance, and which value was delivered under an idempotency key. The value's outcome
 *     then waits for the answer
 * @param leaderTimeoutNanos how long a leader may be silent before the proposers elect a new leader
 */
public record ClientSettings(
        ClusterLayout layout,
        LearnerSettings learner,
        int proposer,
        int producers,
        int window,
        long windowBytes,
        int queueValuesMax,
        long queueBytesMax,
        int blockBytesMax,
        int valueBytesMax,
        long deadlineNanos,
        long idleNanos,
        long resendNanosMin,
        long resendNanosMax,
        boolean locates,
        long leaderTimeoutNanos) {

    /** The bytes to reserve in a datagram besides the block: header, framing, checksum, and a margin. */
    public static final int DATAGRAM_OVERHEAD_BYTES = 256;

    private static final long MILLIS = 1_000_000L;

    public ClientSettings {
        SettingRange.requireBetween("proposer", proposer, 0, layout.proposers() - 1L);
        SettingRange.requireBetween("producers", producers, 1, SessionLimits.SESSIONS_FLOOR / 2);
        SettingRange.requireBetween("window", window, 1, SessionLimits.FLOOR.windowMax());
        SettingRange.requireBetween("windowBytes", windowBytes, 1, Integer.MAX_VALUE);
        SettingRange.requireBetween("queueValuesMax", queueValuesMax, 1, Integer.MAX_VALUE / 2);
        SettingRange.requireBetween("queueBytesMax", queueBytesMax, 1, Long.MAX_VALUE / 2);
        SettingRange.requireBetween("blockBytesMax", blockBytesMax, 64, ProtocolLimits.DATAGRAM_BYTES_MAX);
        SettingRange.requireBetween("valueBytesMax", valueBytesMax, 1, ProtocolLimits.VALUE_BYTES_MAX);
        SettingRange.requireAtLeast("deadlineNanos", deadlineNanos, 1);
        SettingRange.requireAtLeast("idleNanos", idleNanos, 1);
        SettingRange.requireBetween("resendNanosMin", resendNanosMin, 1, Long.MAX_VALUE / 8);
        SettingRange.requireBetween("resendNanosMax", resendNanosMax, resendNanosMin, Long.MAX_VALUE / 8);
        SettingRange.requireBetween("leaderTimeoutNanos", leaderTimeoutNanos, 1, Long.MAX_VALUE / 8);
    }

    /**
     * Returns the defaults: one session, a window of 8,192 values, a deadline of 10 s, sessions that stay open when the
     * client is idle, and a resend timeout of 20 ms to 1 s.
     */
    public static ClientSettings of(ClusterLayout layout, Quorums quorums) {
        return new ClientSettings(
                layout,
                LearnerSettings.ofClient(layout, quorums),
                0,
                1,
                8_192,
                8L << 20,
                65_536,
                32L << 20,
                ProtocolLimits.DATAGRAM_BYTES_MAX - DATAGRAM_OVERHEAD_BYTES,
                ProtocolLimits.VALUE_BYTES_USUAL,
                10_000 * MILLIS,
                Long.MAX_VALUE,
                20 * MILLIS,
                1_000 * MILLIS,
                true,
                300 * MILLIS);
    }

    public ClientSettings withLearner(LearnerSettings value) {
        return new ClientSettings(layout, value, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax,
                locates, leaderTimeoutNanos);
    }

    /** Returns a copy that begins with the given proposer. */
    public ClientSettings withProposer(int value) {
        return new ClientSettings(layout, learner, value, producers, window, windowBytes, queueValuesMax, queueBytesMax,
                blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    /** Returns a copy with the given number of producers, each of which has its own session. */
    public ClientSettings withProducers(int value) {
        return new ClientSettings(layout, learner, proposer, value, window, windowBytes, queueValuesMax, queueBytesMax,
                blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    /** Returns a copy with new limits on the values and bytes that each producer may have in flight. */
    public ClientSettings withWindow(int values, long bytes) {
        return new ClientSettings(layout, learner, proposer, producers, values, bytes, queueValuesMax, queueBytesMax,
                blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    /** Returns a copy with new limits on the values and bytes that may wait in each producer before they are sent. */
    public ClientSettings withQueue(int valuesMax, long bytesMax) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, valuesMax, bytesMax,
                blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    /** Returns a copy in which a block of several values must fit into a datagram of the given size. */
    public ClientSettings withDatagramBytesMax(int value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, Math.max(64, value - DATAGRAM_OVERHEAD_BYTES), valueBytesMax, deadlineNanos, idleNanos,
                resendNanosMin, resendNanosMax, locates, leaderTimeoutNanos);
    }

    public ClientSettings withValueBytesMax(int value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, value, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    public ClientSettings withDeadlineNanos(long value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, value, idleNanos, resendNanosMin, resendNanosMax, locates,
                leaderTimeoutNanos);
    }

    public ClientSettings withIdleNanos(long value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, deadlineNanos, value, resendNanosMin, resendNanosMax,
                locates, leaderTimeoutNanos);
    }

    public ClientSettings withResendNanos(long min, long max) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, min, max, locates,
                leaderTimeoutNanos);
    }

    public ClientSettings withLocates(boolean value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax,
                value, leaderTimeoutNanos);
    }

    public ClientSettings withLeaderTimeoutNanos(long value) {
        return new ClientSettings(layout, learner, proposer, producers, window, windowBytes, queueValuesMax,
                queueBytesMax, blockBytesMax, valueBytesMax, deadlineNanos, idleNanos, resendNanosMin, resendNanosMax,
                locates, value);
    }
}
