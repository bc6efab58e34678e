package io.synod.connection;

import io.synod.protocol.ProtocolLimits;
import io.synod.runtime.thread.Scheduler;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One conversation within a connection: a sequence of messages in each direction. An end may begin a message while the
 * other end has less than {@link #WINDOW_BYTES} to take, so a slow reader holds up only its own channel.
 *
 * <p>One thread at a time sends, and one takes. Any thread may close. No thread waits inside a monitor, since that
 * would pin a virtual thread on Java 21.
 */
public final class Channel {

    /** The code with which an end closes a channel that has done its work. */
    public static final int NORMAL = 1_000;

    /** The code with which all channels end when their connection does. */
    public static final int BROKEN = 1_006;

    static final int WINDOW_BYTES = 512 << 10;

    /** A message counts so many bytes more than its length, so that the window bounds empty messages too. */
    private static final int OVERHEAD_BYTES = 64;
    private static final int REASON_CHARS_MAX = 2_000;

    /** What a channel is for. */
    public enum Kind {
        CALL(1, Multiplexer.MESSAGE_BYTES_MAX),
        SESSION(2, ProtocolLimits.BATCH_BYTES_MAX);

        final byte code;

        /** The largest message that a learner takes. */
        final int requestBytesMax;

        Kind(int code, int requestBytesMax) {
            this.code = (byte) code;
            this.requestBytesMax = requestBytesMax;
        }
    }

    private final Multiplexer connection;
    private final long id;
    private final int messageBytesMax;
    private final AtomicLong credit = new AtomicLong(WINDOW_BYTES);
    private volatile @Nullable ChannelEndedException end;
    private volatile @Nullable Thread taker;
    private volatile @Nullable Thread sender;
    private volatile boolean isCorked;
    private volatile Runnable listener = () -> {};

    /** This object's monitor guards the remaining fields. */
    private final ArrayDeque<ByteBuffer> messages = new ArrayDeque<>(2);
    private ByteBuffer unfinished = ByteBuffer.allocate(0);
    private long heldBytes;
    private int takenBytes;

    Channel(Multiplexer connection, long id, int messageBytesMax) {
        this.connection = connection;
        this.id = id;
        this.messageBytesMax = messageBytesMax;
    }

    /** Sets code that runs after a message, room or the end has come. It runs on any thread, and must not wait. */
    public void listen(Runnable onNews) {
        listener = onNews;
    }

    public boolean isOpen() {
        return end == null;
    }

    /** Returns whether {@link #poll} would return a message, or throw. */
    public synchronized boolean hasNews() {
        return !messages.isEmpty() || end != null;
    }

    /** Returns whether the other end has room for a message. */
    public boolean hasRoom() {
        return credit.get() > 0;
    }

    /** Returns how many bytes the other end has not taken if they fill its window, and otherwise 0. */
    long stalledBytes() {
        long left = credit.get();
        return left > 0 ? 0 : WINDOW_BYTES - left;
    }

    /** Waits until the other end has room, or the channel has ended. Returns false if the time is over first. */
    public boolean awaitRoom(long nanos) throws InterruptedException {
        long begunNanos = System.nanoTime();
        sender = Thread.currentThread();
        for (long left = nanos; left > 0 && !hasRoom() && isOpen(); left = nanos - (System.nanoTime() - begunNanos)) {
            park(left);
        }
        sender = null;
        return hasRoom() || !isOpen();
    }

    /** Sends a message, which must not be changed afterwards. Waits while the other end, or the line, has no room. */
    public void send(ByteBuffer message) throws ChannelEndedException, InterruptedException {
        var unused = awaitRoom(Long.MAX_VALUE);
        credit.addAndGet(-(long) message.remaining() - OVERHEAD_BYTES);
        do {
            // The frames of other channels get between those of a large message.
            connection.awaitRoom();
            requireOpen();
            queuePart(message);
        } while (message.hasRemaining());
    }

    /** Sends a message without waiting. An application must ask {@link #hasRoom} first. */
    public void post(ByteBuffer message) {
        if (isOpen()) {
            credit.addAndGet(-(long) message.remaining() - OVERHEAD_BYTES);
            do {
                queuePart(message);
            } while (message.hasRemaining());
        }
    }

    /**
     * Lets this channel's frames wait until others are sent, so that a small answer travels in one piece. The sender
     * must call {@link Multiplexer#sendQueued} when it has sent all.
     */
    public void cork() {
        isCorked = true;
    }

    private void queuePart(ByteBuffer message) {
        connection.enqueuePart(id, message);
        if (!isCorked) {
            connection.flush();
        }
    }

    /** Posts a message, and sends it on the calling thread, because no other is under way. */
    public void postLone(ByteBuffer message) {
        begin(message);
        connection.flush(true);
    }

    /** Queues a message, without having it sent. */
    void begin(ByteBuffer message) {
        isCorked = true;
        post(message);
        isCorked = false;
    }

    private void requireOpen() throws ChannelEndedException {
        ChannelEndedException ended = end;
        if (ended != null) {
            throw ended;
        }
    }

    static void park(long nanos) throws InterruptedException {
        Scheduler.SYSTEM.park(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Waits for the next message, as {@link #poll} gives it. Returns null if none comes in time. */
    public @Nullable ByteBuffer take(long nanos) throws ChannelEndedException, InterruptedException {
        long begunNanos = System.nanoTime();
        taker = Thread.currentThread();
        try {
            for (long left = nanos; left > 0 && !hasNews(); left = nanos - (System.nanoTime() - begunNanos)) {
                park(left);
            }
        } finally {
            taker = null;
        }
        return poll();
    }

    /**
     * Returns the next message, which begins its own array; null if there is none yet.
     *
     * @throws ChannelEndedException after the last message
     */
    public @Nullable ByteBuffer poll() throws ChannelEndedException {
        ByteBuffer message;
        int freed = 0;
        synchronized (this) {
            message = messages.poll();
            if (message == null) {
                requireOpen();
                return null;
            }
            hold(-message.remaining() - OVERHEAD_BYTES);
            takenBytes += message.remaining() + OVERHEAD_BYTES;
            if (takenBytes >= WINDOW_BYTES / 4 && isOpen()) {
                freed = takenBytes;
                takenBytes = 0;
            }
        }
        if (freed > 0) {
            connection.queue(Multiplexer.CREDIT, id, ByteBuffer.allocate(Integer.BYTES).putInt(0, freed));
        }
        return message;
    }

    private void hold(long bytes) {
        heldBytes += bytes;
        connection.onHeld(bytes);
    }

    /** Ends the channel in both directions. The other end still gets the messages that were sent before. */
    public void close(int code, String reason) {
        boolean wasOpen = isOpen();
        closeWithNextFrames(code, reason);
        if (wasOpen) {
            connection.flush();
        }
    }

    /** Closes a channel for whose end nobody waits. The other end is told with the next frames or heartbeat. */
    public void closeLazily() {
        closeWithNextFrames(NORMAL, "");
    }

    private void closeWithNextFrames(int code, String reason) {
        if (onEnd(code, reason)) {
            Fields fields = new Fields();
            fields.room(Integer.BYTES).putInt(code);
            fields.putText(reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)));
            connection.enqueue(Multiplexer.CLOSE, id, fields.take());
        }
        synchronized (this) {
            messages.clear();
            hold(-heldBytes);
        }
    }

    /** Returns false if the channel had ended before. */
    boolean onEnd(int code, String reason) {
        synchronized (this) {
            if (end != null) {
                return false;
            }
            end = new ChannelEndedException(code, reason);
        }
        connection.forget(id);
        tell();
        return true;
    }

    void onCredit(int bytes) {
        if (credit.getAndAdd(bytes) <= 0) {
            tell();
        }
    }

    /** Takes a part of a message. After a last part, the caller must {@link #tell} the waiting threads. */
    void onPart(ByteBuffer part, boolean isLast) throws ProtocolException {
        synchronized (this) {
            if (end != null) {
                return;
            }
            int length = unfinished.position() + part.remaining();
            if (length > messageBytesMax) {
                throw new ProtocolException("a message has more than " + messageBytesMax + " bytes");
            }
            if (length > unfinished.capacity()) {
                unfinished = ByteBuffer.allocate(isLast ? length : Math.min(2 * length, messageBytesMax))
                        .put(unfinished.flip());
            }
            hold(part.remaining());
            unfinished.put(part);
            if (!isLast) {
                return;
            }
            hold(OVERHEAD_BYTES);
            messages.add(unfinished.flip());
            unfinished = ByteBuffer.allocate(0);
        }
    }

    void tell() {
        LockSupport.unpark(taker);
        LockSupport.unpark(sender);
        listener.run();
    }
}
