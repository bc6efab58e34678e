package io.synod.protocol;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * How much of the log the cluster keeps. Immutable.
 *
 * @param configured the highest limits that the learners have from their configurations
 * @param ordered the limits that an operator has set. Each of them overrules the configured one
 * @param droppedThrough the instance up to which an operator has dropped the log; 0 if none has (rule K15)
 */
public record ClusterRetention(ChosenLimits configured, ChosenLimits ordered, long droppedThrough) {

    public static final ClusterRetention NONE = new ClusterRetention(ChosenLimits.NONE, ChosenLimits.NONE);

    /** How many bytes the limits have in an entry, a message or a snapshot. */
    public static final int LIMITS_BYTES = 6 * Long.BYTES;

    /** Makes a policy by which no operator has dropped anything. */
    public ClusterRetention(ChosenLimits configured, ChosenLimits ordered) {
        this(configured, ordered, 0);
    }

    /** Returns the limits that apply. A limit that is open drops nothing. */
    public ChosenLimits limits() {
        return ordered.or(configured);
    }

    /** Returns this policy with further limits that an operator sets. */
    public ClusterRetention order(ChosenLimits limits) {
        return new ClusterRetention(configured, limits.or(ordered), droppedThrough);
    }

    /** Returns this policy with the log dropped at least up to an instance. */
    public ClusterRetention drop(long through) {
        return new ClusterRetention(configured, ordered, Math.max(droppedThrough, through));
    }

    /** Writes the limits. The formats add {@link #droppedThrough} only if it is not 0, as levels below 8 need. */
    public void writeLimitsTo(ByteBuffer out) {
        out.putLong(configured.ageMillis()).putLong(configured.bytes()).putLong(configured.instances());
        out.putLong(ordered.ageMillis()).putLong(ordered.bytes()).putLong(ordered.instances());
    }

    /** Reads {@link #LIMITS_BYTES} bytes. Returns null if they have a negative limit. */
    public static @Nullable ClusterRetention readLimits(ByteBuffer in) {
        ChosenLimits configured = limits(in);
        ChosenLimits ordered = limits(in);
        return configured == null || ordered == null ? null : new ClusterRetention(configured, ordered);
    }

    private static @Nullable ChosenLimits limits(ByteBuffer in) {
        long ageMillis = in.getLong();
        long bytes = in.getLong();
        long instances = in.getLong();
        return ageMillis < 0 || bytes < 0 || instances < 0 ? null : new ChosenLimits(ageMillis, bytes, instances);
    }
}
