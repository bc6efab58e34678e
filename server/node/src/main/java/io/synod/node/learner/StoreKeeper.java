package io.synod.node.learner;

import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.catchup.SkipGuard;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.util.function.LongSupplier;

/** Answers the questions of a {@link SkipGuard} from a learner's store and configuration. Thread-safe. */
record StoreKeeper(KeptRetention retention, boolean isNew, LongSupplier givenUp) implements SkipGuard.Keeper {

    @Override
    public long firstStored() {
        return retention.extent().marks().firstKey() + 1;
    }

    @Override
    public Retention limitsAt(Holding ahead) {
        return retention.limitsAt(ahead);
    }

    @Override
    public long skipThrough() {
        return givenUp.getAsLong();
    }
}
