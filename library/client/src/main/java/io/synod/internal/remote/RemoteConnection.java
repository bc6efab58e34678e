package io.synod.internal.remote;

import io.synod.client.output.RefusalReason;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.ConfigurationException;
import io.synod.connection.LearnerHeartbeat;
import io.synod.connection.Multiplexer;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.Threads;
import io.synod.udp.address.PeerAddress;
import java.net.ConnectException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The lasting connection of an application. Its thread keeps one {@link LearnerSocket} to some learner, and reads that
 * socket. When the socket ends, the thread connects again. Thread-safe.
 */
public final class RemoteConnection implements AutoCloseable {

    static final String CLOSED = "this Synod was closed";

    private static final System.Logger LOG = System.getLogger(RemoteConnection.class.getName());
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ConnectionString url;
    private final ServiceCalls security;
    private final @Nullable SuppliedTokens tokens;
    private final long deadlineNanos;
    private final WebSocketHandshake.Dialer dialer;
    private final SecureRandom random = new SecureRandom();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofPlatform().name("synod-connection").daemon()
            .inheritInheritableThreadLocals(false).unstarted(this::run);

    /** The monitor of this field guards it. */
    private final ConnectionHealth<PeerAddress> hosts;

    /** Advances when a socket has begun or an attempt has failed. Unlike a latch, it wakes each waiter by itself. */
    private final Phaser changes = new Phaser(1);
    private volatile @Nullable LearnerSocket socket;
    private volatile LogId log = LogId.UNKNOWN;
    private volatile boolean awaitsToken;
    private volatile boolean closed;

    private volatile boolean hasWarned;
    private volatile long warnedNanos;
    private volatile long askedNanos;

    /**
     * Starts to connect in the background.
     *
     * @param tokens gives the tokens; null for the token of the URL
     * @param deadline how long a value or a call is tried
     * @throws ConfigurationException if the file of authorities cannot be used
     */
    public RemoteConnection(ConnectionString url, @Nullable Supplier<String> tokens, Duration deadline,
            WebSocketHandshake.Dialer dialer) {
        this.url = url;
        this.security = url.security();
        this.tokens = tokens == null ? null : new SuppliedTokens(tokens, this::warnOfRenewal);
        this.deadlineNanos = deadline.toNanos();
        this.dialer = dialer;
        this.hosts = new ConnectionHealth<>(url.hosts(), tokens != null);
        thread.start();
    }

    private <R> R ask(Function<ConnectionHealth<PeerAddress>, R> question) {
        synchronized (hosts) {
            return question.apply(hosts);
        }
    }

    private void tellTokens(Consumer<SuppliedTokens> news) {
        if (tokens != null) {
            news.accept(tokens);
        }
    }

    private void run() {
        try {
            while (!closed) {
                LearnerFault why = attempt().fault();
                tellTokens(supplied -> supplied.onFailed(why));
                long pauseNanos = ask(choice -> choice.onFailed(why, System.nanoTime()));
                tell();
                if (ask(ConnectionHealth::hasTriedAll)) {
                    warnIfDue(obstacle());
                }
                // Applications that have lost the same learner must not all come back at the same moment.
                TimeUnit.NANOSECONDS.sleep(pauseNanos / 2 + random.nextLong(pauseNanos / 2 + 1));
            }
        } catch (InterruptedException e) {
            closed = true;
            tell();
        } finally {
            tellTokens(SuppliedTokens::close);
        }
    }

    private LearnerException attempt() throws InterruptedException {
        PeerAddress host = ask(ConnectionHealth::host);
        try {
            WebSocketHandshake.Request request = new WebSocketHandshake.Request(url.prefix() + Multiplexer.PATH,
                    List.of(Multiplexer.PROTOCOL), authorization(), ask(ConnectionHealth::handshakeMillis));
            return new LearnerSocket(WebSocketHandshake.open(dialer, security, host, request), host, random,
                    this::onHeartbeat)
                    .read();
        } catch (LearnerException e) {
            return HandshakeFailures.explain(host, e);
        } catch (RuntimeException | Error e) {
            // Nothing else would ever connect again.
            return LearnerException.broken(host + ": " + e);
        } finally {
            if (socket != null) {
                socket = null;
                synchronized (hosts) {
                    hosts.onDisconnected(System.nanoTime());
                }
            }
        }
    }

    private @Nullable String authorization() throws LearnerException, InterruptedException {
        if (tokens == null) {
            return url.token() == null ? null : "Bearer " + url.token();
        }
        askedNanos = System.nanoTime();
        awaitsToken = true;
        try {
            return tokens.authorization();
        } finally {
            awaitsToken = false;
        }
    }

    private void warnOfRenewal(String why) {
        if (!closed) {
            LOG.log(System.Logger.Level.WARNING, "Goes on with its present token, since " + why);
        }
    }

    private void onHeartbeat(LearnerSocket from) {
        LearnerHeartbeat learner = from.learner();
        boolean isFirst = socket == null;
        boolean leaves = ask(choice -> {
            if (isFirst) {
                choice.onConnected(System.nanoTime());
                tellTokens(SuppliedTokens::onConnected);
            }
            from.allowSilence(choice.silenceNanos(System.nanoTime()));
            return choice.leaves(learner, System.nanoTime());
        });
        if (leaves || closed) {
            from.leave(learner.trouble());
            return;
        }
        // A learner with trouble may have been left out of a recovery.
        if (learner.trouble().isEmpty()) {
            onLog(learner.log());
        }
        if (isFirst) {
            socket = from;
            tell();
            if (hasWarned) {
                hasWarned = false;
                LOG.log(System.Logger.Level.INFO, "Connected to " + url + " again");
            }
        }
        tellTokens(supplied -> supplied.onHeartbeat(from));
    }

    private void tell() {
        synchronized (changes) {
            changes.arrive();
        }
        listeners.forEach(Runnable::run);
    }

    /** Readers wait without end, so only the log shows why nothing comes. */
    private void warnIfDue(String obstacle) {
        if (!closed && (!hasWarned || System.nanoTime() - warnedNanos > WARNING_NANOS)) {
            hasWarned = true;
            warnedNanos = System.nanoTime();
            LOG.log(System.Logger.Level.WARNING, "Keeps trying, since " + obstacle);
        }
    }

    /** Has code run whenever a socket has begun or an attempt has failed. The code must not wait. */
    void listen(Runnable onChange) {
        listeners.add(onChange);
    }

    /** Returns the present socket; null if there is none. */
    @Nullable
    LearnerSocket socket() {
        LearnerSocket present = socket;
        return present != null && present.isOpen() ? present : null;
    }

    /**
     * Waits for a socket until a time of {@link System#nanoTime}.
     *
     * @throws Failure if the token is refused, or the connection was closed
     */
    LearnerSocket awaitSocket(long endNanos) throws ConnectException, InterruptedException {
        while (true) {
            int phase = changes.getPhase();
            LearnerSocket present = socket();
            if (closed) {
                throw new Failure.Refused(RefusalReason.NOT_RUNNING, CLOSED);
            }
            if (present != null) {
                return present;
            }
            if (isDenied()) {
                throw new Failure.Denied(obstacle());
            }
            try {
                changes.awaitAdvanceInterruptibly(phase, endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (awaitsToken && System.nanoTime() - askedNanos > deadlineNanos) {
                    warnIfDue(obstacle());
                }
                throw new ConnectException(obstacle());
            }
        }
    }

    /**
     * Waits until a learner has accepted the connection, for a caller that gives up once every host has failed.
     *
     * @throws Failure.Denied if the token is refused
     */
    public void awaitFirstSocket() throws ConnectException, InterruptedException {
        while (true) {
            int phase = changes.getPhase();
            boolean isOver = closed || ask(ConnectionHealth::isUnreachable);
            if (ask(ConnectionHealth::wasConnected)) {
                return;
            }
            if (isRefused()) {
                throw new Failure.Denied(ask(ConnectionHealth::obstacle));
            }
            if (isOver) {
                throw new ConnectException(ask(ConnectionHealth::obstacle));
            }
            changes.awaitAdvanceInterruptibly(phase);
        }
    }

    /** Returns whether callers should give up. They wait out an outage of the provider as one of the cluster. */
    boolean isDenied() {
        return isRefused() && (tokens == null || !tokens.isOutage());
    }

    private boolean isRefused() {
        return ask(choice -> choice.isDenied(System.nanoTime()));
    }

    /** Says why calls may get no answer now. */
    public String obstacle() {
        LearnerSocket present = socket();
        if (present == null) {
            return "there is no connection: "
                    + (awaitsToken ? "the supplier of tokens has not returned" : ask(ConnectionHealth::obstacle));
        }
        String trouble = present.learner().trouble();
        return "the cluster has not decided in time" + (trouble.isEmpty() ? "" : ", and the learner says: " + trouble);
    }

    /** Leaves a learner that does not serve, if there may be another. */
    void tryAnother(LearnerSocket from, String why) {
        if (ask(choice -> choice.hasOthers(from.learner()))) {
            from.leave(why);
        }
    }

    /** Says that a socket's learner takes no more readers. */
    void onNoPlace(LearnerSocket at, String refusal) {
        warnIfDue("a reader has no place: " + refusal);
        if (ask(choice -> choice.leavesFull(System.nanoTime()))) {
            tryAnother(at, refusal);
        }
    }

    /** Says that this application has too many readers that do not read, which no other learner would change. */
    void onTooManyReaders(String refusal) {
        warnIfDue("a reader is refused: " + refusal);
    }

    /**
     * Says that a socket's learner lacks a part of the log. Returns whether the caller should ask at the next socket.
     */
    boolean onLack(LearnerSocket at, String request, String what) {
        if (at.isOpen() && ask(choice -> choice.onLack(request, at.learner(), System.nanoTime()))) {
            at.leave(what);
        }
        return !at.isOpen();
    }

    /** Returns the log that a learner has named last; unknown before the first. */
    LogId log() {
        return log;
    }

    void onLog(LogId named) {
        if (named.isKnown()) {
            log = named;
        }
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    RandomGenerator secrets() {
        return random;
    }

    URI uri(String path) {
        return URI.create(security.scheme() + "://" + ask(ConnectionHealth::host) + path);
    }

    @Override
    public void close() {
        closed = true;
        LearnerSocket last = socket;
        try {
            if (last != null) {
                last.close(CLOSED);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
        tell();
        Threads.awaitEnd(thread);
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
