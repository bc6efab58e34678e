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
     * Connects to the cluster that a cluster file describes. {@code synod up} writes such a file, and you can also
     * write one by hand.
     *
     * @throws SynodException if the file does not describe a cluster. The message says why in one line
     */
    public static Synod connect(Path clusterFile) {
        return connect(() -> ClusterFile.read(clusterFile));
    }

    /**
     * Connects as {@link #connect(Path)} does, with properties that override the lines of the file, such as
     * {@code synod.token-file}. A relative path in a property is resolved against the directory of the file, like a
     * path in the file itself.
     *
     * @throws SynodException if the file and the properties together do not describe a cluster. The message says why in
     *     one line
     */
    public static Synod connect(Path clusterFile, Map<String, String> properties) {
        return connect(() -> ClusterFile.read(clusterFile, properties));
    }

    /**
     * Connects to the cluster that the properties describe. They have the same names as the lines of a cluster file,
     * such as {@code paxos.cluster.acceptors}.
     *
     * @throws SynodException if the properties do not describe a cluster. The message says why in one line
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

    /** Returns the log. The codec converts the application's values to bytes and back. */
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
     * Returns the linearizable read point. Every value that was in the log before this call, whichever process appended
     * it, comes before that position. The call writes no value to the log, and all callers that wait at the same time
     * share one request to the acceptors.
     *
     * @return a future of the position, which fails with a {@link SynodException} if too few acceptors answer.
     *     Callbacks of the future run on a thread of this library, and should not block that thread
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
     * Gives this process a copy of a replicated object. The copy is brought up to date in the background.
     *
     * @param name the object's name in the log, of 1 to 100 bytes. Objects with different names can share one log
     * @param type the object's interface, whose methods are marked {@link Command} or {@link Query}
     * @param object a new instance, which becomes this process's copy. No other code may use it from now on
     * @throws IllegalArgumentException if a method is neither a command nor a query, or if a parameter, a result or a
     *     field has a type that cannot be stored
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

    /** Returns counts of the outcomes of the values and commands that this process has submitted. */
    public synchronized Statistics statistics() {
        return new Statistics(sum(Appender::decided), sum(Appender::refused), sum(Appender::unknown),
                sum(Appender::bytesUnderWay));
    }

    /**
     * Returns one line for each open copy of a replicated object that answers no calls in this process, whether
     * temporarily or permanently. The line gives the reason.
     */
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

    /**
     * Returns one line for each problem that does not stop a copy from answering calls, such as snapshots that learners
     * refuse.
     */
    public synchronized List<String> copyWarnings() {
        return open.stream().flatMap(replicated -> replicated.warnings().stream()).toList();
    }

    private long sum(ToLongFunction<Appender> count) {
        return (values == null ? 0 : count.applyAsLong(values.appender()))
                + (commands == null ? 0 : count.applyAsLong(commands.appender()));
    }

    /**
     * Closes this connection and its replicated objects, and stops the embedded replica if there is one. Every value
     * that is still under way gets an outcome.
     */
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
