package io.synod.protocol;

/**
 * The limits of the session table and of the table of idempotency keys. They are recorded in the log's first entry, the
 * genesis entry, so that every learner applies the same limits.
 *
 * @param sessionsMax how many sessions the table holds; when it is full, the session that has been idle for longest is
 *     dropped
 * @param windowMax the maximum number of values a session may have outstanding
 * @param expiryInstances how many instances a session or a key may stay unused before it expires
 * @param keysMax how many idempotency keys are remembered; at the limit, the key that has been unused for longest is
 *     forgotten
 */
public record SessionLimits(int sessionsMax, int windowMax, long expiryInstances, int keysMax) {

    /** The smallest session table that a cluster may be formed with. The learner inside a client assumes this size. */
    public static final int SESSIONS_FLOOR = 16_384;

    /**
     * The lowest {@code keysMax} that a cluster may have. It is enough to remember a key for every entry of one
     * instance.
     */
    public static final int KEYS_FLOOR = 65_536;

    /** The highest limit on remembered keys. It keeps snapshots small enough for a learner to handle easily. */
    public static final int KEYS_MAX = 1 << 21;

    /**
     * The smallest limits that a cluster may be formed with. The learner inside a client assumes these limits, because
     * it has not seen the log's first entry, which holds the real ones. The assumption is safe: a value that is
     * delivered under the smallest limits is also delivered under the real limits.
     */
    public static final SessionLimits FLOOR = new SessionLimits(SESSIONS_FLOOR, 16_384, 100_000, KEYS_FLOOR);

    /**
     * How many bytes of out-of-order values a learner may buffer for one session. A value stays in the buffer until the
     * session's earlier values are decided. The size of a value includes its length field. The limit is part of the
     * log's format, because every learner must drop the same values when the buffer is full. A client never has this
     * many bytes in flight.
     */
    public static final int BUFFERED_BYTES_MAX = 32 << 20;

    /**
     * How many bytes of out-of-order values a learner may buffer for all sessions together, including
     * {@link #BUFFERED_OVERHEAD_BYTES}. Above this limit, the learner ends the session that has waited longest for a
     * missing value. A lost message should not end a session. The limit is therefore large enough for everything that
     * clients submit between the loss of a message and its retransmission.
     */
    public static final int BUFFERED_TOTAL_BYTES_MAX = 64 << 20;

    /**
     * The approximate memory overhead of buffering a block of values, or a part of a block, in bytes. It counts towards
     * {@link #BUFFERED_TOTAL_BYTES_MAX}.
     */
    public static final int BUFFERED_OVERHEAD_BYTES = 128;

    public static final SessionLimits DEFAULT = new SessionLimits(65_536, 65_536, 1_000_000, 262_144);

    public SessionLimits {
        if (sessionsMax < 1 || windowMax < 1 || expiryInstances < 1 || keysMax < 1) {
            throw new IllegalArgumentException("session limits must be 1 or more: sessions " + sessionsMax
                    + ", window " + windowMax + ", expiry " + expiryInstances + " instances, keys " + keysMax);
        }
    }
}
