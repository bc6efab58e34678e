package io.synod.internal.read;

import io.synod.cluster.http.Endpoint;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.CalledLearner;
import io.synod.internal.read.learner.Disconnection;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.LogEnd;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.PageLosses;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads a finite part of the log, page by page, from whichever learner has it. Thread-safe. */
public final class LogPages {

    /** The calling thread itself waits so long for a page, before other learners may have to be asked too. */
    private static final long QUICK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;

    private record Page(LearnerCalls learner, LogPosition next, long first, long last, LogId log, PageLosses losses,
            ByteBuffer frame) {}

    /** What a reader must know of a page. */
    private enum Demand {
        NOTHING, ERASURES, WHOLE
    }

    private final Learners learners;
    private final List<String> streams;

    /** @param streams names and prefixes; none for all values */
    public LogPages(Learners learners, List<String> streams) {
        this.learners = learners;
        this.streams = streams;
    }

    /**
     * Reads from a position to the present.
     *
     * @throws Failure if no learner gives that
     */
    public ReadResult read(LogId log, String from, LogFeed.Consumer consumer) throws InterruptedException {
        return read(log, from, false, null, consumer);
    }

    /**
     * Reads from the beginning of the log to the present, at a learner that has dropped no value of the streams.
     *
     * @throws Failure.LogGone if no such learner answers, and another learner does
     */
    public ReadResult readWhole(LogFeed.Consumer consumer) throws InterruptedException {
        return read(LogId.UNKNOWN, "earliest", true, null, consumer);
    }

    /**
     * Reads from a position on.
     *
     * @param needsWhole whether only a learner that has dropped no value of the streams may answer
     * @param seen how far the read must at least come; null to read up to the present
     * @throws Failure if no learner gives that
     */
    public ReadResult read(LogId log, String from, boolean needsWhole, @Nullable LogEnd seen, LogFeed.Consumer consumer)
            throws InterruptedException {
        Page page = page(null, query(log, from, seen), needsWhole ? Demand.WHOLE : Demand.ERASURES);
        return readOn(page, from, false, consumer);
    }

    /** Does the same from where an earlier read has ended, and also says whether an erasure has come in between. */
    public ReadResult readAfter(ReadResult earlier, boolean needsWhole, @Nullable LogEnd seen,
            LogFeed.Consumer consumer)
            throws InterruptedException {
        String from = earlier.next().toString();
        Page page = page(null, query(earlier.log(), from, seen), needsWhole ? Demand.WHOLE : Demand.ERASURES);
        return readOn(page, from, page.losses.mayPassErasure(), consumer);
    }

    private ReadResult readOn(Page first, String from, boolean followsErasure, LogFeed.Consumer consumer)
            throws InterruptedException {
        Page page = first;
        boolean isComplete = !from.equals("earliest") || !page.losses.mayHaveDropped();
        boolean hasOmittedErased = false;
        boolean mayPassErasure = followsErasure;
        LogEnd end = new LogEnd(page.log, page.last);
        while (true) {
            give(page, consumer);
            hasOmittedErased |= page.losses.hasOmittedErased();
            mayPassErasure |= page.losses.mayMeetErasure();
            if (page.next.instance() > end.instance()) {
                boolean hasMoved = from.equals("earliest") || !page.next.equals(LogPosition.parse(from));
                long served = hasMoved ? page.next.instance() : page.last + 1;
                return new ReadResult(page.log, page.next, served, isComplete, hasOmittedErased, mayPassErasure);
            }
            // The first page has said where the read ends, so the other pages need no read index.
            page = page(page.learner, query(page.log, page.next.toString(), end), Demand.ERASURES);
            if (!page.log.equals(end.log())) {
                end = new LogEnd(page.log, page.last);
                mayPassErasure = true;
            }
        }
    }

    /**
     * Reads the newest values, the newest first.
     *
     * @param wanted tells how many more values the consumer wants; it may pass over some
     * @throws Failure if no learner answers
     */
    public ReadResult readBackwards(LongSupplier wanted, LogFeed.Consumer consumer) throws InterruptedException {
        LogId log = LogId.UNKNOWN;
        String before = "latest";
        LearnerCalls learner = null;
        LogEnd seen = null;
        while (true) {
            Map<String, String> query = query(log, before, seen);
            query.put("order", "newest");
            query.put("limit", Long.toString(Math.min(wanted.getAsLong(), 10_000)));
            Page page = page(learner, query, Demand.NOTHING);
            give(page, consumer);
            long left = wanted.getAsLong();
            if (left <= 0 || !new LogPosition(page.first, 0).isBefore(page.next)) {
                return new ReadResult(page.log, page.next, page.last + 1, left <= 0 || !page.losses.mayHaveDropped(),
                        false, true);
            }
            learner = page.learner;
            log = page.log;
            seen = new LogEnd(page.log, page.last);
            before = page.next.toString();
        }
    }

    private static void give(Page page, LogFeed.Consumer consumer) {
        ByteBuffer frame = page.frame;
        consumer.log(page.log);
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

    private Map<String, String> query(LogId log, String from, @Nullable LogEnd seen) {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("from", from);
        if (log.isKnown()) {
            query.put("log", log.toString());
        }
        if (!streams.isEmpty()) {
            query.put("stream", String.join("\n", streams));
        }
        if (seen != null) {
            query.put(LearnerCalls.SEEN, Long.toString(seen.instance()));
            query.put(LearnerCalls.SEEN_IN, seen.log().toString());
        }
        return query;
    }

    /**
     * Gets a page on the calling thread if a lasting connection gives it in time, and otherwise asks the learners side
     * by side.
     *
     * @param first the learner to ask first; null for any. One read stays with one learner while that answers, since
     *     learners may have retained different parts
     */
    private Page page(@Nullable LearnerCalls first, Map<String, String> query, Demand demand)
            throws InterruptedException {
        List<LearnerCalls> all = learners.beginningWith(first);
        int tried = all.size() == 1 ? 0 : first == null ? all.size() : 1;
        for (int i = 0; i < tried && all.get(i) instanceof CalledLearner learner; i++) {
            Endpoint.Pending pending = learners.reads().isLate(learner) ? null : learner.beginPage(query);
            if (pending != null) {
                Collections.rotate(all, -i);
                return finish(pending, learner, all, query, demand);
            }
        }
        return firstOf(all, learner -> parse(learner.page(query), learner, query, demand));
    }

    private Page finish(Endpoint.Pending pending, CalledLearner asked, List<LearnerCalls> all,
            Map<String, String> query, Demand demand) throws InterruptedException {
        try (pending) {
            if (pending.await(QUICK_NANOS_MAX)) {
                try {
                    return parse(asked.page(pending), asked, query, demand);
                } catch (IOException ignored) {
                    // The same failure comes again below, where it is reported if no other learner answers.
                }
            }
            return firstOf(all, learner -> parse(learner.equals(asked) ? asked.page(pending) : learner.page(query),
                    learner, query, demand));
        }
    }

    private Page firstOf(List<LearnerCalls> all, HedgedCalls.Call<LearnerCalls, Page> call)
            throws InterruptedException {
        Failure failure = null;
        for (HedgedCalls.Outcome<LearnerCalls, Page> outcome : learners.reads().first(all, call)) {
            if (outcome instanceof HedgedCalls.Answered(var unused, Page page)) {
                return page;
            }
            if (outcome instanceof HedgedCalls.Failed(LearnerCalls learner, IOException why)) {
                if (why instanceof LearnerCalls.NotOpenedException refusal && refusal.end().isLoss()) {
                    throw new Failure.LogGone(refusal.end().reason());
                }
                Failure next = failureOf(learner, why);
                failure = failure == null || next instanceof Failure.LogGone ? next : failure;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** Returns where a learner's log ends once it has all that was delivered anywhere before the call. */
    static LogEnd presentEndAt(LearnerCalls learner) throws IOException, InterruptedException {
        LogEnd told = learner.presentEnd();
        if (told != null) {
            return told;
        }
        Map<String, String> query = Map.of("from", "latest", "limit", "1");
        Page page = parse(learner.page(query), learner, query, Demand.NOTHING);
        return new LogEnd(page.log, page.last);
    }

    private static Page parse(byte[] bytes, LearnerCalls learner, Map<String, String> query, Demand demand)
            throws IOException, InterruptedException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.remaining() < HEAD_BYTES) {
            throw new IOException("its answer is cut short");
        }
        LogPosition next = LogPosition.read(in);
        long first = in.getLong();
        long last = in.getLong();
        LogId log = new LogId(in.getLong());
        PageLosses losses = in.hasRemaining() ? PageLosses.of(in.get(in.position())) : null;
        if (losses == null) {
            // A learner of 0.4.0 or earlier knows only what the log as a whole has lost.
            losses = new PageLosses(first > 1,
                    demand != Demand.NOTHING && query.containsKey("stream") && hasErasure(learner), true, true);
        }
        if (demand == Demand.WHOLE && losses.mayHaveDropped()) {
            throw new LearnerCalls.NotOpenedException(new Disconnection(HttpURLConnection.HTTP_GONE, learner
                    + ": retention has dropped the log before instance " + first + ", so the streams may lack values"));
        }
        return new Page(learner, next, first, last, log, losses, in);
    }

    private static boolean hasErasure(LearnerCalls learner) throws IOException, InterruptedException {
        try {
            return learner.erasure(LearnerCalls.LATEST_ERASURE).instance() > 0;
        } catch (LearnerCalls.NotOpenedException e) {
            if (e.end().code() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            // A learner of 0.3.0 has neither this call nor erasures.
            return false;
        }
    }

    private static Failure failureOf(LearnerCalls learner, IOException why) {
        if (!(why instanceof LearnerCalls.NotOpenedException refusal)) {
            return new Failure("no learner answers (" + learner + ": " + why + ")", why);
        }
        String reason = refusal.end().reason();
        return switch (refusal.end().code()) {
            case HttpURLConnection.HTTP_GONE, HttpURLConnection.HTTP_CONFLICT -> new Failure.LogGone(reason);
            case HttpURLConnection.HTTP_NOT_FOUND ->
                    new Failure(reason + "; its version has no streams, so upgrade the servers");
            default -> new Failure(reason);
        };
    }
}
