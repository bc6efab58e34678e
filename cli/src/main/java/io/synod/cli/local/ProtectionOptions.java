package io.synod.cli.local;

import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.HttpProtection;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that switch tokens and TLS on or off. An option that is left out keeps the directory's choice. */
public final class ProtectionOptions {

    @Option(names = "--tokens",
            description = "HTTP calls need a token. The tokens are generated in the data directory, where commands "
                    + "find them. This stays on until you give --tokens=false")
    private @Nullable Boolean tokens;

    @Option(names = "--tls",
            description = "HTTP is encrypted. A certificate and its authority are generated in the data directory, "
                    + "where commands find them. This stays on until you give --tls=false")
    private @Nullable Boolean tls;

    /**
     * Returns the protection for a cluster of which no process runs.
     *
     * @throws CommandFailure if commands would use a file of the user's in place of a newly generated file
     */
    public HttpProtection choose(DataDirectory directory) {
        HttpProtection before = directory.protection();
        HttpProtection chosen = applyTo(before);
        if (chosen.tokens() && !before.tokens()) {
            requireNoOther("--tokens", directory, HttpProtection.OPERATOR_TOKEN, ServiceCalls.TOKEN_FILE,
                    ClusterFile.TOKEN_FILE);
        }
        if (chosen.tls() && !before.tls()) {
            requireNoOther("--tls", directory, HttpProtection.AUTHORITY, ServiceCalls.CA_FILE, ClusterFile.CA_FILE);
        }
        return chosen;
    }

    /** Refuses a change while processes run, because they could not call the processes that are started now. */
    void requireSameAs(DataDirectory directory) {
        HttpProtection running = directory.protection();
        HttpProtection chosen = applyTo(running);
        if (!chosen.equals(running)) {
            throw new CommandFailure(ExitStatus.USAGE, (chosen.tokens() != running.tokens() ? "--tokens" : "--tls")
                    + " cannot change while the cluster under " + directory.path()
                    + " runs; leave the option out, or give it to ./synod up after ./synod stop");
        }
    }

    private HttpProtection applyTo(HttpProtection before) {
        return new HttpProtection(Objects.requireNonNullElse(tokens, before.tokens()),
                Objects.requireNonNullElse(tls, before.tls()));
    }

    private static void requireNoOther(String option, DataDirectory directory, String generated, String variable,
            String property) {
        Path named = directory.namedFile(variable, property);
        if (named != null && !named.equals(directory.path().resolve(generated))) {
            throw new CommandFailure(ExitStatus.USAGE, option + " generates its own files, but commands are told to"
                    + " use " + named + "; leave the option out, or remove " + variable + " from the environment and "
                    + property + " from " + directory.planFile());
        }
    }
}
