package io.synod.connection;

import io.synod.protocol.ProtocolLimits;
import io.synod.runtime.thread.PeriodicTask;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection, which carries {@link Channel}s side by side in the binary messages of a WebSocket. Each
 * message has whole frames:
 *
 * <pre>
 *   type (1) | channel (8) | length (4) | payload
 * </pre>
 *
 * <p>Only the application opens channels. One thread passes the received messages to {@link #receive}, which never
 * waits. Another thread runs {@link #write}, and puts all frames that have gathered into one message. A thread that
 * may wait can do that in its place, which saves waking it. Thread-safe.
 */
public final class Multiplexer {

    /** The path and the subprotocol of the WebSocket. */
    public static final String PATH = "/ws/connect";
    public static final String PROTOCOL = "synod.connection.v1";

    /** An application that can do without the connection offers this as a second subprotocol. */
    public static final String OPTIONAL = "synod.optional";

    /** A POST to this path gives the connection the token of that call. */
    public static final String RENEWAL_PATH = "/peer/token";
    /** The largest message of the WebSocket, in bytes. */
    public static final int MESSAGE_BYTES_MAX = 64 << 10;

    /** Each end sends a heartbeat at this interval, which also keeps proxies from closing an idle connection. */
    public static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

    static final byte HEARTBEAT = 1;
    static final byte OPEN = 2;
    static final byte PART = 3;
    static final byte LAST = 4;
    static final byte CREDIT = 5;
    static final byte CLOSE = 6;

    private static final int HEADER_BYTES = 1 + Long.BYTES + Integer.BYTES;
    static final int PART_BYTES_MAX = MESSAGE_BYTES_MAX - HEADER_BYTES;

    /** Senders wait while so many bytes are queued, so that a small message never waits behind much. */
    private static final int QUEUED_BYTES_MAX = 2 * MESSAGE_BYTES_MAX;

    /** A queued frame counts so many bytes more than its payload. */
    private static final int FRAME_OVERHEAD_BYTES = 128;

    /** A frame of a subscription may have an append of the largest size, with a header for each value. */
    private static final int ANSWER_BYTES_MAX = 4 * ProtocolLimits.VALUE_BYTES_MAX;

    /** What differs between the two ends. No method may wait. */
    public interface End {

        /** Returns the payload of this end's next heartbeat. */
        ByteBuffer heartbeat();

        void onHeartbeat(ByteBuffer payload) throws ProtocolException;

        /** Takes a channel that the other end has opened. */
        void onOpened(Channel channel, Channel.Kind kind) throws ProtocolException;
    }

    /** Sends one binary message of the WebSocket. The buffer is used again after the call. */
    @FunctionalInterface
    public interface Sink {
        void send(ByteBuffer message) throws IOException;
    }

    private record Frame(byte type, long channel, ByteBuffer payload) {}

    private final End own;
    private final Map<Long, Channel> channels = new ConcurrentHashMap<>();
    /** The channels with news in the message that is being received. Only the receiving thread uses the list. */
    private final List<Channel> untold = new ArrayList<>();
    private final Queue<Frame> frames = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> awaitingRoom = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong heldBytes = new AtomicLong();
    private final AtomicLong opened = new AtomicLong();
    private final AtomicReference<@Nullable String> ended = new AtomicReference<>();
    private volatile @Nullable Thread writer;
    private volatile boolean isBeatDue = true;
    private volatile @Nullable Channel lastOpened;
    /** Is set once the first heartbeat is sent. */
    private volatile @Nullable Sink sink;
    /** Whoever holds this lock takes frames from the queue, and uses the next field. */
    private final ReentrantLock sending = new ReentrantLock();
    private final ByteBuffer outgoing = ByteBuffer.allocate(MESSAGE_BYTES_MAX);

    public Multiplexer(End own) {
        this.own = own;
    }

    /** Opens a channel with its first message. The channel has ended already if the connection has. */
    public Channel open(Channel.Kind kind, ByteBuffer first) {
        long id = opened.incrementAndGet();
        Channel channel = add(id, ANSWER_BYTES_MAX);
        enqueue(OPEN, id, ByteBuffer.wrap(new byte[] {kind.code}));
        channel.begin(first);
        Channel before = lastOpened;
        lastOpened = channel;
        flush(kind == Channel.Kind.CALL && (before == null || !before.isOpen()));
        return channel;
    }

    private Channel add(long id, int messageBytesMax) {
        Channel channel = new Channel(this, id, messageBytesMax);
        channels.put(id, channel);
        String why = ended.get();
        if (why != null) {
            channel.onEnd(Channel.BROKEN, why);
        }
        return channel;
    }

    /**
     * Takes a binary message of the WebSocket, and copies what it keeps.
     *
     * @throws ProtocolException if the message is malformed; the caller must end the connection
     */
    public void receive(ByteBuffer message) throws ProtocolException {
        try {
            takeFrames(message);
        } finally {
            // A caller that was woken by the head of its answer would only wait again, for the body.
            untold.forEach(Channel::tell);
            untold.clear();
        }
    }

    private void takeFrames(ByteBuffer message) throws ProtocolException {
        while (message.hasRemaining()) {
            onFrame(Fields.read(message, "a frame", in -> {
                byte type = in.get();
                long id = in.getLong();
                int length = in.getInt();
                Frame frame = new Frame(type, id, in.slice(in.position(), length));
                in.position(in.position() + length);
                return frame;
            }));
        }
    }

    private void onFrame(Frame frame) throws ProtocolException {
        Channel channel = channels.get(frame.channel);
        if (frame.type == HEARTBEAT) {
            own.onHeartbeat(frame.payload);
        } else if (frame.type == OPEN && channel == null) {
            Channel.Kind kind = kindOf(Fields.read(frame.payload, "the opening of a channel", ByteBuffer::get));
            own.onOpened(add(frame.channel, kind.requestBytesMax), kind);
        } else if (frame.type < PART || frame.type > CLOSE) {
            throw new ProtocolException("a frame of type " + frame.type + " is not expected");
        } else if (channel != null) {
            // Frames of a channel that this end has closed may still be on their way, and are dropped.
            switch (frame.type) {
                case CREDIT -> channel.onCredit(Fields.read(frame.payload, "a credit", ByteBuffer::getInt));
                case CLOSE -> channel.onEnd(Fields.read(frame.payload, "a close code", ByteBuffer::getInt),
                        Fields.read(frame.payload, "a reason", Fields::text));
                default -> {
                    channel.onPart(frame.payload, frame.type == LAST);
                    if (frame.type == LAST && (untold.isEmpty() || !untold.getLast().equals(channel))) {
                        untold.add(channel);
                    }
                }
            }
        }
    }

    private static Channel.Kind kindOf(byte code) throws ProtocolException {
        for (Channel.Kind kind : Channel.Kind.values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new ProtocolException("there is no channel of kind " + code);
    }

    /** Sends frames and heartbeats until the connection has ended, and then the frames that were queued before. */
    public void write(Sink to) throws IOException, InterruptedException {
        writer = Thread.currentThread();
        // A virtual thread's wait with a limit would wake the JDK's timer thread for every message.
        try (PeriodicTask beats = new PeriodicTask("synod-heartbeat")) {
            beats.start(() -> {
                isBeatDue = true;
                flush();
            }, Duration.ofNanos(HEARTBEAT_NANOS), Duration.ofNanos(HEARTBEAT_NANOS));
            sendUntilEnded(to);
        }
    }

    private void sendUntilEnded(Sink to) throws IOException, InterruptedException {
        while (isOpen() || !frames.isEmpty() || sending.isLocked()) {
            sending.lockInterruptibly();
            try {
                if (isBeatDue) {
                    isBeatDue = false;
                    put(new Frame(HEARTBEAT, 0, own.heartbeat()), outgoing);
                }
                sendMessage(to);
                sink = to;
            } finally {
                sending.unlock();
            }
            if (frames.isEmpty() && isOpen() && !isBeatDue) {
                Channel.park(Long.MAX_VALUE);
            }
        }
    }

    /**
     * Sends a message of queued frames on the calling thread, unless another thread is sending, and leaves the rest to
     * the writer. The call waits while the other end does not read. A failure ends the connection.
     */
    public void sendQueued() {
        Sink open = sink;
        if (open != null && isOpen()) {
            if (frames.isEmpty() || !sending.tryLock()) {
                // Whoever is sending looks at the queue afterwards.
                return;
            }
            try {
                sendMessage(open);
            } catch (IOException | IllegalStateException e) {
                end(e.toString());
            } finally {
                sending.unlock();
            }
        }
        if (!frames.isEmpty()) {
            flush();
        }
    }

    private void sendMessage(Sink to) throws IOException {
        for (Frame next = frames.peek(); next != null
                && HEADER_BYTES + next.payload.remaining() <= outgoing.remaining(); next = frames.peek()) {
            queuedBytes.addAndGet(-(long) next.payload.remaining() - FRAME_OVERHEAD_BYTES);
            put(frames.remove(), outgoing);
        }
        if (outgoing.position() > 0) {
            wakeSenders();
            try {
                to.send(outgoing.flip());
            } finally {
                outgoing.clear();
            }
        }
    }

    private static void put(Frame frame, ByteBuffer message) {
        message.put(frame.type).putLong(frame.channel).putInt(frame.payload.remaining()).put(frame.payload);
    }

    private boolean hasRoom() {
        return queuedBytes.get() < QUEUED_BYTES_MAX || !isOpen();
    }

    private void wakeSenders() {
        while (hasRoom() && !awaitingRoom.isEmpty()) {
            LockSupport.unpark(awaitingRoom.poll());
        }
    }

    void awaitRoom() throws InterruptedException {
        while (!hasRoom()) {
            awaitingRoom.add(Thread.currentThread());
            if (!hasRoom()) {
                Channel.park(Long.MAX_VALUE);
            }
        }
    }

    /** Queues as much of a message as fits into one frame, and moves the message's position past it. */
    void enqueuePart(long channel, ByteBuffer message) {
        ByteBuffer part = message.slice(message.position(), Math.min(PART_BYTES_MAX, message.remaining()));
        message.position(message.position() + part.remaining());
        enqueue(message.hasRemaining() ? PART : LAST, channel, part);
    }

    void queue(byte type, long channel, ByteBuffer payload) {
        enqueue(type, channel, payload);
        flush();
    }

    /**
     * Has the queued frames sent, by the calling thread if they are a lone request. That finds room in the socket. An
     * interrupt during the send ends the connection, which few others use then.
     */
    void flush(boolean isLone) {
        if (isLone && !Thread.currentThread().isInterrupted()) {
            sendQueued();
        } else {
            flush();
        }
    }

    /** Has the writer send the queued frames. */
    void flush() {
        LockSupport.unpark(writer);
    }

    /** Queues a frame that may wait for later ones, unless senders would then wait for room. */
    void enqueue(byte type, long channel, ByteBuffer payload) {
        if (isOpen()) {
            queuedBytes.addAndGet((long) payload.remaining() + FRAME_OVERHEAD_BYTES);
            frames.add(new Frame(type, channel, payload));
            if (!hasRoom()) {
                flush();
            }
        }
    }

    void forget(long channel) {
        channels.remove(channel);
    }

    void onHeld(long bytes) {
        heldBytes.addAndGet(bytes);
    }

    /** Returns how many bytes wait to be taken or sent. An end that ignores its windows makes this number grow. */
    public long bufferedBytes() {
        return heldBytes.get() + queuedBytes.get();
    }

    /** Returns how many bytes lie at the other end in the channels whose windows are full. */
    public long stalledBytes() {
        return channels.values().stream().mapToLong(Channel::stalledBytes).sum();
    }

    public boolean isOpen() {
        return ended.get() == null;
    }

    /** Ends the connection and all its channels. Only the first call counts. */
    public void end(String why) {
        if (ended.compareAndSet(null, why)) {
            channels.values().forEach(channel -> channel.onEnd(Channel.BROKEN, why));
            wakeSenders();
            LockSupport.unpark(writer);
        }
    }
}
