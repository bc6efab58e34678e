package io.synod;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.property.ConfigurationException;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.CallbackWatch;
import io.synod.internal.append.Callbacks;
import io.synod.internal.append.Drain;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.LogAccess;
import io.synod.internal.read.OpenClaims;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.internal.remote.RemoteConnection;
import io.synod.internal.replicate.Copies;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.runtime.thread.Threads;
import io.synod.submission.concurrent.Workers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster. An application needs only one connection, and closes it at shutdown. Thread-safe.
 *
 * <pre>{@code
 * try (Synod synod = Synod.connect("synod://localhost:8500")) {
 *     Position position = synod.log(Codec.TEXT).append("hello").join();
 * }
 * }</pre>
 */
public final class Synod implements AutoCloseable {

    /** A session of this process, together with the objects that write and read the log through it. */
    private record OwnNode(Appender appender, LogAccess log, Copies copies) {}

    private final Attachment attachment;
    private final Learners learners;
    private final Update.Shared updates = new Update.Shared();
    private final OpenClaims claims = new OpenClaims();
    private final OpenReaders readers = new OpenReaders();
    private final TracedCalls traced = new TracedCalls();
    private final FailedAppends failed = new FailedAppends();
    private final Callbacks callbacks = new Callbacks();
    private final CallbackWatch callbackWatch = new CallbackWatch(callbacks);
    private final @Nullable Member member;

    /** The copies, each with the action that ends what was built on the copy. */
    private final Map<Replicated<?>, Runnable> open = new LinkedHashMap<>();
    private @Nullable OwnNode values;
    private @Nullable OwnNode commands;
    private @Nullable Drain drain;
    private boolean closed;

    /**
     * Creates a connection. This constructor is private, so that the public API mentions no internal type.
     * {@code synod-embedded} calls it through a method handle.
     */
    private Synod(Attachment attachment, @Nullable Member member) {
        this.member = member;
        this.attachment = attachment;
        this.learners = attachment.learners();
    }

    /**
     * Connects by a connection string, such as {@code synods://TOKEN@one,two,three:8502?ca=/etc/synod/ca.pem}. One
     * WebSocket to a learner or replica carries everything, so one address of a balancer is enough. The call does not
     * wait for the cluster: the connection is made, and made again, in the background. Calls fail with a
     * {@link DeniedException} if the token is refused.
     *
     * @param url {@code synod://[TOKEN@]host[:port],...}, or {@code synods://} for TLS. The default port is 8500, and
     *     {@code ?ca=FILE} names a PEM file with the authorities to trust in place of the JVM's. A path after the last
     *     host is the prefix below which a proxy serves the API
     * @throws SynodException if the string has another form, or its file cannot be used. No message shows the token
     */
    public static Synod connect(String url) {
        return connect(url, ConnectOptions.DEFAULT);
    }

    /**
     * Connects as {@link #connect(String)} does, with a supplier of tokens or another deadline.
     *
     * @throws SynodException also if both the string and the options give a token
     */
    public static Synod connect(String url, ConnectOptions options) {
        try {
            ConnectionString parsed =
                    ConnectionString.parse(Objects.requireNonNull(url, "the connection string is null"));
            if (parsed.token() != null && options.tokens != null) {
                throw new SynodException("the connection string has a token, and there is a supplier of tokens too");
            }
            return new Synod(Attachment.to(
                    new RemoteConnection(parsed, options.tokens, options.deadline, WebSocketHandshake.Dialer.TCP)),
                    null);
        } catch (IllegalArgumentException | ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Connects to the cluster that a cluster file describes. {@code synod up} writes such a file, and you can also
     * write the file by hand. The process then talks to every node by UDP, and its client key lets it write anything.
     *
     * @throws SynodException if the file does not describe a cluster. The message says why in one line
     */
    public static Synod connect(Path clusterFile) {
        return connect(() -> ClusterFile.read(clusterFile));
    }

    /**
     * Connects as {@link #connect(Path)} does, but lets the given properties override settings in the file, such as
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
     * Connects to the cluster that the properties describe. The properties have the same names as the lines of a
     * cluster file, such as {@code paxos.cluster.acceptors}.
     *
     * @throws SynodException if the properties do not describe a cluster. The message says why in one line
     */
    public static Synod connect(Map<String, String> properties) {
        return connect(() -> ClusterFile.of(properties));
    }

    private static Synod connect(Supplier<ClusterFile> cluster) {
        try {
            return new Synod(Attachment.to(cluster.get()), null);
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the log. The codec converts the application's values to bytes and back. */
    public <T> Log<T> log(Codec<T> codec) {
        OwnNode node = values();
        return new Log<>(node.appender(), node.log(), learners, updates, claims, readers, traced, failed, codec,
                false);
    }

    /** Traces the appends and consumers of all logs of this connection from now on, in place of a former tracing. */
    public void traceWith(Tracing tracing) {
        traced.set(Objects.requireNonNull(tracing));
    }

    private synchronized OwnNode values() {
        requireOpen();
        if (values == null) {
            values = start(true);
            drain = new Drain(values.appender());
        }
        return values;
    }

    private synchronized OwnNode commands() {
        requireOpen();
        if (commands == null) {
            commands = start(false);
        }
        return commands;
    }

    /**
     * Starts a client node.
     *
     * @param forApplication true for the node that appends the application's values, false for the node that submits
     *     commands. The application needs each value's full position, so the node for values may have to ask a learner
     *     for the value's index within its instance
     */
    private OwnNode start(boolean forApplication) {
        try {
            Attachment.Client client = attachment.clients().make(forApplication);
            Appender appender = new Appender(client.submitter(), learners::streamCalls, callbacks, forApplication);
            callbackWatch.start();
            return new OwnNode(appender, client.log(),
                    new Copies(appender, client.log(), learners, attachment.scratch()));
        } catch (ConfigurationException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw OpenReaders.closed();
        }
    }

    /**
     * Returns the current end of the log. The result is linearizable: if any process appended a value before this call,
     * that value lies before the returned position. The call writes no value to the log, and all callers that wait at
     * the same time share one request to the acceptors.
     *
     * @return a future of the position, which fails with a {@link SynodException} if too few acceptors answer.
     *     Callbacks of the future run on a thread of this library, and should not block that thread
     */
    public CompletableFuture<Position> position() {
        return commands().log().askShared().handleAsync((readIndex, failure) -> {
            if (failure != null) {
                throw SynodException.of(failure);
            }
            return Position.after(readIndex);
        }, callbacks);
    }

    /**
     * Gives this process a copy of a replicated object. The copy is brought up to date in the background.
     *
     * @param name the object's name in the log, of 1 to 100 bytes. Objects with different names can share one log
     * @param type the object's interface, whose methods are marked {@link Command} or {@link Query}
     * @param object a newly created object, which becomes this process's copy. No other code may use the object from
     *     now on
     * @throws IllegalArgumentException if a method is neither a command nor a query, or if a parameter, a result or a
     *     field has a type that cannot be stored
     */
    public <T> Replicated<T> replicate(String name, Class<T> type, T object) {
        return replicate(name, type, object, commands().appender()::callBack, () -> {});
    }

    /**
     * Replicates an object. This method is private, so that it is no part of the API. {@code Locks} calls it through a
     * method handle.
     *
     * @param completing completes the futures of the copy's commands
     * @param onClose runs when this connection is closed while the copy is open
     */
    private <T> Replicated<T> replicate(String name, Class<T> type, T object, Executor completing, Runnable onClose) {
        OwnNode node = commands();
        ObjectCopy<T> copy = Annotations.copyOf(type, object);
        Replicated<T> replicated = new Replicated<>(copy, node.copies().start(name, copy), completing);
        try {
            remember(replicated, onClose);
        } catch (RefusedException e) {
            // This connection was closed while the copy was being made, so nothing else would close the copy.
            node.copies().close(List.of(replicated.object()));
            throw e;
        }
        return replicated;
    }

    private synchronized void remember(Replicated<?> replicated, Runnable onClose) {
        requireOpen();
        // Forget closed copies, or their state would stay in memory for as long as this connection lives.
        open.keySet().removeIf(earlier -> earlier.object().isClosed());
        open.put(replicated, onClose);
    }

    /**
     * Returns the replica that runs inside this application, if {@code EmbeddedSynod} has started this connection. The
     * result is empty for a client of a cluster in other processes, and for a client of a {@code TestCluster}.
     */
    public Optional<Member> member() {
        return Optional.ofNullable(member);
    }

    /** Returns how many values and commands this process has submitted, grouped by outcome. */
    public synchronized Statistics statistics() {
        return new Statistics(sum(Appender::decided), sum(Appender::refused), sum(Appender::unknown),
                sum(Appender::bytesUnderWay));
    }

    /**
     * Reports which of this process's copies of replicated objects have stopped answering calls, temporarily or
     * permanently. The list has one line for each such copy, with the reason. Closed copies are left out.
     */
    public synchronized List<String> stoppedCopies() {
        return open.keySet().stream().flatMap(replicated -> Stream.ofNullable(replicated.object().whyFailed()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * Returns warnings about this process's copies of replicated objects, with one line for each problem. These
     * problems do not keep a copy from answering calls. For example, learners may refuse a copy's snapshots. The list
     * also reports a callback that has blocked for two seconds, since no other future completes meanwhile.
     */
    public synchronized List<String> copyWarnings() {
        return Stream.concat(open.keySet().stream().flatMap(replicated -> replicated.object().warnings().stream()),
                Stream.ofNullable(callbackWatch.warning())).toList();
    }

    private long sum(ToLongFunction<Appender> count) {
        return (values == null ? 0 : count.applyAsLong(values.appender()))
                + (commands == null ? 0 : count.applyAsLong(commands.appender()));
    }

    /**
     * Closes this connection and its replicated objects, and stops the embedded replica if there is one. Appends
     * under way get five seconds to end, as they do when the JVM shuts down. After that their futures fail. The future
     * of a command that still waits is completed, normally or with an exception. Open readers end, also while they
     * wait. Locks that are still held are no longer renewed, and run out. Readers, consumers, copies, locks and leases
     * may be closed before or after this connection.
     *
     * <p>Consumers that still run store their positions and are released. Their handlers get two seconds to return; the
     * lease of a handler that takes longer runs out instead.
     *
     * @throws SynodException once everything is closed, if an append has failed and the application has not seen that.
     *     A failure is seen if {@link Log#flush} has thrown for it, or if the application has awaited the append's
     *     future or a stage of it, or has given one of them a callback for failures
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
            closing = new ArrayList<>(List.of(claims, readers));
            if (drain != null) {
                closing.add(drain);
            }
            open.values().forEach(onClose -> closing.add(onClose::run));
            if (commands != null) {
                Copies copies = commands.copies();
                var objects = open.keySet().stream().map(Replicated::object).toList();
                closing.add(() -> copies.close(objects));
            }
            if (values != null) {
                closing.add(values.appender());
            }
            if (commands != null) {
                closing.add(commands.appender());
            }
        }
        boolean wasInterrupted = false;
        try {
            for (AutoCloseable one : closing) {
                one.close();
                wasInterrupted |= Thread.interrupted();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            callbacks.close();
            callbackWatch.close();
            attachment.end().run();
            attachment.learners().workers().endThreads();
            Workers.BRIEF.endThreads();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        failed.requireNoneUnseen();
    }
}
