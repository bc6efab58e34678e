package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.retention.Retention;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.learner.Backup;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.node.LearnerStores;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.HistoryOptions;
import io.synod.simulation.option.KeepingOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.Host;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds situations that only one seed in hundreds reaches. {@code KeptSeedsTests} has a mutant for each. */
@Tag("slow")
class RareSituationsTests {

    private static final long SECOND = 1_000 * MILLIS;
    private static final ClusterLayout ONE_LEARNER = new ClusterLayout(3, 1, 1, false);
    private static final Bytes SNAPSHOT = Bytes.wrap(ObjectLayout.checkpointOf(new byte[1]));

    private static DirectedRun start(Options options) {
        DirectedRun run = new DirectedRun(options, Roles.GENUINE);
        run.run(3 * SECOND);
        run.cluster.expectAll();
        return run;
    }

    private static void decide(DirectedRun run, int instances) {
        for (int instance = 0; instance < instances; instance++) {
            run.cluster.submit(1);
            run.run(20 * MILLIS);
        }
        run.run(SECOND);
    }

    private static LearnerDisk disk(DirectedRun run, int learner) {
        return Objects.requireNonNull(run.cluster.learnerStores().ownDisk(learner));
    }

    private static HostedLearner service(DirectedRun run, int learner) {
        return Objects.requireNonNull(run.cluster.learnerStores().http().running(learner));
    }

    private static void damage(DirectedRun run, long instance) {
        disk(run, 0).faults().flipRecord(instance);
        run.cluster.learnerStores().surroundings().copiesCheck().struck(disk(run, 0));
    }

    private static void upload(DirectedRun run, String object, long instance) {
        HostedLearner learner = service(run, 0);
        var _ = LearnerDisk.read(() -> learner.checkpoints().upload(ObjectLayout.SNAPSHOTS + object,
                learner.log().logId(), instance, SNAPSHOT));
    }

    private static Options withSmallDisk(ClusterLayout layout, int learner) {
        return CalmOptions.ofKeeping(layout, KeepingOptions.ALL,
                new HistoryOptions(0, 0, List.of(), List.of(learner), 2_000, 500));
    }

    @Test
    void k11ARemnantOutlastsDamageThatNobodyHasMet() {
        DirectedRun run = start(CalmOptions.of(ONE_LEARNER, false, CalmOptions.NETWORK));
        decide(run, 10);
        run.cluster.stop(run.host("learner-0"), MILLIS);
        long last = disk(run, 0).table().last();
        damage(run, last - 1);
        run.run(MILLIS + 1);
        assertThat(disk(run, 0).hasRemnant()).isTrue();

        damage(run, 2);
        run.run(20 * SECOND);

        assertThat(disk(run, 0).isDamaged()).isFalse();
        assertThat(disk(run, 0).table().last()).isGreaterThanOrEqualTo(last);
    }

    @Test
    void k9ACopyThatEndsBeforeALostRangeIsUsed() {
        DirectedRun run = start(withSmallDisk(ONE_LEARNER, 0));
        LearnerStores stores = run.cluster.learnerStores();
        decide(run, 3);
        List<Backup> backups = new ArrayList<>();
        stores.backups().take(service(run, 0), backups::add);
        run.run(SECOND);
        decide(run, 80);
        run.run(3 * SECOND);
        Backup early = backups.getFirst();
        assertThat(disk(run, 0).table().first()).isGreaterThan(early.last() + 1);
        run.cluster.stop(run.host("learner-0"), MILLIS);
        stores.surroundings().copiesCheck().enlarge(0);
        run.run(3 * SECOND);

        stores.backups().fill(service(run, 0), early);
        run.run(3 * SECOND);

        assertThat(InstanceRanges.of(1, early.last()).minus(disk(run, 0).sound())).isEqualTo(InstanceRanges.NONE);
    }

    @Test
    void o1AFetchedSnapshotDoesNotRelyOnInstancesThatOnlyMemoryHas() {
        DirectedRun run = start(withSmallDisk(new ClusterLayout(3, 1, 2, false), 1));
        decide(run, 80);
        run.run(3 * SECOND);
        long first = disk(run, 1).table().first();
        assertThat(first).isGreaterThan(10);
        assertThat(service(run, 1).log().firstInMemory()).as("the first instance in memory").isOne();

        upload(run, "seats", 5);
        run.run(8 * SECOND);

        assertThat(service(run, 1).usableSnapshots().get(ObjectLayout.SNAPSHOTS + "seats"))
                .isGreaterThanOrEqualTo(first - 1);
    }

    @Test
    void o1ASnapshotThatComesWhileACutWaitsKeepsItsLog() {
        DirectedRun run = start(CalmOptions.ofKeeping(ONE_LEARNER,
                new KeepingOptions(new Retention(4, Long.MAX_VALUE, Long.MAX_VALUE), 2, 2, 0), HistoryOptions.NONE));
        decide(run, 10);
        // A cut need not wait if the origins were stored ahead, or it may give up waiting, so there are several.
        for (int object = 0; object < 5; object++) {
            List<Bytes> before = origins(run);
            for (int value = 0; value < 20 && origins(run).equals(before); value++) {
                long untilNanos = run.nowNanos() + 100 * MILLIS;
                run.cluster.submit(1);
                run.runUntil(() -> !origins(run).equals(before) || run.nowNanos() > untilNanos);
            }
            upload(run, "o" + object, disk(run, 0).table().first() - 1);
            decide(run, 10);
        }

        assertThat(service(run, 0).usableSnapshots()).hasSize(5);
    }

    private static List<Bytes> origins(DirectedRun run) {
        return disk(run, 0).files().stream().filter(file -> file.toString().contains("origins"))
                .map(file -> Bytes.wrap(LearnerDisk.read(() -> Files.readAllBytes(file)))).toList();
    }

    @Test
    void anAcceptorThatHasMissedAllTrimsVotesAgain() {
        DirectedRun run = start(CalmOptions.ofFullAcceptors(ONE_LEARNER, 30));
        run.cluster.stop(run.host("acceptor-2"), 40 * SECOND);
        decide(run, 100);
        run.cluster.stop(run.host("acceptor-1"), 1_000 * SECOND);
        run.cluster.stop(run.host("learner-0"), MILLIS);
        run.run(40 * SECOND);
        long before = run.cluster.delivered();

        decide(run, 1);
        run.run(3 * SECOND);

        assertThat(run.cluster.delivered()).isGreaterThan(before);
    }

    @Test
    void anAddedProposerLeadsIfTheOnlyOtherFailsBeforeTheChangeIsInForce() {
        DirectedRun run = start(CalmOptions.ofFullAcceptors(new ClusterLayout(3, 2, 1, false), 1 << 20));
        Host leader = run.cluster.leader();
        Host added = run.host("proposer-" + (1 - leader.id()));
        run.propose(DirectedRun.change(List.of(), List.of(added.toString())), 100);
        run.run(5 * SECOND);
        run.propose(DirectedRun.change(List.of(added.toString()), List.of()), 100);
        run.run(15 * MILLIS);
        run.cluster.crash(leader, false, 1_000 * SECOND);
        run.cluster.stop(added, MILLIS);

        run.run(20 * SECOND);

        assertThat(run.cluster.leads(added)).isTrue();
    }
}
