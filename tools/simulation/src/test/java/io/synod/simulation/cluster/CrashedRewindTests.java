package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.ClusterLayout;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.RemovedCall;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.node.Roles;
import io.synod.simulation.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The only learner goes back behind a damaged instance, and loses power before it has the rest again (rule K11). */
@Isolated("a mutant changes a class for the whole JVM")
class CrashedRewindTests {

    /** A crash may spare what was not synced, but hardly so many times. */
    private static final int CRASHES = 4;

    @Test
    void theRemnantOutlastsThePowerCut() {
        DirectedRun run = new DirectedRun(
                CalmOptions.of(new ClusterLayout(3, 1, 1, false), false, CalmOptions.NETWORK), Roles.GENUINE);
        run.run(3_000 * MILLIS);
        run.cluster.expectAll();
        Host learner = run.host("learner-0");
        LearnerDisk disk = Objects.requireNonNull(run.cluster.learnerStores().ownDisk(0));

        for (int crash = 0; crash < CRASHES; crash++) {
            for (int value = 0; value < 3; value++) {
                run.cluster.submit(1);
                run.run(500 * MILLIS);
            }
            run.cluster.stop(learner, MILLIS);
            long last = disk.table().last();
            disk.faults().flipRecord(last - 1);
            run.cluster.learnerStores().surroundings().copiesCheck().struck(disk);
            run.run(MILLIS + 1);
            assertThat(disk.table().last()).isEqualTo(last - 2);
            List<String> remnant = filesOfRemnants(disk);
            assertThat(remnant).isNotEmpty();

            run.cluster.crash(learner, false, MILLIS);

            assertThat(filesOfRemnants(disk)).as("the remnant after the crash").isEqualTo(remnant);
            run.run(20_000 * MILLIS);
            assertThat(disk.table().last()).isGreaterThanOrEqualTo(last);
            assertThat(disk.isDamaged()).isFalse();
        }
    }

    private static List<String> filesOfRemnants(LearnerDisk disk) {
        return disk.files().stream().filter(file -> file.toString().contains("/remnant-"))
                .map(file -> file + ": " + LearnerDisk.read(() -> StoreFiles.read(file))).toList();
    }

    @Test
    @Tag("slow")
    void aRemnantThatIsNotSyncedIsNoticed() throws IOException, ClassNotFoundException {
        try (var _ = new RemovedCall(StoreCopies.class.getName(), "StoreFiles.syncTree")) {
            assertThatThrownBy(this::theRemnantOutlastsThePowerCut).hasMessageContaining("K8: ");
        }
    }
}
