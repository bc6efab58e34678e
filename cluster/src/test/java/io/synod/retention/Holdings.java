package io.synod.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;

/** Holdings of learners whose logs end with instance 100. */
public final class Holdings {

    public static final long UNLIMITED = Long.MAX_VALUE;

    private Holdings() {}

    /** Returns a sound log, of which the cluster keeps some instances and the learner at most some. */
    public static Holding from(long first, long policy, long own) {
        return of(Holding.Lack.NONE, first, policy, own);
    }

    /** Returns a sound log of a learner that keeps everything. */
    public static Holding from(long first) {
        return from(first, UNLIMITED, UNLIMITED);
    }

    /** Returns the whole log of a learner that keeps everything, with holes such as {@code 4-7,12}. */
    public static Holding without(String holes) {
        return of(new Holding.Lack(InstanceRanges.parse(holes), 0, 0), 1, UNLIMITED, UNLIMITED);
    }

    /** The marks of the returned log are five instances apart. */
    public static Holding of(Holding.Lack lack, long first, long policy, long own) {
        return new Holding(true, first, 100, lack, instances(policy), ChosenLimits.NONE, instances(own),
                new ChosenLimits(1, 1, 101 - first + 10));
    }

    public static Retention instances(long limit) {
        return new Retention(limit, UNLIMITED, UNLIMITED);
    }
}
