package io.synod.service.client;

import io.synod.boot.submit.AppendProblems;
import io.synod.boot.submit.AppendRequest;
import io.synod.boot.submit.PostedWrite;
import io.synod.client.output.RefusalReason;
import io.synod.node.api.IdempotencyKeyHeader;
import io.synod.node.api.JsonSchemas.Placed;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.schema.RecordJson;
import io.synod.node.sharing.Resource;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.TraceContext;
import io.synod.response.ProblemType;
import io.synod.submission.Submissions;
import io.synod.submission.concurrent.ByteBudget;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link SubmitApi#VALUE} and {@link SubmitApi#APPEND} with 201 and the value's place, or with a problem whose
 * status tells what is certain. After 413, 429 and 503 the value is not in the log and never will be. After 504 nobody
 * knows. The request's virtual thread waits for the outcome. Thread-safe.
 */
final class SubmitHandlers {

    private static final int UNPROCESSABLE_CONTENT = 422;

    private final BiFunction<Bytes, @Nullable Bytes, CompletableFuture<ValueOutcome>> submissions;
    private final Submissions appends;
    private final int valueBytesMax;
    private final ByteBudget budget;
    private final Duration wait;

    /**
     * @param submissions takes a value, and its idempotency key or null
     * @param valueBytesMax the largest value, in bytes
     * @param budget what all bodies that have no outcome yet may take
     * @param wait how long to wait for an outcome: longer than the client's own deadline, which gives one
     */
    SubmitHandlers(
            BiFunction<Bytes, @Nullable Bytes, CompletableFuture<ValueOutcome>> submissions,
            Submissions appends,
            int valueBytesMax,
            ByteBudget budget,
            Duration wait) {
        this.appends = appends;
        this.submissions = submissions;
        this.valueBytesMax = valueBytesMax;
        this.budget = budget;
        this.wait = wait;
    }

    /** The body is the value, whatever its content type. */
    void value(Request request) throws IOException {
        respond(request, false);
    }

    /** The body is an {@link AppendRequest}. */
    void append(Request request) throws IOException {
        respond(request, true);
    }

    private void respond(Request request, boolean isAppend) throws IOException {
        Bytes key = IdempotencyKeyHeader.key(request.exchange());
        long announced = request.exchange().requestBytes();
        int bodyBytesMax = isAppend ? AppendRequest.jsonBytesMax(valueBytesMax) : valueBytesMax;
        if (announced > bodyBytesMax) {
            // The client would refuse the value too, but only after all of it had been read into memory.
            throw bodyTooLarge(isAppend, announced + " bytes");
        }
        // A body that does not say how long it is may be as long as any.
        long bytes = announced < 0 ? bodyBytesMax : announced;
        request.take(Resource.BODY_BYTES, bytes);
        if (!budget.tryTake(bytes)) {
            throw overloaded("Too many bytes of values wait at this client (paxos.client.queue-bytes-max).");
        }
        Placed place;
        try {
            byte[] body = request.body().readNBytes(announced < 0 ? bodyBytesMax + 1 : (int) announced);
            if (body.length > bodyBytesMax) {
                throw bodyTooLarge(isAppend, "more");
            }
            place = decide(request, isAppend, body, key);
        } finally {
            budget.give(bytes);
        }
        request.json(HttpURLConnection.HTTP_CREATED, RecordJson.bytes(place));
    }

    private Placed decide(Request request, boolean isAppend, byte[] body, @Nullable Bytes key) {
        try {
            PostedWrite write = PostedWrite.read(request, isAppend, body, key);
            TraceContext trace = PostedWrite.traceOf(request);
            return trace == null ? submit(write) : submitTraced(write, trace);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(e.getMessage() + ". Nothing is submitted.");
        } catch (TimeoutException _) {
            throw unknown("The client's loop gave no outcome in time; the value may be decided.", null, null);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unknown("This client-service stops; the value may be decided.", null, null);
        } catch (ExecutionException e) {
            throw new IllegalStateException("an outcome is never an exception", e);
        }
    }

    private Placed submitTraced(PostedWrite write, TraceContext trace)
            throws InterruptedException, ExecutionException, TimeoutException {
        PostedWrite traced = write.with(trace, valueBytesMax);
        if (traced.equals(write)) {
            return submit(write);
        }
        try {
            return submit(traced);
        } catch (ProblemException e) {
            // The leader may have a lower limit, and a key from below protocol level 4 matches only the same bytes.
            if (e.type() == ProblemType.TOO_LARGE || e.type() == ProblemType.KEY_OF_ANOTHER_VALUE) {
                return submit(write);
            }
            throw e;
        }
    }

    private Placed submit(PostedWrite write) throws InterruptedException, ExecutionException, TimeoutException {
        return switch (write) {
            case PostedWrite.Value value -> submitValue(value);
            case PostedWrite.Append append -> submitAppend(append);
        };
    }

    private Placed submitValue(PostedWrite.Value value)
            throws InterruptedException, ExecutionException, TimeoutException {
        return outcome(submissions.apply(value.bytes(), value.key()).get(wait.toNanos(), TimeUnit.NANOSECONDS));
    }

    private Placed submitAppend(PostedWrite.Append write)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<AppendOutcome> outcome = new CompletableFuture<>();
        appends.submit(write.append(), write.key(), write.log(), outcome::complete);
        // An append may be tried again until the deadline, and that last attempt has a deadline of its own.
        return switch (outcome.get(2 * wait.toMillis(), TimeUnit.MILLISECONDS)) {
            case AppendOutcome.Submitted submitted -> outcome(submitted.outcome());
            case AppendOutcome.Conflicting conflicting -> throw AppendProblems.of(conflicting);
            case AppendOutcome.Impossible impossible -> throw AppendProblems.of(impossible);
        };
    }

    private Placed outcome(ValueOutcome outcome) {
        return switch (outcome) {
            // The index is null if other values precede this one, and no learner told in time how many.
            case ValueOutcome.Decided decided -> new Placed(decided.instance(),
                    decided.index() < 0 ? null : decided.index(), decided.log().toString());
            case ValueOutcome.NodeFailed failed ->
                    throw unknown("This client failed: " + failed.why() + "; the value may be decided.", null, null);
            case ValueOutcome.Refused refused -> throw refused(refused.reason(), refused.detail());
            case ValueOutcome.Unknown unknown -> throw unknown(
                    "The deadline passed; the value may be decided, or may yet be.",
                    unknown.session().toString(),
                    unknown.number());
        };
    }

    private ProblemException refused(RefusalReason reason, String detail) {
        return switch (reason) {
            case TOO_LARGE -> new ProblemException(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, ProblemType.TOO_LARGE,
                    "The write is larger than " + valueBytesMax + " bytes (paxos.limits.value-bytes-max). All its"
                            + " values, stream names and headers count.");
            case OVERLOADED -> overloaded("The proposers had no room until the deadline.");
            case QUEUE_FULL -> overloaded("Too many values wait at this client.");
            case NO_LEADER -> notSubmitted(reason.name(), "No proposer led until the deadline.");
            case MALFORMED -> notSubmitted(reason.name(), "The proposers did not understand the client.");
            case NOT_SENT, DENIED -> notSubmitted(reason.name(), !detail.isEmpty() ? "It was not sent: " + detail + "."
                    : "It could not be sent before the deadline, or the cluster has changed to another log. A cluster"
                            + " does not answer while it has no quorum, cannot be reached, or has other keys than this"
                            + " service.");
            case NOT_RUNNING -> notSubmitted(reason.name(), "This client does not run: " + detail);
            case CONFLICT -> notSubmitted(reason.name(), "A condition does not hold.");
            case SESSION_ENDED -> notSubmitted(reason.name(), "The client's session ended before it was delivered.");
            case KEY_OF_ANOTHER_VALUE -> new ProblemException(UNPROCESSABLE_CONTENT, ProblemType.KEY_OF_ANOTHER_VALUE,
                    "This Idempotency-Key was used for another value, or by a different call; this one is not"
                            + " delivered. A key names one value or one append, so a retry must use the same call as"
                            + " the first attempt: /api/values or /api/appends.");
        };
    }

    private ProblemException bodyTooLarge(boolean isAppend, String size) {
        if (!isAppend) {
            return tooLarge(size);
        }
        return new ProblemException(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, ProblemType.TOO_LARGE,
                "The body has " + size + "; it must have at most " + AppendRequest.jsonBytesMax(valueBytesMax)
                        + " bytes (twice paxos.limits.value-bytes-max, and 64 KiB). If escapes make the values that"
                        + " long, send them as base64.");
    }

    private ProblemException tooLarge(String size) {
        return new ProblemException(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, ProblemType.TOO_LARGE,
                "The value has " + size + "; it must have at most " + valueBytesMax
                        + " bytes (paxos.limits.value-bytes-max).");
    }

    private static ProblemException overloaded(String text) {
        return ProblemException.overloaded(text + " It is certainly not submitted; try again later.");
    }

    /** Session and number name the value in the log; null when the client's loop is stuck and cannot tell them. */
    private static ProblemException unknown(String text, @Nullable String session, @Nullable Long number) {
        return ProblemException.unknown(text).with("session", session).with("number", number);
    }

    private static ProblemException notSubmitted(String reason, String text) {
        return ProblemException.unavailable(ProblemType.NOT_SUBMITTED, text + " It is certainly not submitted.")
                .with("reason", reason);
    }
}
