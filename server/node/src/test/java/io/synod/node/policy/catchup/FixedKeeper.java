package io.synod.node.policy.catchup;

import io.synod.retention.Holding;
import io.synod.retention.Retention;

/** A learner that follows its peers' policy. */
record FixedKeeper(long firstStored, long skipThrough, boolean isNew) implements SkipGuard.Keeper {

    FixedKeeper(long firstStored, long skipThrough) {
        this(firstStored, skipThrough, false);
    }

    @Override
    public Retention limitsAt(Holding ahead) {
        return ahead.policy();
    }
}
