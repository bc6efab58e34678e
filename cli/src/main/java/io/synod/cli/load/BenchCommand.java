package io.synod.cli.load;

import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadReport;
import io.synod.cli.load.generator.SoakLog;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod bench}: a closed loop of values or a fixed rate, measured. */
@Command(
        name = "bench",
        description = {
                "Puts the cluster under load and measures it.",
                "Progress goes to standard error, and the result to standard output. Ctrl-C ends the run and prints "
                        + "the result so far."
        })
public final class BenchCommand extends Subcommand {

    /** At a fixed rate, a window of one value would turn the load into a closed loop. */
    private static final int RATE_OUTSTANDING = 1_000;

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Offer N values a second, over all clients, and count each latency from the moment at which "
                    + "the value was due. OUTSTANDING is then a limit, by default " + RATE_OUTSTANDING + "; values "
                    + "that are due at the limit wait. Default: send a value whenever another one ends.")
    private @Nullable Integer rate;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Durations.class,
            description = "How long to measure. Default: ${DEFAULT-VALUE}.")
    private Duration duration = Duration.ofSeconds(10);

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = Durations.class,
            description = "How long to run before measuring, so that the JVM can compile its code. With one value in "
                    + "flight, compiling takes 15s. Default: ${DEFAULT-VALUE}.")
    private Duration warmup = Duration.ofSeconds(2);

    @Option(
            names = "--format",
            paramLabel = "text|json",
            description = "How to print the result. Default: ${DEFAULT-VALUE}.")
    private OutputFormat format = OutputFormat.TEXT;

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Write statistics to this file every ten seconds: values, latencies, and the memory and file "
                    + "sizes of a local cluster's processes.")
    private @Nullable Path csv;

    @Override
    protected void execute() throws InterruptedException {
        Ranges.positive("--duration", duration);
        int perSecond = LoadGenerator.NO_RATE;
        if (rate != null) {
            perSecond = Ranges.within("--rate", rate, 1, LoadGenerator.RATE_MAX);
            if (!isGiven("--outstanding")) {
                load.outstanding = RATE_OUTSTANDING;
            }
        }
        ClusterFile file = cluster.readForDatagrams(err());
        DatagramTarget target = new DatagramTarget(load, file, cluster.calls(file));
        LoadGenerator generator = target.generator(perSecond, err()::println);
        try (SoakLog soak = csv == null ? null : SoakLog.open(csv, cluster.directory(), perSecond);
                OnSignal _ = OnSignal.end(generator::end)) {
            generator.soak(soak);
            LoadReport report = generator.run(target, warmup, duration);
            switch (format) {
                case TEXT -> out().print(report.toTable());
                case JSON -> out().println(report.toJson());
            }
            out().flush();
            exitWith(status(report));
        }
    }

    /** A value lost or delivered twice is a fault of the cluster, a refused one is not. */
    static ExitStatus status(LoadReport report) {
        return report.duplicates() > 0 || report.lost() > 0 || report.delivered() == 0
                ? ExitStatus.FAILED
                : ExitStatus.OK;
    }
}
