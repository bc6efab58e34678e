package io.synod.node.reading.subscription;

import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.BinaryBatch;
import io.synod.node.reading.ReadCursor;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.ReaderBudget;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket that reads the delivered log, on a thread of its own and at its own position. A client that
 * does not read holds back only its own thread, and at most the frames of one read, which count against the
 * {@link ReaderBudget}. One that gives no sign of life, neither takes what is sent nor answers a ping, is let go.
 */
public final class Subscriber implements EndingWebSocket {

    private static final Logger LOG = Logger.of(Subscriber.class);
    private static final int VALUES_A_READ = 1_000;
    /** A subscriber whose client has no room looks at this interval whether it was stopped. */
    private static final long ROOM_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long NOT_BEHIND = Long.MAX_VALUE;
    public static final long PING_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long UNNAMED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int GREETINGS = 10;
    private static final long GREETING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SubscriberSocket socket;
    private final Frames frames;
    private final DeliveredLog delivered;
    private final Subscription subscription;
    private final LogWatch.Follower follower;
    private final long silenceNanosMax;
    private final CountDownLatch answered = new CountDownLatch(1);
    private final CountDownLatch gone = new CountDownLatch(1);

    private final ReadCursor cursor;
    private long pingDueNanos;
    private volatile long pongNanos = System.nanoTime();
    private volatile long instance;
    private volatile SubscriptionEnd.Kind stopped = SubscriptionEnd.Kind.SERVICE_STOPS;
    private volatile long values;
    private long unsentValues;
    /** The instance before which the client knows that everything was sent. */
    private long told;
    private LogId toldLog = LogId.UNKNOWN;

    /** @param silenceNanosMax after how long without a sign of life the client is let go */
    public Subscriber(
            SubscriberSocket socket,
            Frames frames,
            DeliveredLog delivered,
            Subscription subscription,
            LogWatch.Follower follower,
            long silenceNanosMax) {
        this.socket = socket;
        this.frames = frames;
        this.delivered = delivered;
        this.subscription = subscription;
        this.follower = follower;
        this.silenceNanosMax = silenceNanosMax;
        this.cursor = subscription.cursor();
        this.instance = cursor.position().instance();
        this.pingDueNanos = pongNanos + follower.spread(PING_NANOS);
    }

    /** @param onEnd told once why the subscription ended, on its thread */
    public void start(ReaderBudget budget, Consumer<SubscriptionEnd> onEnd) {
        socket.sendingThread().name("subscriber-" + socket.id()).start(() -> {
            SubscriptionEnd end = run(budget);
            follower.close();
            onEnd.accept(end);
            gone.countDown();
        });
    }

    @Override
    public boolean awaitEnd(long nanos) throws InterruptedException {
        return gone.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** Ends the subscription soon, for this reason; may be called by any thread. */
    public void stop(SubscriptionEnd.Kind why) {
        stopped = why;
        follower.release();
    }

    /** Has the subscriber of an object tell its progress at once, since a query waits for that. */
    public void prompt() {
        if (cursor.request().object() != null) {
            follower.prompt();
        }
    }

    /** The client answered a ping. */
    public void ponged() {
        pongNanos = System.nanoTime();
        answered.countDown();
    }

    /** The instance that is read next; of one that waits for more, above any. */
    long instance() {
        return instance;
    }

    /** How many values were sent. */
    long values() {
        return values;
    }

    private SubscriptionEnd run(ReaderBudget budget) {
        try {
            greet();
            SubscriptionEnd end;
            try (ReaderBudget.Hold hold = budget.open(socket.application())) {
                end = follow(hold);
            }
            close(end.kind().code(), end.reason());
            return end;
        } catch (IOException | IllegalStateException | ProblemException e) {
            // Also where the client has gone, so that there is nobody to be told.
            LOG.debug("Subscriber {} is gone: {}", socket.id(), e.toString());
            close(SubscriptionEnd.Kind.FAILED.code(), "");
            return SubscriptionEnd.Kind.DISCONNECTED.end();
        } catch (InterruptedException e) {
            close(SubscriptionEnd.Kind.SERVICE_STOPS.code(), "");
            return SubscriptionEnd.Kind.SERVICE_STOPS.end();
        } catch (RuntimeException e) {
            LOG.error("Subscriber {} ends because of an internal error", socket.id(), e);
            SubscriptionEnd end = SubscriptionEnd.Kind.FAILED.end();
            close(end.kind().code(), end.reason());
            return end;
        }
    }

    /**
     * Waits until the client has answered a ping, or has had the time to. The JDK's client (25.0.3) loses what comes
     * while it completes the handshake: a lost ping does no harm, a lost part of a value would.
     */
    private void greet() throws InterruptedException, IOException {
        boolean isThere = !socket.isRemote();
        for (int i = 0; i < GREETINGS && !isThere && socket.isOpen() && !follower.isReleased(); i++) {
            socket.ping();
            isThere = answered.await(GREETING_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    private SubscriptionEnd follow(ReaderBudget.Hold hold) throws InterruptedException, IOException {
        while (!follower.isReleased()) {
            boolean mayRead;
            try {
                mayRead = socket.awaitRoom(ROOM_NANOS) && hold.reserve();
            } catch (ProblemException e) {
                return SubscriptionEnd.Kind.OVERLOADED.end(ReaderBudget.REFUSAL);
            }
            if (follower.isReleased()) {
                // The token may have ended during the wait.
                break;
            }
            if (!socket.isOpen()) {
                return SubscriptionEnd.Kind.DISCONNECTED.end();
            }
            if (cursor.isOfOtherLog()) {
                return SubscriptionEnd.Kind.OTHER_LOG.end("this learner delivers log " + delivered.logId());
            }
            // Nothing wakes a subscriber when the log gets its name, so until then it looks again soon.
            boolean looksSoon =
                    delivered.hasFormerName() || cursor.request().log() != null && !delivered.logId().isKnown();
            boolean isCurrent = false;
            if (mayRead) {
                SubscriptionEnd end = read(hold.readBytes());
                boolean isAtEnd = end == null && addProgress();
                boolean isSent = send(hold);
                if (end != null && isSent) {
                    return end;
                }
                isCurrent = isAtEnd && isSent;
            }
            if (!keepAlive()) {
                return SubscriptionEnd.Kind.SILENT.end();
            }
            if (!isCurrent) {
                // Others have their turn between two reads of one that has a long way to go.
                LogWatch.letOthersRead();
                continue;
            }
            String why = delivered.availability().stopped();
            if (why != null && instance > delivered.last()) {
                return SubscriptionEnd.Kind.LEARNER_STOPPED.end(why);
            }
            instance = NOT_BEHIND;
            boolean hasMore = cursor.await(follower, looksSoon ? UNNAMED_NANOS : pingDueNanos - System.nanoTime());
            String paused = delivered.availability().paused();
            if (!hasMore && paused != null && !follower.isReleased()) {
                return SubscriptionEnd.Kind.PAUSED.end(paused);
            }
            instance = cursor.position().instance();
        }
        return stopped.end();
    }

    /** Turns the next values into frames. Returns why the subscription ends after those; null if it goes on. */
    private @Nullable SubscriptionEnd read(long bytesMax) {
        try {
            long before;
            // Tiny values take several reads to fill a frame.
            do {
                before = cursor.valuesRead();
                cursor.read(VALUES_A_READ, bytesMax, frames);
            } while (cursor.valuesRead() - before >= VALUES_A_READ
                    && frames.heldBytes() < Math.min(bytesMax, BinaryBatch.FRAME_BYTES));
            cursor.fence().admit(Math.min(cursor.position().instance(), delivered.last()));
            return null;
        } catch (PositionGoneException e) {
            // A consumer ends if it is told that its position is gone, while the whole copy may only be restarting.
            return e.isElsewhere() && cursor.fence().isOfConsumer()
                    ? SubscriptionEnd.Kind.DAMAGED.end("this learner holds the log only from instance "
                            + e.firstInstance() + "; ask another learner")
                    : SubscriptionEnd.gone(e);
        } catch (RecordDamagedException e) {
            return SubscriptionEnd.Kind.DAMAGED.end(String.valueOf(ReadProblems.damaged(e).getMessage()));
        } catch (ProblemException e) {
            return SubscriptionEnd.refused(e);
        }
    }

    /** Adds the progress to the frames if that is due, and returns whether the read has reached the log's end. */
    private boolean addProgress() {
        long next = cursor.position().instance();
        if (next <= delivered.last()) {
            if (cursor.request().object() != null && cursor.position().index() == 0) {
                // A busy log may never let the search reach its end, and the object's calls wait meanwhile.
                frames.progress(next);
            }
            return false;
        }
        if (subscription.progress() && (next > told || !delivered.logId().equals(toldLog))) {
            told = next;
            toldLog = delivered.logId();
            frames.progress(next);
        }
        return true;
    }

    /** Returns whether all frames were sent. Otherwise the subscriber has gone back to the first unsent value. */
    private boolean send(ReaderBudget.Hold hold) throws IOException, InterruptedException {
        hold.keep(frames.heldBytes());
        Frames.Unsent unsent = frames.send();
        hold.release();
        if (unsent != null) {
            cursor.moveTo(Objects.requireNonNullElse(unsent.from(), cursor.position()));
            unsentValues += unsent.values();
            told = 0;
        }
        instance = cursor.position().instance();
        values = cursor.valuesRead() - unsentValues;
        return unsent == null;
    }

    /** Pings now and then; returns false if the client was silent for too long. */
    private boolean keepAlive() throws IOException {
        long now = System.nanoTime();
        if (socket.isRemote() && now - pongNanos > silenceNanosMax) {
            return false;
        }
        if (now - pingDueNanos >= 0) {
            pingDueNanos = now + PING_NANOS;
            if (socket.isRemote()) {
                socket.ping();
            }
        }
        return true;
    }

    private void close(int code, String reason) {
        try {
            socket.close(code, reason);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("Subscriber {} is gone: {}", socket.id(), e.toString());
        }
    }
}
