package io.synod.service.client.socket;

import io.synod.boot.http.Handshakes;
import io.synod.boot.http.SocketTokens;
import io.synod.boot.submit.AppendRequest;
import io.synod.node.access.Rights;
import io.synod.node.access.TokenWatch;
import io.synod.node.api.IdempotencyKeyHeader;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.EndingWebSocket;
import io.synod.node.sharing.Pool;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Share;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

/**
 * One WebSocket that submits values. The thread that reads the socket submits the values. That thread waits while too
 * many outcomes have not been sent, so that TCP slows the client down. A virtual thread sends the outcomes, and puts
 * outcomes that arrive close together into one frame.
 */
final class Submitter implements EndingWebSocket {

    private static final Logger LOG = LoggerFactory.getLogger(Submitter.class);

    /** Values whose outcome was not sent. */
    private static final int WINDOW = 16_384;
    /** Outcomes that come sooner after a frame wait for others: one value at a time is not held up. */
    private static final long GATHER_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long SILENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final CloseStatus SILENT = new CloseStatus(4_408, "silent for 2 minutes");
    /** Wakes the thread that sends. */
    private static final OutcomeRun NOTHING = OutcomeRun.without(OutcomeRun.Status.UNKNOWN, 0, 0);

    private final WebSocketSession socket;
    private final RemoteEndpoint.Basic remote;
    private final Submitters submitters;
    private final @Nullable String keys;
    private final Rights rights;
    private final Share share;
    private final Pool.Hold room;
    private final LinkedBlockingQueue<OutcomeRun> outcomes = new LinkedBlockingQueue<>();
    private final Semaphore window = new Semaphore(WINDOW);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long heardNanos = System.nanoTime();
    /** Why no more is taken; the connection is closed so when all outcomes were sent. */
    private volatile @Nullable CloseStatus end;
    private volatile boolean gone;
    private volatile SubmitFormat format = new JsonSubmitFormat();

    /** @param keys what the idempotency key of each value begins with, null to submit without */
    Submitter(WebSocketSession socket, RemoteEndpoint.Basic remote, Submitters submitters, @Nullable String keys) {
        this.socket = socket;
        this.remote = remote;
        this.submitters = submitters;
        this.keys = keys;
        this.share = Handshakes.shareOf(socket);
        this.room = share.open(Resource.SUBMITTED_BYTES);
        this.rights = Rights.of(SocketTokens.callerOf(socket));
    }

    void start() {
        submitters.enter(this);
        Thread.ofVirtual().name("submitter-" + socket.getId()).start(() -> {
            TokenWatch watch =
                    SocketTokens.watch(socket, () -> end(SocketTokens.ENDED), Thread.currentThread()::interrupt);
            try {
                close(send());
            } catch (IOException | IllegalStateException e) {
                LOG.debug("Submitter {} is gone: {}", socket.getId(), e.toString());
                close(CloseStatus.SERVER_ERROR);
            } catch (InterruptedException e) {
                close(CloseStatus.GOING_AWAY);
            } finally {
                gone = true;
                watch.close();
                room.close();
                submitters.leave(this);
                // The thread that reads must not wait for what nobody sends any more.
                window.release(WINDOW);
                ended.countDown();
            }
        });
    }

    @Override
    public boolean awaitEnd(long nanos) throws InterruptedException {
        return ended.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** Takes no more values, and closes the connection so when the outcomes of all that were taken are sent. */
    void end(CloseStatus why) {
        if (end == null) {
            end = why;
        }
        outcomes.add(NOTHING);
    }

    /** The client has gone. */
    void disconnected() {
        gone = true;
        outcomes.add(NOTHING);
    }

    /** The client gave a sign of life. */
    void heard() {
        heardNanos = System.nanoTime();
    }

    /** Submits the values of a frame; waits while there is no room. Only for the thread that reads. */
    void submit(ValueBatch batch, SubmitFormat answers) throws InterruptedException {
        heard();
        format = answers;
        try {
            batch.values().forEach(value -> rights.requireValue(value, keys != null));
            batch.values().forEach(value -> share.admitValue(value, keys != null));
        } catch (ProblemException e) {
            refuse(batch.number(), batch.values().size(), e);
            return;
        }
        int end;
        for (int from = 0; from < batch.values().size(); from = end) {
            end = submitters.endOfSlice(batch.values(), from, keys != null);
            submit(batch.number() + from, batch.values().subList(from, end));
        }
    }

    /**
     * Like {@link #submit(ValueBatch, SubmitFormat)}, for a text frame. If the frame's labels or its append exceed a
     * limit, the frame's outcome is a refusal.
     */
    void submit(SubmitFrame frame, SubmitFormat answers) throws InterruptedException {
        heard();
        format = answers;
        switch (frame) {
            case SubmitFrame.Values(ValueBatch batch, Labels labels) -> submit(batch, labels);
            case SubmitFrame.Append append -> append(append.number(), append.request(), append.key());
        }
    }

    private void submit(ValueBatch batch, Labels labels) throws InterruptedException {
        try {
            List<Bytes> labeled =
                    labels.isEmpty() ? batch.values() : batch.values().stream().map(labels::attachTo).toList();
            submit(new ValueBatch(batch.number(), labeled), format);
        } catch (IllegalArgumentException e) {
            refuse(batch.number(), batch.values().size(), ProblemException.badRequest(e));
        }
    }

    private void append(long number, AppendRequest request, @Nullable String ownKey) throws InterruptedException {
        try {
            Bytes key = ownKey != null ? IdempotencyKeyHeader.key(ownKey) : keys == null ? null : key(keys, number);
            AtomicAppend append = request.toAppend(key != null);
            rights.requireAppend(append);
            share.admitAppend(append);
            if (enter(1)) {
                submitters.append(append, key == null ? null : rights.keyFor(key, append), request.log(),
                        outcome -> outcomes.add(OutcomeRun.of(number, outcome)), room);
            }
        } catch (IllegalArgumentException e) {
            refuse(number, 1, ProblemException.badRequest(e));
        } catch (ProblemException e) {
            refuse(number, 1, e);
        }
    }

    private void refuse(long number, int count, ProblemException problem) throws InterruptedException {
        for (int from = 0; from < count && enter(Math.min(WINDOW, count - from)); from += WINDOW) {
            outcomes.add(OutcomeRun.refused(number + from, Math.min(WINDOW, count - from), problem));
        }
    }

    /** Waits for room in the window; returns false if the connection takes no more. */
    private boolean enter(int values) throws InterruptedException {
        window.acquire(values);
        if (gone || end != null) {
            window.release(values);
            outcomes.add(NOTHING);
            return false;
        }
        return true;
    }

    private void submit(long number, List<Bytes> values) throws InterruptedException {
        if (!enter(values.size())) {
            return;
        }
        submitters.submit(values, keys == null ? null : keys(keys, number, values),
                (first, count, outcome) -> outcomes.add(OutcomeRun.of(number + first, count, outcome)), room);
    }

    private List<Bytes> keys(String prefix, long number, List<Bytes> values) {
        List<Bytes> all = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            all.add(rights.keyFor(key(prefix, number + i), values.get(i)));
        }
        return all;
    }

    private static Bytes key(String prefix, long number) {
        return Bytes.ofUtf8(prefix + ":" + number);
    }

    /** Sends outcomes until the connection is to be closed; returns how. */
    private CloseStatus send() throws InterruptedException, IOException {
        List<OutcomeRun> waiting = new ArrayList<>();
        long sentNanos = System.nanoTime() - GATHER_NANOS;
        while (!gone) {
            CloseStatus why = end;
            if (why != null && window.availablePermits() == WINDOW) {
                return why;
            }
            OutcomeRun first = outcomes.poll(PING_NANOS, TimeUnit.NANOSECONDS);
            if (first == null) {
                if (System.nanoTime() - heardNanos > SILENCE_NANOS_MAX) {
                    return SILENT;
                }
                remote.sendPing(ByteBuffer.allocate(0));
                continue;
            }
            long early = sentNanos + GATHER_NANOS - System.nanoTime();
            if (early > 0) {
                LockSupport.parkNanos(early);
            }
            waiting.add(first);
            outcomes.drainTo(waiting);
            int values = send(waiting);
            waiting.clear();
            sentNanos = System.nanoTime();
            // It takes what is sent. Pings are sent only when there is nothing else.
            heardNanos = sentNanos;
            window.release(values);
        }
        return CloseStatus.NORMAL;
    }

    /** Sends outcomes, those that follow each other as one; returns of how many values. */
    private int send(List<OutcomeRun> waiting) throws IOException {
        List<OutcomeRun> joined = new ArrayList<>();
        int values = 0;
        for (OutcomeRun run : waiting) {
            if (run.count() > 0) {
                values += run.count();
                OutcomeRun both = joined.isEmpty() ? null : joined.getLast().join(run);
                if (both != null) {
                    joined.removeLast();
                }
                joined.add(both == null ? run : both);
            }
        }
        if (!joined.isEmpty()) {
            format.send(joined, remote);
        }
        return values;
    }

    private void close(CloseStatus status) {
        try {
            socket.close(status);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("Submitter {} is gone: {}", socket.getId(), e.toString());
        }
    }
}
