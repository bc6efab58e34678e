package io.synod.simulation.user;

import io.synod.simulation.call.AppendMaker;
import io.synod.simulation.call.Application;
import io.synod.simulation.call.Calls;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.ValueMaker;
import io.synod.simulation.call.Writes;
import io.synod.simulation.option.WorkloadOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The callers on one client's host who submit values and appends. Each call is one caller's, and several callers often
 * call in the same round, as the threads and requests of a real process do.
 */
public final class User implements Application {

    /** A user with this many open values waits, so that a healed cluster has a bounded amount to work off. */
    private static final int OPEN_MAX = 300;

    /** The same for the calls that may have to ask learners, and so take seconds where a learner is silent. */
    private static final int ASKING_MAX = 40;

    /** So many calls go by URL where the host has such a connection. The other calls contend with them. */
    private static final double URL_SHARE = 0.8;

    private final ClientHost host;
    private final WorkloadOptions load;
    private final EventQueue events;
    private final SeededRandom random;
    private final Writes writes;
    private final ValueMaker values;
    private final AppendMaker appends;
    private final String name;
    private int openWithoutKey;
    private int openWithKey;
    private int openByUrl;
    private int asking;
    private boolean isUp;

    public User(ClientHost host, WorkloadOptions load, EventQueue events, SeededRandom random, Writes writes,
            ValueMaker values, AppendMaker appends) {
        this.host = host;
        this.load = load;
        this.events = events;
        this.random = random;
        this.writes = writes;
        this.values = values;
        this.appends = appends;
        this.name = "a caller at " + host.host();
    }

    /** How many values and appends have no outcome yet. */
    public int openCount() {
        return openWithoutKey + openWithKey + asking;
    }

    /** How many of them are values without an idempotency key that go straight to a proposer. */
    public int openWithoutLearner() {
        return openWithoutKey - openByUrl;
    }

    public boolean usesStreams() {
        return load.streams() > 0;
    }

    /** Begins to submit; called once. */
    public void start() {
        events.after(random.exponential(load.intervalNanosMean()), () -> {
            if (!host.isResting()) {
                act();
                start();
            }
        });
    }

    @Override
    public void started() {
        isUp = true;
    }

    @Override
    public void down() {
        isUp = false;
        openWithoutKey = 0;
        openWithKey = 0;
        openByUrl = 0;
        asking = 0;
    }

    /**
     * Returns null, because {@link io.synod.simulation.cluster.LivenessCheck} knows better which outcomes the cluster
     * owes.
     */
    @Override
    public @Nullable String openCalls() {
        return null;
    }

    private void act() {
        if (!isUp) {
            return;
        }
        boolean usesStreams = usesStreams() && asking < ASKING_MAX;
        for (int callers = usesStreams ? random.pick(1, 1, 2, 4) : 1; callers > 0; callers--) {
            Calls calls = host.writesByUrl() && random.chance(URL_SHARE) ? host.calls() : someProducer();
            if (usesStreams && random.chance(0.7) && openCount() < OPEN_MAX) {
                append(calls);
            } else {
                submitSome(calls, usesStreams && random.chance(0.3));
            }
        }
    }

    private Calls someProducer() {
        return host.calls(random.between(0, host.client().producers() - 1));
    }

    private void append(Calls calls) {
        asking++;
        writes.append(calls, name, appends.next(), _ -> asking--);
    }

    private void submitSome(Calls calls, boolean isLabeled) {
        if (random.chance(load.keyedShare()) && openCount() < OPEN_MAX) {
            int count = random.pick(1, 1, 1, 3);
            openWithKey += count;
            writes.submit(calls, name,
                    Stream.generate(() -> values.nextKeyed(valueBytes(), streams(isLabeled))).limit(count).toList(),
                    _ -> openWithKey--);
            return;
        }
        int count = switch (openCount() < OPEN_MAX ? load.pattern() : WorkloadOptions.Pattern.CLOSED_LOOP) {
            case STEADY -> 1;
            case BURSTS -> random.between(1, load.burstMax());
            case CLOSED_LOOP -> Math.min(8, load.burstMax()) - openWithoutKey - openWithKey;
        };
        submit(calls, count, this::valueBytes, isLabeled);
    }

    /** Submits some plain values of any length now, if the client is up. */
    public void submit(int count) {
        submit(count, this::valueBytes);
    }

    /** The same with the given lengths, in bytes. */
    public void submit(int count, IntSupplier lengths) {
        if (isUp && count > 0) {
            submit(someProducer(), count, lengths, false);
        }
    }

    private void submit(Calls calls, int count, IntSupplier lengths, boolean isLabeled) {
        if (count > 0) {
            int byUrl = host.writesByUrl() && calls.equals(host.calls()) ? 1 : 0;
            openByUrl += byUrl * count;
            openWithoutKey += count;
            writes.submit(calls, name,
                    Stream.generate(() -> values.next(lengths.getAsInt(), streams(isLabeled))).limit(count).toList(),
                    _ -> {
                        openWithoutKey--;
                        openByUrl -= byUrl;
                    });
        }
    }

    private List<String> streams(boolean isLabeled) {
        return isLabeled ? appends.someStreams(1) : List.of();
    }

    private int valueBytes() {
        int max = Math.max(WorkloadOptions.VALUE_BYTES_MIN, load.valueBytesMax());
        return (int) random.logBetween(WorkloadOptions.VALUE_BYTES_MIN, max);
    }
}
