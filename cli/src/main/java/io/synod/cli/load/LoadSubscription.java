package io.synod.cli.load;

import io.synod.cli.load.generator.LoadStatistics;
import io.synod.cli.load.generator.LoadValues;
import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.SessionId;
import io.synod.runtime.loop.EventLoop;
import io.synod.udp.address.PeerAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a load which of its stamped values a learner has delivered. The learner sends only the values of the load's
 * sessions.
 */
final class LoadSubscription implements ReaderThread.Sink, AutoCloseable {

    private final @Nullable PeerAddress learner;
    private final ServiceCalls calls;
    private final LoadStatistics statistics;
    private final Consumer<CommandFailure> failures;
    private final Map<Integer, ReaderThread> readersByProducer = new ConcurrentHashMap<>();
    private volatile @Nullable ClosedLoopLoad load;
    private volatile @Nullable EventLoop loop;

    /**
     * Makes a subscription that connects when the first session is opened.
     *
     * @param learner where the learner answers over HTTP; null for a load that learns of deliveries by itself
     * @param calls how the learner is called
     * @param failures is told when the reading ends for good, since no value comes back then
     */
    LoadSubscription(@Nullable PeerAddress learner, ServiceCalls calls, LoadStatistics statistics,
            Consumer<CommandFailure> failures) {
        this.learner = learner;
        this.calls = calls;
        this.statistics = statistics;
        this.failures = failures;
    }

    /** Says which load is told of the values that come back, and in which loop it runs. */
    void attach(ClosedLoopLoad of, EventLoop in) {
        load = of;
        loop = in;
    }

    /**
     * Reads the values of the session that a producer has opened, in place of the producer's former one. The loop's
     * thread calls it.
     */
    void opened(int producer, SessionId session) {
        if (learner == null) {
            return;
        }
        ReaderThread former =
                readersByProducer.put(producer,
                        new ReaderThread(learner, calls, String.valueOf(session.instance()), session, this));
        if (former != null) {
            former.close();
        }
    }

    @Override
    public void onValue(SessionId session, long instance, ByteBuffer value) {
        ClosedLoopLoad target = load;
        if (target == null) {
            return;
        }
        LoadValues.Stamp stamp = LoadValues.Stamp.read(value);
        if (statistics.cameBack(stamp, System.nanoTime())) {
            target.cameBack(stamp.producer());
        }
    }

    /** Has the loop come round; if its mailbox is full it comes round anyway. */
    @Override
    public void onBatch() {
        EventLoop target = loop;
        if (target != null) {
            target.execute((_, _) -> {});
        }
    }

    @Override
    public void onEnd(CommandFailure why) {
        failures.accept(why);
    }

    @Override
    public void close() {
        readersByProducer.values().forEach(ReaderThread::close);
    }
}
