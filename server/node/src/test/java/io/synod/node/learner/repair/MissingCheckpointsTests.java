package io.synod.node.learner.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.http.ServiceCalls;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerMembership;
import io.synod.node.learner.peer.PeerSeals;
import io.synod.node.policy.exchange.CheckpointExchange;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test's thread is the loop's thread. */
@Timeout(60)
class MissingCheckpointsTests {

    private static final LogId LOG = new LogId(0xABC);

    /** M22. The checkpoints that a learner copied before it skipped part of the log may be useless afterwards. */
    @Test
    void aLearnerThatSkipsPartOfTheLogVouchesForNothingUntilItIsSettledAgain(@TempDir Path directory) throws Exception {
        DeliveredLog log = Logs.inMemory(8, 1 << 20);
        log.nameLog(LOG);
        Membership own =
                Membership.configured(Levels.OLDEST, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1);
        Memberships known = Memberships.configured(LOG, new Membership(1, Levels.OLDEST, false, own.quorums(), 1,
                own.acceptors(), own.proposers(), own.learners()));
        BlockingQueue<Runnable> mailbox = new LinkedBlockingQueue<>();
        List<Integer> told = new ArrayList<>();
        Repairer repairer = new Repairer(() -> new PeerAddresses(List.of(), List.of()), Scheduler.SYSTEM);
        MissingCheckpoints fetcher = new MissingCheckpoints(new CheckpointExchange(), log,
                new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                        () -> Long.MAX_VALUE, () -> 1, null),
                new PeerCalls(() -> new PeerAddresses(List.of(), List.of()), ServiceCalls.plain(),
                        new PeerSeals(() -> null, 1, new SplittableRandom(1)),
                        new PeerMembership(() -> known, Levels.OWN), Scheduler.SYSTEM),
                repairer, mailbox::add, told::add);
        repairer.start();
        try {
            Runnable settledBeforeTheSkip = mailbox.take();
            fetcher.skipped();
            settledBeforeTheSkip.run();
            assertThat(told).containsExactly(0);

            mailbox.take().run();
            assertThat(told).containsExactly(0, 1);
        } finally {
            repairer.stop();
        }
    }
}
