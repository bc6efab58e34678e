package io.synod.cli;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.OtherCluster;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.Roster;
import io.synod.cli.remote.UrlComparison;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.property.ConfigurationException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Refuses a command before it begins, if it would work on another cluster than its user may mean.
 *
 * @param environment gives the text of a variable; null if it is blank or not set
 */
record ClusterGuard(ParseResult parsed, Function<String, @Nullable String> environment) {

    private static final String DATA = "--data";
    private static final String CLUSTER = "--cluster";
    /** Where there is no cluster, these commands make one. */
    private static final Set<String> MAKE_A_CLUSTER = Set.of("up", "start");
    /** These commands call only the processes of their directory. A new cluster needs all its ports to be free. */
    private static final Set<String> KEEP_TO_THEIR_DIRECTORY = Set.of("up", "restore", "stop", "status", "logs");

    /** @throws CommandFailure if the command must not run */
    void check() throws InterruptedException {
        CommandSpec command = parsed.commandSpec();
        if (command.findOption(DATA) == null || parsed.hasMatchedOption(AccessOption.URL)
                || (command.name().equals("backup") && parsed.hasMatchedOption("--verify"))) {
            return;
        }
        String named = command.findOption(CLUSTER) == null || parsed.hasMatchedOption(DATA) ? null
                : environment.apply(ClusterOption.VARIABLE);
        Path file = parsed.matchedOptionValue(CLUSTER, named == null ? null : Path.of(named));
        DataDirectory directory = DataDirectory.of(parsed.matchedOptionValue(DATA,
                Path.of(Objects.requireNonNullElse(environment.apply(ClusterOption.DATA_VARIABLE), "data"))));
        String url = environment.apply(AccessOption.VARIABLE);
        if (url != null && Stream.of(DATA, CLUSTER).noneMatch(parsed::hasMatchedOption)) {
            requireClusterOf(AccessOption.parse(AccessOption.VARIABLE, url), file, directory);
        }
        Path folder = file == null ? null : file.toAbsolutePath().getParent();
        if (file == null) {
            requireOwnPorts(directory, KEEP_TO_THEIR_DIRECTORY.contains(command.name()));
        } else if (folder != null && DataDirectory.of(folder).isNamedBy(file)) {
            requireOwnPorts(DataDirectory.of(folder), false);
        }
    }

    private void requireClusterOf(ConnectionString url, @Nullable Path file, DataDirectory directory)
            throws InterruptedException {
        CommandSpec command = parsed.commandSpec();
        boolean takesUrl = command.findOption(AccessOption.URL) != null;
        boolean hasVariable = environment.apply(ClusterOption.DATA_VARIABLE) != null;
        if (file != null || Files.exists(directory.planFile())) {
            Path path = file == null ? directory.planFile() : file;
            String difference = UrlComparison.difference(url, ClusterFile.read(path),
                    parsed.matchedOptionValue("--token-file", null));
            if (difference != null) {
                throw refusal(url, (file != null ? ClusterOption.VARIABLE + " names " + file
                        : hasVariable ? ClusterOption.DATA_VARIABLE + " names " + directory.path()
                                : "there is a cluster in " + directory.path())
                        + ". " + difference);
            }
        } else if (!MAKE_A_CLUSTER.contains(command.name())) {
            if (hasVariable) {
                throw refusal(url,
                        ClusterOption.DATA_VARIABLE + " names " + directory.path() + ", which has no cluster");
            }
            boolean takesDefaultPorts = command.findOption(CLUSTER) != null;
            if (!takesUrl && !(takesDefaultPorts && ClusterFile.usual().sharesAHostWith(url))) {
                throw refusal(url, command.name() + " takes no connection string");
            }
        }
    }

    private CommandFailure refusal(ConnectionString url, String rival) {
        return new CommandFailure(ExitStatus.USAGE, AccessOption.VARIABLE + " names " + url + ", but " + rival
                + ". Nothing was done. Choose the cluster by " + String.join(" or ",
                        Stream.of(AccessOption.URL, CLUSTER, DATA)
                                .filter(option -> parsed.commandSpec().findOption(option) != null).toList())
                + ", or unset " + AccessOption.VARIABLE);
    }

    private void requireOwnPorts(DataDirectory directory, boolean isHarmless) {
        ClusterPlan plan = planIn(directory);
        String other = plan == null ? null : OtherCluster.atPortsOf(directory, plan);
        if (other != null && !isHarmless) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, other + ". Nothing was done. Name that directory by "
                    + DATA + ", or start this one at other ports: ./synod up --port-offset N " + DATA + " "
                    + directory.path());
        }
        if (other != null && parsed.commandSpec().name().equals("up") && hasAddressesInLog(directory)) {
            throw new CommandFailure(ExitStatus.REFUSED, other + ". The members of that cluster were changed, so its"
                    + " log has their addresses, and a copy would call them from any ports. Nothing was done. For a"
                    + " second cluster, restore a backup with --port-offset N");
        }
        if (other != null && Set.of("stop", "status").contains(parsed.commandSpec().name())) {
            parsed.commandSpec().commandLine().getErr().println("synod: " + other);
        }
    }

    /** Asks the processes at a directory's ports. Those of a cluster with another name give no view. */
    private static boolean hasAddressesInLog(DataDirectory directory) {
        return Roster.find(ClusterFile.read(directory.planFile()), directory.calls()).members().stream()
                .anyMatch(member -> !member.view().members().placed().isEmpty());
    }

    private static @Nullable ClusterPlan planIn(DataDirectory directory) {
        try {
            return directory.plan();
        } catch (ConfigurationException | CommandFailure _) {
            // A command that needs the file reports its mistake, and 'stop' must work without the file.
            return null;
        }
    }
}
