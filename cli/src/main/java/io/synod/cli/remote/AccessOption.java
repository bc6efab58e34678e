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
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Selects the cluster of a command that also works with only a connection string. Scripts for 0.4.0 may have
 * {@value #VARIABLE} set for their applications. So that variable comes after every other way to name a cluster, and a
 * command says which cluster it takes whenever the variable is set and no option decides.
 */
public final class AccessOption {

    public static final String URL = "--url";

    private static final String VARIABLE = "SYNOD_URL";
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
                    + VARIABLE + ", if nothing else names a cluster).")
    private @Nullable String url;

    /** Opens the cluster for a command that submits nothing. */
    public ClusterAccess open() throws InterruptedException {
        return open(DEADLINE, () -> new FileAccess(cluster, cluster.read(), UnaryOperator.identity()));
    }

    private ClusterAccess open(Duration deadline, Supplier<ClusterAccess> byFile) throws InterruptedException {
        if (url != null) {
            return connect(URL, url, deadline);
        }
        ParseResult parsed = command.commandLine().getParseResult();
        String variable = variableFor(parsed);
        if (variable == null) {
            return byFile.get();
        }
        String objection = whyUnused(variable, ClusterOption.implicitChoice(), parsed);
        if (objection == null) {
            return connect(VARIABLE, variable, deadline);
        }
        tell(command, VARIABLE + " is not used, since " + objection);
        return byFile.get();
    }

    /**
     * Returns why the variable does not count; null if it does.
     *
     * @param other the variable or the file that also names a cluster; null for none
     */
    static @Nullable String whyUnused(String variable, @Nullable String other, ParseResult parsed) {
        if (other != null) {
            return other + " names a cluster; " + URL + " overrides that";
        }
        String instead = "; using the default ports of this host";
        if (!ConnectionString.hasScheme(variable)) {
            return "it begins with neither synod:// nor synods://" + instead;
        }
        return SELECT_A_NODE.stream().filter(parsed::hasMatchedOption).findFirst()
                .map(option -> option + " selects a node" + instead).orElse(null);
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
        Path tokenFile = cluster.tokenFile() != null || parsed.token() != null ? cluster.tokenFile()
                : fileIn(ServiceCalls.TOKEN_FILE);
        ClusterAccess access = UrlAccess.open(parsed, tokenFile, deadline);
        if (source.equals(VARIABLE)) {
            tell(command, "using " + parsed + " from " + VARIABLE);
        }
        return access;
    }

    private void refuse(List<String> options, String why) {
        for (String option : options) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new CommandFailure(ExitStatus.USAGE, option + why);
            }
        }
    }

    private static ConnectionString parse(String source, String text) {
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

    /** Returns the text of the variable; null if it is not set, names the local cluster, or yields to an option. */
    private static @Nullable String variableFor(ParseResult parsed) {
        String variable = ClusterOption.environment(VARIABLE);
        return variable == null || SELECT_A_CLUSTER.stream().anyMatch(parsed::hasMatchedOption)
                || ClusterOption.isOfLocalCluster(variable) ? null : variable;
    }

    /** Returns whether a command works on a cluster, and takes no connection string for that. */
    public static boolean needsClusterFile(CommandSpec command) {
        return command.findOption("--cluster") != null && command.findOption(URL) == null;
    }

    /** Warns a user who may expect an operator's command to go by the variable. */
    public static void tellIfVariableIsUnused(ParseResult parsed) {
        CommandSpec command = parsed.commandSpec();
        if (needsClusterFile(command) && variableFor(parsed) != null) {
            tell(command, VARIABLE + " is not used, since " + command.name() + " needs the cluster file");
        }
    }

    private static void tell(CommandSpec command, String news) {
        command.commandLine().getErr().println("synod: " + news);
    }
}
