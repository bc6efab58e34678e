package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Searches seeds for a run that catches a mutant. The search begins with the seed in {@value #FILE}, which keeps the
 * tests short. If that seed no longer catches its mutant, all other seeds are still tried. Thread-safe.
 */
public final class Mutants {

    /** Matches every failure. */
    static final String ANY = "";

    /** Whether this build writes the seeds anew. */
    static final boolean REWRITES = Boolean.getBoolean("synod.mutants.rewrite");

    private static final String FILE = "src/test/resources/seeds-that-catch-mutants.txt";

    private Mutants() {}

    /** Returns the runs of the seeds from 1 up to one. */
    static Stream<Options> runs(Mix mix, int seedsMax) {
        return IntStream.rangeClosed(1, seedsMax).mapToObj(seed -> Options.draw(seed, mix));
    }

    /**
     * Returns a run that fails as expected with a mutant, and fails the test if there is none.
     *
     * @param name names the mutant, and no other mutant
     * @param failure a regular expression for a part of the failure's message, since a mutant may break several rules
     */
    public static Options requireCaught(String name, Roles mutant, Stream<Options> runs, String failure) {
        long likely = read().getOrDefault(name, 0L);
        Pattern expected = Pattern.compile(failure);
        for (Options run : runs.sorted(Comparator.comparing(one -> one.seed() != likely)).toList()) {
            RunFailure found = Simulation.run(run, mutant, null, false).failure();
            if (found != null && expected.matcher(String.valueOf(found.getMessage())).find()) {
                System.out.printf("mutant %-50s seed %4d  %s%n", name, run.seed(), found.getMessage());
                if (REWRITES) {
                    requireGenuinePasses(run, mutant);
                    write(name, run.seed());
                }
                return run;
            }
        }
        throw new AssertionError("no seed catches the mutant '" + name + "' with a failure like '" + failure + "'");
    }

    /** A run that needs nothing but a seed, and throws if it fails. */
    @FunctionalInterface
    interface SeededRun {
        void run(long seed) throws IOException, InterruptedException;
    }

    /** As the method above, for a mutant that is in place and runs without a cluster. It returns the seed. */
    static long requireCaught(String name, int seedsMax, SeededRun run, String failure) {
        Pattern expected = Pattern.compile(failure);
        for (long seed : LongStream.concat(LongStream.of(read().getOrDefault(name, 1L)),
                LongStream.rangeClosed(1, seedsMax)).toArray()) {
            Throwable found = catchThrowable(() -> run.run(seed));
            if (found != null && expected.matcher(String.valueOf(found.getMessage())).find()) {
                System.out.printf("mutant %-50s seed %4d  %s%n", name, seed, found.getMessage());
                if (REWRITES) {
                    write(name, seed);
                }
                return seed;
            }
        }
        throw new AssertionError("no seed catches the mutant '" + name + "' with a failure like '" + failure + "'");
    }

    /** As {@link #requireCaught}, for a {@link RemovedCall}. No other test may run meanwhile. */
    static void requireCaughtWithout(String name, String caller, String method, Stream<Options> runs, String failure)
            throws IOException, ClassNotFoundException {
        Options caught;
        try (RemovedCall _ = new RemovedCall(caller, method)) {
            caught = requireCaught(name, Roles.GENUINE, runs, failure);
        }
        if (Seeds.areAllRun() || REWRITES) {
            assertThat(Simulation.run(caught).failure()).as("the run with the call").isNull();
        }
    }

    /** A seed that fails by itself would catch every mutant. A mutant without roles of its own checks that itself. */
    private static void requireGenuinePasses(Options run, Roles mutant) {
        if (!mutant.equals(Roles.GENUINE)) {
            assertThat(Simulation.run(run).failure()).as("seed %d without the mutant", run.seed()).isNull();
        }
    }

    private static synchronized Map<String, Long> read() {
        try (Stream<String> lines = Files.lines(Path.of(FILE))) {
            return lines.map(line -> line.split(": ")).collect(
                    Collectors.toMap(parts -> parts[0], parts -> Long.valueOf(parts[1]), Math::min, TreeMap::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized void write(String name, long seed) {
        Map<String, Long> seeds = read();
        seeds.put(name, seed);
        try {
            Files.write(Path.of(FILE), seeds.entrySet().stream().map(one -> one.getKey() + ": " + one.getValue())
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
