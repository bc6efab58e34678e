package io.synod.internal.read.local;

import io.synod.client.Client;
import io.synod.cluster.ClientNode;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.Learners;
import io.synod.learner.output.Decided;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Output;
import io.synod.runtime.loop.EventLoop;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The log as this process's own client node learns it. Copies read decided commands here without waiting for a learner
 * to send them. The local log begins with the log's state that a learner gives, and it ends when the node loses track.
 * Readers then continue at a learner, and may join again. Thread-safe.
 */
public final class LocalLog {

    private static final int TRIES = 20;
    private static final long RETRY_MILLIS = 50;
    private static final long QUIET_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Client client;
    private final EventLoop loop;
    private final Learners learners;
    private final ReadIndexClient readIndexes;
    private volatile long heardNanos;
    private volatile long run;

    /** Is true while a reader may not know how far the log is. */
    private volatile boolean hasProgress;

    // Only the loop's thread uses these three.
    private final LocalDelivery delivery = new LocalDelivery();
    private boolean begun;
    private long attempts;

    private LocalLog(Client client, EventLoop loop, Learners learners) {
        this.client = client;
        this.loop = loop;
        this.learners = learners;
        this.readIndexes = new ReadIndexClient(client, loop);
    }

    /** Returns the log as the client in this node learns it. The node may be running already. */
    public static LocalLog of(Client client, ClientNode node, Learners learners) {
        LocalLog log = new LocalLog(client, node.loop(), learners);
        node.addOutputs(log::accept);
        node.addOutputs(log.readIndexes::accept);
        node.loop().whenEnded(log::end);
        return log;
    }

    /** Returns what asks acceptors how far the log is. */
    public ReadIndexClient readIndexes() {
        return readIndexes;
    }

    /** Asks acceptors how far the log is, and has the readers of an object told when this log is that far. */
    public CompletableFuture<ReadIndex> askPointFor(String object) {
        long key = ObjectLayout.keyOf(object);
        return readIndexes.ask(readIndex -> delivery.await(key, readIndex.instance()));
    }

    /** Returns a number that is another each time that the local log begins; 0 while it delivers nothing. */
    public long run() {
        return run;
    }

    /** Returns a new reader of an object's values, which soon either begins or ends. */
    public LocalReader join(String object) {
        LocalReader reader = new LocalReader(ObjectLayout.keyOf(object), loop::runOrWake);
        if (!loop.execute((now, effects) -> join(reader))) {
            reader.end();
        }
        return reader;
    }

    /** Removes a reader. The node stops following the log when the last reader has left. */
    public void leave(LocalReader reader) {
        var unused = loop.execute((now, effects) -> {
            delivery.remove(reader);
            if (begun && !delivery.hasReaders()) {
                end();
            }
        });
    }

    private void join(LocalReader reader) {
        delivery.add(reader);
        if (begun) {
            return;
        }
        long next = client.next();
        if (next == 0) {
            end();
            return;
        }
        begun = true;
        heardNanos = System.nanoTime();
        client.follow(true);
        long attempt = ++attempts;
        LogId log = client.logId();
        // If acceptors do not reach the node, it learns nothing. No thread waits for them, as close() could not end it.
        var unused = readIndexes.ask().whenComplete((readIndex, failure) -> {
            if (failure == null) {
                learners.workers().execute(() -> begin(attempt, log, load(log, next - 1)));
            } else {
                begin(attempt, log, null);
            }
        });
    }

    private void begin(long attempt, LogId log, @Nullable LogState state) {
        var unused = loop.execute((now, effects) -> {
            if (!begun || attempt != attempts) {
                return;
            }
            if (state == null) {
                end();
            } else {
                run = attempt;
                delivery.begin(log, state);
                hasProgress = true;
            }
        });
    }

    /** Asks learners for the log's state at this instance or a later one; returns null if no learner gives it. */
    private @Nullable LogState load(LogId log, long instance) {
        try {
            return learners.reads()
                    .<LearnerCalls, LogState>first(learners.beginningWith(null), one -> loadAt(one, log, instance))
                    .getLast() instanceof HedgedCalls.Answered(var unused, LogState state) ? state : null;
        } catch (InterruptedException | Failure e) {
            return null;
        }
    }

    /** A learner may be a moment behind this process's own client node. */
    private static LogState loadAt(LearnerCalls learner, LogId log, long instance)
            throws IOException, InterruptedException {
        for (int i = 0; i < TRIES; i++) {
            LogState state = read(learner.state(), log);
            if (state != null && state.position() >= instance) {
                return state;
            }
            Thread.sleep(RETRY_MILLIS);
        }
        throw new IOException("it has not reached instance " + instance + " of log " + log);
    }

    /** Returns null if the state is of another log, or in a format that this version does not know. */
    private static @Nullable LogState read(byte[] body, LogId log) {
        ByteBuffer head = ByteBuffer.wrap(body);
        if (head.remaining() <= 2 * Long.BYTES || head.getLong() != log.value()) {
            return null;
        }
        long instance = head.getLong();
        try {
            Bytes state = Bytes.wrap(body, head.position(), head.remaining());
            return instance == 0 ? LogState.empty() : LogState.of(new LearnerSnapshot(instance, log, state));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Takes an output of the client node, on the loop's thread. */
    private void accept(Output output) {
        switch (output) {
            case Decided decided -> {
                heardNanos = System.nanoTime();
                if (begun) {
                    delivery.accept(decided);
                    hasProgress = true;
                    if (!delivery.hasReaders()) {
                        end();
                    }
                }
            }
            case LearnerStarted unused -> end();
            case LearnerStopped unused -> end();
            default -> {}
        }
    }

    /** Sends the readers back to the learners. The loop's thread calls it, also when the loop has ended. */
    private void end() {
        begun = false;
        run = 0;
        client.follow(false);
        delivery.end();
    }

    /**
     * Tells readers how far the log is. If nothing was decided for long, it asks acceptors whether they still reach the
     * node, because a node that is cut off must not hold up its readers. It must be called many times a second.
     */
    public void tick() {
        if (hasProgress) {
            var unused = loop.execute((loopNanos, effects) -> hasProgress = delivery.showProgress());
        }
        long now = System.nanoTime();
        if (run != 0 && now - heardNanos > QUIET_NANOS_MAX) {
            heardNanos = now;
            var unused = readIndexes.ask().whenComplete((readIndex, failure) -> {
                if (failure != null) {
                    var unusedToo = loop.execute((loopNanos, effects) -> end());
                }
            });
        }
    }
}
