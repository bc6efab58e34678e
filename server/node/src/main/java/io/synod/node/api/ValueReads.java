package io.synod.node.api;

import io.synod.node.access.Caller;
import io.synod.node.access.TokenWatch;
import io.synod.node.http.Handler;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.reading.ReadPosition;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.ValuePages;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.response.ValuePage;
import java.io.IOException;
import java.time.Duration;

/** Answers {@link ReadApi#VALUES} with a page, or with lines if the caller accepts NDJSON. */
public final class ValueReads implements Handler {

    /** The longest time for which a stream writes nothing. Only a write shows that the client has left. */
    public static final Duration IDLE = Duration.ofSeconds(15);

    private final DeliveredLog log;
    private final ReadPosition.Source readIndexes;
    private final ValuePages pages;
    private final Subscribers subscribers;
    private final Duration idle;

    /** @param idle after at most this time without a value, a stream writes an empty line */
    public ValueReads(DeliveredLog log, ReadPosition.Source readIndexes, Subscribers subscribers, Duration idle) {
        this.log = log;
        this.readIndexes = readIndexes;
        this.pages = new ValuePages(log, subscribers.watch(), readIndexes);
        this.subscribers = subscribers;
        this.idle = idle;
    }

    @Override
    public void respond(Request request) throws IOException, InterruptedException {
        String accept = request.exchange().requestHeader("Accept");
        if (accept != null && accept.contains(ValueLines.MEDIA_TYPE)) {
            new ValueLines(request, log, readIndexes, idle.toNanos()).answer(subscribers);
            return;
        }
        try (ReaderBudget.Hold hold = request.openHold(subscribers.budget())) {
            ValuePage page = pages.page(request.query(), hold);
            // The request may have waited for a minute, and must not get what was written after its token ended.
            Caller caller = request.caller();
            if (caller != null && !caller.isValid()) {
                throw TokenWatch.problem();
            }
            request.largeJson(page);
        }
    }
}
