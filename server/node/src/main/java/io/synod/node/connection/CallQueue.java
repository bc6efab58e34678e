package io.synod.node.connection;

import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.learner.output.ReadIndex;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one connection, a bounded number at a time. A linearizable call gets its thread only when its read
 * index is there. So any number of reads share a question to the acceptors, and none holds up other calls meanwhile.
 * Thread-safe.
 */
final class CallQueue {

    private static final int RUNNING_MAX = 32;
    private static final int OPEN_MAX = RUNNING_MAX + 4_096;
    /** A read without an index after this time goes on as any other call, whose handler knows how to refuse it. */
    private static final long INDEX_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * A call that can be answered.
     *
     * @param head null if it has not come with the channel's opening
     */
    record ReadyCall(Channel channel, @Nullable CallHead head, @Nullable ReadIndex readIndex) {}

    /** A read index that a call waits for, and since when. */
    private record Asked(CompletableFuture<ReadIndex> index, long sinceNanos) {}

    private final Executor threads;
    private final Supplier<CompletableFuture<ReadIndex>> readIndexes;
    private final Consumer<ReadyCall> server;
    private final Consumer<Throwable> onFailure;
    private final Semaphore places = new Semaphore(OPEN_MAX);
    /** The calls of the message that is being received. Only the receiving thread uses the list. */
    private final List<Channel> arrived = new ArrayList<>();
    private final Map<Channel, Asked> asked = new ConcurrentHashMap<>();
    /** This object's monitor guards these three fields. */
    private final ArrayDeque<ReadyCall> waiting = new ArrayDeque<>();
    private int running;
    private boolean isStarting;

    /**
     * @param server answers a call, and throws nothing
     * @param onFailure is told if no thread can be started, and must end the connection
     */
    CallQueue(Executor threads, Supplier<CompletableFuture<ReadIndex>> readIndexes, Consumer<ReadyCall> server,
            Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.threads = threads;
        this.readIndexes = readIndexes;
        this.server = server;
    }

    /** Takes a channel that has just been opened; returns false if there are too many. */
    boolean add(Channel channel) {
        return places.tryAcquire() && arrived.add(channel);
    }

    /** Begins the calls that were added. Their requests have mostly come in the same message. */
    void beginAdded(Predicate<CallHead> isLinearizable, long nowNanos) {
        for (Channel channel : arrived) {
            CallHead head = headOf(channel);
            if (head != null && isLinearizable.test(head)) {
                CompletableFuture<ReadIndex> index = readIndexes.get();
                asked.put(channel, new Asked(index, nowNanos));
                var unused = index.whenComplete((reached, failure) -> {
                    asked.remove(channel);
                    run(new ReadyCall(channel, head, reached));
                });
            } else {
                run(new ReadyCall(channel, head, null));
            }
        }
        arrived.clear();
    }

    private static @Nullable CallHead headOf(Channel channel) {
        try {
            ByteBuffer message = channel.poll();
            return message == null ? null : CallHead.read(message);
        } catch (IOException e) {
            channel.close(ApplicationConnection.MALFORMED, StreamCalls.why(e));
            return null;
        }
    }

    /** Stops waiting for the read indexes that are late. */
    void expire(long nowNanos) {
        for (Asked one : asked.values()) {
            if (nowNanos - one.sinceNanos > INDEX_NANOS_MAX) {
                one.index.cancel(false);
            }
        }
    }

    /** Stops waiting for all read indexes, since the connection has ended. */
    void expireAll() {
        asked.values().forEach(one -> one.index.cancel(false));
    }

    synchronized boolean hasSeveralRunning() {
        return running > 1;
    }

    private void run(ReadyCall call) {
        synchronized (this) {
            waiting.add(call);
        }
        startThread();
    }

    /** Each thread starts the next, so the node's loop starts only one for all the reads of a read index. */
    private void startThread() {
        ReadyCall first;
        synchronized (this) {
            if (isStarting || running == RUNNING_MAX || waiting.isEmpty()) {
                return;
            }
            isStarting = true;
            running++;
            first = waiting.remove();
        }
        try {
            threads.execute(() -> work(first));
        } catch (RuntimeException | OutOfMemoryError e) {
            onFailure.accept(e);
        }
    }

    private void work(ReadyCall first) {
        synchronized (this) {
            isStarting = false;
        }
        startThread();
        for (ReadyCall next = first; next != null; next = next()) {
            server.accept(next);
            places.release();
        }
    }

    private synchronized @Nullable ReadyCall next() {
        running -= waiting.isEmpty() ? 1 : 0;
        return waiting.poll();
    }
}
