package io.synod.cli.local;

import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.LogTail;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod logs}: prints the end of a process' log. */
@Command(name = "logs", description = "Prints the last lines of a process' log.")
public final class LogsCommand extends Subcommand {

    @Mixin
    private final DataOption data = new DataOption();

    @Parameters(index = "0", paramLabel = "ROLE", description = "${COMPLETION-CANDIDATES}")
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private NodeType type;

    @Parameters(index = "1", paramLabel = "ID", description = "the process' id")
    private int id;

    @Option(names = {"-n", "--lines"}, paramLabel = "N", defaultValue = "100",
            description = "how many lines (default: 100)")
    private int lines;

    @Option(names = {"-f", "--follow"}, description = "keep printing new lines, until interrupted")
    private boolean follow;

    @Override
    protected void execute() throws IOException {
        Path log = data.directory().logFile(new ServiceName(type, id));
        if (!Files.exists(log)) {
            throw new CommandFailure(ExitStatus.USAGE, type + " " + id + " has no log here (" + log + ")");
        }
        Ranges.atLeast("-n", lines, 0);
        LogTail.lines(log, lines).forEach(out()::println);
        if (follow) {
            LogTail.follow(log, out());
        }
    }
}
