package io.synod.torture.operator;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.Pause;
import io.synod.torture.cluster.Crash;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the commands of {@code synod} for an operator, and waits as long as an operator would. The commands run inside
 * this process, because starting a JVM for each would cost more than the faults do. One thread uses a terminal.
 */
final class Terminal {

    /** A step may have to outlast a hung process and several restarts, on a busy machine. */
    private static final Duration STEP_MAX = Duration.ofMinutes(5);
    private static final long LOOK_MILLIS = 1_000;

    /**
     * The end of a command.
     *
     * @param output standard output and standard error together
     */
    record Ended(int status, String output) {

        /** Returns the problem of {@code synod backup}. A restore may begin from a copy that lacks values. */
        String backupProblem() {
            return output.contains("is kept, but may lack acknowledged values") ? "" : problem();
        }

        /** Returns the command's last line if it has failed; empty if it has succeeded. */
        String problem() {
            return status == 0 ? "" : "status " + status + ", " + output.lines().reduce("", (_, last) -> last);
        }
    }

    private final Path clusterFile;
    private final Path transcript;
    private final BooleanSupplier cancelled;

    /**
     * @param transcript takes every command with its output
     * @param cancelled says whether waiting has lost its point
     */
    Terminal(Path clusterFile, Path transcript, BooleanSupplier cancelled) {
        this.clusterFile = clusterFile;
        this.transcript = transcript;
        this.cancelled = cancelled;
    }

    /** Runs a command with the option {@code --cluster}. */
    Ended onCluster(Object... words) {
        return run(Stream.concat(Stream.of(words), Stream.of("--cluster", clusterFile)).toArray());
    }

    /** @throws Crash if the command ends with a stack trace */
    Ended run(Object... words) {
        List<String> arguments = Stream.of(words).map(String::valueOf).toList();
        String command = "synod " + String.join(" ", arguments);
        note("$ " + command);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        String[] line = arguments.toArray(String[]::new);
        int status = SynodCommand.commandLineFor(line).setOut(out).setErr(out).execute(line);
        out.flush();
        Ended ended = new Ended(status, text.toString().replace("\u001b[K", ""));
        note("status " + status + "\n" + ended.output().stripTrailing());
        if (ended.output().contains("\n\tat ")) {
            throw new Crash("'" + command + "' crashed; see " + transcript);
        }
        return ended;
    }

    private void note(String text) {
        try {
            Files.writeString(transcript, Instant.now() + " " + text + "\n", StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Repeats an attempt until it succeeds.
     *
     * @param failure says what did not happen, in case the attempt never succeeds
     * @param attempt returns what stands in the way; empty if nothing does
     * @throws Stall if the attempt does not succeed in time
     * @throws CancellationException if waiting has lost its point
     */
    void insist(String failure, Supplier<String> attempt) {
        long endNanos = System.nanoTime() + STEP_MAX.toNanos();
        while (!cancelled.getAsBoolean()) {
            String obstacle = attempt.get();
            if (obstacle.isEmpty()) {
                return;
            }
            if (System.nanoTime() - endNanos > 0) {
                throw new Stall(failure + ": " + obstacle);
            }
            Pause.millis(LOOK_MILLIS);
        }
        throw new CancellationException(failure);
    }

    /** Looks until something is there, and returns it. It fails as {@link #insist} does. */
    <T> T await(String failure, Supplier<Optional<T>> look) {
        List<T> found = new ArrayList<>();
        insist(failure, () -> {
            look.get().ifPresent(found::add);
            return found.isEmpty() ? "nothing has changed in " + STEP_MAX.toMinutes() + " minutes" : "";
        });
        return found.getFirst();
    }
}
