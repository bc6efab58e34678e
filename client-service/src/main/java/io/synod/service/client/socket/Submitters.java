package io.synod.service.client.socket;

import io.synod.node.reading.subscription.EndingWebSocket;
import io.synod.node.sharing.Pool;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.Submissions;
import io.synod.submission.concurrent.ByteBudget;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.web.socket.CloseStatus;

/**
 * Tracks the open WebSockets that submit values, and limits what they may have under way together. When the service
 * stops, each WebSocket gets its remaining outcomes, and is told to connect to another service. Thread-safe.
 */
public final class Submitters implements SmartLifecycle {

    /** The maximum number of open WebSockets. Each one takes up buffers and a thread. */
    static final int MAX = 1_024;

    /**
     * The bytes that all WebSockets may have under way. They also get at most half of the client's queue, so that the
     * queue refuses none of their values.
     */
    private static final int BYTES_MAX = 16 << 20;
    /** The maximum number of values that are submitted together. Values with keys go in smaller slices. */
    private static final int SLICE = 512;
    private static final int KEYED_SLICE = 64;
    /** The room that a value takes in addition to its bytes, for the objects that track it. */
    private static final int OVERHEAD_BYTES = 512;
    /**
     * The overhead of a value with a key. It is large, so that learners are asked about at most 4,096 keys at a time.
     */
    private static final int KEYED_OVERHEAD_BYTES = 8 << 10;
    private static final CloseStatus STOPS =
            CloseStatus.GOING_AWAY.withReason("this client-service stops; connect again, or to another");

    /** Takes values as {@link Submissions#submit(List, List, Submissions.Outcomes)} does. */
    @FunctionalInterface
    public interface Values {
        void submit(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes);
    }

    private final Submissions submissions;
    private final Values target;
    private final int slice;
    private final int overheadBytes;
    private final int bytesMax;
    private final Semaphore room;
    private final ByteBudget frames;
    private final long frameBytesMax;
    private final Set<Submitter> open = ConcurrentHashMap.newKeySet();
    private volatile boolean running;

    /**
     * @param target takes the values. It is {@code submissions}, unless a test gives the outcomes itself
     * @param queueValuesMax how many values the client's queue holds
     * @param queueBytesMax how many bytes the client's queue holds
     */
    public Submitters(Submissions submissions, Values target, int queueValuesMax, long queueBytesMax) {
        this.submissions = submissions;
        this.target = target;
        int values = Math.max(1, queueValuesMax / 2);
        slice = Math.min(SLICE, values);
        bytesMax = Math.clamp(queueBytesMax / 2, 1, BYTES_MAX);
        overheadBytes = Math.max(OVERHEAD_BYTES, Math.ceilDiv(bytesMax, values));
        room = new Semaphore(bytesMax, true);
        frames = new ByteBudget(queueBytesMax);
        frameBytesMax = queueBytesMax;
    }

    /** Tells the node's pools of what the WebSockets share. */
    public void setLimits(Sharing sharing) {
        sharing.pool(Resource.SUBMIT_SOCKETS).setLimit(MAX, open::size);
        sharing.pool(Resource.FRAME_BYTES).setLimit(frameBytesMax, frames::taken);
        sharing.pool(Resource.SUBMITTED_BYTES).setLimit(bytesMax, () -> bytesMax - room.availablePermits());
    }

    /** Returns the memory budget for frames that arrive in parts. A frame counts until its values are submitted. */
    ByteBudget frames() {
        return frames;
    }

    /** Returns where the values end that are to be submitted together with the one at {@code from}. */
    int endOfSlice(List<Bytes> values, int from, boolean keyed) {
        int most = Math.min(values.size(), from + (keyed ? Math.min(slice, KEYED_SLICE) : slice));
        int end = from + 1;
        for (long bytes = values.get(from).length(); end < most; end++) {
            bytes += values.get(end).length();
            if (bytes > bytesMax) {
                break;
            }
        }
        return end;
    }

    /** Returns the number of open WebSockets. */
    int count() {
        return open.size();
    }

    void enter(Submitter submitter) {
        open.add(submitter);
    }

    void leave(Submitter submitter) {
        open.remove(submitter);
    }

    /** Submits values as soon as there is room for them. */
    void submit(List<Bytes> values, @Nullable List<Bytes> keys, Submissions.Outcomes outcomes, Pool.Hold own)
            throws InterruptedException {
        long bytes = 0;
        for (Bytes value : values) {
            bytes += value.length();
        }
        int taken = takeRoom(values.size(), bytes, keys != null, own);
        target.submit(values, keys, new Settled(values.size(), taken, outcomes, own));
    }

    /** Submits an append as soon as there is room for it. The append takes the room of a value with a key. */
    void append(AtomicAppend append, @Nullable Bytes key, LogId log, Consumer<AppendOutcome> outcome, Pool.Hold own)
            throws InterruptedException {
        submissions.submit(append, key, log, bytes -> {
            int taken = takeRoom(1, bytes, true, own);
            return known -> {
                outcome.accept(known);
                own.give(taken);
                room.release(taken);
            };
        }, outcome);
    }

    /** Waits for room for values that have so many bytes in all, and returns how much room they have taken. */
    private int takeRoom(int values, long bytes, boolean keyed, Pool.Hold own) throws InterruptedException {
        long overhead = (long) values * (keyed ? Math.max(overheadBytes, KEYED_OVERHEAD_BYTES) : overheadBytes);
        int taken = (int) Math.min(bytes + overhead, bytesMax);
        // Every value gets an outcome by its deadline, so this wait ends.
        var _ = own.awaitRoom(taken, () -> true);
        room.acquire(taken);
        return taken;
    }

    /** Gives the room of values back when all of them have their outcome. One thread at a time tells it outcomes. */
    private final class Settled implements Submissions.Outcomes {
        private int left;
        private final int taken;
        private final Pool.Hold own;
        private final Submissions.Outcomes outcomes;

        Settled(int values, int taken, Submissions.Outcomes outcomes, Pool.Hold own) {
            this.own = own;
            this.left = values;
            this.taken = taken;
            this.outcomes = outcomes;
        }

        @Override
        public void accept(int first, int count, ValueOutcome outcome) {
            outcomes.accept(first, count, outcome);
            left -= count;
            if (left == 0) {
                own.give(taken);
                room.release(taken);
            }
        }
    }

    @Override
    public void start() {
        running = true;
    }

    /** Ends all WebSockets, and waits a short time for their remaining outcomes to be sent. */
    @Override
    public void stop() {
        running = false;
        List<Submitter> leaving = List.copyOf(open);
        leaving.forEach(submitter -> submitter.end(STOPS));
        EndingWebSocket.awaitAll(leaving);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** The last to start and the first to stop. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE;
    }
}
