package io.synod.simulation.call;

import io.synod.internal.aggregate.AggregateMachine;
import io.synod.model.Selection;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls bursts of {@linkplain SimulatedCommand commands} on a few streams that all clients share. It keeps what the
 * commands of one client share in the library: a machine and a queue for each stream, and the latest erasure mark.
 */
public final class SimulatedAggregate implements Application {

    private static final int OPEN_MAX = 12;
    /** Retention makes old streams useless, so the clients move on to new ones. */
    private static final long GENERATION_NANOS = 8_000_000_000L;
    private static final long KEY_NANOS = 400_000_000L;
    private static final long BURST_NANOS_MAX = 100_000_000L;

    /** What the client has of one stream. */
    static final class Kept {

        final String stream;
        final boolean isInPlace;
        final AggregateMachine<List<String>, SimulatedCommand> machine;
        /** The first of these commands may read and decide. */
        final Queue<SimulatedCommand> turns = new ArrayDeque<>();
        int appendsUnderWay;

        Kept(String stream, boolean isInPlace) {
            this.stream = stream;
            this.isInPlace = isInPlace;
            this.machine = new AggregateMachine<>(stream, isInPlace);
        }
    }

    final ClientHost host;
    final Writes writes;
    final SeededRandom random;
    /** Whether calls have keys, and states may be folded in place. Such commands share no appends. */
    final boolean hasRequests;

    private final EventQueue events;
    private final Reads reads;
    private final Map<String, Long> counts;
    private final long intervalNanosMean;
    private final Map<String, Kept> streams = new HashMap<>();
    private final List<SimulatedCommand> open = new ArrayList<>();
    private long mark = AtomicAppend.NO_MARK;

    /** @param counts takes how often each kind of thing has happened */
    public SimulatedAggregate(ClientHost host, EventQueue events, Reads reads, Writes writes, Map<String, Long> counts,
            boolean hasRequests, SeededRandom random) {
        this.hasRequests = hasRequests;
        this.host = host;
        this.events = events;
        this.reads = reads;
        this.writes = writes;
        this.counts = counts;
        this.random = random;
        this.intervalNanosMean = random.logBetween(100_000_000L, 600_000_000L);
    }

    @Override
    public void started() {
        host.repeat(intervalNanosMean, random, () -> {
            String stream = "account-" + events.nowNanos() / GENERATION_NANOS + "-" + random.pick(0, 0, 0, 1, 2);
            for (int left = random.pick(1, 1, 3, 6); left > 0; left--) {
                host.after(random.logBetween(100_000, BURST_NANOS_MAX), () -> call(stream));
            }
        });
    }

    private void call(String stream) {
        if (random.chance(0.01)) {
            // The library may drop a machine while commands use it.
            streams.remove(stream);
        }
        if (!host.isResting() && open.size() < OPEN_MAX) {
            SimulatedCommand command = new SimulatedCommand(this,
                    streams.computeIfAbsent(stream, _ -> new Kept(stream, hasRequests && random.chance(0.7))));
            open.add(command);
            command.goOn();
        }
    }

    /** All clients draw from the same few keys, so calls meet their twins as well as earlier calls. */
    @Nullable
    String drawKey(String stream) {
        return hasRequests && random.chance(0.6)
                ? stream + "/" + (events.nowNanos() / KEY_NANOS + random.between(0, 2))
                : null;
    }

    void onEnded(SimulatedCommand command, String how) {
        open.remove(command);
        count(how);
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    long mark() {
        return mark;
    }

    /** Reads at any learner. */
    void read(String stream, @Nullable Position from, boolean isLinearizable, Consumer<Answer<Reads.Page>> then) {
        reads.read(host, random.oneOf(host.learners()), Selection.of(stream), from, isLinearizable, answer -> {
            mark = answer instanceof Answer.Ok<Reads.Page>(Reads.Page page) ? page.mark() : mark;
            then.accept(answer);
        });
    }

    @Override
    public void down() {
        streams.clear();
        open.clear();
        mark = AtomicAppend.NO_MARK;
    }

    /** The cluster may owe no outcome of an append. Every command that waits for none must end. */
    @Override
    public @Nullable String openCalls() {
        return open.stream().filter(command -> command.kept.appendsUnderWay == 0).findFirst()
                .map(command -> command + " has not ended").orElse(null);
    }

    @Override
    public String toString() {
        return "an aggregate at " + host.host();
    }
}
