package io.synod.protocol;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * How much of the log the cluster keeps. Immutable.
 *
 * @param configured the highest limits that the learners have from their configurations
 * @param ordered the limits that an operator has set. Each of them overrules the configured one
 */
public record ClusterRetention(ChosenLimits configured, ChosenLimits ordered) {

    public static final ClusterRetention NONE = new ClusterRetention(ChosenLimits.NONE, ChosenLimits.NONE);

    /** How many bytes a policy has in an entry, a message or a snapshot. */
    public static final int BYTES = 6 * Long.BYTES;

    /** Returns the limits that apply. A limit that is open drops nothing. */
    public ChosenLimits limits() {
        return ordered.or(configured);
    }

    /** Returns this policy with further limits that an operator sets. */
    public ClusterRetention order(ChosenLimits limits) {
        return new ClusterRetention(configured, limits.or(ordered));
    }

    public void writeTo(ByteBuffer out) {
        out.putLong(configured.ageMillis()).putLong(configured.bytes()).putLong(configured.instances());
        out.putLong(ordered.ageMillis()).putLong(ordered.bytes()).putLong(ordered.instances());
    }

    /** Reads {@link #BYTES} bytes. Returns null if they have a negative limit. */
    public static @Nullable ClusterRetention read(ByteBuffer in) {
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
