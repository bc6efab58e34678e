package io.synod.node.learner.repair;

import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.util.List;

/**
 * Follows up on damage that somebody has met in a learner's store: it has a snapshot taken, so that a restart does not
 * depend on the damaged part, and finds out how far the damage reaches.
 *
 * @param takeSnapshot asks the learner for a snapshot, and does not wait
 */
public record DamageCheck(StoreRepair store, Maintenance maintenance, Runnable takeSnapshot) implements Need {

    @Override
    public Subject subject() {
        return Subject.STORE;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        return store.lacksSnapshot() || store.isSnapshotDoubted() || !store.unexamined().isEmpty() ? List.of(OWN)
                : List.of();
    }

    @Override
    public boolean take(String source) throws IOException, InterruptedException {
        if (store.lacksSnapshot()) {
            takeSnapshot.run();
        }
        for (InstanceRanges open = store.unexamined(); !open.isEmpty();) {
            long instance = open.first();
            open = store.unexamined().above(maintenance.call(() -> store.check(instance)).covered().last());
        }
        if (store.isSnapshotDoubted()) {
            var unused = maintenance.call(store::checkOtherFiles);
        }
        return false;
    }
}
