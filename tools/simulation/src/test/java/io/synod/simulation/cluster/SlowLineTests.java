package io.synod.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.NetworkOptions;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A closed loop of values over lines of 100 Mbit/s with a queue of 256 KB, in datagrams of Ethernet. Progress is
 * demanded while the loss lasts. All times are simulated; the checkers of every run verify the rest.
 */
@Tag("slow")
class SlowLineTests {

    private static final long MICROS = 1_000;
    private static final long MILLIS = DirectedRun.MILLIS;
    private static final long SECOND = 1_000 * MILLIS;
    private static final long LINE_BYTES_PER_SECOND = 12_500_000;

    /**
     * What a run did. The share of the line counts only what was delivered under load. The bytes that were sent are
     * counted once the last value has arrived too, because the values under way would otherwise be a third of a slow
     * run's figure.
     */
    private record Outcome(double lineShare, double repeatedShare, double sentPerValueByte, long elections) {}

    private static Outcome run(int oneWayMicros, double loss, int outstanding, int valueBytes, int seconds) {
        NetworkOptions network = new NetworkOptions(oneWayMicros * MICROS, 0, loss, 0, 0, MILLIS, 0, 0,
                LINE_BYTES_PER_SECOND, 256 << 10);
        DirectedRun run =
                new DirectedRun(CalmOptions.ofEthernet(new ClusterLayout(3, 2, 1, false), network), Roles.GENUINE);
        run.run(2 * SECOND);
        long ballot = highestRound(run);
        for (long nanos = 0; nanos < seconds * SECOND; nanos += MILLIS) {
            run.cluster.fillUp(outstanding, valueBytes);
            run.run(MILLIS);
        }
        long deliveredUnderLoad = run.cluster.delivered();
        run.run(2 * SECOND * seconds);
        double delivered = (double) run.cluster.delivered() * valueBytes;
        double first = sum(run, counters -> counters.get(Count.LINK_BYTES));
        double repeated = sum(run, counters -> counters.get(Count.LINK_BYTES_REPEATED));
        Outcome outcome = new Outcome((double) deliveredUnderLoad * valueBytes / seconds / LINE_BYTES_PER_SECOND,
                repeated / (first + repeated),
                first / delivered, highestRound(run) - ballot);
        System.err
                .println("SlowLineTests: " + oneWayMicros + " µs, loss " + loss + ", " + outstanding + "x" + valueBytes
                        + ": " + outcome);
        return outcome;
    }

    private static long sum(DirectedRun run, ToLongFunction<NodeCounters> counter) {
        return run.cluster.hosts().stream().mapToLong(host -> counter.applyAsLong(host.node().counters())).sum();
    }

    private static long highestRound(DirectedRun run) {
        return run.cluster.hosts().stream().map(host -> run.cluster.rolesOf(host).acceptor()).filter(Objects::nonNull)
                .mapToLong(acceptor -> acceptor.view(0).promised().round()).max().orElseThrow();
    }

    /** A value travels five times: to the leader, to three acceptors, and to the learner. */
    @ParameterizedTest(name = "{0} µs one way, loss {1}, {2} values of {3} bytes")
    @CsvSource({"1000, 0.01, 100, 8192, 2, 0.7, 5.3", "1000, 0.01, 2, 1048576, 4, 0.4, 5.3",
            "1000, 0.01, 1, 16777216, 7, 0.35, 5.3", "40000, 0.01, 2, 1048576, 6, 0.07, 6.5"})
    void valuesOfAnySizeGetThroughLoss(int oneWayMicros, double loss, int outstanding, int valueBytes, int seconds,
            double lineShareMin, double sentMax) {
        Outcome outcome = run(oneWayMicros, loss, outstanding, valueBytes, seconds);

        assertThat(outcome.lineShare()).isGreaterThan(lineShareMin);
        assertThat(outcome.sentPerValueByte()).isLessThan(sentMax);
        assertThat(outcome.repeatedShare()).isLessThan(0.05);
        assertThat(outcome.elections()).isZero();
    }

    @ParameterizedTest(name = "{0} µs one way, {1} values of {2} bytes")
    @CsvSource({"100, 100, 8192, 2, 0.85, 5.3", "40000, 100, 8192, 5, 0.35, 5.3", "40000, 2, 1048576, 6, 0.18, 5.3",
            "40000, 1, 1024, 2, 0.0006, 5.8",
            // With large values, a small change of the delay changes which bursts overflow a queue.
            "36000, 2, 1048576, 6, 0.18, 5.3", "38000, 2, 1048576, 6, 0.18, 5.3", "39000, 2, 1048576, 6, 0.18, 5.3",
            "41000, 2, 1048576, 6, 0.18, 5.3"})
    void withoutLossHardlyAnythingIsSentTwice(int oneWayMicros, int outstanding, int valueBytes, int seconds,
            double lineShareMin, double sentMax) {
        Outcome outcome = run(oneWayMicros, 0, outstanding, valueBytes, seconds);

        assertThat(outcome.lineShare()).isGreaterThan(lineShareMin);
        assertThat(outcome.sentPerValueByte()).isLessThan(sentMax);
        assertThat(outcome.repeatedShare()).isLessThan(0.02);
        assertThat(outcome.elections()).isZero();
    }
}
