package io.synod.internal.read;

import io.synod.internal.Failure;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads a finite part of the log, page by page, from whichever learner has it. Thread-safe. */
public final class LogPages {

    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;

    /**
     * Where a read has ended.
     *
     * @param isComplete false if the read reached back to the earliest value, and retention may have dropped earlier
     *     ones of the streams
     * @param hasOmittedErased whether a forward read may have left out an erased value of the streams
     */
    public record End(LogId log, LogPosition next, boolean isComplete, boolean hasOmittedErased) {}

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
    public End read(LogId log, String from, LogFeed.Consumer consumer) throws InterruptedException {
        Page page = page(null, log, Map.of("from", from), Demand.ERASURES);
        return readOn(page, !from.equals("earliest") || !page.losses.mayHaveDropped(), consumer);
    }

    /**
     * Reads from the beginning of the log to the present, at a learner that has dropped no value of the streams.
     *
     * @throws Failure.LogGone if no such learner answers, and another learner does
     */
    public End readWhole(LogFeed.Consumer consumer) throws InterruptedException {
        return readOn(page(null, LogId.UNKNOWN, Map.of("from", "earliest"), Demand.WHOLE), true, consumer);
    }

    private End readOn(Page first, boolean isComplete, LogFeed.Consumer consumer) throws InterruptedException {
        Page page = first;
        boolean hasOmittedErased = page.losses.hasOmittedErased();
        give(page, consumer);
        while (page.next.instance() <= first.last) {
            page = page(page.learner, page.log, Map.of("from", page.next.toString()), Demand.ERASURES);
            hasOmittedErased |= page.losses.hasOmittedErased();
            give(page, consumer);
        }
        return new End(page.log, page.next, isComplete, hasOmittedErased);
    }

    /**
     * Reads the newest values, the newest first.
     *
     * @param wanted tells how many more values the consumer wants; it may pass over some
     * @throws Failure if no learner answers
     */
    public End readBackwards(LongSupplier wanted, LogFeed.Consumer consumer) throws InterruptedException {
        LogId log = LogId.UNKNOWN;
        String before = "latest";
        LearnerCalls learner = null;
        while (true) {
            Page page = page(learner, log, Map.of("from", before, "order", "newest", "limit",
                    Long.toString(Math.min(wanted.getAsLong(), 10_000))), Demand.NOTHING);
            give(page, consumer);
            long left = wanted.getAsLong();
            if (left <= 0 || !new LogPosition(page.first, 0).isBefore(page.next)) {
                return new End(page.log, page.next, left <= 0 || !page.losses.mayHaveDropped(), false);
            }
            learner = page.learner;
            log = page.log;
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

    /**
     * @param first the learner to ask first; null for any. One read stays with one learner while that answers, since
     *     learners may have retained different parts
     */
    private Page page(@Nullable LearnerCalls first, LogId log, Map<String, String> parameters, Demand demand)
            throws InterruptedException {
        Map<String, String> query = new LinkedHashMap<>(parameters);
        if (log.isKnown()) {
            query.put("log", log.toString());
        }
        if (!streams.isEmpty()) {
            query.put("stream", String.join("\n", streams));
        }
        Failure failure = null;
        for (HedgedCalls.Outcome<LearnerCalls, Page> outcome : learners.reads()
                .<LearnerCalls, Page>first(learners.beginningWith(first), learner -> pageAt(learner, query, demand))) {
            if (outcome instanceof HedgedCalls.Answered(var unused, Page page)) {
                return page;
            }
            if (outcome instanceof HedgedCalls.Failed(LearnerCalls learner, IOException why)) {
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
        Page page = pageAt(learner, Map.of("from", "latest", "limit", "1"), Demand.NOTHING);
        return new LogEnd(page.log, page.last);
    }

    private static Page pageAt(LearnerCalls learner, Map<String, String> query, Demand demand)
            throws IOException, InterruptedException {
        ByteBuffer in = ByteBuffer.wrap(learner.page(query));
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
                    demand != Demand.NOTHING && query.containsKey("stream") && hasErasure(learner));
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
