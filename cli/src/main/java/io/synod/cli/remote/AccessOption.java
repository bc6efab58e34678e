package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.client.ClientSettings;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Selects the cluster of a command that also works with only a connection string. If {@value #VARIABLE} is set beside a
 * cluster file, the command has not begun unless both name the same cluster. The file is then used, since it may have
 * an operator's token.
 */
public final class AccessOption {

    public static final String URL = "--url";
    /** The environment variable that stands for {@value #URL}. */
    public static final String VARIABLE = "SYNOD_URL";

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final List<String> SELECT_A_CLUSTER = List.of("--data", "--cluster");
    private static final List<String> SELECT_A_NODE = List.of("--learner", "--proposer");

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec command;

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Option(names = URL, paramLabel = "URL",
            description = "A connection string, such as synods://TOKEN@host:8500, in place of a cluster file (default: "
                    + VARIABLE + ").")
    private @Nullable String url;

    /** Opens the cluster for a command that submits nothing. */
    public ClusterAccess open() throws InterruptedException {
        return open(DEADLINE, () -> new FileAccess(cluster, cluster.read(), UnaryOperator.identity()));
    }

    private ClusterAccess open(Duration deadline, Supplier<ClusterAccess> byFile) throws InterruptedException {
        if (url != null) {
            return connect(URL, url, deadline);
        }
        String variable = ClusterOption.environment(VARIABLE);
        return variable == null || cluster.isNamed() ? byFile.get() : connect(VARIABLE, variable, deadline);
    }

    /** Opens the cluster for a command that submits. */
    public ClusterAccess openToWrite() throws InterruptedException {
        return openToWrite(DEADLINE, UnaryOperator.identity());
    }

    /**
     * Opens the cluster for a command that submits with settings of its own.
     *
     * @param deadline how long a connection tries a value
     * @param tuning changes the settings of a client that goes by a cluster file
     */
    public ClusterAccess openToWrite(Duration deadline, UnaryOperator<ClientSettings> tuning)
            throws InterruptedException {
        return open(deadline,
                () -> new FileAccess(cluster, cluster.readForDatagrams(command.commandLine().getErr()), tuning));
    }

    private ClusterAccess connect(String source, String text, Duration deadline) throws InterruptedException {
        refuse(SELECT_A_CLUSTER, " and " + source + " both select a cluster; give only one of them");
        refuse(SELECT_A_NODE, " needs the cluster file, since a connection by " + source + " chooses the node itself");
        ConnectionString parsed = parse(source, text);
        ClusterAccess access = connect(parsed, cluster.tokenFile(), deadline);
        if (source.equals(VARIABLE)) {
            command.commandLine().getErr().println("synod: using " + parsed + " from " + VARIABLE);
        }
        return access;
    }

    /** @param tokenFile overrides the token of the connection string; null for none */
    static ClusterAccess connect(ConnectionString url, @Nullable Path tokenFile) throws InterruptedException {
        return connect(url, tokenFile, DEADLINE);
    }

    private static ClusterAccess connect(ConnectionString url, @Nullable Path tokenFile, Duration deadline)
            throws InterruptedException {
        return UrlAccess.open(url,
                tokenFile != null || url.token() != null ? tokenFile : fileIn(ServiceCalls.TOKEN_FILE), deadline);
    }

    private void refuse(List<String> options, String why) {
        for (String option : options) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new CommandFailure(ExitStatus.USAGE, option + why);
            }
        }
    }

    /**
     * Reads the connection string of an option or a variable.
     *
     * @throws CommandFailure if the text is none. The message names the source, and does not quote the text
     */
    public static ConnectionString parse(String source, String text) {
        try {
            ConnectionString given = ConnectionString.parse(text);
            return !given.usesTls() || given.caFile() != null ? given
                    : new ConnectionString(true, given.token(), given.hosts(), given.prefix(),
                            fileIn(ServiceCalls.CA_FILE));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, source + ": " + e.getMessage(), e);
        }
    }

    private static @Nullable Path fileIn(String variable) {
        String name = ClusterOption.environment(variable);
        return name == null ? null : Path.of(name);
    }

    /** Returns whether a command works on a cluster, and takes no connection string for that. */
    public static boolean needsClusterFile(CommandSpec command) {
        return command.findOption("--cluster") != null && command.findOption(URL) == null;
    }
}
