package io.synod.node.connection;

import io.synod.connection.Channel;
import io.synod.connection.HeartbeatMessages;
import io.synod.connection.Multiplexer;
import io.synod.logging.Logger;
import io.synod.node.access.Caller;
import io.synod.node.access.TokenWatch;
import io.synod.node.reading.subscription.EndingWebSocket;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The learner's end of one connection. It serves the channels, and bounds what they take. Thread-safe. */
public final class ApplicationConnection implements Multiplexer.End, EndingWebSocket {

    private static final Logger log = Logger.of(ApplicationConnection.class);
    static final int MALFORMED = 1_002;
    /** The library has two sessions, and the thread of an ended session's channel may linger for a moment. */
    private static final int SESSIONS_MAX = 16;

    /** Two sessions with a value of the largest size each, and the uploads of some snapshots, stay below this bound. */
    private static final long BUFFERED_BYTES_MAX = 48 << 20;

    private record Closing(int code, String reason) {}

    private final Connections all;
    private final Connections.Handshake handshake;
    private final ConnectionToken token;
    private final SubscriberSocket socket;
    private final CallQueue calls;
    private final Multiplexer channels = new Multiplexer(this);
    private final Semaphore sessions = new Semaphore(SESSIONS_MAX);
    private final AtomicReference<@Nullable Closing> closing = new AtomicReference<>();
    private final CountDownLatch gone = new CountDownLatch(1);
    /** The thread that is sending. This object's monitor guards it, since that thread goes on to other work. */
    private @Nullable Thread sender;
    private final SicknessNotice notice = new SicknessNotice();
    private volatile long heardNanos = System.nanoTime();

    ApplicationConnection(Connections all, Connections.Handshake handshake, SubscriberSocket socket) {
        this.all = all;
        this.handshake = handshake;
        this.token = new ConnectionToken(handshake);
        this.socket = socket;
        this.calls = new CallQueue(all.threads(), all::askReadIndex, this::answer, this::fail);
    }

    /** Returns the caller to watch, who stays valid through renewals; null where no tokens are in force. */
    public @Nullable Caller caller() {
        return token.caller();
    }

    /** Takes a binary message of the WebSocket. One thread at a time calls this method, which does not wait. */
    public void receive(ByteBuffer message) {
        heardNanos = System.nanoTime();
        try {
            if (channels.isOpen()) {
                channels.receive(message);
                calls.beginAdded(head -> all.calls().isLinearizable(head.method(), head.path()), heardNanos);
            }
            if (channels.bufferedBytes() > BUFFERED_BYTES_MAX) {
                end(MALFORMED, "the application sends beyond its windows, or takes no answers");
            }
        } catch (ProtocolException e) {
            end(MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    /** Ends the connection soon. The call does not wait. */
    public void end(SubscriptionEnd.Kind why) {
        end(why.code(), why.end().reason());
    }

    /** Ends the connection soon, because its token has ended. The call does not wait. */
    public void endWithToken() {
        end(TokenWatch.CLOSE_CODE, TokenWatch.REASON);
    }

    /** Interrupts a send that still waits although its socket is closed. */
    public synchronized void interrupt() {
        if (sender != null) {
            sender.interrupt();
        }
    }

    private synchronized void setSender(@Nullable Thread thread) {
        sender = thread;
    }

    private void end(int code, String reason) {
        closing.compareAndSet(null, new Closing(code, reason));
        channels.end(reason);
    }

    /** Sends until the connection ends, and then closes the WebSocket. */
    void write() {
        try {
            channels.write(this::send);
        } catch (IOException | IllegalStateException | InterruptedException e) {
            log.debug("The application at {} is gone: {}", handshake, e.toString());
        } finally {
            end(SubscriptionEnd.Kind.FAILED);
            calls.expireAll();
            close(Objects.requireNonNull(closing.get()));
            gone.countDown();
        }
    }

    private void send(ByteBuffer message) throws IOException {
        setSender(Thread.currentThread());
        try {
            socket.sendBinary(message);
        } finally {
            setSender(null);
        }
    }

    private void close(Closing how) {
        try {
            socket.close(how.code, how.reason);
        } catch (IOException | IllegalStateException e) {
            log.debug("The application at {} is gone: {}", handshake, e.toString());
        }
    }

    @Override
    public boolean awaitEnd(long nanos) throws InterruptedException {
        return gone.await(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public ByteBuffer heartbeat() {
        if (System.nanoTime() - heardNanos > all.silenceNanosMax()) {
            end(SubscriptionEnd.Kind.SILENT);
        }
        calls.expire(System.nanoTime());
        return HeartbeatMessages.write(all.heartbeat(notice));
    }

    @Override
    public void onHeartbeat(ByteBuffer payload) {
        // Every message counts as a sign of life.
    }

    @Override
    public void onOpened(Channel channel, Channel.Kind kind) {
        if (!(kind == Channel.Kind.CALL ? calls.add(channel) : takeSession(channel))) {
            channel.close(SubscriptionEnd.Kind.OVERLOADED.code(), "this connection has too many channels");
        }
    }

    private boolean takeSession(Channel channel) {
        if (!sessions.tryAcquire()) {
            return false;
        }
        all.sessionOf(channel, caller()).start(why -> {
            sessions.release();
            close(channel, why);
        });
        return true;
    }

    @SuppressWarnings("ThreadPriorityCheck") // the yield only affects how many answers share a message
    private void answer(CallQueue.ReadyCall call) {
        Channel channel = call.channel();
        try {
            ChannelExchange exchange = ChannelExchange.read(channels, call, handshake, token);
            if (!token.isValid()) {
                // The guard would count each call until the token's watch has noticed as a wrong try.
                all.calls().refuse(exchange, TokenWatch.problem());
            } else if (!exchange.isCarried()) {
                all.calls().refuse(exchange, exchange.notCarried());
            } else if (channel.isOpen()) {
                all.calls().serve(exchange);
            }
            exchange.finish();
            if (calls.hasSeveralRunning()) {
                // The other calls are mostly as short as this one, and their answers can share a message with it.
                Thread.yield();
            }
            channels.sendQueued();
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            close(channel, e);
        }
    }

    private void close(Channel channel, Throwable why) {
        if (why instanceof IOException || why instanceof InterruptedException) {
            channel.close(why instanceof ProtocolException ? MALFORMED : SubscriptionEnd.Kind.FAILED.code(),
                    StreamCalls.why((Exception) why));
        } else {
            fail(why);
        }
    }

    /** A channel's place may be lost, so the application gets a new connection. */
    private void fail(Throwable why) {
        log.error("The connection of the application at {} ends because of an internal error", handshake, why);
        end(SubscriptionEnd.Kind.FAILED);
    }
}
