package io.synod.catchup;

import io.synod.retention.Holding;
import io.synod.retention.Retention;

/** A learner that follows its peers' policy. */
record FixedKeeper(long firstStored, long skipThrough) implements SkipGuard.Keeper {

    @Override
    public Retention limitsAt(Holding ahead) {
        return ahead.policy();
    }
}
