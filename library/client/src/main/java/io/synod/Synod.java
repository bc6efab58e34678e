package io.synod;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.ConfigurationException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster. An application has one, and closes it at the end. Thread-safe.
 *
 * <pre>{@code
 * try (Synod synod = Synod.connect(Path.of("cluster.properties"))) {
 *     Position position = synod.log(Codec.TEXT).append("hello").join();
 * }
 * }</pre>
 */
public final class Synod implements AutoCloseable {

    private final ClusterFile cluster;
    private final Learners learners;
    private final Callbacks callbacks = new Callbacks();
    private final List<AutoCloseable> open = new ArrayList<>();
    private @Nullable Appender values;
    private @Nullable Appender commands;
    private boolean closed;

    private Synod(ClusterFile cluster) {
        this.cluster = cluster;
        this.learners = Learners.of(cluster);
    }

    /**
     * Connects to the cluster that a file describes: the one that {@code synod up} writes, or one made by hand.
     *
     * @throws SynodException if the file does not describe a cluster, in one line that says why
     */
    public static Synod connect(Path clusterFile) {
        return connect(() -> ClusterFile.read(clusterFile));
    }

    /**
     * Connects to the cluster that properties describe, as the lines of a cluster file: {@code paxos.cluster.acceptors} and the like.
     *
     * @throws SynodException if they do not describe a cluster, in one line that says why
     */
    public static Synod connect(Map<String, String> properties) {
        return connect(() -> ClusterFile.of(properties));
    }

    private static Synod connect(Supplier<ClusterFile> cluster) {
        try {
            return new Synod(cluster.get());
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The log, with values of the application's type. */
    public <T> Log<T> log(Codec<T> codec) {
        return new Log<>(values(), learners, codec);
    }

    private synchronized Appender values() {
        requireOpen();
        Appender started = values;
        if (started == null) {
            started = start(true);
            values = started;
        }
        return started;
    }

    private synchronized Appender commands() {
        requireOpen();
        Appender started = commands;
        if (started == null) {
            started = start(false);
            commands = started;
        }
        return started;
    }

    private Appender start(boolean forApplication) {
        try {
            return Appender.start(cluster, learners, callbacks, forApplication);
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new RefusedException(RefusedException.Reason.CLOSED, "this Synod was closed");
        }
    }

    /**
     * The linearizable read point: whatever was in the log before the call, anywhere, stands before this position. It takes one question to
     * the acceptors for all who ask at a time, and leaves no value in the log.
     *
     * @return the position, or a {@link SynodException} if too few acceptors answer. What follows on it runs on a thread of this library and
     *     should not wait there
     */
    public CompletableFuture<Position> position() {
        return commands().positions().ask().whenCompleteAsync((_, _) -> {}, callbacks);
    }

    /**
     * Takes part in a replicated object: this process gets a copy of it, which is brought up to date in the background.
     *
     * @param name names the object in the log, 1 to 100 bytes; several may share a log
     * @param type its interface, whose methods are marked {@link Command} or {@link Query}
     * @param object this process's copy, new, and used by nobody else from now on
     * @throws IllegalArgumentException if a method is neither, or something has a type that cannot be stored
     */
    public <T> Replicated<T> replicate(String name, Class<T> type, T object) {
        Replicated<T> replicated = new Replicated<>(name, type, object, commands(), learners);
        synchronized (this) {
            open.add(replicated);
        }
        return replicated;
    }

    /** What became of the values and commands that were submitted by this process. */
    public synchronized Statistics statistics() {
        Statistics sum = Statistics.NONE;
        if (values != null) {
            sum = sum.plus(values.statistics());
        }
        return commands == null ? sum : sum.plus(commands.statistics());
    }

    /** Lets go of everything that was made here. Values under way get an outcome. */
    @Override
    public void close() {
        List<AutoCloseable> closing;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            closing = new ArrayList<>(open);
            if (values != null) {
                closing.add(values);
            }
            if (commands != null) {
                closing.add(commands);
            }
        }
        for (AutoCloseable one : closing) {
            try {
                one.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
        callbacks.close();
    }
}
