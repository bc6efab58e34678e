package io.synod;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.client.RefusalReason;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.runtime.EventLoop;
import io.synod.submission.Turns;
import io.synod.submission.ValueOutcome;
import io.synod.submission.ValueSubmissions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Submits values by a client node of its own. Who submits while too much is under way waits until there is room. What one thread submits stays
 * in its order. Thread-safe.
 */
final class Appender implements AutoCloseable {

    private static final long UNDER_WAY_BYTES = 16L << 20;
    private static final long PUT_OFF_BYTES_MAX = 1L << 20;

    private final ClientNode node;
    private final ValueSubmissions submissions;
    private final ReadPoints readPoints;
    private final LocalLog localLog;
    private final Callbacks callbacks;
    /** Where outcomes are told. */
    private final Executor outcomes;
    private final int valueBytesMax;
    private final Turns<Position> positions;
    /** Of the thread of the callbacks. */
    private ValueGroup putOff = new ValueGroup();
    private ValueGroup held = new ValueGroup();
    /** True until what was held has been sent, so that nothing overtakes it. */
    private volatile boolean holds;
    private final Room room = new Room(UNDER_WAY_BYTES);
    private final LongAdder decided = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder unknown = new LongAdder();

    private Appender(ClientNode node, ValueSubmissions submissions, ReadPoints readPoints, LocalLog localLog,
            Callbacks callbacks, boolean forApplication, int valueBytesMax) {
        this.node = node;
        this.submissions = submissions;
        this.readPoints = readPoints;
        this.localLog = localLog;
        this.callbacks = callbacks;
        this.outcomes = forApplication ? this::callBack : Runnable::run;
        this.valueBytesMax = valueBytesMax;
        this.positions = new Turns<>(
                () -> readPoints.ask().thenApply(last -> Position.of(last.logId(), last.instance() + 1, 0)), () -> {});
    }

    /**
     * Starts the client node.
     *
     * @param forApplication whether outcomes go to the application: they are told on the thread of the callbacks, and have the index of a
     *        value, which takes a question to a learner now and then. Otherwise they are told on the loop's thread, or the submitting one
     * @throws SynodException if no UDP socket can be opened
     */
    static Appender start(ClusterFile cluster, Learners learners, Callbacks callbacks, boolean forApplication) {
        AtomicReference<@Nullable ValueSubmissions> made = new AtomicReference<>();
        AtomicReference<@Nullable ReadPoints> reads = new AtomicReference<>();
        AtomicReference<@Nullable LocalLog> local = new AtomicReference<>();
        AtomicReference<@Nullable EventLoop> loop = new AtomicReference<>();
        Duration deadline = cluster.time("paxos.client.deadline");
        ClientSettings settings = cluster.clientSettings().withLocates(forApplication);
        ClientSettings own = deadline == null ? settings : settings.withDeadlineNanos(deadline.toNanos());
        try {
            ClientNode node = ClientNode.start(cluster, random -> {
                Client client = new Client(own, random);
                made.set(new ValueSubmissions(client, () -> started(loop)));
                ReadPoints points = new ReadPoints(client, () -> started(loop));
                reads.set(points);
                local.set(new LocalLog(client, () -> started(loop), learners, points));
                return client;
            }, output -> {
                present(made).accept(output);
                // What was decided before a read point is handed on before it.
                present(local).accept(output);
                present(reads).accept(output);
            });
            loop.set(node.loop());
            node.loop().whenEnded(present(local)::end);
            return new Appender(node, present(made), present(reads), present(local), callbacks,
                    forApplication, own.valueBytesMax());
        } catch (IOException e) {
            throw new SynodException("cannot open a UDP socket: " + e.getMessage(), e);
        }
    }

    private static EventLoop started(AtomicReference<@Nullable EventLoop> loop) {
        return present(loop);
    }

    private static <V> V present(AtomicReference<@Nullable V> reference) {
        V value = reference.get();
        if (value == null) {
            throw new IllegalStateException("the client node has not started");
        }
        return value;
    }

    /**
     * Submits a value as soon as there is room. What follows on outcomes that came together goes out together.
     *
     * @param outcome told once; must neither wait nor throw
     */
    void submit(byte[] value, @Nullable String key, Consumer<ValueOutcome> outcome) throws InterruptedException {
        takeRoom(value);
        if (callbacks.isThisThread()) {
            putOff(value, key, outcome);
        } else {
            ValueGroup one = new ValueGroup();
            add(one, value, key, outcome);
            submit(one);
        }
    }

    /** Waits until there is room for a value, and takes it for {@link #add}. */
    void takeRoom(byte[] value) throws InterruptedException {
        if (room.taken() >= UNDER_WAY_BYTES) {
            node.loop().beforeWaiting();
        }
        room.take(ValueGroup.roomOf(value.length));
    }

    /** Gives back the room of a value that is not submitted. */
    void giveRoom(byte[] value) {
        room.give(ValueGroup.roomOf(value.length));
    }

    /** Adds a value for which room was taken to a group; one that is too large is refused alone. */
    void add(ValueGroup group, byte[] value, @Nullable String key, Consumer<ValueOutcome> outcome) {
        if (value.length <= valueBytesMax) {
            group.add(value, key, outcome);
        } else {
            send(new ValueGroup().add(value, key, outcome));
        }
    }

    /** Waits for room, and keeps a command back to go ahead of whatever any thread submits next. Not where values have keys. */
    void hold(byte[] value, Consumer<ValueOutcome> outcome) throws InterruptedException {
        takeRoom(value);
        if (callbacks.isThisThread()) {
            submitPutOff();
        }
        synchronized (this) {
            add(held, value, null, outcome);
            holds = true;
        }
    }

    /** Submits what is held, and values for which room was taken, at once and without waiting. */
    void submit(ValueGroup group) {
        if (!holds) {
            send(group);
            return;
        }
        synchronized (this) {
            ValueGroup all = held.addAll(group);
            held = new ValueGroup();
            send(all);
            holds = !held.isEmpty();
        }
    }

    private void send(ValueGroup group) {
        if (group.isEmpty()) {
            return;
        }
        submissions.submit(group.values(), group.keys(), (first, count, outcome) -> {
            room.give(group.room(first, count));
            counterOf(outcome).add(count);
            outcomes.execute(() -> group.tell(first, count, outcome));
        });
    }

    private void putOff(byte[] value, @Nullable String key, Consumer<ValueOutcome> outcome) {
        if (!putOff.takes(key)) {
            submitPutOff();
        }
        if (putOff.isEmpty()) {
            callbacks.putOff(this::submitPutOff);
        }
        add(putOff, value, key, outcome);
        // The next one may wait for room, which must not be taken by what waits here.
        if (putOff.room() >= PUT_OFF_BYTES_MAX) {
            submitPutOff();
        }
    }

    private void submitPutOff() {
        ValueGroup group = putOff;
        if (!group.isEmpty()) {
            putOff = new ValueGroup();
            submit(group);
        }
    }

    /** To be called before this thread waits: what it submitted must not wait for that. */
    void submitAll() {
        if (callbacks.isThisThread()) {
            submitPutOff();
        }
        node.loop().beforeWaiting();
    }

    /** Runs what an application has hung on an outcome. */
    void callBack(Runnable task) {
        callbacks.execute(task, node.loop()::runOrWake);
    }

    private LongAdder counterOf(ValueOutcome outcome) {
        return switch (outcome) {
            case ValueOutcome.Decided _ -> decided;
            case ValueOutcome.Unknown _, ValueOutcome.NodeFailed _ -> unknown;
            default -> refused;
        };
    }

    /** The position after all that was decided anywhere, for all who ask at a time. */
    Turns<Position> positions() {
        return positions;
    }

    /** Tells how far the log is. */
    ReadPoints readPoints() {
        return readPoints;
    }

    /** The log as this node learns it. */
    LocalLog localLog() {
        return localLog;
    }

    /** What became of the values so far. */
    Statistics statistics() {
        return new Statistics(decided.sum(), refused.sum(), unknown.sum(), room.taken());
    }

    /** What a value came to, as an exception; null if it is in the log. */
    static @Nullable SynodException failure(ValueOutcome outcome) {
        return switch (outcome) {
            case ValueOutcome.Decided _ -> null;
            case ValueOutcome.Refused(RefusalReason reason) -> refusal(reason);
            case ValueOutcome.TooLarge _ -> refusal(RefusalReason.TOO_LARGE);
            case ValueOutcome.Overloaded _ -> refusal(RefusalReason.OVERLOADED);
            case ValueOutcome.NotRunning(String why) ->
                    new RefusedException(RefusedException.Reason.CLOSED, "closed: " + why);
            case ValueOutcome.NodeFailed(String why) ->
                    new UnknownOutcomeException(why + "; the value may be in the log");
            case ValueOutcome.Unknown unknown ->
                    new UnknownOutcomeException("nobody answered in time; the value may be in the log (session "
                            + unknown.session() + ", number " + unknown.number() + ")");
        };
    }

    private static RefusedException refusal(RefusalReason reason) {
        return switch (reason) {
            case TOO_LARGE -> new RefusedException(RefusedException.Reason.TOO_LARGE,
                    "the value exceeds the largest size (paxos.limits.value-bytes-max)");
            case KEY_OF_ANOTHER_VALUE -> new RefusedException(RefusedException.Reason.KEY_OF_ANOTHER_VALUE,
                    "the key stands for another value, and a key names one value");
            case NO_LEADER -> unavailable("no proposer led");
            case OVERLOADED -> unavailable("proposers or acceptors had no room");
            case NOT_SENT -> unavailable("nobody answered");
            case SESSION_ENDED -> unavailable("the session ended");
            case MALFORMED ->
                    unavailable("the proposers did not understand this library; it may be newer than they are");
        };
    }

    private static RefusedException unavailable(String why) {
        return new RefusedException(RefusedException.Reason.UNAVAILABLE,
                why + " until the deadline; the value is not in the log");
    }

    @Override
    public void close() {
        submit(new ValueGroup());
        node.loop().beforeWaiting();
        node.close();
        room.close();
    }
}
