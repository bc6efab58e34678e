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
 * A fresh cluster inside the test's process, whose members can be killed, halted and cut off. It opens no port, so any number
 * run side by side. Its members are real replicas with stores in a temporary directory, which closing deletes. They are
 * numbered from 0; a number that no member has is refused by {@link IllegalArgumentException}. Thread-safe.
 *
 * <p>{@link SynodTest} gives one to each test of JUnit, and {@link AutoConfigureSynod} to a test of Spring.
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

    /** Starts a cluster of 1 to 9 members. One of three goes on while one member is away. */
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

    /** The cluster's first client, as {@link #connect} makes one. */
    public Synod synod() {
        return synod;
    }

    /** Returns another client, as another process of the application has. It outlives any member, and closes with the cluster. */
    public Synod connect() {
        return closedWithCluster(replicas.connect());
    }

    /** As {@link #connect}, but the client is cut off whenever this member is, together with it. */
    public Synod connectBeside(int member) {
        return closedWithCluster(replicas.connectBeside(member));
    }

    private Synod closedWithCluster(Synod client) {
        clients.add(client);
        return client;
    }

    /** Ends a member without a goodbye to the others. It keeps its stores. A member that is down stays down. */
    public void kill(int member) {
        replicas.kill(member);
    }

    /** Starts a killed member on its stores. A member that runs is killed first. */
    public void restart(int member) {
        replicas.kill(member);
        replicas.start(member);
    }

    /** Halts a member, as a long pause of its collector would, until it is resumed or killed. */
    public void pause(int member) {
        replicas.setPaused(member, true);
    }

    /** Lets a halted member go on. It then finds what was sent to it meanwhile. */
    public void resume(int member) {
        replicas.setPaused(member, false);
    }

    /** Cuts members and the clients beside them off from all others, in place of any former partition. */
    public void partition(int... members) {
        replicas.partition(IntStream.of(members).boxed().collect(Collectors.toSet()));
    }

    /** Ends the partition. */
    public void heal() {
        partition();
    }

    /**
     * Waits until a member leads that is neither halted nor cut off, and returns it.
     *
     * @throws SynodException if none does within 30 seconds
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

    /** Closes all clients, ends all members, and deletes their stores. */
    @Override
    public synchronized void close() {
        clients.forEach(Synod::close);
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
