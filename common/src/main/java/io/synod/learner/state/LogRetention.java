package io.synod.learner.state;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.entry.LogEntry;
import java.nio.ByteBuffer;

/**
 * What the log up to a position says about retention. Immutable.
 *
 * @param isInLog whether the log has reached protocol level 5. Below that level each learner has only its own limits
 * @param revision the instance of the last change of the policy; 0 if there was none
 * @param isFormedBelow5 whether the log was formed below protocol level 5. In such a log, versions up to 0.7.0 record
 *     their default limits as if somebody had chosen them (rule K2)
 */
public record LogRetention(boolean isInLog, long revision, ClusterRetention policy, boolean isFormedBelow5) {

    /** The retention of a log below protocol level 5. */
    public static final LogRetention NONE = new LogRetention(false, 0, ClusterRetention.NONE, true);

    /** The retention of a log that has just been raised to protocol level 5. */
    static final LogRetention UPGRADED = new LogRetention(true, 0, ClusterRetention.NONE, true);

    static final int BYTES_MAX = Long.BYTES + ClusterRetention.LIMITS_BYTES + 1 + Long.BYTES;

    private static final int FORMED_BELOW_5 = 0;

    /** Versions up to 0.7.0 also write 1, which would make them apply their default limits. */
    private static final int FORMED_LATER = 2;

    /** This bit of the same byte says that the instance follows up to which an operator has dropped the log. */
    private static final int DROPS = 4;

    /** Returns the retention after the next instance, which is read at level 5 or higher. */
    LogRetention after(long instance, Bytes batch) {
        if (!isInLog) {
            return new LogRetention(true, 0, policy, instance != 1).after(instance, batch);
        }
        LogEntry.RetentionChange change = LogEntry.RetentionChange.in(batch);
        return change == null || change.follows() != revision ? this
                : new LogRetention(true, instance, change.policy(), isFormedBelow5);
    }

    void writeTo(ByteBuffer out) {
        policy.writeLimitsTo(out.putLong(revision));
        int formed = isFormedBelow5 ? FORMED_BELOW_5 : FORMED_LATER;
        if (policy.droppedThrough() == 0) {
            out.put((byte) formed);
        } else {
            out.put((byte) (formed | DROPS)).putLong(policy.droppedThrough());
        }
    }

    /** @throws IllegalArgumentException if the bytes are damaged */
    static LogRetention read(ByteBuffer in) {
        long revision = in.getLong();
        ClusterRetention policy = ClusterRetention.readLimits(in);
        int flags = in.get();
        int formed = flags & ~DROPS;
        long droppedThrough = flags == formed ? 0 : in.getLong();
        if (revision < 0 || droppedThrough < 0 || policy == null || formed < FORMED_BELOW_5 || formed > FORMED_LATER) {
            throw new IllegalArgumentException("a snapshot whose policy of retention is out of range");
        }
        return new LogRetention(true, revision, policy.drop(droppedThrough), formed == FORMED_BELOW_5);
    }
}
