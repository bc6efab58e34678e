package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which cluster a command talks to: one that was started here, or one that a file made elsewhere describes. */
public final class ClusterOption {

    /** The environment variable that stands for {@code --cluster}, unless an option selects a cluster. */
    public static final String VARIABLE = "SYNOD_CLUSTER";
    /** The environment variable that stands for {@code --data}. */
    public static final String DATA_VARIABLE = "SYNOD_DATA";

    private static final String FILE = "cluster.properties";
    private static final Pattern COMMAND =
            Pattern.compile("\\./synod (rejoin|recover|repair|status|trim|members|tail)\\b");

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Where the cluster keeps its files (default: SYNOD_DATA, or ./data).")
    @Nullable
    Path data;

    @Option(
            names = "--cluster",
            paramLabel = "FILE",
            description = "A file that names one or more members of a cluster started elsewhere (default: "
                    + VARIABLE + ").")
    @Nullable
    Path file;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file with the token for HTTP requests (default: SYNOD_TOKEN_FILE).")
    @Nullable
    Path tokenFile;

    /** Reads the file, or takes the usual cluster where nobody named one and none was started here. */
    public ClusterFile read() {
        Path given = file();
        Path directory = data;
        if (given != null && directory != null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--data and --cluster both select a cluster; give only one of them");
        }
        if (given != null) {
            return readRemote(given);
        }
        return directory != null
                ? ClusterFile.read(directory.resolve(FILE))
                : ClusterFile.readIfThere(defaultDirectory().resolve(FILE));
    }

    /**
     * Reads the file of a cluster that was started elsewhere.
     *
     * @throws CommandFailure if it names no member, since the defaults would lead to whatever runs on this host
     */
    public static ClusterFile readRemote(Path path) {
        ClusterFile read = ClusterFile.read(path);
        if (read.namedNodes().isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "the cluster file " + path + " names no member: set "
                    + PaxosProperties.REPLICAS + ", or the lists of acceptors, proposers and learners");
        }
        return read;
    }

    /**
     * Finds the present members, for a command that calls them over HTTP.
     *
     * @throws CommandFailure if nobody of the cluster answers
     */
    public Roster roster(ClusterFile cluster) {
        return Roster.find(cluster, calls(cluster)).requireReached();
    }

    /**
     * Reads the file for a command that sends datagrams, and puts the present members into a file that was made
     * elsewhere. Such a command needs neither HTTP nor a token, so without them it goes by the file.
     *
     * @param err is told if nobody answers over HTTP
     * @throws CommandFailure if the cluster has another name or key, so that no datagram would be answered
     */
    public ClusterFile readForDatagrams(PrintWriter err) {
        ClusterFile cluster = read();
        ServiceCalls calls = isRemote() ? callsIfPossible(cluster) : null;
        if (calls == null) {
            return cluster;
        }
        Roster roster = Roster.find(cluster, calls);
        String unheard = roster.isOfAnotherCluster() ? roster.whyUnreached() : roster.whyUnheard();
        if (unheard != null) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, unheard);
        }
        if (roster.whyUnreached() != null) {
            err.println(
                    "synod: " + roster.whyUnreached() + ". The command still tries to reach the cluster by datagrams");
        }
        return roster.file();
    }

    private @Nullable ServiceCalls callsIfPossible(ClusterFile cluster) {
        try {
            return calls(cluster);
        } catch (ConfigurationException _) {
            return null;
        }
    }

    /** Returns a text whose commands name a cluster file, where they were written for a cluster on this host. */
    public static String hint(String text, Path file) {
        return COMMAND.matcher(text).replaceAll(file.equals(file(null, false)) ? "synod $1"
                : "synod $1 --cluster " + Matcher.quoteReplacement(file.toString()));
    }

    /** The file that names a cluster started elsewhere; null for a cluster of this host. */
    public @Nullable Path file() {
        return file(file, data != null);
    }

    /**
     * Returns the file that {@code --cluster} names, or else the environment; null for a cluster of this host.
     *
     * @param hasData whether {@code --data} is given
     */
    public static @Nullable Path file(@Nullable Path option, boolean hasData) {
        String variable = environment(VARIABLE);
        return option != null || hasData || variable == null ? option : Path.of(variable);
    }

    /** The file of the token for HTTP; null if no option names one. */
    public @Nullable Path tokenFile() {
        return tokenFile;
    }

    /** Whether a file names the cluster, which was started elsewhere then. */
    public boolean isRemote() {
        return file() != null;
    }

    /** How the services of the cluster are called over HTTP. */
    public ServiceCalls calls(ClusterFile cluster) {
        return cluster.calls(tokenFile);
    }

    /** The data directory of a cluster that was started here. */
    public Path directory() {
        return data == null ? defaultDirectory() : data;
    }

    private static Path defaultDirectory() {
        return Path.of(Objects.requireNonNullElse(environment(DATA_VARIABLE), "data"));
    }

    /** Returns whether an option, a variable or a data directory names a cluster. */
    boolean isNamed() {
        return data != null || isRemote() || environment(DATA_VARIABLE) != null
                || Files.exists(defaultDirectory().resolve(FILE));
    }

    /** Returns the text of an environment variable; null if it is blank or not set. */
    public static @Nullable String environment(String variable) {
        String text = System.getenv(variable);
        return text == null || text.isBlank() ? null : text;
    }
}
