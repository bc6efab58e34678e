package io.synod.simulation.application;

import io.synod.internal.Failure;
import io.synod.learner.output.ReadIndex;
import io.synod.role.Output;
import io.synod.simulation.call.Application;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.random.SeededRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An application that runs one process after the other on a client's host. A process starts late, and is killed or
 * closed at a random moment; it also ends with its host. When users rest, the process finishes its calls. Then the
 * first program of each object starts one more process, which must find the object in order.
 */
abstract class Program implements Application {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long LOOK_NANOS = SECOND / 4;

    /** The run waits as long as values are delivered, so a process that gets nowhere must stop submitting. */
    private static final long ENDING_NANOS_MAX = 90 * SECOND;

    /** What a process of the program does. */
    interface Main {

        /** Begins to make random calls, for as long as {@link #isActive} is true. */
        void work();

        /** Says which call waits for its answer; null if none does. */
        @Nullable
        String openCall();

        /** Makes the calls of the last process. They are repeated until they show that the object is in order. */
        void examine(Runnable passed);

        /** Ends in good order. */
        void close(Runnable closed);
    }

    private final int number;
    private final ClientHost host;
    private final SeededRandom random;
    private final Applications.Shared shared;
    private final ObjectCheck check;
    private @Nullable SimulatedProcess process;
    private @Nullable Main main;
    private int processes;
    private boolean isClosing;
    private boolean isResting;
    private long restedNanos;
    private boolean isExamining;
    private boolean hasPassed;
    private String lastStop = "";
    private @Nullable String obstacle;

    /** @param number counts the programs of one object, from 0 */
    Program(int number, ClientHost host, SeededRandom random, Applications.Shared shared, ObjectCheck check) {
        this.number = number;
        this.host = host;
        this.random = random;
        this.shared = shared;
        this.check = check;
    }

    /** Starts the copy of a new process. */
    abstract Main newMain(SimulatedProcess started);

    /** Returns whether a copy may stop for a reason other than a log that is gone. */
    abstract boolean mayStop(Failure why);

    /** Returns how long the processes that have ended can keep the last process waiting. */
    long leftoverNanos() {
        return 0;
    }

    final ObjectCheck check() {
        return check;
    }

    /** Returns whether the present process may begin further calls. */
    final boolean isActive() {
        return !isResting && !isClosing;
    }

    final boolean isResting() {
        return isResting;
    }

    @Override
    public final void started() {
        // An object without a snapshot cannot start once the log's beginning is dropped, so one copy comes early.
        startAfter(number == 0 && processes == 0 ? 0 : pauseNanos());
    }

    private long pauseNanos() {
        return random.chance(0.5) ? random.logBetween(SECOND / 1_000, SECOND)
                : random.exponential(shared.options().processNanosMean());
    }

    private void startAfter(long nanos) {
        host.after(nanos, () -> {
            if (!isResting) {
                start().work();
                Objects.requireNonNull(process).after(random.exponential(shared.options().processNanosMean()),
                        this::endAtRandom);
            }
        });
    }

    private Main start() {
        String name = check.object() + "-" + number + "." + ++processes;
        SimulatedProcess started = new SimulatedProcess(name, host, random.fork(name), shared);
        started.note("starts on " + host.host());
        process = started;
        main = newMain(started);
        return main;
    }

    private void endAtRandom() {
        if (isResting) {
            return;
        }
        if (random.chance(shared.options().closeShare())) {
            isClosing = true;
            Objects.requireNonNull(main).close(this::restart);
        } else {
            restart();
        }
    }

    private void restart() {
        down();
        startAfter(pauseNanos());
    }

    /** Takes the reason for which the present process's copy has stopped for good. */
    final void stopped(Failure why) {
        shared.checks().that(why.getCause() instanceof Failure.LogGone || mayStop(why), "objects", "%s: %s", process,
                why.getMessage());
        lastStop = "; earlier, " + process + " ended: " + why.getMessage();
        restart();
    }

    @Override
    public final void down() {
        if (process != null) {
            process.note("ends");
            process.end();
        }
        process = null;
        main = null;
        isClosing = false;
        isExamining = false;
    }

    @Override
    public final void output(Output output) {
        if (process != null && output instanceof ReadIndex readIndex) {
            process.onReadIndex(readIndex);
        }
    }

    @Override
    public final void rest() {
        isResting = true;
        restedNanos = shared.events().nowNanos();
        hasPassed = number != 0;
        conclude();
    }

    private void conclude() {
        obstacle = advance();
        shared.events().after(LOOK_NANOS, this::conclude);
    }

    @Override
    public final @Nullable String openCalls() {
        return obstacle;
    }

    /** Ends a process that has nothing left to do, and starts the last one. Returns what the program waits for. */
    private @Nullable String advance() {
        SnapshotCheck snapshots = check.snapshots();
        String open = main == null ? null : main.openCall();
        if (open == null && (hasPassed || !isExamining) || !snapshots.isLogServed()) {
            down();
        }
        if (main == null && (hasPassed || !snapshots.isLogServed() || snapshots.mayBeLost())) {
            return snapshots.lacking();
        }
        if (shared.events().nowNanos() - restedNanos > ENDING_NANOS_MAX + leftoverNanos() && process != null) {
            process.end();
        } else if (main == null && host.host().isUp()) {
            isExamining = true;
            start().examine(() -> {
                Objects.requireNonNull(process).note("has found the object in order");
                hasPassed = true;
            });
        }
        return process + " waits for " + Objects.requireNonNullElse(open, "its last calls") + lastStop;
    }
}
