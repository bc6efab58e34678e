package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.Place;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Reads a finite part of the log, page by page, from whichever learner has it. Thread-safe. */
public final class LogPages {

    private static final int HEAD_BYTES = Place.BYTES + 3 * Long.BYTES;

    /**
     * Where a read has ended.
     *
     * @param isComplete false if the read began at the earliest value, and retention has dropped earlier ones
     */
    public record End(LogId log, Place next, boolean isComplete) {}

    private record Page(Place next, long first, long last, LogId log, ByteBuffer frame) {}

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
        int learner = learners.any();
        Page page = page(learner, log, Map.of("from", from));
        boolean isComplete = !from.equals("earliest") || page.first <= 1;
        long present = page.last;
        give(page, consumer);
        while (page.next.instance() <= present) {
            page = page(learner, page.log, Map.of("from", page.next.toString()));
            give(page, consumer);
        }
        return new End(page.log, page.next, isComplete);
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
        int learner = learners.any();
        while (true) {
            Page page = page(learner, log, Map.of("from", before, "order", "newest", "limit",
                    Long.toString(Math.min(wanted.getAsLong(), 10_000))));
            give(page, consumer);
            long left = wanted.getAsLong();
            if (left <= 0 || !new Place(page.first, 0).isBefore(page.next)) {
                return new End(page.log, page.next, left <= 0 || page.first <= 1);
            }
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
     * @param first the learner to ask first. One read stays with one, since learners may have retained different parts
     */
    private Page page(int first, LogId log, Map<String, String> parameters) throws InterruptedException {
        Map<String, String> query = new LinkedHashMap<>(parameters);
        if (log.isKnown()) {
            query.put("log", log.toString());
        }
        if (!streams.isEmpty()) {
            query.put("stream", String.join("\n", streams));
        }
        Failure failure = null;
        for (int i = 0; i < learners.all().size(); i++) {
            LearnerCalls learner = learners.get(first + (long) i);
            try {
                ByteBuffer in = ByteBuffer.wrap(learner.page(query));
                if (in.remaining() < HEAD_BYTES) {
                    throw new IOException("its answer is cut short");
                }
                return new Page(Place.read(in), in.getLong(), in.getLong(), new LogId(in.getLong()), in);
            } catch (LearnerCalls.NotOpenedException e) {
                int status = e.end().code();
                boolean isGone = status == HttpURLConnection.HTTP_GONE || status == HttpURLConnection.HTTP_CONFLICT;
                failure = isGone ? new Failure.LogGone(e.end().reason())
                        : failure != null ? failure : new Failure(e.end().reason()
                                + (status == HttpURLConnection.HTTP_NOT_FOUND
                                        ? "; its version has no streams, so upgrade the servers" : ""));
            } catch (IOException e) {
                failure = failure != null ? failure : new Failure("no learner answers (" + learner + ": " + e + ")", e);
            }
        }
        throw Objects.requireNonNull(failure);
    }
}
