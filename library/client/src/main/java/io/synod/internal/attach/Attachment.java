package io.synod.internal.attach;

import io.synod.client.ClientSettings;
import io.synod.cluster.BufferSizes;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.internal.append.NodeSubmitter;
import io.synod.internal.append.Submitter;
import io.synod.internal.read.LogAccess;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.local.LocalLog;
import io.synod.internal.remote.ConnectedLearner;
import io.synod.internal.remote.PooledEndpoint;
import io.synod.internal.remote.RemoteConnection;
import io.synod.internal.remote.RemoteLogAccess;
import io.synod.internal.remote.RemoteSubmitter;
import io.synod.role.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * How the library reaches a cluster.
 *
 * @param clients makes what writes the log, and follows it
 * @param learners whom the library reads from
 * @param scratch the directory for the temporary files of large snapshots
 * @param end lets go of what the attachment owns, once the library's nodes are closed
 */
public record Attachment(Clients clients, Learners learners, Path scratch, Runnable end) {

    /** A submitter that does not run yet, and the access to the log that goes with it. */
    public record Client(Submitter submitter, LogAccess log) {}

    /** Makes the clients of a process, each of which has a session of its own. */
    @FunctionalInterface
    public interface Clients {

        /**
         * @param locates whether each outcome must have the value's index, which may cost a question to a learner
         * @throws ConfigurationException if the settings do not fit the cluster
         */
        Client make(boolean locates);
    }

    /**
     * Returns an attachment whose clients are nodes in this process.
     *
     * @param settings gives the settings of a client; it may throw {@link ConfigurationException}
     * @param nodes makes the node of a client, which does not run yet; it may throw the same
     */
    public static Attachment ofNodes(Supplier<ClientSettings> settings, Function<Role, ClientNode> nodes,
            Learners learners, Path scratch, Runnable end) {
        return new Attachment(new Nodes(settings, nodes, learners), learners, scratch, end);
    }

    private record Nodes(Supplier<ClientSettings> settings, Function<Role, ClientNode> nodes, Learners learners)
            implements Clients {

        @Override
        public Client make(boolean locates) {
            NodeSubmitter own = new NodeSubmitter(nodes, settings.get().withLocates(locates));
            learners.follow(own.node().node()::memberships);
            return new Client(own, new LogAccess.OfNode(LocalLog.of(own.client(), own.node(), learners), learners));
        }
    }

    /** Returns the attachment that does everything through one connection, and closes it at the end. */
    public static Attachment to(RemoteConnection connection) {
        ConnectedLearner learner = new ConnectedLearner(connection);
        Learners learners = new Learners(List.of(learner));
        RemoteLogAccess log = new RemoteLogAccess(learner, learners);
        return new Attachment(locates -> new Client(new RemoteSubmitter(connection), log), learners,
                temporaryDirectory(), () -> {
                    connection.close();
                    log.close();
                });
    }

    /** Returns the JVM's directory for temporary files. */
    public static Path temporaryDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /**
     * Returns the attachment to a cluster in other processes.
     *
     * @throws ConfigurationException if the file of the token or of the certificates cannot be used
     */
    public static Attachment to(ClusterFile cluster) {
        ServiceCalls calls = cluster.calls(null);
        KeyCheck keys = new KeyCheck(cluster, calls,
                text -> System.getLogger(KeyCheck.class.getName()).log(System.Logger.Level.WARNING, text));
        PooledEndpoint.Pool lines = new PooledEndpoint.Pool(calls);
        return ofNodes(() -> {
            Duration deadline = cluster.time("paxos.client.deadline");
            ClientSettings settings = cluster.clientSettings();
            settings = settings.withLearner(BufferSizes.ofThisHeap().fit(settings.learner()));
            return deadline == null ? settings : settings.withDeadlineNanos(deadline.toNanos());
        }, role -> {
            ClientNode node = ClientNode.of(cluster, role);
            node.addOutputs(keys::onOutput);
            return node;
        }, Learners.of(cluster, calls, lines::to), temporaryDirectory(), () -> {
            keys.close();
            lines.close();
            calls.closeClient();
        });
    }
}
