package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerComparison;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault.Kind;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.read.LogEnd;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the delivered log from a position on, from whichever learner has it. When a learner goes away, or brings
 * nothing while others go on, the feed asks the next learner for what follows. One thread reads.
 */
public final class LogFeed implements AutoCloseable {

    private static final byte TIMED_VALUES = 2;
    private static final byte DROPPED = 3;
    /** With the pauses between them, so many refusals take several seconds. */
    private static final int REFUSALS_UNTIL_WARNING = 12;

    private static final System.Logger logger = System.getLogger(LogFeed.class.getName());

    /** Takes the values in their order during a {@link #read}. */
    public interface Consumer {

        /** Takes a value. Its buffer is valid only during this call. */
        void value(long instance, int index, ByteBuffer value);

        /**
         * Takes a value that has streams or headers, or is part of an append. Its bytes are valid only during this
         * call.
         */
        default void labeled(long instance, int index, LabeledValue value) {
            value(instance, index, ByteBuffer.wrap(value.value().toByteArray()));
        }

        /** Says that the feed was to begin with values that retention has dropped (rule T10). */
        default void dropped() {}

        /** Says how far a forward read of pages has come before each further page, and how far it has to come. */
        default void paged(ReadResult soFar, LogEnd end) {}

        /** Names the log that the next values are of. */
        default void log(LogId log) {}

        /**
         * Says that all values before this instance were given. A learner says so whenever it has sent all that it has.
         */
        default void complete(long next) {}

        /**
         * Says that the next values were submitted in this session, and are numbered there from {@code firstNumber} on.
         */
        default void origin(SessionId session, long firstNumber) {}

        /** Gives the log's time of the next values, in milliseconds since 1970; 0 if they have none. */
        default void time(long millis) {}

        /** Gives the {@linkplain LogEntry.Timestamp#stampOf stamp} of the next values, which only an object needs. */
        default void stamp(long stamp) {
            time(LogEntry.Timestamp.millisOf(stamp));
        }

        /**
         * Says that a learner gives nothing more, before the feed tries the next learner. What this method throws ends
         * the read.
         */
        default void disconnected(LearnerException why) {}

        /**
         * Says that the token's file cannot be read. The read ends with what this method throws; otherwise the feed
         * tries again.
         */
        default void tokenUnreadable(IOException why) {
            throw new Failure("the token cannot be read: " + why.getMessage(), why);
        }
    }

    private final Learners learners;
    private final ReaderHealth<LearnerCalls> health;
    private final String start;
    private @Nullable SessionId onlySession;
    private @Nullable String object;
    private List<String> streams = List.of();
    private String ownedConsumer = "";
    private long ownersEpoch;
    private LogId log;
    /** The feed reads on at this instance and index. The instance is 0 until something was read. */
    private long instance;
    private int index;
    /** Is true if the learner had sent all that it had. */
    private boolean isCurrent;
    private volatile LearnerCalls.@Nullable Subscription connection;
    private volatile boolean closed;
    /** The learner of the newest connection, and whether the feed had others to choose from. */
    private @Nullable LearnerCalls learner;
    private boolean hasOthers;

    /** Counts the refusals since the last frame. */
    private long refusals;
    /** When the feed last got further, or got a part of a frame. */
    private long newsNanos = System.nanoTime();

    private LogFeed(Learners learners, LogId log, String from) {
        this.learners = learners;
        this.log = log;
        this.start = from;
        this.health = new ReaderHealth<>(learners.any());
    }

    /**
     * Makes a feed of whichever log the learners have. It connects at the first read.
     *
     * @param from {@code earliest}, {@code latest}, an instance, or an instance and an index as {@code 42:7}
     */
    public static LogFeed at(Learners learners, String from) {
        return new LogFeed(learners, LogId.UNKNOWN, from);
    }

    /** Has learners send only the values of one session. Call it before the first read. */
    public void filter(SessionId session) {
        onlySession = session;
    }

    /** Has learners send only the values of some streams and prefixes; none for all. Call it before the first read. */
    public void filter(List<String> names) {
        streams = names;
    }

    /** Has a read throw {@link Failure.Fenced} once a consumer's epoch has ended (rule W4); never for the epoch 0. */
    public void fence(String consumer, long epoch) {
        ownedConsumer = consumer;
        ownersEpoch = epoch;
    }

    /** Makes a feed of a log, which may be unknown, that begins where {@code from} says. That may also be a time. */
    public static LogFeed inLog(Learners learners, LogId log, String from) {
        return new LogFeed(learners, log, from);
    }

    /** Makes a feed for a reader of one object. Learners that can filter by object send it no other values. */
    public static LogFeed ofObject(Learners learners, String object, LogId log, long instance) {
        LogFeed feed = new LogFeed(learners, log, instance + ":0");
        feed.object = object;
        return feed;
    }

    /** {@linkplain ReaderHealth#prefer Prefers} a learner of the client's log. Call it before the first read. */
    public void prefer(LogId clientLog) {
        health.prefer(clientLog, log);
    }

    /** Returns where the feed reads on; null until a learner has sent something. */
    public @Nullable LogPosition next() {
        return instance == 0 ? null : new LogPosition(instance, index);
    }

    /** Returns where the feed reads on, as learners understand it. */
    public String from() {
        return instance == 0 ? start : instance + ":" + index;
    }

    /** Returns the log that is read; unknown until a learner has named it. */
    public LogId log() {
        return log;
    }

    /** Returns whether a learner lacks what follows, and no other learner has given it yet. */
    public boolean isLacking() {
        return health.isLacking();
    }

    /**
     * Gives the consumer the values that came together next.
     *
     * @param nanos how long to wait for them at most
     * @return whether the consumer was given anything
     * @throws Failure.LogGone if no learner that answers within a minute has what follows
     * @throws Failure if a learner refuses to be read
     */
    public boolean read(long nanos, Consumer consumer) throws InterruptedException {
        LearnerCalls.Subscription open = connection;
        if (open == null) {
            open = connect(nanos, consumer);
            if (open == null) {
                return false;
            }
        }
        ByteBuffer frame;
        try {
            frame = open.take(hasOthers ? Math.min(nanos, LearnerComparison.ROUND_NANOS) : nanos);
        } catch (LearnerException e) {
            disconnect();
            ended(e, consumer);
            pause(nanos);
            return false;
        }
        if (open.pollPartReceived()) {
            newsNanos = System.nanoTime();
            health.onPart();
        }
        if (frame != null) {
            if (frame.get(frame.position()) == TIMED_VALUES) {
                if (health.passesOver(new LogId(frame.getLong(frame.position() + 1)), learners::all)) {
                    disconnect();
                    return false;
                }
                health.onValues();
            }
            health.policy().onServed();
            refusals = 0;
            long formerInstance = instance;
            int formerIndex = index;
            boolean isGiven = give(frame, consumer);
            if (instance != formerInstance || index != formerIndex) {
                newsNanos = System.nanoTime();
                // The first frame may only confirm where the feed begins.
                if (formerInstance != 0) {
                    health.onCaughtUp();
                }
            }
            return isGiven;
        }
        if (isOutrunAmong(learners)) {
            disconnect();
            health.onStalled(learners.all(), from(), System.nanoTime());
        }
        return false;
    }

    /**
     * Returns whether the feed has got nothing for a second, and its learner is {@linkplain LearnerComparison outrun}
     * by one of the given learners. The call does not wait, and must be repeated to find that out.
     */
    public boolean isOutrunAmong(Learners rivals) {
        return learner != null && System.nanoTime() - newsNanos >= LearnerComparison.ROUND_NANOS
                && rivals.isOutrun(learner);
    }

    /**
     * Leaves a learner that has brought nothing new for too long. Call it after each {@link #read}.
     *
     * @param isBehind whether the caller knows that the log has more than it was given
     * @throws Failure.LogGone as {@link ReaderHealth#onRead} does
     */
    public void leaveIfStalled(BooleanSupplier isBehind) {
        if (isConnected() && health.onRead(isBehind.getAsBoolean(), learners.all(), from(), System.nanoTime())) {
            disconnect();
        }
    }

    LearnerCalls.@Nullable Subscription subscription() {
        return connection;
    }

    boolean isConnected() {
        return connection != null;
    }

    /** Returns whether the learner had sent all that it had. */
    boolean isCurrent() {
        return isCurrent;
    }

    /** Says that the reader has got the log up to a position by other means, and needs no learner for now. */
    void continueElsewhere(LogPosition next) {
        disconnect();
        health.onCaughtUp();
        instance = next.instance();
        index = next.index();
        isCurrent = false;
    }

    private LearnerCalls.@Nullable Subscription connect(long nanos, Consumer consumer) throws InterruptedException {
        ReadStart from = ReadStart.parse(from());
        if (from == null) {
            ended(new LearnerException(HttpURLConnection.HTTP_BAD_REQUEST,
                    "from is '" + start + "'; must be " + ReadStart.ALLOWED), consumer);
            return null;
        }
        ReadRequest request = new ReadRequest(from, log.isKnown() ? log.toString() : null, streams, onlySession, object,
                ownedConsumer, ownersEpoch);
        List<LearnerCalls> all = learners.all();
        hasOthers = all.size() > 1;
        List<HedgedCalls.Outcome<LearnerCalls, LearnerCalls.Subscription>> outcomes = learners.subscriptions()
                .first(health.policy().candidates(all), one -> one.subscribe(request),
                        LearnerCalls.Subscription::close);
        if (outcomes.getLast() instanceof HedgedCalls.Answered(LearnerCalls answering, var made)) {
            health.policy().turnTo(all.indexOf(answering));
            learner = answering;
            connection = made;
            if (closed) {
                made.close();
            }
            return made;
        }
        for (HedgedCalls.Outcome<LearnerCalls, LearnerCalls.Subscription> outcome : outcomes) {
            health.policy().turnTo(all.indexOf(outcome.node()));
            if (outcome instanceof HedgedCalls.Failed(var unused, LearnerException refusal)) {
                ended(refusal, consumer);
            } else if (outcome instanceof HedgedCalls.Failed(var unused, IOException why)) {
                consumer.tokenUnreadable(why);
            }
        }
        pause(nanos);
        return null;
    }

    /** Waits before the next connection. */
    private void pause(long nanosMax) throws InterruptedException {
        if (!closed) {
            TimeUnit.NANOSECONDS.sleep(Math.min(health.policy().nextPauseNanos(), nanosMax));
        }
    }

    /** Goes on to the next learner, or throws if no learner can help. */
    private void ended(LearnerException end, Consumer consumer) {
        if (end.kind() == Kind.FENCED) {
            throw new Failure.Fenced(end.reason());
        }
        consumer.disconnected(end);
        health.onEnded(end.fault(), learners.all(), from(), System.nanoTime());
        if ((end.kind() == Kind.UNAVAILABLE || end.kind() == Kind.DAMAGED) && ++refusals == REFUSALS_UNTIL_WARNING) {
            logger.log(System.Logger.Level.WARNING,
                    "no learner gives the log from " + from() + " on, and the reader keeps trying: " + end.reason());
        }
    }

    private boolean give(ByteBuffer frame, Consumer consumer) {
        byte kind = frame.get();
        if (kind == DROPPED) {
            consumer.dropped();
        }
        if (kind != TIMED_VALUES) {
            return false;
        }
        // The learner has accepted the position. Its log may have another id, if that log continues the former one.
        LogId named = new LogId(frame.getLong());
        log = named.isKnown() ? named : log;
        consumer.log(log);
        while (frame.hasRemaining()) {
            long runInstance = frame.getLong();
            int runIndex = frame.getInt();
            long sessionInstance = frame.getLong();
            int sessionOrdinal = frame.getInt();
            long number = frame.getLong();
            long stamp = frame.getLong();
            int count = frame.getInt();
            // A mark of progress names only an instance. Values of that instance that were to be skipped stay skipped.
            index = count == 0 ? Math.max(runIndex, skippedOf(runInstance)) : runIndex;
            instance = runInstance;
            if (count == 0) {
                consumer.complete(instance);
            } else {
                consumer.origin(new SessionId(sessionInstance, sessionOrdinal), number);
                consumer.stamp(stamp);
            }
            isCurrent = count == 0;
            for (int i = 0; i < count; i++) {
                giveNext(instance, index, frame, consumer);
                index++;
            }
        }
        return true;
    }

    /** Gives the value that follows in a buffer, after its length. */
    static void giveNext(long instance, int index, ByteBuffer values, Consumer consumer) {
        int length = values.getInt();
        int at = values.position();
        values.position(at + length);
        LabeledValue labeled = LabeledValue.of(Bytes.wrap(values.array(), values.arrayOffset() + at, length));
        if (labeled == null) {
            consumer.value(instance, index, values.slice(at, length));
        } else {
            consumer.labeled(instance, index, labeled);
        }
    }

    /** Returns how many values of an instance lie before the position at which the feed reads on. */
    private int skippedOf(long marked) {
        LogPosition from = instance == 0 ? LogPosition.parse(start) : next();
        return from != null && from.instance() == marked ? from.index() : 0;
    }

    void disconnect() {
        LearnerCalls.Subscription open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }

    /** Makes a waiting {@link #read} return soon. Any thread may call it. */
    @Override
    public void close() {
        closed = true;
        LearnerCalls.Subscription open = connection;
        if (open != null) {
            open.close();
        }
    }
}
