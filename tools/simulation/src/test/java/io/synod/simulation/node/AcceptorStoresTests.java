package io.synod.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.world.FaultCounters;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptorStoresTests {

    private static final int ACCEPTORS = 3;

    private final ClusterChecker checker = new ClusterChecker(new ClusterLayout(ACCEPTORS, 1, 1, false),
            Quorums.majority(ACCEPTORS), 0, 1, 1, new Checks());
    private final AcceptorStores stores =
            new AcceptorStores(checker, new Checks(), new FaultCounters(), ACCEPTORS, 0, ACCEPTORS);

    @Test
    void anAcceptorThatFormsTheLogWithItsNewStoreNeedNotRejoin() {
        stores.start(0, new StorageId(1, 99));
        stores.wipe(0);
        assertThat(stores.isIntact(0, 1)).isFalse();

        formLog();

        assertThat(stores.isIntact(0, 1)).isTrue();
    }

    @Test
    void anAcceptorThatLosesItsStoreOfAFormedLogMustRejoin() {
        formLog();

        stores.wipe(0);
        stores.start(0, new StorageId(1, 99));

        assertThat(stores.isIntact(0, 1)).isFalse();
    }

    private void formLog() {
        for (int id = 0; id < ACCEPTORS; id++) {
            stores.start(id, storageId(id));
            for (int other = 0; other < ACCEPTORS; other++) {
                if (other != id) {
                    stores.durable(id, List.of(new AcceptorWrite.StorageNoted(other, storageId(other))));
                }
            }
        }
        for (int id = 0; id < ACCEPTORS; id++) {
            stores.durable(id, List.of(new AcceptorWrite.LogFormed(new LogId(7))));
        }
    }

    private static StorageId storageId(int acceptor) {
        return new StorageId(1, acceptor + 1);
    }
}
