package io.synod.benchmarks.harness;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Lets two loads take turns of half a second, by SIGSTOP and SIGCONT. The speed of a virtual machine drifts by more
 * within a minute than most changes gain, and in turns so short both loads meet the same drift.
 */
public final class Alternation {

    /** Both loads run at once for so long: each must have connected, or it would count from later on. */
    private static final Span TOGETHER = Span.seconds(4);
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** How long the turns go on for a load that is overdue; it is then left to {@link Child#await}. */
    private static final Span OVERDUE_MAX = Span.seconds(60);

    private Alternation() {}

    /** Refuses a duration of which the two loads would not get equal shares. */
    public static void check(Timing timing) {
        timing.check();
        if (timing.duration().millis() % 1_000 != 0) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "loads take turns of half a second, so the duration must be whole seconds, not "
                            + timing.duration());
        }
    }

    /** Runs both loads, and returns their figures. Each had half of the time, so its throughput is doubled. */
    public static List<Figure> run(Timing timing, LoadStarter first, LoadStarter second)
            throws IOException, InterruptedException {
        Timing longer = new Timing(timing.warmup().plus(TOGETHER), timing.duration());
        List<Child> loads = List.of(first.start(longer), second.start(longer));
        Thread.sleep(TOGETHER.toDuration());
        try {
            takeTurns(loads, timing.total().plus(OVERDUE_MAX));
        } finally {
            for (Child load : loads) {
                signal(load, "CONT");
            }
        }
        List<Figure> figures = new ArrayList<>();
        for (Child load : loads) {
            Figure half = Figure.read(load.await(Span.NONE));
            figures.add(new Figure(2 * half.perSecond(), half.p50Micros()));
        }
        return figures;
    }

    /** The turns go on until both loads have ended, or the one that began later would have its last moments alone. */
    private static void takeTurns(List<Child> loads, Span timeMax) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long turns = timeMax.toDuration().toNanos() / TURN_NANOS;
        for (int turn = 0; turn < turns && loads.stream().anyMatch(Child::isAlive); turn++) {
            for (Child load : loads) {
                load.requireNoFailure();
            }
            signal(loads.get(1 - turn % 2), "STOP");
            signal(loads.get(turn % 2), "CONT");
            TimeUnit.NANOSECONDS.sleep(start + (turn + 1) * TURN_NANOS - System.nanoTime());
        }
    }

    private static void signal(Child load, String signal) throws IOException {
        if (load.isAlive()) {
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + load.pid())
                    .redirectError(Redirect.DISCARD).start().onExit().join();
            if (kill.exitValue() != 0 && !load.endsWithin(1)) {
                throw new IOException("cannot send SIG" + signal + " to process " + load.pid());
            }
        }
    }
}
