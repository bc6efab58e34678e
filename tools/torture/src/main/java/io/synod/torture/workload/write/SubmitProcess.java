package io.synod.torture.workload.write;

import io.synod.cli.cluster.Installation;
import io.synod.cli.shared.ExitStatus;
import io.synod.model.Place;
import io.synod.model.Write;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.application.Payload;
import io.synod.torture.workload.user.User;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One process of {@code synod submit}, which is fed through its input. One thread feeds it. */
final class SubmitProcess {

    private static final Pattern POSITION = Pattern.compile("(\\d+):(\\d+|-)\t(.*)");

    private final User user;
    private final Process process;
    private final Path errors;
    private final Writer input;
    private final Thread output;
    /** The writes without an outcome, by the ids of their first values. This object's monitor guards them. */
    private final Map<String, User.Attempt> open = new HashMap<>();
    /** The other values of the open writes, which are printed too. */
    private final Set<String> followers = new HashSet<>();

    SubmitProcess(User user, List<String> options) throws IOException {
        this.user = user;
        Path clusterFile = user.context.endpoints.clusterFile();
        List<String> command = new ArrayList<>(List.of(Installation.current().script().toString(), "submit",
                "--cluster", clusterFile.toString(), "--deadline", "10s"));
        command.addAll(options);
        this.errors = clusterFile.resolveSibling(user.name + ".log");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment().put("SYNOD_BUILD", "skip");
        this.process = builder.start();
        this.input = process.outputWriter(StandardCharsets.UTF_8);
        this.output = Thread.ofPlatform().daemon().name("torture-" + user.name + "-output").start(this::readOutput);
    }

    /** Records a write, and gives the process a line for each value. */
    void feed(Write write) {
        synchronized (this) {
            open.put(write.values().getFirst().id(), user.begin(write));
            write.values().stream().skip(1).forEach(value -> followers.add(value.id()));
        }
        try {
            for (Write.Value value : write.values()) {
                input.write(Payload.of(value.id()) + "\n");
            }
            input.flush();
        } catch (IOException _) {
            // The process has ended, and its exit status tells the outcome.
        }
    }

    private void readOutput() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                printed(line);
            }
        } catch (IOException e) {
            user.failed(Kind.UNKNOWN, e.toString());
        }
    }

    private synchronized void printed(String line) {
        Matcher position = POSITION.matcher(line);
        String id = position.matches() ? Payload.idOf(position.group(3)) : "";
        User.Attempt attempt = open.remove(id);
        if (attempt != null) {
            user.end(attempt, Outcome.acknowledged(null, new Place(Long.parseLong(position.group(1)),
                    position.group(2).equals("-") ? Place.INDEX_UNKNOWN : Integer.parseInt(position.group(2)))));
            notifyAll();
        } else if (!followers.remove(id)) {
            user.failed(Kind.WRONG, "synod submit prints a line for no value that waits: " + line);
        }
    }

    /** Waits until every write is acknowledged, and returns whether that has happened in time. */
    synchronized boolean awaitAcknowledged(Duration wait) throws InterruptedException {
        long endNanos = System.nanoTime() + wait.toNanos();
        for (long left = wait.toNanos(); left > 0 && !open.isEmpty(); left = endNanos - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return open.isEmpty();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Ends the input, waits for the process, and records what its exit status says of the remaining writes. */
    void finish() throws IOException, InterruptedException {
        try {
            input.close();
        } catch (IOException _) {
            // The process has ended before it has read its input.
        }
        int status = process.waitFor();
        output.join();
        String said = Files.readString(errors).strip().replace("\n", "; ");
        Outcome outcome = Outcome.failed(kindOf(status, said), "synod submit ends with " + status + ": " + said);
        synchronized (this) {
            if (open.isEmpty() && status != ExitStatus.OK.code()) {
                user.failed(outcome.kind(), outcome.why());
            }
            open.values().forEach(attempt -> user.end(attempt, outcome));
            open.clear();
        }
    }

    /** Returns what an exit status means for a value that was not printed. The status 0 allows no such value. */
    private static Kind kindOf(int status, String said) {
        if (status == ExitStatus.REFUSED.code()) {
            return said.contains("has a value at") ? Kind.CONFLICT : Kind.REFUSED;
        }
        if (status == ExitStatus.UNREACHABLE.code()) {
            return Kind.REFUSED;
        }
        if (status == ExitStatus.GONE.code()) {
            return Kind.GONE;
        }
        return status == ExitStatus.UNKNOWN.code() ? Kind.UNKNOWN : Kind.WRONG;
    }

    void kill() {
        process.destroyForcibly();
    }
}
