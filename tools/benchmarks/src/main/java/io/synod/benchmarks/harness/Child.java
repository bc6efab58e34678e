package io.synod.benchmarks.harness;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process that a benchmark has started. Its output goes to files, and is shown only if the process fails. */
public final class Child implements AutoCloseable {

    /** How much longer than planned a process may take: a slow machine starts a cluster in that time. */
    private static final Duration OVERDUE_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int TERMINATION_SECONDS_MAX = 10;
    private static final int LAST_LINES = 8;

    private final String name;
    private final Process process;
    private final Path out;
    private final Path err;

    Child(String name, List<String> command, Map<String, String> environment, Path directory) throws IOException {
        this.name = name;
        out = Files.createTempFile(directory, "child", ".out");
        err = Files.createTempFile(directory, "child", ".err");
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Waits until the process has ended, and returns its standard output.
     *
     * @param planned how long the process is meant to run
     * @throws CommandFailure with the last lines of the process, if it fails or is long overdue
     */
    public String await(Span planned) throws IOException, InterruptedException {
        if (!process.waitFor(OVERDUE_MAX.plus(planned.toDuration()))) {
            throw failure("did not end in time");
        }
        requireNoFailure();
        return output();
    }

    /**
     * Throws a {@link CommandFailure} with the last lines of the process if it has ended with a status other than 0.
     */
    public void requireNoFailure() throws IOException {
        if (!process.isAlive() && process.exitValue() != 0) {
            throw failure("ended with status " + process.exitValue());
        }
    }

    /** Waits until the process has written a text, to either stream. */
    public void awaitText(String text) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OVERDUE_MAX.toNanos();
        while (true) {
            boolean mayWrite = process.isAlive() && System.nanoTime() - deadline < 0;
            if (output().contains(text) || errors().contains(text)) {
                return;
            }
            if (!mayWrite) {
                throw failure("did not say '" + text + "'");
            }
            Thread.sleep(POLL);
        }
    }

    /** As {@link #awaitText(String)}, but takes no processor time while the process works for the planned time. */
    void awaitText(String text, Span planned) throws IOException, InterruptedException {
        var _ = process.waitFor(planned.toDuration());
        awaitText(text);
    }

    /** Writes a line to the standard input of the process. */
    public void tell(String line) throws IOException {
        requireNoFailure();
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Returns the standard output so far. */
    public String output() throws IOException {
        return new String(Files.readAllBytes(out), StandardCharsets.UTF_8);
    }

    /** Returns the standard error so far. */
    public String errors() throws IOException {
        return new String(Files.readAllBytes(err), StandardCharsets.UTF_8);
    }

    private CommandFailure failure(String what) throws IOException {
        List<String> lines = (output() + errors()).lines().toList();
        return new CommandFailure(ExitStatus.FAILED, name + " " + what + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
    }

    /**
     * Waits at most so long for the end of the process. An interrupt does not shorten the wait, since clean-ups use it.
     */
    boolean endsWithin(int seconds) {
        return process.onExit().thenApply(_ -> true).completeOnTimeout(false, seconds, TimeUnit.SECONDS).join();
    }

    boolean hasSucceeded() {
        return !process.isAlive() && process.exitValue() == 0;
    }

    /** Ends the process by SIGTERM, and by SIGKILL if that is not enough. */
    @Override
    public void close() {
        process.destroy();
        if (!endsWithin(TERMINATION_SECONDS_MAX)) {
            process.destroyForcibly().onExit().join();
        }
    }
}
