package io.synod.node.learner;

import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.status.StoreProbe;
import io.synod.protocol.RoleType;
import io.synod.runtime.storage.StorageState;
import org.jspecify.annotations.Nullable;

/** Shows the learner's store in health. Holes that no learner has and an operator has given up are left out. */
record LearnerStoreProbe(LearnerStore store, PeerHoldings holdings) implements StoreProbe {

    @Override
    public RoleType role() {
        return RoleType.LEARNER;
    }

    @Override
    public StorageState state() {
        return store.state();
    }

    @Override
    public @Nullable String failure() {
        return store.failure();
    }

    @Override
    public @Nullable String damage() {
        StoreDamage damage = store.damage();
        StoreDamage open = damage == null ? null : damage.without(holdings.census().givenUp());
        return open == null ? null : open.text();
    }
}
