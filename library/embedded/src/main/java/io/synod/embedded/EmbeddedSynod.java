package io.synod.embedded;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.http.RenewableTls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.embedded.internal.ReplicaSettings;
import io.synod.embedded.internal.Replicas;
import io.synod.node.part.UdpBindException;
import io.synod.storage.StoreUnusableException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replica inside the application. A replica is a full member of a cluster: it votes on the log and stores it.
 * The application uses the replica through a {@link Synod}, just as it would use a cluster of separate services.
 * Closing that {@code Synod} stops the replica and ends its threads. The replica's directory can then be opened again.
 * {@link Synod#member} shows the state of the replica.
 *
 * <pre>{@code
 * try (Synod synod = EmbeddedSynod.open(Path.of("data"))) { ... }
 * try (Synod synod = EmbeddedSynod.member(1, "a:7500,b:7500,c:7500").directory(dir).keyFile(keys).start()) { ... }
 * }</pre>
 *
 * <p>The replica writes diagnostic messages through {@link System.Logger}, under {@code io.synod}, on its own threads.
 * The replica stops while the application's logging blocks, so that logging needs a queue that drops lines when it is
 * full. Any thread may call the methods of this class.
 */
public final class EmbeddedSynod {

    private EmbeddedSynod() {}

    /**
     * Opens a single node that stores its log in a directory and listens on no port. The directory is created if it
     * does not exist.
     *
     * @throws SynodException if the directory is in use, is damaged, or belongs to a member of a larger cluster
     */
    public static Synod open(Path directory) {
        return single().directory(directory).start();
    }

    /**
     * Starts a single node for tests. The node listens on no port and writes nothing to disk. It keeps the newest 64 MB
     * of the log in memory.
     */
    public static Synod inMemory() {
        return single().inMemory().start();
    }

    /** Returns a builder for a single node that listens on no port. Use the builder to set properties of the node. */
    public static Builder single() {
        return new Builder(0, null);
    }

    /**
     * Returns a builder for a member of a cluster. The member receives datagrams at its own address in the list, and
     * serves HTTP at that port plus 1,000. A single node can grow into a cluster: start member 0 on the single node's
     * directory, and the cluster takes over that node's log. The other members then join as soon as they are all
     * running.
     *
     * @param id the member's index in the list, from 0. Only member 0 can use the directory of a former single node
     * @param members the {@code host:port} of all members, separated by commas. Every member must get the same list
     */
    public static Builder member(int id, String members) {
        return new Builder(id, Objects.requireNonNull(members, "members"));
    }

    /** Collects the settings of a node. Nothing is checked or opened before {@link #start}. Not thread-safe. */
    public static final class Builder {

        private final int id;
        private final @Nullable String members;
        private final Map<String, String> properties = new LinkedHashMap<>();
        private @Nullable Path directory;
        private boolean inMemory;
        private @Nullable SSLContext tls;

        private Builder(int id, @Nullable String members) {
            this.id = id;
            this.members = members;
        }

        /**
         * Sets the node's directory. The node keeps its stores in the subdirectories {@code acceptor} and
         * {@code learner}. Each node needs a directory of its own.
         */
        public Builder directory(Path path) {
            directory = Objects.requireNonNull(path, "directory");
            return this;
        }

        /**
         * Keeps the node's state in memory only. With this setting, a member that restarts forgets its earlier votes,
         * so it does not vote again until you run {@code synod rejoin}.
         */
        public Builder inMemory() {
            inMemory = true;
            return this;
        }

        /**
         * Sets the file with the cluster's keys, which encrypt and authenticate datagrams. The file is optional if the
         * member uses only the loopback interface, and required otherwise.
         */
        public Builder keyFile(Path file) {
            return property(PaxosProperties.KEY_FILE.name(), file.toString());
        }

        /**
         * Sets the file of accepted tokens, against which this member checks its HTTP callers. The file has one line
         * {@code NAME:ROLE:HASH} for each token.
         */
        public Builder tokensFile(Path file) {
            return property(PaxosProperties.TOKENS_FILE.name(), file.toString());
        }

        /**
         * Sets the file with this member's own token. The member sends that token when it fetches missing parts of the
         * log from a service that requires tokens.
         */
        public Builder tokenFile(Path file) {
            return property(PaxosProperties.HTTP_TOKEN_FILE.name(), file.toString());
        }

        /**
         * Makes this member use HTTPS, both as a server and as a client. The context supplies the member's key and the
         * certificate authorities that the member trusts. Beyond the loopback interface, a member that takes or sends
         * tokens, or whose port is open to all, starts only with TLS or {@code paxos.security.allow-plain-http=true}.
         */
        public Builder tls(SSLContext context) {
            tls = Objects.requireNonNull(context, "tls");
            return this;
        }

        /**
         * Does what {@link #tls} does, with certificates that can be renewed while the member runs. Connections that
         * are open stay open.
         *
         * @param newest is called at once, and then for each new connection, on any thread. It must be quick, and
         *     should return the same context until a certificate has changed
         */
        public Builder renewableTls(Supplier<SSLContext> newest) {
            return tls(new RenewableTls(Objects.requireNonNull(newest, "renewableTls")));
        }

        /**
         * Sets any property that a standalone replica (a replica-service) has, such as
         * {@code paxos.learner.retention.age}.
         */
        public Builder property(String name, String value) {
            properties.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, name));
            return this;
        }

        /**
         * Starts the node. The call does not wait for other members. Instead, calls on the returned {@code Synod} wait,
         * up to their deadline, until enough members are running. If the disk is too full to open the stores,
         * {@code start} logs the problem, and waits until there is room or the thread is interrupted. A member waits
         * in the same way while its own host name is not known, unless {@code paxos.transport.bind-address} is set.
         *
         * @throws SynodException if the node cannot start. The message names the cause in one line, and nothing is left
         *     open
         */
        public Synod start() {
            if (inMemory == (directory != null)) {
                throw new SynodException("an embedded node needs either directory(...) or inMemory(), and has "
                        + (inMemory ? "both" : "neither"));
            }
            try {
                return Replicas.start(new ReplicaSettings(id, members, directory, properties), tls);
            } catch (ConfigurationException | StoreUnusableException | UdpBindException | UncheckedIOException e) {
                throw new SynodException(
                        (members == null ? "the node" : "member " + id) + " cannot start: " + e.getMessage(), e);
            }
        }
    }
}
