package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An application in a process of its own, which runs until its input ends. */
public final class Program implements AutoCloseable {

    private static final Duration SOON = Duration.ofMinutes(2);

    private final Path output;
    private final Process process;

    /** @param directory the program's working directory, which also takes its output */
    public Program(Path directory, List<String> command) throws IOException {
        output = Files.createTempFile(directory, "program", ".out");
        process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
    }

    /** Returns the command {@code java} of the oldest version that applications may have, or skips the test. */
    static String java21(Class<?> test) throws IOException {
        String named = System.getenv("SYNOD_JAVA_21");
        Path usual = Path.of("/usr/lib/jvm");
        try (Stream<Path> homes =
                named != null ? Stream.of(Path.of(named))
                        : Files.isDirectory(usual) ? Files.list(usual) : Stream.of()) {
            Optional<Path> found =
                    homes.filter(home -> (named != null || home.getFileName().toString().matches(".*\\b21\\b.*"))
                            && Files.isExecutable(home.resolve("bin/javac"))).findFirst();
            Requirement.JAVA21.orSkip(test, found.isPresent());
            return found.orElseThrow().resolve("bin/java").toString();
        }
    }

    /** Returns the folder with the jars that the one dependency {@code synod-embedded} brings. */
    public static Path libraries() {
        return Synod.root().resolve("examples/ledger/target/lib");
    }

    /** Waits until the program has printed a line that begins with a text, and returns the rest of that line. */
    public String awaitLine(String beginning) {
        Await.until("the program prints " + beginning, SOON, () -> !process.isAlive() || line(beginning).isPresent(),
                this::printed);
        return line(beginning).orElseThrow(() -> new AssertionError("the program has ended: " + printed()));
    }

    private Optional<String> line(String beginning) {
        String printed = printed();
        return printed.substring(0, printed.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(beginning))
                .map(line -> line.substring(beginning.length())).findFirst();
    }

    String printed() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the program's input, requires the program to end with a status, and returns all that it has printed. */
    String end(int status) throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor(SOON)).as("the program ends by itself: %s", printed()).isTrue();
        assertThat(process.exitValue()).as("%s", printed()).isEqualTo(status);
        return printed();
    }

    void signal(String name) {
        Commands.signal(process.pid(), name);
    }

    /** Kills the program, if it still runs. */
    @Override
    public void close() {
        var _ = process.destroyForcibly().onExit().join();
    }
}
