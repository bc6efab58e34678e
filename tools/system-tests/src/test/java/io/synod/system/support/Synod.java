package io.synod.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The script {@code synod} as a user runs it, with a data directory of its own. It never builds: what is tested is what
 * the build has packaged.
 */
public final class Synod {

    private static final Path ROOT = Path.of(property("synod.root"));
    private static final String VERSION = property("synod.version");
    private static final Duration COMMAND_MAX = Duration.ofMinutes(2);
    private static final String C1_ALONE = "-XX:TieredStopAtLevel=1";
    /**
     * JVM options for services whose start takes longer than their work. C2 would not pay, nor would the method handles
     * that reflection makes for each of Spring's calls. A virtual thread keeps its carrier within a native reflective
     * call, as when a controller waits for values, so there are more carriers than a test has such readers.
     */
    public static final String QUICK_START = C1_ALONE + " -Xms96m -Djdk.reflect.useNativeAccessorOnly=true"
            + " -Djdk.virtualThreadScheduler.parallelism=16" + hugePagesOption();

    private final Path script;
    private final boolean quickStart;
    private final Path directory;
    private final Map<String, String> environment;
    private final AtomicInteger commands = new AtomicInteger();

    /** @param directory an empty directory, where commands run; the cluster's data lie in {@code data} below it */
    public Synod(Path directory) {
        this(directory, Map.of());
    }

    /** @param environment variables that commands, and what they start, see besides those of this process */
    public Synod(Path directory, Map<String, String> environment) {
        this(ROOT.resolve("synod"), directory, environment, true);
    }

    private Synod(Path script, Path directory, Map<String, String> environment, boolean quickStart) {
        this.script = script;
        this.quickStart = quickStart;
        this.directory = directory;
        this.environment = Map.copyOf(environment);
    }

    /**
     * Returns a launcher whose services and commands have the JVM options that users get: for tests of the start
     * itself, and of speed under load.
     */
    public static Synod asShipped(Path directory, Map<String, String> environment) {
        return asShipped(ROOT.resolve("synod"), directory, environment);
    }

    /** As above, with the script of an unpacked archive. */
    public static Synod asShipped(Path script, Path directory, Map<String, String> environment) {
        return new Synod(script, directory, environment, false);
    }

    /** What a command did. */
    public record Result(int exit, String out, String err) {

        /** Fails the test unless the command ended with status 0. */
        public Result requireOk() {
            assertThat(exit).as("exit status; err: %s out: %s", err, out).isZero();
            return this;
        }
    }

    /**
     * Returns the option that backs the heap with huge pages, which saves a start many page faults. The option
     * is left out unless Linux gives such pages on request, because the JVM would refuse it or warn.
     */
    private static String hugePagesOption() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[madvise]")
                    ? " -XX:+UseTransparentHugePages" : "";
        } catch (IOException _) {
            return "";
        }
    }

    /** Returns the beginning of a command that starts a JVM with {@link #QUICK_START}. */
    public static List<String> quickJava() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+UseSerialGC");
        command.addAll(List.of(QUICK_START.split(" ")));
        return List.copyOf(command);
    }

    private static String property(String name) {
        String value = System.getProperty(name);
        if (value == null) {
            throw new IllegalStateException(name + " is not set; failsafe sets it");
        }
        return value;
    }

    /** The root of the project. */
    public static Path root() {
        return ROOT;
    }

    /** Returns an archive that the build has made, by what follows the version in its name. */
    public static Path archive(String ending) {
        return ROOT.resolve("deploy/distribution/target/synod-" + VERSION + ending);
    }

    /** Where the jar of a service is that {@code java -jar} runs. */
    public static Path executableJar(String role) {
        return ROOT.resolve(role + "-service/target/synod-" + role + "-service-" + VERSION + "-exec.jar");
    }

    public Map<String, String> environment() {
        return environment;
    }

    public Path data() {
        return directory.resolve("data");
    }

    Path directory() {
        return directory;
    }

    /** Runs a command to its end. */
    public Result run(String... arguments) {
        return run(COMMAND_MAX, arguments);
    }

    public Result run(Duration timeMax, String... arguments) {
        return start(Redirect.from(Path.of("/dev/null").toFile()), arguments).await(timeMax);
    }

    /** Starts a command that reads what the test writes to {@code process().getOutputStream()}. */
    public Running startWithPipe(String... arguments) {
        return start(Redirect.PIPE, arguments);
    }

    private Running start(Redirect input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(arguments));
        int number = commands.incrementAndGet();
        Path out = directory.resolve("command-" + number + ".out");
        Path err = directory.resolve("command-" + number + ".err");
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile())
                .redirectInput(input)
                .redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("SYNOD_BUILD", "skip");
        builder.environment().keySet().removeAll(List.of("SYNOD_DATA", "SYNOD_CLUSTER", "SYNOD_URL"));
        builder.environment().putAll(environment);
        if (quickStart) {
            builder.environment().merge("SYNOD_JAVA_OPTS", QUICK_START, (given, quick) -> quick + " " + given);
            // The script gives some commands the optimizing compiler, which doubles the processor time of a short run.
            builder.environment().merge("SYNOD_CLI_JAVA_OPTS", C1_ALONE, (given, quick) -> quick + " " + given);
        }
        try {
            return new Running(builder.start(), String.join(" ", arguments), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A command under way. */
    public record Running(Process process, String command, Path outFile, Path errFile) {

        public Result await(Duration timeMax) {
            try {
                if (!process.waitFor(timeMax.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError("synod " + command + " took more than " + timeMax + "; err: " + err());
                }
                return new Result(process.exitValue(), out(), err());
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted", e);
            }
        }

        public String out() {
            return text(outFile);
        }

        public String err() {
            return text(errFile);
        }

        private static String text(Path file) {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
