package io.synod;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.ConfigurationException;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.Callbacks;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.internal.replicate.ObjectCopy;
import io.synod.internal.replicate.ReplicatedObject;
import io.synod.runtime.Threads;
import io.synod.submission.ConditionalAppends;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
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

    /** A client node of this process, with what writes and what reads through it. */
    private record OwnNode(Appender appender, LocalLog log, ConditionalAppends appends) {}

    private final Attachment attachment;
    private final Learners learners;
    private final Callbacks callbacks = new Callbacks();
    private final List<Replicated<?>> open = new ArrayList<>();
    private @Nullable OwnNode values;
    private @Nullable OwnNode commands;
    private boolean closed;

    /** The embedded library calls this constructor through a method handle, so that no internal type stands in the API. */
    private Synod(Attachment attachment) {
        this.attachment = attachment;
        this.learners = attachment.learners();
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
     * As {@link #connect(Path)}, with properties that win over the lines of the file, such as {@code synod.token-file}. A relative
     * path in them is seen from the file, as in its own lines.
     *
     * @throws SynodException if the two do not describe a cluster, in one line that says why
     */
    public static Synod connect(Path clusterFile, Map<String, String> properties) {
        return connect(() -> ClusterFile.read(clusterFile, properties));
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
            return new Synod(Attachment.to(cluster.get()));
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The log, with values of the application's type. */
    public <T> Log<T> log(Codec<T> codec) {
        OwnNode node = values();
        return new Log<>(node.appender(), node.appends(), node.log().readPoints(), learners, codec);
    }

    private synchronized OwnNode values() {
        requireOpen();
        OwnNode started = values;
        if (started == null) {
            started = start(true);
            values = started;
        }
        return started;
    }

    private synchronized OwnNode commands() {
        requireOpen();
        OwnNode started = commands;
        if (started == null) {
            started = start(false);
            commands = started;
        }
        return started;
    }

    /** @param forApplication whether the application gets the outcomes. It needs the index of a value then, for which a learner may be asked */
    private OwnNode start(boolean forApplication) {
        try {
            Appender appender = Appender.start(attachment.nodes(),
                    attachment.settings().get().withLocates(forApplication), callbacks, forApplication);
            learners.follow(appender.node().node()::memberships);
            return new OwnNode(appender, LocalLog.of(appender.client(), appender.node(), learners),
                    appender.appends(learners::streamCalls));
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        } catch (Failure e) {
            throw SynodException.of(e);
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
        return commands().log().readPoints().askShared().handleAsync((point, failure) -> {
            if (failure != null) {
                throw SynodException.of(failure);
            }
            return Position.after(point);
        }, callbacks);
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
        OwnNode node = commands();
        ObjectCopy<T> copy = Annotations.copyOf(type, object);
        Replicated<T> replicated = new Replicated<>(copy,
                new ReplicatedObject<>(name, copy, node.appender(), node.log(), learners), node.appender()::callBack);
        synchronized (this) {
            open.add(replicated);
        }
        return replicated;
    }

    /** What became of the values and commands that were submitted by this process. */
    public synchronized Statistics statistics() {
        return new Statistics(sum(Appender::decided), sum(Appender::refused), sum(Appender::unknown),
                sum(Appender::bytesUnderWay));
    }

    /** Returns one line for each copy of a replicated object that answers no call here, for now or for good, and is not closed. The line says why. */
    public synchronized List<String> stoppedCopies() {
        List<String> lines = new ArrayList<>();
        for (Replicated<?> replicated : open) {
            String why = replicated.whyFailed();
            if (why != null) {
                lines.add(why);
            }
        }
        return lines;
    }

    /** Returns one line for each problem with which a copy goes on answering, such as snapshots that learners refuse. */
    public synchronized List<String> copyWarnings() {
        return open.stream().flatMap(replicated -> replicated.warnings().stream()).toList();
    }

    private long sum(ToLongFunction<Appender> count) {
        return (values == null ? 0 : count.applyAsLong(values.appender()))
                + (commands == null ? 0 : count.applyAsLong(commands.appender()));
    }

    /** Lets go of everything that was made here, and stops an embedded replica. Values under way get an outcome. */
    @Override
    public void close() {
        Threads.despiteInterrupt(this::stop);
    }

    private void stop() {
        List<AutoCloseable> closing;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            closing = new ArrayList<>(open);
            if (values != null) {
                closing.add(values.appender());
            }
            if (commands != null) {
                closing.add(commands.appender());
            }
        }
        try {
            for (AutoCloseable one : closing) {
                one.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            callbacks.close();
            attachment.end().run();
        }
    }
}
