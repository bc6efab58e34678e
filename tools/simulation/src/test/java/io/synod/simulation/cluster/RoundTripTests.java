package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.aggregate.AggregateMachine;
import io.synod.internal.aggregate.WrittenKeys;
import io.synod.internal.read.UpdateMachine;
import io.synod.model.Selection;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.Payload;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.Reads;
import io.synod.simulation.call.ValueMaker;
import io.synod.simulation.call.Writes;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.DiskOptions;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the round trips of calls by URL at each of three replicas. Every link has the same delay, and all times are
 * simulated. The library's {@code RequestsByUrlTests} show that its calls make the same requests on real threads.
 */
class RoundTripTests {

    private static final long DELAY_NANOS = 20 * MILLIS;
    private static final String STREAM = "account";

    /** The simulation has no sockets, so the handshakes of TCP and of the WebSocket are added. */
    private static final int HANDSHAKES = 2;

    private final DirectedRun run = new DirectedRun(options(), Roles.GENUINE);
    private final ClientHost host = run.cluster.workload().client(0);
    private final Writes writes = run.cluster.workload().writes();
    private final ValueMaker values = new ValueMaker(writes, new SeededRandom(1));

    /** The end of the stream, and the end before that. */
    private LogPosition end = LogPosition.NOWHERE;
    private LogPosition formerEnd = LogPosition.NOWHERE;

    /** The erasure mark of the latest page. */
    private long mark = AtomicAppend.NO_MARK;

    private static Options options() {
        Options calm = CalmOptions.of(new ClusterLayout(3, 3, 3, true), false,
                new NetworkOptions(DELAY_NANOS, 0, 0, 0, 0, MILLIS, 0, 0));
        return new Options(calm.seed(), Mix.CONNECTIONS, 0, calm.cluster(), calm.network(),
                new DiskOptions(MILLIS / 100, 0, 0, MILLIS, 0), calm.faults(), calm.learnerFaults(), calm.load(),
                calm.members(), calm.applications());
    }

    @ParameterizedTest(name = "at replica {0}")
    @ValueSource(ints = {0, 1, 2})
    void eachCallTakesItsRoundTrips(int replica) {
        run.cluster.heal();
        run.run(4_000 * MILLIS);

        assertRoundTrips("connect, and one append", 6,
                HANDSHAKES + leastOf(() -> reconnect(replica), this::appendValue));
        assertRoundTrips("append", 2, leastOf(this::appendValue));
        assertRoundTrips("append with a condition", 2, leastOf(done -> appendIfUnchanged(null, done)));
        assertRoundTrips("append with a condition and a new key", 2,
                leastOf(done -> appendIfUnchanged("key-" + writes.newId(), done)));
        assertRoundTrips("a conflict is reported", 2, leastOf(this::appendInConflict));

        // The log's first update asks for a mark, and the second finds it.
        assertRoundTrips("update", 3, leastOf(done -> {
            var machine = new UpdateMachine<Reads.Entry>(null, mark, host.nowNanos() - 1, host.nowNanos());
            update(machine, machine.begin(), replica, done);
        }));
        for (boolean isInPlace : List.of(false, true)) {
            var kept = new AggregateMachine<String, String>(STREAM, isInPlace);
            assertRoundTrips("a command that reads first", 3,
                    leastOf(done -> command(kept, null, true, replica, done)));
            assertRoundTrips("a command", 2, leastOf(done -> command(kept, null, false, replica, done)));
            assertRoundTrips("a command with a new key", 2,
                    leastOf(done -> command(kept, "key-" + writes.newId(), false, replica, done)));
        }
    }

    private void update(UpdateMachine<Reads.Entry> machine, UpdateMachine.Step step, int replica, Runnable done) {
        if (step instanceof UpdateMachine.Read read) {
            read(replica, null, read.isLinearizable(),
                    page -> update(machine, machine.onRead(page.entries(), page.end()), replica, done));
        } else {
            append(event(false, Objects.requireNonNull(machine.known()).end().next()).withMark(machine.mark()), null,
                    outcome -> onWritten(((AppendOutcome.Submitted) outcome).outcome(), done));
        }
    }

    private void command(AggregateMachine<String, String> machine, @Nullable String key, boolean prefersRead,
            int replica, Runnable done) {
        var command = machine.call("the test", key, prefersRead, host.nowNanos() - 1);
        new Runnable() {
            @Override
            public void run() {
                var step = machine.next(command, mark, host.nowNanos());
                machine.borrow(step);
                switch (step) {
                    case AggregateMachine.Read<String> read -> read(replica,
                            read.after() == null ? null : new Position(read.after().log(), read.after().readFrom()),
                            read.isLinearizable(), page -> {
                                machine.onRead(read, "", new WrittenKeys(), page.end(), host.nowNanos());
                                run();
                            });
                    case AggregateMachine.Fold<String> own -> {
                        machine.onFolded(own, "", new WrittenKeys(), host.nowNanos());
                        run();
                    }
                    case AggregateMachine.Decide<String> on -> {
                        machine.onDecided(command, on, event(key != null, end).withConditions(List.of()), "",
                                host.nowNanos());
                        run();
                    }
                    case AggregateMachine.Send<String> send -> append(send.append(), key, outcome -> {
                        machine.onOutcome(command, outcome, host.nowNanos());
                        onWritten(((AppendOutcome.Submitted) outcome).outcome(), done);
                    });
                    default -> throw new AssertionError(step);
                }
            }
        }.run();
    }

    private void read(int replica, @Nullable Position from, boolean isLinearizable, Consumer<Reads.Page> then) {
        run.cluster.workload().reads().read(host, replica, Selection.of(STREAM), from, isLinearizable, answer -> {
            Reads.Page page = ((Answer.Ok<Reads.Page>) answer).value();
            mark = page.mark();
            then.accept(page);
        });
    }

    private void reconnect(int replica) {
        run.cluster.crash(host.host(), false, 0);
        run.run(500 * MILLIS);
        host.connectTo(replica);
    }

    private void appendValue(Runnable done) {
        writes.submit(host.calls(), "the test", List.of(values.next(0, List.of(STREAM))),
                outcome -> onWritten(outcome, done));
    }

    private void appendIfUnchanged(@Nullable String key, Runnable done) {
        append(event(key != null, end), key, outcome -> onWritten(((AppendOutcome.Submitted) outcome).outcome(), done));
    }

    private void appendInConflict(Runnable done) {
        append(event(false, formerEnd), null, outcome -> {
            assertThat(outcome).isInstanceOf(AppendOutcome.Conflicting.class);
            done.run();
        });
    }

    private AtomicAppend event(boolean hasKey, LogPosition since) {
        return AtomicAppend.of(hasKey,
                List.of(new AtomicAppend.Value(new Labels(List.of(STREAM), Map.of()), Payload.of(writes.newId(), 0))),
                List.of(), List.of(new AtomicAppend.Condition(STREAM, since)));
    }

    private void append(AtomicAppend append, @Nullable String key, Consumer<AppendOutcome> then) {
        writes.append(host.calls(), "the test", new Writes.Append(append, key, host.presentLog(), null), then);
    }

    private void onWritten(ValueOutcome outcome, Runnable done) {
        formerEnd = end;
        end = LogPosition.atStartOf(((ValueOutcome.Decided) outcome).instance() + 1);
        done.run();
    }

    private static void assertRoundTrips(String call, int due, double counted) {
        assertThat(counted).as("round trips of: " + call).isCloseTo(due, Offset.offset(0.25));
    }

    private double leastOf(Consumer<Runnable> call) {
        return leastOf(() -> {}, call);
    }

    /** The simulation lets some threads stall, and the first condition of a connection needs a question (rule T11). */
    private double leastOf(Runnable before, Consumer<Runnable> call) {
        double least = Double.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            before.run();
            least = Math.min(least, roundTripsOf(call));
        }
        return least;
    }

    /** @param call runs its argument when it has ended */
    private double roundTripsOf(Consumer<Runnable> call) {
        long begunNanos = run.nowNanos();
        List<Long> endedNanos = new ArrayList<>();
        host.after(0, () -> call.accept(() -> endedNanos.add(run.nowNanos())));
        while (endedNanos.isEmpty()) {
            assertThat(run.nowNanos() - begunNanos).as("the call ends").isLessThan(20_000 * MILLIS);
            run.run(5 * DELAY_NANOS);
        }
        return (endedNanos.getFirst() - begunNanos) / (2.0 * DELAY_NANOS);
    }
}
