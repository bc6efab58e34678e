package io.synod.internal.read;

import io.synod.cluster.http.Endpoint;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.CalledLearner;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.PageLosses;
import io.synod.protocol.stream.PageLosses.Erasures;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a finite part of the log, page by page, from whichever learner has it. Thread-safe.
 *
 * @param streams names and prefixes; none for all values
 */
public record LogPages(Learners learners, List<String> streams) {

    /** The calling thread itself waits so long for a page, before other learners may have to be asked too. */
    private static final long QUICK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    private record Page(LearnerCalls learner, LogPage content) {

        PageLosses losses() {
            return content.losses();
        }
    }

    /**
     * Reads from a position to the present.
     *
     * @throws Failure if no learner gives that
     */
    public ReadResult read(LogId log, ReadStart from, LogFeed.Consumer consumer) throws InterruptedException {
        return read(log, from, false, null, consumer);
    }

    /**
     * Reads from the beginning of the log to the present, at a learner that has dropped no value of the streams.
     *
     * @throws Failure.LogGone if no such learner answers, and another learner does
     */
    public ReadResult readWhole(LogFeed.Consumer consumer) throws InterruptedException {
        return read(LogId.UNKNOWN, ReadStart.Edge.EARLIEST, true, null, consumer);
    }

    /**
     * Reads from a position on.
     *
     * @param needsWhole whether only a learner that has dropped no value of the streams may answer
     * @param seen how far the read must at least come; null to read up to the present
     * @throws Failure if no learner gives that
     */
    public ReadResult read(LogId log, ReadStart from, boolean needsWhole, @Nullable LogEnd seen,
            LogFeed.Consumer consumer) throws InterruptedException {
        Page page = page(null, request(log, from, seen), needsWhole);
        return readOn(page, from, false, false, page.content.mark(), consumer);
    }

    /** Does the same from where an earlier read has ended, and also says whether an erasure has come in between. */
    public ReadResult readAfter(LogId log, LogPosition next, boolean needsWhole, @Nullable LogEnd seen,
            LogFeed.Consumer consumer) throws InterruptedException {
        ReadStart from = new ReadStart.At(next);
        Page page = page(null, request(log, from, seen), needsWhole);
        return readOn(page, from, page.losses().passed() == Erasures.OF_THESE_STREAMS, false, page.content.mark(),
                consumer);
    }

    /** Goes on with a read that has broken off, from what its consumer was {@linkplain LogFeed.Consumer#paged told}. */
    public ReadResult resume(ReadResult soFar, LogEnd end, LogFeed.Consumer consumer) throws InterruptedException {
        ReadStart from = new ReadStart.At(soFar.next());
        Page page = page(null, request(soFar.log(), from, end), false);
        return readOn(page, from, soFar.mayPassErasure() || !page.content.log().equals(soFar.log()),
                soFar.hasOmittedErased(), soFar.mark(), consumer);
    }

    private ReadResult readOn(Page first, ReadStart from, boolean followsErasure, boolean followsErased,
            long mark, LogFeed.Consumer consumer) throws InterruptedException {
        Page page = first;
        boolean isComplete = from != ReadStart.Edge.EARLIEST || !page.losses().mayHaveDropped();
        boolean hasOmittedErased = followsErased;
        boolean mayPassErasure = followsErasure;
        LogEnd end = new LogEnd(page.content.log(), page.content.last());
        while (true) {
            give(page, consumer);
            hasOmittedErased |= page.losses().hasOmittedErased();
            mayPassErasure |= page.losses().met() == Erasures.OF_THESE_STREAMS;
            boolean hasMoved = !from.equals(new ReadStart.At(page.content.next()));
            long served = hasMoved ? page.content.next().instance() : page.content.last() + 1;
            ReadResult soFar = new ReadResult(page.content.log(), page.content.next(), served, isComplete,
                    hasOmittedErased, mayPassErasure, mark);
            if (page.content.next().instance() > end.instance()) {
                return soFar;
            }
            consumer.paged(soFar, end);
            // An embedded member gives its pages without a wait that would notice this.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            // The first page has said where the read ends, so the other pages need no read index.
            page = page(page.learner, request(page.content.log(), new ReadStart.At(page.content.next()), end),
                    false);
            if (!page.content.log().equals(end.log())) {
                end = new LogEnd(page.content.log(), page.content.last());
                mayPassErasure = true;
            }
        }
    }

    /**
     * Returns a linearizable page with at most one append, for what its head says.
     *
     * @throws Failure if no learner gives it
     */
    public LogPage probe(LogId log, long instance) throws InterruptedException {
        ReadRequest read = ReadRequest.of(new ReadStart.At(LogPosition.atStartOf(instance)), log, streams);
        return page(null, new PageRequest(read, false, 1, null), false).content;
    }

    /**
     * Reads the newest values, the newest first.
     *
     * @param wanted tells how many more values the consumer wants; it may pass over some
     * @throws Failure if no learner answers
     */
    public ReadResult readBackwards(LongSupplier wanted, LogFeed.Consumer consumer) throws InterruptedException {
        LogId log = LogId.UNKNOWN;
        ReadStart before = ReadStart.Edge.LATEST;
        LearnerCalls learner = null;
        LogEnd seen = null;
        while (true) {
            Page page = page(learner, new PageRequest(ReadRequest.of(before, log, streams), true,
                    (int) Math.min(wanted.getAsLong(), 10_000), seen), false);
            give(page, consumer);
            long left = wanted.getAsLong();
            if (left <= 0 || !new LogPosition(page.content.first(), 0).isBefore(page.content.next())) {
                return new ReadResult(page.content.log(), page.content.next(), page.content.last() + 1,
                        left <= 0 || !page.losses().mayHaveDropped(), false, true, page.content.mark());
            }
            learner = page.learner;
            log = page.content.log();
            seen = new LogEnd(page.content.log(), page.content.last());
            before = new ReadStart.At(page.content.next());
        }
    }

    private static void give(Page page, LogFeed.Consumer consumer) {
        ByteBuffer frame = page.content.frame();
        consumer.log(page.content.log());
        frame.position(Math.min(frame.limit(), frame.position() + 1 + Long.BYTES));
        while (frame.hasRemaining()) {
            long instance = frame.getLong();
            int index = frame.getInt();
            consumer.origin(new SessionId(frame.getLong(), frame.getInt()), frame.getLong());
            consumer.time(frame.getLong());
            for (int end = index + frame.getInt(); index < end; index++) {
                LogFeed.giveNext(instance, index, frame, consumer);
            }
        }
    }

    private PageRequest request(LogId log, ReadStart from, @Nullable LogEnd seen) {
        return new PageRequest(ReadRequest.of(from, log, streams), false, PageRequest.LIMIT_MAX, seen);
    }

    /**
     * Gets a page on the calling thread if a lasting connection gives it in time, and otherwise asks the learners side
     * by side.
     *
     * @param first the learner to ask first; null for any. One read stays with one learner while that answers, since
     *     learners may have retained different parts
     */
    private Page page(@Nullable LearnerCalls first, PageRequest request, boolean needsWhole)
            throws InterruptedException {
        List<LearnerCalls> all = learners.beginningWith(first);
        int tried = all.size() == 1 ? 0 : first == null ? all.size() : 1;
        for (int i = 0; i < tried && all.get(i) instanceof CalledLearner learner; i++) {
            Endpoint.Pending pending = learners.reads().isLate(learner) ? null : learner.beginPage(request);
            if (pending != null) {
                Collections.rotate(all, -i);
                return finish(pending, learner, all, request, needsWhole);
            }
        }
        return firstOf(all, learner -> judge(learner.page(request), learner, needsWhole));
    }

    private Page finish(Endpoint.Pending pending, CalledLearner asked, List<LearnerCalls> all,
            PageRequest request, boolean needsWhole) throws InterruptedException {
        try (pending) {
            if (pending.await(QUICK_NANOS_MAX)) {
                try {
                    return judge(asked.page(pending), asked, needsWhole);
                } catch (IOException ignored) {
                    // The same failure comes again below, where it is reported if no other learner answers.
                }
            }
            return firstOf(all, learner -> judge(learner.equals(asked) ? asked.page(pending) : learner.page(request),
                    learner, needsWhole));
        }
    }

    private Page firstOf(List<LearnerCalls> all, HedgedCalls.Call<LearnerCalls, Page> call)
            throws InterruptedException {
        return learners.ask(all, call, (learner, why) -> switch (why.kind()) {
            case LOST, GONE, CONFLICT -> new Failure.LogGone(why.reason());
            case FORBIDDEN -> new Failure(why.reason(), why);
            default -> new Failure(why.reason());
        }).answer();
    }

    private Page judge(LogPage content, LearnerCalls learner, boolean needsWhole) throws LearnerException {
        if (needsWhole && content.losses().mayHaveDropped()) {
            throw new LearnerException(HttpURLConnection.HTTP_GONE, learner
                    + ": retention has dropped the log before instance " + content.first() + ", so "
                    + (streams.isEmpty() ? "a read of the whole log" : streams) + " may lack values");
        }
        return new Page(learner, content);
    }
}
