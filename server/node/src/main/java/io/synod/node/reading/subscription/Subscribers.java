package io.synod.node.reading.subscription;

import static io.synod.cluster.property.PaxosProperties.SUBSCRIBER_SILENCE_MAX;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadCursor;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import io.synod.read.ReadRequest;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Those who read the delivered log at present: WebSockets, and streams of {@code GET /api/values}. There are only so
 * many. When the service stops they are told so first of all, and who waits for a page is answered, so that the web
 * server need not wait for them. Thread-safe.
 */
public final class Subscribers implements AutoCloseable {

    private final DeliveredLog log;
    private final LogWatch watch;
    private final int max;
    private final ReaderBudget budget;
    private final Set<Subscriber> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger places = new AtomicInteger();
    private final LongAdder refused = new LongAdder();
    private final LongAdder values = new LongAdder();
    private final Map<SubscriptionEnd.Kind, LongAdder> ended = new ConcurrentHashMap<>();

    /** Makes the subscribers of a service. */
    public Subscribers(DeliveredLog log, LogWatch watch, int max) {
        this(log, watch, max, ReaderBudget.ofService());
    }

    /** @param max how many there may be at a time */
    public Subscribers(DeliveredLog log, LogWatch watch, int max, ReaderBudget budget) {
        this.budget = budget;
        this.log = log;
        this.watch = watch;
        this.max = max;
    }

    /** Tells the node's pools of the places and the memory for readers. */
    public void setLimits(Sharing sharing) {
        sharing.pool(Resource.SUBSCRIPTIONS).setLimit(max, places::get);
        budget.reportTo(sharing.pool(Resource.READER_BYTES));
    }

    public LogWatch watch() {
        return watch;
    }

    /** Returns the node's one budget, which the subscribers share with the readers of pages. */
    public ReaderBudget budget() {
        return budget;
    }

    /** How many there may be at a time. */
    public int max() {
        return max;
    }

    /** Takes a place; returns false if all are taken. Who got one gives it back by {@link #leave}. */
    public boolean enter() {
        if (places.incrementAndGet() <= max) {
            return true;
        }
        places.decrementAndGet();
        refused.increment();
        return false;
    }

    /** Gives a place back. */
    public void leave() {
        places.decrementAndGet();
    }

    /**
     * Admits a subscriber, before its connection becomes a WebSocket.
     *
     * @throws ProblemException if its epoch has ended or it names another log, or if there is no place
     */
    public Subscription admit(ReadRequest request, boolean progress) {
        return admit(new Subscription(new ReadCursor(log, request, false), progress));
    }

    private Subscription admit(Subscription subscription) {
        subscription.cursor().fence().admitDelivered();
        subscription.cursor().requireSameLog();
        if (count() >= max) {
            throw ProblemException.unavailable(ProblemType.OVERLOADED,
                    "there are " + max + " subscribers, and no more are taken (paxos.learner.subscribers-max)");
        }
        return subscription;
    }

    /** Admits the subscriber that a query describes, and sets the headers of the handshake's answer. */
    public Subscription admit(Map<String, String[]> query, BiConsumer<String, String> headers) {
        Subscription subscription = admit(Subscription.of(query, log));
        if (!subscription.cursor().isComplete()) {
            headers.accept(ReadParameters.COMPLETE_HEADER, "false");
        }
        if (subscription.cursor().hasOtherTimes()) {
            headers.accept(ReadParameters.OTHER_TIMES_HEADER, "true");
        }
        return subscription;
    }

    /**
     * Starts a subscription, or closes its connection if the last place has just been taken.
     *
     * @param frames writes to the same connection
     * @param silenceNanosMax after how long without a sign of life the client is let go
     * @param ready is given the subscriber before it sends its first ping
     */
    public void subscribe(Subscription subscription, SubscriberSocket socket, Frames frames, long silenceNanosMax,
            Consumer<Subscriber> ready) throws IOException {
        if (!enter()) {
            SubscriptionEnd end = SubscriptionEnd.Kind.OVERLOADED.end();
            count(end.kind());
            socket.close(end.kind().code(), end.reason());
            return;
        }
        LogWatch.Follower follower =
                watch.follow(subscription.cursor().interest(subscription.progress(), Long.MAX_VALUE));
        Subscriber subscriber = new Subscriber(socket, frames, log, subscription, follower, silenceNanosMax);
        ready.accept(subscriber);
        start(subscriber);
    }

    /**
     * Returns {@code paxos.learner.subscriber-silence-max}, in nanoseconds.
     *
     * @throws ConfigurationException if it is too short for a ping to be answered
     */
    public static long silenceNanosMax(PropertyValues properties) {
        Duration silenceMax = properties.get(SUBSCRIBER_SILENCE_MAX);
        if (silenceMax.toNanos() < 2 * Subscriber.PING_NANOS) {
            throw SUBSCRIBER_SILENCE_MAX.refuse(silenceMax.toMillis() + "ms",
                    "must be 30s or more, twice the time between two pings");
        }
        return silenceMax.toNanos();
    }

    /** Starts a WebSocket's subscription, whose place is given back when it ends. */
    public void start(Subscriber subscriber) {
        sockets.add(subscriber);
        subscriber.start(budget, end -> {
            count(end.kind());
            values.add(subscriber.values());
            sockets.remove(subscriber);
            leave();
        });
    }

    /** A subscription ended. */
    void count(SubscriptionEnd.Kind kind) {
        ended.computeIfAbsent(kind, absent -> new LongAdder()).increment();
    }

    /** How many read the log at present. */
    public int count() {
        return places.get();
    }

    /** How many were refused since there was no place. */
    public long refused() {
        return refused.sum();
    }

    /** How many ended in this way. */
    public long ended(SubscriptionEnd.Kind kind) {
        LongAdder count = ended.get(kind);
        return count == null ? 0 : count.sum();
    }

    /** How many values were sent over WebSockets. */
    public long values() {
        long sum = values.sum();
        for (Subscriber subscriber : sockets) {
            sum += subscriber.values();
        }
        return sum;
    }

    /** How many instances the slowest WebSocket is behind. */
    public long lagInstances() {
        long next = log.last() + 1;
        long lag = 0;
        for (Subscriber subscriber : sockets) {
            lag = Math.max(lag, next - subscriber.instance());
        }
        return lag;
    }

    /** Says goodbye to all, and waits until they are told, for a little while. */
    @Override
    public void close() {
        List<Subscriber> leaving = List.copyOf(sockets);
        leaving.forEach(subscriber -> subscriber.stop(SubscriptionEnd.Kind.SERVICE_STOPS));
        watch.close();
        log.availability().close();
        watch.awaitEnd();
        EndingWebSocket.awaitAll(leaving);
    }
}
