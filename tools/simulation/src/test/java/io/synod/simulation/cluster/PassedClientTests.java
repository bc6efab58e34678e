package io.synod.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.protocol.ClusterLayout;
import io.synod.role.Output;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.option.WorkloadOptions;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import io.synod.submission.CatchUpMutants;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S14: trims pass a client that has values under way. The checkers verify each outcome against the decided log. */
@Tag("slow")
class PassedClientTests {

    private static final long MILLIS = DirectedRun.MILLIS;

    private static List<Output> outputsOf(Host client, DirectedRun run) {
        List<Output> outputs = new ArrayList<>();
        run.cluster.listen(new ClusterListener() {
            @Override
            public void output(Host host, Output output) {
                if (host.equals(client)) {
                    outputs.add(output);
                }
            }
        });
        return outputs;
    }

    /** Users submit values with and without keys, and appends, while a client twice hears nothing for a while. */
    private static List<Output> busyRun(long seed, Roles roles) {
        Options calm = CalmOptions.ofChanges(new ClusterLayout(3, 1, 1, false), 1 << 20, 0, 0);
        WorkloadOptions load = new WorkloadOptions(WorkloadOptions.Pattern.STEADY, 6 * MILLIS, 1, 100, 5_000 * MILLIS,
                Long.MAX_VALUE, 0.3, 0, 8, 0);
        DirectedRun run = new DirectedRun(new Options(seed, calm.mix(), calm.faultyNanos(), calm.cluster(),
                new NetworkOptions(200_000, 0, 0.01, 0, 0, MILLIS, 0, 0), calm.disk(), calm.faults(),
                calm.learnerFaults(), load, calm.members(), calm.applications()), roles);
        Host client = run.host("client-0");
        List<Output> outputs = outputsOf(client, run);
        run.run(2_000 * MILLIS);
        for (int i = 0; i < 2; i++) {
            run.cut(run.without(List.of(client)), List.of(client), 1_000 * MILLIS);
            run.run(2_000 * MILLIS);
        }
        return outputs;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @Tag("long")
    void valuesAndAppendsOfBusyUsersHaveTheirTrueOutcomes(long seed) {
        assertThat(busyRun(seed, Roles.GENUINE)).hasAtLeastOneElementOfType(EnvelopesNeeded.class)
                .doesNotHaveAnyElementsOfTypes(ClientOutput.Unknown.class, ClientOutput.SessionLost.class);
    }

    @Test
    void theCheckersCatchAClientThatSkipsWhatWasTrimmed() {
        // In most runs such a client only stalls, which a directed run does not judge.
        assertThatThrownBy(() -> {
            for (long seed = 1; seed <= 20; seed++) {
                var _ = busyRun(seed, CatchUpMutants.skipsWhatWasTrimmed());
            }
        }).isInstanceOf(RunFailure.class).hasMessageContaining("a user was told");
    }

    @Test
    void theCheckersCatchAClientThatMissesThePlacesOfAppends() {
        assertThatThrownBy(() -> busyRun(1, CatchUpMutants.missesThePlacesOfAppends())).isInstanceOf(RunFailure.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing else", "two learners hang", "the members change"})
    void noOutcomeIsUnknown(String meanwhile) {
        DirectedRun run = new DirectedRun(CalmOptions.ofChanges(new ClusterLayout(3, 1, 3, false), 1 << 20, 1, 0),
                Roles.GENUINE);
        Host client = run.host("client-0");
        List<Output> outputs = outputsOf(client, run);
        run.run(2_000 * MILLIS);
        outputs.clear();

        run.cut(run.without(List.of(client)), List.of(client), 2_000 * MILLIS);
        run.cluster.fillUp(20, 64);
        if (meanwhile.equals("the members change")) {
            run.propose(DirectedRun.change(List.of("acceptor-3"), List.of("acceptor-0")), 1);
        }
        for (int i = 0; i < 200; i++) {
            run.run(6 * MILLIS);
            run.cluster.fillUp(20, 64);
        }
        run.run(500 * MILLIS);
        if (meanwhile.equals("two learners hang")) {
            run.pause(run.host("learner-0"), 10_000 * MILLIS);
            run.pause(run.host("learner-1"), 10_000 * MILLIS);
        }
        run.run(4_000 * MILLIS);

        assertThat(outputs).hasAtLeastOneElementOfType(EnvelopesNeeded.class).doesNotHaveAnyElementsOfTypes(
                ClientOutput.Unknown.class, ClientOutput.Refused.class, ClientOutput.SessionLost.class);
        assertThat(outputs.stream().mapToInt(one -> one instanceof ClientOutput.Decided told ? told.count() : 0).sum())
                .isEqualTo(20);
    }
}
