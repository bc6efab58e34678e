package io.synod.node.policy.retention;

import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.ChosenLimits;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import io.synod.role.Deterministic;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * How much of the log a store has at one moment, and what limits would drop of it. Immutable.
 *
 * @param marks the places where the log can be cut, by instance. The first is where it is cut now
 * @param last the last instance
 * @param bytes the bytes that were handed over up to the last instance
 * @param snapshotBytes the bytes of all snapshots
 */
@Deterministic
public record LogExtent(NavigableMap<Long, Mark> marks, long last, long bytes, long snapshotBytes) {

    /**
     * The oldest part of the log.
     *
     * @param through its last instance
     */
    public record Part(long through, long instances, long bytes) {}

    /** Returns the part that limits would drop now. It has no instances if the log is within them. */
    public Part beyond(Retention limits, long nowMillis) {
        long cut = limits.cut(marks, last, bytes + snapshotBytes, nowMillis);
        return new Part(cut, cut - marks.firstKey(),
                Objects.requireNonNull(marks.get(cut)).bytes() - marks.firstEntry().getValue().bytes());
    }

    /**
     * Returns the {@link Holding#reach} of this log. The log is cut only at marks, so a limit of bytes or instances
     * leaves up to the distance of two marks less than it allows. That distance counts twice, since a large batch or a
     * change of members puts a snapshot off. The snapshots count twice, since a cut drops some of them too.
     */
    public ChosenLimits reach(LearnerSettings.Storing storing, long nowMillis) {
        return new ChosenLimits(Math.max(0, nowMillis - marks.firstEntry().getValue().timeMillis()),
                keptBytes() + snapshotBytes + twice(storing.snapshotBytes()),
                last - marks.firstKey() + twice(storing.snapshotInstances()));
    }

    /** A distance may be unlimited, and the sum must not overflow. */
    private static long twice(long distance) {
        return 2 * Math.min(distance, Long.MAX_VALUE / 4);
    }

    /** Returns about how many bytes the log has after an instance, as if the instances between marks had one size. */
    public long bytesAfter(long instance) {
        Map.Entry<Long, Mark> before = marks.floorEntry(instance);
        if (before == null || instance >= last) {
            return 0;
        }
        Map.Entry<Long, Mark> after = marks.higherEntry(instance);
        long end = after == null ? last : after.getKey();
        long endBytes = after == null ? bytes : after.getValue().bytes();
        double share = (double) (end - instance) / (end - before.getKey());
        return bytes - endBytes + Math.round(share * (endBytes - before.getValue().bytes()));
    }

    /** Returns the bytes that count toward the limit of bytes. */
    public long keptBytes() {
        return bytes + snapshotBytes - marks.firstEntry().getValue().bytes();
    }
}
