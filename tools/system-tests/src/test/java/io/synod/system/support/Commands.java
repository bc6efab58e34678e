package io.synod.system.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Commands of the system. */
public final class Commands {

    private Commands() {}

    /** How a command ended, and all that it printed. */
    public record Ended(int exit, String output) {}

    /** Returns whether a command is on the path. */
    public static boolean exists(String name) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
    }

    /** Runs a command in the root of the project to its end. */
    public static Ended run(Duration timeMax, List<String> command) {
        return run(Synod.root(), timeMax, command);
    }

    /** Runs a command in a folder to its end. */
    public static Ended run(Path folder, Duration timeMax, List<String> command) {
        try {
            Path output = Files.createTempFile("command", ".out");
            Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                    .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(output.toFile()).start();
            if (!process.waitFor(timeMax.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("not within " + timeMax + ": " + command + " " + text(output));
            }
            return new Ended(process.exitValue(), text(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Sends a process a signal, which is named as in {@code STOP}. */
    public static void signal(long pid, String signal) {
        Ended kill = run(Duration.ofMinutes(1), List.of("kill", "-" + signal, String.valueOf(pid)));
        if (kill.exit != 0) {
            throw new AssertionError("cannot send " + signal + " to process " + pid + ": " + kill.output);
        }
    }

    private static String text(Path output) throws IOException {
        String text = Files.readString(output, StandardCharsets.UTF_8);
        Files.delete(output);
        return text;
    }
}
