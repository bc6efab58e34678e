package io.synod.cli.load;

import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.ServiceCalls;
import io.synod.protocol.SessionId;
import io.synod.runtime.EventLoop;
import io.synod.udp.PeerAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The WebSockets by which a load learns of deliveries: one a session, which forwards only that session's values. */
final class LoadFeeds implements AutoCloseable {

    private final @Nullable PeerAddress learner;
    private final ServiceCalls calls;
    private final LoadStatistics statistics;
    private final Consumer<CommandFailure> failures;
    private final Map<Integer, ValueFeed> feeds = new ConcurrentHashMap<>();
    private volatile @Nullable ClosedLoopLoad load;
    private volatile @Nullable EventLoop loop;

    /**
     * @param learner where the learner-service answers; null for a load that learns of deliveries by itself
     * @param calls how it is called
     * @param failures is told when a feed ends for good, since no value comes back over it then
     */
    LoadFeeds(@Nullable PeerAddress learner, ServiceCalls calls, LoadStatistics statistics,
            Consumer<CommandFailure> failures) {
        this.failures = failures;
        this.learner = learner;
        this.calls = calls;
        this.statistics = statistics;
    }

    /** Says whose values come back. */
    void attach(ClosedLoopLoad of, EventLoop in) {
        load = of;
        loop = in;
    }

    /** A lane opened a session: its values are read from there on. */
    void opened(int lane, SessionId session) {
        if (learner == null) {
            return;
        }
        ValueFeed feed = new ValueFeed(
                learner, calls, String.valueOf(session.instance()), session.toString(), new LaneSink());
        ValueFeed before = feeds.put(lane, feed);
        if (before != null) {
            before.close();
        }
    }

    @Override
    public void close() {
        feeds.values().forEach(ValueFeed::close);
    }

    private final class LaneSink implements ValueFeed.Sink {

        @Override
        public void onValue(long instance, int index, ByteBuffer value) {
            ClosedLoopLoad target = load;
            if (target == null || value.remaining() < LoadValues.STAMP_BYTES) {
                return;
            }
            LoadValues.Stamp stamp = LoadValues.Stamp.read(value);
            if (statistics.cameBack(stamp, System.nanoTime())) {
                target.cameBack(stamp.lane());
            }
        }

        /** Only to have the loop come round; if its mailbox is full it comes round anyway. */
        @Override
        public void onBatch() {
            EventLoop target = loop;
            if (target != null) {
                target.execute((nowNanos, effects) -> {});
            }
        }

        @Override
        public void onEnd(CommandFailure why) {
            failures.accept(why);
        }
    }
}
