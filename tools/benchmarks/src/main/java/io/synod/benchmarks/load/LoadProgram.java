package io.synod.benchmarks.load;

import io.synod.cli.load.LoadGenerator;
import io.synod.cli.load.LoadReport;
import io.synod.cli.load.LoadTarget;
import io.synod.cli.shared.CommandFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The main method of every target. Its arguments are {@code OUTSTANDING VALUE-BYTES WARMUP-MILLIS MILLIS}, and then the
 * target's own. It prints the report that {@code synod bench --format json} prints, and ends the process.
 */
public final class LoadProgram {

    private static final int COMMON_ARGUMENTS = 4;

    private LoadProgram() {}

    /** Runs the load on the target that {@code target} makes of its own arguments. */
    public static void run(String[] arguments, Function<List<String>, LoadTarget> target) throws InterruptedException {
        LoadGenerator generator =
                new LoadGenerator(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), _ -> {});
        try {
            LoadReport report = generator.run(
                    target.apply(List.of(arguments).subList(COMMON_ARGUMENTS, arguments.length)),
                    Duration.ofMillis(Long.parseLong(arguments[2])), Duration.ofMillis(Long.parseLong(arguments[3])));
            if (report.delivered() == 0) {
                throw new IllegalStateException("nothing was done after the warm-up");
            }
            System.out.println(report.toJson());
        } catch (RuntimeException e) {
            e.printStackTrace();
            // The benchmark shows only the last lines.
            System.err.println(e instanceof CommandFailure ? e.getMessage() : e);
            System.exit(1);
        }
        System.exit(0);
    }
}
