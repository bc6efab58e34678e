package io.synod.embedded;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.ConfigurationException;
import io.synod.cluster.PaxosProperties;
import io.synod.embedded.internal.ReplicaSettings;
import io.synod.embedded.internal.Replicas;
import io.synod.runtime.StoreUnusableException;
import io.synod.udp.UdpBindException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replica inside the application, and gives the same {@link Synod} that a cluster of services gives. Closing that
 * {@code Synod} stops the replica and ends its threads; its directory can then be opened again.
 *
 * <pre>{@code
 * try (Synod synod = EmbeddedSynod.open(Path.of("data"))) { ... }
 * try (Synod synod = EmbeddedSynod.member(1, "a:7500,b:7500,c:7500").directory(dir).keyFile(keys).start()) { ... }
 * }</pre>
 *
 * The replica logs through {@link System.Logger}, under {@code io.synod}. Any thread may call these methods.
 */
public final class EmbeddedSynod {

    private EmbeddedSynod() {}

    /**
     * Opens one durable node, which has no port. A directory that does not exist is made.
     *
     * @throws SynodException if the directory is in use, damaged, or that of a member of a larger cluster
     */
    public static Synod open(Path directory) {
        return single().directory(directory).start();
    }

    /** Starts one node that has no port and stores nothing, for tests. It keeps the newest 64 MB of the log. */
    public static Synod inMemory() {
        return single().inMemory().start();
    }

    /** Describes one node that has no port, for an application that sets properties of it. */
    public static Builder single() {
        return new Builder(0, null);
    }

    /**
     * Describes a member of a cluster. It takes datagrams at its own address, and answers HTTP 1,000 above that port. If its
     * directory is that of a single node, the other members are added to that node's log as soon as they all run.
     *
     * @param id the member's place in the list, from 0. A directory that was a single node's belongs to member 0
     * @param members the {@code host:port} of all members, with commas between them, the same at each
     */
    public static Builder member(int id, String members) {
        return new Builder(id, Objects.requireNonNull(members, "members"));
    }

    /** Describes a node. Nothing is checked or opened before {@link #start}. Not thread-safe. */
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

        /** Has the node keep its stores in a directory of its own, in the folders {@code acceptor} and {@code learner}. */
        public Builder directory(Path path) {
            directory = Objects.requireNonNull(path, "directory");
            return this;
        }

        /** Has the node store nothing. A member that restarts then votes only after {@code synod rejoin}. */
        public Builder inMemory() {
            inMemory = true;
            return this;
        }

        /** Names the file of the cluster's keys, which seal the datagrams. A member beyond the loopback needs it. */
        public Builder keyFile(Path file) {
            return property(PaxosProperties.KEY_FILE.name(), file.toString());
        }

        /** Names the file with a line of {@code NAME:ROLE:HASH} for each token that may call this member over HTTP. */
        public Builder tokensFile(Path file) {
            return property(PaxosProperties.TOKENS_FILE.name(), file.toString());
        }

        /** Names the file of the token that this member shows when it catches up from a service that asks for tokens. */
        public Builder tokenFile(Path file) {
            return property(PaxosProperties.HTTP_TOKEN_FILE.name(), file.toString());
        }

        /** Has this member answer and call over HTTPS, with the context's key and the authorities that it trusts. */
        public Builder tls(SSLContext context) {
            tls = Objects.requireNonNull(context, "tls");
            return this;
        }

        /** Sets any property that a replica-service has, such as {@code paxos.learner.retention.age}. */
        public Builder property(String name, String value) {
            properties.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, name));
            return this;
        }

        /**
         * Starts the node. It returns at once, also while other members are down; calls then wait for them until their deadline.
         * On a disk that is too full to open the stores, it logs that and waits until there is room or the thread is interrupted.
         *
         * @throws SynodException in one line that names the cause, if the node cannot start. Nothing stays open then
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
