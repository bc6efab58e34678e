package io.synod.cli.load;

import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadReport;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code synod client}: the kclient of Kernel_Paxos, and with {@code -s} its user_app with {@code -c}: it runs until it
 * is stopped and prints statistics each second.
 */
@Command(
        name = "client",
        description = "Puts the cluster under load, and prints statistics each second and a table at the end.")
public final class KclientCommand extends Subcommand {

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Mixin
    private LoadOptions load = new LoadOptions();

    @Option(
            names = {"-s", "--subscribe"},
            paramLabel = "LEARNER",
            description = "Receive deliveries over the WebSocket of this learner (or replica), given as an id or an "
                    + "HTTP host:port. VALUE_SIZE must then be 20 or more. Default: use a learner inside this process.")
    private @Nullable String subscribe;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "Stop after this time. Default: on Ctrl-C.")
    private @Nullable Duration duration;

    @Option(
            names = "--stats",
            paramLabel = "FILE",
            description = "Where to write the statistics.")
    private @Nullable Path stats;

    @Override
    protected void execute() throws InterruptedException, IOException {
        if (stats != null) {
            requireWritable(stats);
        }
        StringBuilder lines = new StringBuilder();
        ClusterFile file = cluster.readForDatagrams(err());
        load.subscribe = subscribe == null ? null : LearnerAddress.of(subscribe, file);
        DatagramTarget target = new DatagramTarget(load, file, cluster.calls(file));
        LoadGenerator generator = target.generator(LoadGenerator.NO_RATE, line -> {
            out().println(line);
            lines.append(line).append('\n');
        });
        try (OnSignal _ = OnSignal.end(generator::end)) {
            LoadReport report = generator.run(target, Duration.ZERO, duration);
            out().print(report.toTable());
            out().flush();
            if (stats != null) {
                lines.append(report.toTable());
                Files.writeString(stats, lines);
            }
            exitWith(BenchCommand.status(report));
        }
    }

    /** Finds out now, and not after the load has run, that what it measures can be written. */
    private static void requireWritable(Path stats) {
        try {
            Files.writeString(stats, "");
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.USAGE, "--stats cannot be written: " + CommandFailure.text(e), e);
        }
    }
}
