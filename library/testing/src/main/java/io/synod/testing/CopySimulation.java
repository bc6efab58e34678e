package io.synod.testing;

import io.synod.testing.internal.CopyRun;
import io.synod.testing.internal.SimulatedCode;
import io.synod.testing.internal.SimulatedLog;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application's replicated object in a simulated cluster, for a plain unit test: no process, no container, no network. Several copies
 * run the same commands while copies are killed, snapshots are taken and restored, commands are called again, and time passes for timers. Every run is drawn from a
 * seed.
 *
 * {@snippet :
 * @Test
 * void copiesOfAccountsStayEqual() {
 *     CopySimulation.of(Accounts.class, InMemoryAccounts::new)
 *             .calls((accounts, random) -> accounts.deposit("account " + random.nextInt(3), random.nextInt(100)))
 *             .calls((accounts, random) -> accounts.balance("account " + random.nextInt(3)))
 *             .run();
 * }
 * }
 *
 * A run fails when copies return different results or come to different states, as they do by a clock, random numbers or the order of a
 * {@code HashMap}; when a copy that was restored from a snapshot differs; and when a result is none of one sequential run of all calls in the
 * order of the log, that is, when the calls are not linearizable. Not for several threads.
 */
public final class CopySimulation<T> {

    /** What else is there for code to depend on: seconds, at the longest. */
    private static final long LATER_MILLIS = 1_010;
    private static final int REPEATED_LATER = 3;
    /** How often: a run is so short that at one moment a clock may well look as it did. */
    private static final int REPEATS = 8;

    private final Class<T> type;
    private final Supplier<? extends T> copies;
    private final ArrayList<BiConsumer<? super T, ? super Random>> calls = new ArrayList<>();
    private @Nullable CopySimulation<?> former;
    private int seeds = 1_000;
    private long first = 1;

    private CopySimulation(Class<T> type, Supplier<? extends T> copies) {
        this.type = type;
        this.copies = copies;
    }

    /**
     * Begins to describe a simulation.
     *
     * @param type the interface, as it is given to {@code Synod.replicate}
     * @param copies makes a copy in its first state; called once for each life of a copy
     */
    public static <T> CopySimulation<T> of(Class<T> type, Supplier<? extends T> copies) {
        return new CopySimulation<>(type, copies);
    }

    /**
     * Adds a kind of call. Each kind is drawn as often as the others.
     *
     * @param kind calls one method of the object that it is given, or several, with arguments drawn from the random numbers that it is given.
     *     Nothing runs at that moment: every call returns zero, false or null
     */
    public CopySimulation<T> calls(BiConsumer<? super T, ? super Random> kind) {
        calls.add(kind);
        return this;
    }

    /**
     * Has each run begin with an earlier version of the object. Copies are then replaced one at a time, by this version and by the
     * earlier one again, until this version is activated. Each version makes its own calls; one that the active version lacks is refused.
     *
     * @param earlier describes the earlier version and its calls; its seeds do not count
     */
    public CopySimulation<T> rollingOutOver(CopySimulation<?> earlier) {
        former = earlier;
        return this;
    }

    /** How many runs there are; 1,000 unless told otherwise. */
    public CopySimulation<T> seeds(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("there must be at least one seed, not " + count);
        }
        seeds = count;
        return this;
    }

    /** Runs one seed only, to look at its failure. */
    public CopySimulation<T> seed(long seed) {
        first = seed;
        seeds = 1;
        return this;
    }

    /**
     * Runs all seeds, or up to the first that fails.
     *
     * @throws AssertionError says what differed after which calls, and the seed that shows it again
     * @throws IllegalStateException if no calls were given
     */
    public void run() {
        SimulatedCode<T> code = code();
        SimulatedCode<?> earlier = former == null ? null : former.code();
        long begun = System.nanoTime();
        List<SimulatedLog> early = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            SimulatedLog log = new CopyRun(seed, earlier, code).run();
            if (early.size() < REPEATED_LATER) {
                early.add(log);
            }
        }
        sleepUntil(begun + LATER_MILLIS * 1_000_000);
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            // Never the same pause twice, or all might fall into even milliseconds.
            sleepUntil(System.nanoTime() + repeat * 1_000_000L);
            early.forEach(log -> log.replay(code));
        }
    }

    private SimulatedCode<T> code() {
        if (calls.isEmpty()) {
            throw new IllegalStateException("calls(...) must say what is called");
        }
        return new SimulatedCode<>(type, copies, calls);
    }

    private static void sleepUntil(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
