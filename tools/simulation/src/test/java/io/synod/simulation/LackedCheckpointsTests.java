package io.synod.simulation;

import static io.synod.simulation.DirectedRun.MILLIS;
import static io.synod.simulation.DirectedRun.change;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.CheckpointMutants;
import io.synod.protocol.ClusterLayout;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Learner 1 is to replace learner 0, and has the whole log, but not yet the snapshots of objects (rule M22). */
class LackedCheckpointsTests {

    private static final long LONG = 10_000 * MILLIS;

    private static DirectedRun withNewLearner(Roles roles, List<String> removed) {
        DirectedRun run = new DirectedRun(CalmOptions.ofOperations(new ClusterLayout(3, 1, 1, false), 1), roles);
        run.run(3_000 * MILLIS);
        run.cluster.expectAll();
        run.cluster.submit(5);
        run.run(2_000 * MILLIS);
        settle(run, 0);
        run.propose(change(List.of("learner-1"), removed), 1);
        run.run(LONG);
        return run;
    }

    private static void settle(DirectedRun run, int membership) {
        Objects.requireNonNull(run.cluster.rolesOf(run.host("learner-1")).learner()).checkpointsSettled(membership);
    }

    private static String removeFormerLearner(DirectedRun run) {
        return run.ask(change(List.of(), List.of("learner-0")), 1);
    }

    @Test
    void theFormerLearnerStaysUntilTheNewOneHasTheCheckpoints() {
        DirectedRun run = withNewLearner(Roles.GENUINE, List.of());
        assertThat(removeFormerLearner(run)).startsWith("the last change is not complete");
        settle(run, 2);
        run.run(LONG);

        // After a restart, the learner cannot know what it has missed.
        settle(run, 0);
        assertThat(removeFormerLearner(run)).contains("0 of the learners that stay");

        settle(run, 2);
        assertThat(removeFormerLearner(run)).isEmpty();
    }

    @Test
    void aReplacementInOneStepIsCompleteOnlyWhenTheNewLearnerHasTheCheckpoints() {
        DirectedRun run = withNewLearner(Roles.GENUINE, List.of("learner-0"));
        assertThat(run.cluster.members().waitsFor()).isNotNull();

        settle(run, 2);
        run.run(LONG);
        assertThat(run.cluster.members().waitsFor()).isNull();
    }

    @Test
    void aMutantLetsTheOnlyLearnerWithTheCheckpointsGo() {
        Roles mutant = CheckpointMutants.holdsWithoutCheckpoints();
        assertThat(removeFormerLearner(withNewLearner(mutant, List.of()))).isEmpty();
        assertThat(withNewLearner(mutant, List.of("learner-0")).cluster.members().waitsFor()).isNull();
    }
}
