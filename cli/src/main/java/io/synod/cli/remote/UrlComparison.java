package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.protocol.LogId;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds out whether a connection string and a cluster file lead to the same cluster. */
public final class UrlComparison {

    private UrlComparison() {}

    /**
     * Returns a sentence on why the two do not count as the same cluster; null if they do. Nobody is asked if they have
     * an address in common, so that a cluster can be started and examined while it is down.
     *
     * @param tokenFile what the option {@code --token-file} names; null for nothing
     */
    public static @Nullable String difference(ConnectionString url, ClusterFile file, @Nullable Path tokenFile)
            throws InterruptedException {
        if (file.sharesAHostWith(url)) {
            return null;
        }
        // A load balancer or a proxy has an address of its own, and the file may name only some members.
        try (ClusterAccess connection = AccessOption.connect(url, url.token() == null ? tokenFile : null)) {
            LogId byUrl = LogExtent.at(connection.learner(null)).log();
            ServiceCalls calls = file.calls(tokenFile);
            LogId byFile = LogExtent.at(new JsonCalls(Roster.find(file, calls).requireReached().learner(null), calls))
                    .log();
            if (byUrl.equals(LogId.UNKNOWN) || byFile.equals(LogId.UNKNOWN)) {
                return "They have no address in common, and one of them has no log yet";
            }
            return byUrl.equals(byFile) ? null
                    : "They are different clusters, with the logs " + byUrl + " and " + byFile;
        } catch (CommandFailure | ConfigurationException e) {
            return "They have no address in common, and their logs cannot be compared (" + e.getMessage() + ")";
        }
    }
}
