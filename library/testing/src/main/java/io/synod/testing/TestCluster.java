package io.synod.testing;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.embedded.internal.InProcessReplicas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fresh cluster inside the test's process. The test can kill, pause and cut off the cluster's members. The cluster
 * opens no port, so any number of clusters can run side by side. Its members are real embedded members, which exchange
 * their datagrams and HTTP calls in memory. Their stores are in a temporary directory, which {@link #close} deletes.
 * Members are numbered from 0, and a method throws {@link IllegalArgumentException} for a number that is out of range.
 * Thread-safe.
 *
 * <p>Like an application with an embedded member, each client reads from one member, and stores its snapshots only at
 * that member. While that member is down, paused or cut off from the client, the client uses the next member.
 *
 * <p>{@link SynodTest} gives such a cluster to each JUnit test, and {@link AutoConfigureSynod} gives one to a Spring
 * test.
 */
public final class TestCluster implements AutoCloseable {

    private static final int MEMBERS_MAX = 9;
    private static final Duration ELECTION_MAX = Duration.ofSeconds(30);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path directory;
    private final InProcessReplicas replicas;
    private final List<Synod> clients = new CopyOnWriteArrayList<>();
    private final Synod synod;

    private TestCluster(int members, Path directory, Map<String, String> properties) {
        this.directory = directory;
        this.replicas = new InProcessReplicas(members, directory, properties);
        this.synod = connect();
    }

    /** Starts a cluster of 1 to 9 members. A cluster of three members keeps working while one of them is down. */
    public static TestCluster start(int members) {
        return start(members, Map.of());
    }

    /**
     * Starts a cluster whose members and clients have further properties, such as {@code paxos.client.deadline}.
     *
     * @throws SynodException if a property is wrong, or a member cannot start
     */
    public static TestCluster start(int members, Map<String, String> properties) {
        if (members < 1 || members > MEMBERS_MAX) {
            throw new IllegalArgumentException("members is " + members + "; must be 1 to " + MEMBERS_MAX);
        }
        Path directory = null;
        TestCluster cluster = null;
        try {
            directory = Files.createTempDirectory("synod-test");
            cluster = new TestCluster(members, directory, properties);
            IntStream.range(0, members).forEach(cluster::restart);
            return cluster;
        } catch (IOException | RuntimeException e) {
            if (cluster != null) {
                cluster.close();
            } else if (directory != null) {
                delete(directory);
            }
            throw new SynodException("the test's cluster cannot start: " + e.getMessage(), e);
        }
    }

    /** Returns the client that was created with the cluster. It behaves like any client from {@link #connect}. */
    public Synod synod() {
        return synod;
    }

    /**
     * Returns a new client, which plays the part of another process of the application. These clients use the members
     * in turn. A client does not depend on any one member, and is closed when the cluster is closed.
     */
    public Synod connect() {
        return closedWithCluster(replicas.connect());
    }

    /**
     * Returns a new client as {@link #connect} does, but ties the client to a member. The client uses that member
     * whenever the member runs. In a network partition, the client is always on the same side as that member.
     */
    public Synod connectBeside(int member) {
        return closedWithCluster(replicas.connectBeside(member));
    }

    private Synod closedWithCluster(Synod client) {
        clients.add(client);
        return client;
    }

    /**
     * Stops a member abruptly, without notifying the other members. The member keeps its stores. The call does nothing
     * if the member is already down.
     */
    public void kill(int member) {
        replicas.kill(member);
    }

    /** Starts a killed member again with its stores. If the member is running, it is killed first. */
    public void restart(int member) {
        replicas.kill(member);
        replicas.start(member);
    }

    /** Pauses a member, as a long garbage collection would, until the member is resumed or killed. */
    public void pause(int member) {
        replicas.setPaused(member, true);
    }

    /** Resumes a paused member. The member then receives the messages that were sent to it during the pause. */
    public void resume(int member) {
        replicas.setPaused(member, false);
    }

    /**
     * Partitions the network. One side has the given members and the clients that {@link #connectBeside} has tied to
     * them. The other side has all other members and clients. This partition replaces any earlier partition.
     */
    public void partition(int... members) {
        replicas.partition(IntStream.of(members).boxed().collect(Collectors.toSet()));
    }

    /** Ends the partition. */
    public void heal() {
        partition();
    }

    /**
     * Waits until the cluster has a leader that is neither paused nor cut off, and returns that member's number.
     *
     * @throws SynodException if there is no such leader within 30 seconds
     */
    public int leader() {
        long deadline = System.nanoTime() + ELECTION_MAX.toNanos();
        int leader = replicas.leader();
        while (leader < 0) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new SynodException("no member leads; a majority must run, and be neither halted nor cut off");
            }
            LockSupport.parkNanos(LOOK_NANOS);
            leader = replicas.leader();
        }
        return leader;
    }

    /** Closes all clients, stops all members, and deletes their stores. */
    @Override
    public synchronized void close() {
        for (Synod client : clients) {
            try {
                client.close();
            } catch (SynodException ignored) {
                // The client is closed, and the log that lacks its failed appends is deleted next.
            }
        }
        replicas.close();
        if (Files.exists(directory)) {
            delete(directory);
        }
    }

    private static void delete(Path tree) {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the stores in " + tree + " cannot be deleted", e);
        }
    }
}
