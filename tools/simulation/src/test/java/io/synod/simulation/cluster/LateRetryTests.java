package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Write;
import io.synod.protocol.ClusterLayout;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.Payload;
import io.synod.simulation.call.Writes;
import io.synod.simulation.node.Roles;
import io.synod.simulation.world.Host;
import io.synod.submission.SubmissionMutants;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule U6 at a client on UDP: a retry gets the first position after the log's table has forgotten its key. */
class LateRetryTests {

    private static final int KEYS_MAX = 8;
    private static final long LONG_NANOS = 600_000 * MILLIS;

    private static final class Payments {
        private final DirectedRun run;
        private final Writes writes;

        Payments(boolean inMemory, Roles roles) {
            run = new DirectedRun(CalmOptions.ofKeys(new ClusterLayout(3, 1, 3, false), inMemory, KEYS_MAX), roles);
            writes = run.cluster.workload().writes();
            run.cluster.heal();
            run.run(1_000 * MILLIS);
        }

        Writes.Value next() {
            String id = writes.newId();
            return new Writes.Value(Payload.of(id, 0), Write.of(new Write.Value(id, List.of(), null)).withKey(id));
        }

        ValueOutcome submit(Writes.Value value) {
            List<ValueOutcome> outcome = new ArrayList<>();
            ClientHost host = run.cluster.workload().client(0);
            host.after(0, () -> writes.submit(host.calls(), "the test", List.of(value), outcome::add));
            run.runUntil(() -> !outcome.isEmpty());
            return outcome.getFirst();
        }

        void overflowTheTable() {
            for (int key = 0; key < 2 * KEYS_MAX; key++) {
                assertThat(submit(next())).isInstanceOf(ValueOutcome.Decided.class);
            }
            // The table of a real log takes far longer to overflow than a learner's answer is believed.
            run.run(1_500 * MILLIS);
        }
    }

    @ParameterizedTest(name = "in memory: {0}")
    @ValueSource(booleans = {false, true})
    void aRetryIsRecognizedAlthoughOneLearnerHangsAndOneHasNotSeenTheTableFill(boolean inMemory) {
        Payments payments = new Payments(inMemory, Roles.GENUINE);
        DirectedRun run = payments.run;
        Writes.Value payment = payments.next();
        ValueOutcome first = payments.submit(payment);
        List<Host> acceptors = List.of(run.host("acceptor-0"), run.host("acceptor-1"), run.host("acceptor-2"));
        run.cut(acceptors, List.of(run.host("learner-0")), LONG_NANOS);
        payments.overflowTheTable();
        run.pause(run.host("learner-1"), LONG_NANOS);

        for (int retry = 0; retry < 10; retry++) {
            assertThat(payments.submit(payment)).isInstanceOf(ValueOutcome.Decided.class).isEqualTo(first);
            run.run(1_000 * MILLIS);
        }
    }

    @Test
    void aClientThatIgnoresTheIndexWritesTheRetryAgain() {
        Payments payments = new Payments(false, SubmissionMutants.ignoresTheIndexOfKeys());
        Writes.Value payment = payments.next();
        ValueOutcome first = payments.submit(payment);
        payments.overflowTheTable();

        assertThat(payments.submit(payment)).isInstanceOf(ValueOutcome.Decided.class).isNotEqualTo(first);
    }
}
