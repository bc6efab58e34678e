package io.synod.system.storage.power;

import static io.synod.system.storage.power.PowerCuts.Moment.AFTER_RETENTION;
import static io.synod.system.storage.power.PowerCuts.Moment.CHECKPOINT;
import static io.synod.system.storage.power.PowerCuts.Moment.FIRST_START;
import static io.synod.system.storage.power.PowerCuts.Moment.FIRST_VALUE;
import static io.synod.system.storage.power.PowerCuts.Moment.INDEX;
import static io.synod.system.storage.power.PowerCuts.Moment.LEARNERS_BEHIND;
import static io.synod.system.storage.power.PowerCuts.Moment.LOAD;
import static io.synod.system.storage.power.PowerCuts.Moment.RECOVERY;
import static io.synod.system.storage.power.PowerCuts.Moment.RETENTION;
import static io.synod.system.storage.power.PowerCuts.Moment.SEGMENT;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.torture.SmallVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * F29: all disks of a cluster under load lose their power at once, and the cluster starts from what they have. The
 * system property {@code synod.power.seed} chooses other replicas to watch, and other delays.
 */
@Tag(Tags.STORAGE)
@Isolated("it keeps both cores busy")
class PowerCutIT {

    private static final long SEED = Long.getLong("synod.power.seed", 1);
    private static final List<PowerCuts.Moment> SHORT = List.of(FIRST_VALUE, LEARNERS_BEHIND);

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireVolumes() {
        Requirement.VOLUME.orSkip(PowerCutIT.class, SmallVolume.isPossible());
    }

    @Test
    @Tag(Tags.SLOW)
    void nothingThatWasAcknowledgedIsLost() {
        new PowerCuts(new EmbeddedCluster(directory), directory, SEED).run(SHORT);
    }

    @Test
    void withoutTheSyncOfAcceptorsAPromiseIsBroken() throws IOException {
        EmbeddedCluster mutant = new EmbeddedCluster(directory, UnsyncedAcceptors.writeTo(directory.resolve("mutant")));

        assertThatThrownBy(() -> new PowerCuts(mutant, directory, SEED).run(List.of(LEARNERS_BEHIND)))
                .hasMessageContaining("after cut 1")
                .hasMessageFindingMatch("broken promises: \\[(acknowledged|one log|linearizable read)");
    }

    @Test
    void embeddedMembersSurviveACutWhileAnyOfTheirFilesIsWritten() {
        new PowerCuts(new EmbeddedCluster(directory), directory, SEED).run(List.of(FIRST_START, FIRST_VALUE, RECOVERY,
                CHECKPOINT, LOAD, SEGMENT, INDEX, RECOVERY, RETENTION, AFTER_RETENTION));
    }

    @Test
    void servicesSurviveACutWhileAnyOfTheirFilesIsWritten() {
        new PowerCuts(new ServiceCluster(directory), directory, SEED)
                .run(List.of(FIRST_VALUE, CHECKPOINT, LEARNERS_BEHIND, INDEX, RETENTION, AFTER_RETENTION));
    }
}
