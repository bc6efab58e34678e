package io.synod.node.policy.repair;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Holding;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/**
 * The next thing that a learner takes from one source to make its log whole (rule K9). Holes come before a missing
 * beginning, and later instances before earlier ones, so that the stored log is always one range with known holes.
 *
 * @param range the instances; a source may give only the last of them
 * @param isHole whether nobody gives these instances, which come right before the learner's first. The learner takes
 *     them as a hole, so that it can name them to readers, and can reach what lies before them
 */
@Deterministic
public record FetchStep(Range range, boolean isHole) {

    /**
     * Returns the next step; null if the source has nothing for the learner.
     *
     * @param mayGrow whether the learner knows its limits, and has room for earlier instances
     * @param elsewhere the instances that other sources give
     * @param instancesMax how many instances are fetched in one step at most
     */
    public static @Nullable FetchStep next(Holding own, boolean mayGrow, Holding source, InstanceRanges elsewhere,
            long instancesMax) {
        InstanceRanges given = source.readable();
        InstanceRanges filling = own.holes().intersection(given);
        if (!filling.isEmpty()) {
            return fetch(filling, filling.last(), instancesMax);
        }
        if (!mayGrow || !own.wantsEarlier()) {
            return null;
        }
        long before = own.first() - 1;
        if (given.contains(before)) {
            return fetch(given, before, instancesMax);
        }
        InstanceRanges nowhere = source.holes().minus(elsewhere);
        return nowhere.contains(before) ? new FetchStep(new Range(nowhere.around(before).first(), before), true)
                : null;
    }

    private static FetchStep fetch(InstanceRanges given, long last, long instancesMax) {
        return new FetchStep(new Range(Math.max(given.around(last).first(), last - instancesMax + 1), last), false);
    }
}
