package io.synod.cli.transfer;

import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.read.ReadStart;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads what one learner has delivered. It subscribes, because a learner that is cut off gives the library no pages.
 * One thread uses it.
 */
final class LocalRead implements LogFeed.Consumer {

    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final LogFeed.Consumer values;
    private final boolean needsWhole;
    private boolean isComplete = true;
    private boolean atEnd;

    private LocalRead(LogFeed.Consumer values, boolean needsWhole) {
        this.values = values;
        this.needsWhole = needsWhole;
    }

    /**
     * Reads to the learner's end.
     *
     * @param streams names and prefixes; none for all values
     * @param from null for the beginning of the log, of which retention must have dropped no value of the streams
     * @throws Failure if the learner does not give all that
     */
    static ReadResult read(Learners learner, List<String> streams, @Nullable ReadStart from, LogFeed.Consumer values)
            throws InterruptedException {
        LocalRead read = new LocalRead(values, from == null);
        try (LogFeed feed = LogFeed.at(learner, (from == null ? ReadStart.Edge.EARLIEST : from).toString())) {
            feed.filter(streams);
            for (long heardNanos = System.nanoTime(); !read.atEnd;) {
                if (feed.read(WAIT.toNanos(), read)) {
                    heardNanos = System.nanoTime();
                } else if (System.nanoTime() - heardNanos > SILENCE_MAX.toNanos()) {
                    throw new Failure("the learner has sent nothing for " + SILENCE_MAX.toSeconds() + " s");
                }
            }
            LogPosition next = Objects.requireNonNull(feed.next());
            // A subscription to streams leaves out erased values without a mark.
            return new ReadResult(feed.log(), next, next.instance(), read.isComplete, !streams.isEmpty(), true,
                    AtomicAppend.NO_MARK);
        }
    }

    @Override
    public void origin(SessionId session, long firstNumber) {
        values.origin(session, firstNumber);
    }

    @Override
    public void time(long millis) {
        values.time(millis);
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        values.value(instance, index, value);
    }

    @Override
    public void labeled(long instance, int index, LabeledValue value) {
        values.labeled(instance, index, value);
    }

    @Override
    public void dropped() {
        if (needsWhole) {
            throw new Failure.LogGone("retention has dropped the beginning of the log");
        }
        isComplete = false;
    }

    @Override
    public void complete(long next) {
        atEnd = true;
    }

    @Override
    public void disconnected(LearnerException why) {
        throw why.isLoss() || why.kind() == LearnerFault.Kind.GONE ? new Failure.LogGone(why.reason())
                : new Failure(why.reason(), why);
    }
}
