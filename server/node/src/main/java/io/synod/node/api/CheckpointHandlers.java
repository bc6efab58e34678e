package io.synod.node.api;

import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.key.Grant.Access;
import io.synod.node.access.Rights;
import io.synod.node.http.Call;
import io.synod.node.http.Exchange;
import io.synod.node.http.HttpDates;
import io.synod.node.http.Request;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.schema.RecordJson;
import io.synod.node.sharing.Resource;
import io.synod.response.CheckpointInfo;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the calls of {@link CheckpointApi}, with the conditional requests of RFC 9110, 13.2.2. Thread-safe. */
public record CheckpointHandlers(CheckpointCalls calls) {

    public void list(Request request) throws IOException {
        Rights rights = request.rights();
        request.json(calls.list(request.text("name"), request.flag("all")).stream()
                .filter(one -> rights.allowsCheckpoint(Access.READ, Objects.requireNonNullElse(one.name(), "")))
                .toList());
    }

    public void latest(Request request) throws IOException {
        write(calls.latest(request.text("name")), request);
    }

    public void fetch(Request request) throws IOException {
        write(calls.at(request.text("name"), CheckpointCalls.instance(request.text("instance"))), request);
    }

    private void write(Checkpoint checkpoint, Request request) throws IOException {
        request.rights().requireCheckpoint(Access.READ, checkpoint.name());
        if (isNewerThan(checkpoint, request.find("If-Unmodified-Since"), false)) {
            throw failed(checkpoint);
        }
        String noneOf = request.find("If-None-Match");
        boolean isWanted = noneOf != null ? !isAmong(checkpoint, noneOf.replace("W/", ""))
                : isNewerThan(checkpoint, request.find("If-Modified-Since"), true);
        Exchange exchange = request.exchange();
        exchange.setHeader("ETag", CheckpointCalls.tag(checkpoint));
        exchange.setHeader("Last-Modified", HttpDates.format(checkpoint.timeMillis()));
        // Clients take the difference of the two dates for the checkpoint's age, so both must come from one clock.
        exchange.setHeader("Date", HttpDates.format(calls.presentMillis()));
        if (!isWanted) {
            request.empty(HttpURLConnection.HTTP_NOT_MODIFIED);
            return;
        }
        exchange.setHeader("Synod-Instance", Long.toString(checkpoint.instance()));
        exchange.setHeader(CheckpointCalls.LOG_HEADER, checkpoint.logId().toString());
        OutputStream body = request.begin(HttpURLConnection.HTTP_OK, Call.BYTES, checkpoint.bytes());
        if (!request.isHead()) {
            calls.writeTo(checkpoint, TokenBoundBodies.download(request, body));
        }
    }

    /** Answers 201 for a new checkpoint, and 200 for one that replaces another (RFC 9110, 9.3.4). */
    public void store(Request request) throws IOException {
        long instance = CheckpointCalls.instance(request.text("instance"));
        CheckpointCalls.requireWhole(request.exchange().requestHeader("Content-Range"));
        request.take(Resource.UPLOADS, 1);
        CheckpointCalls.Stored stored =
                calls.put(request.text("name"), instance, request.find(CheckpointCalls.LOG_HEADER), replaced -> {
                    requirePreconditions(request, replaced);
                    return TokenBoundBodies.upload(request);
                });
        request.exchange().setHeader("ETag", CheckpointCalls.tag(stored.checkpoint()));
        request.json(stored.isNew() ? HttpURLConnection.HTTP_CREATED : HttpURLConnection.HTTP_OK,
                RecordJson.bytes(CheckpointInfo.of(stored.checkpoint())));
    }

    public void delete(Request request) throws IOException {
        // If a misspelled name were ignored, the checkpoint without a name would be deleted.
        request.requireOnlyDeclared();
        request.json(new CheckpointApi.Deleted(
                calls.delete(request.text("name"), CheckpointCalls.instance(request.text("instance")))));
    }

    private static void requirePreconditions(Request request, @Nullable Checkpoint present) throws IOException {
        String oneOf = request.find("If-Match");
        if (present == null) {
            if (oneOf != null) {
                throw new ProblemException(HttpURLConnection.HTTP_PRECON_FAILED, ProblemType.PRECONDITION_FAILED,
                        "there is no checkpoint at that instance, and the request asks for one (If-Match)");
            }
            return;
        }
        boolean hasChanged = oneOf != null ? !isAmong(present, oneOf)
                : isNewerThan(present, request.find("If-Unmodified-Since"), false);
        if (hasChanged || isAmong(present, request.text("If-None-Match").replace("W/", ""))) {
            throw failed(present);
        }
    }

    private static ProblemException failed(Checkpoint present) {
        return new ProblemException(HttpURLConnection.HTTP_PRECON_FAILED, ProblemType.PRECONDITION_FAILED,
                "the checkpoint at instance " + present.instance() + " is not as the request asks; its ETag is "
                        + CheckpointCalls.tag(present));
    }

    private static boolean isAmong(Checkpoint checkpoint, String tags) {
        String own = CheckpointCalls.tag(checkpoint);
        return Stream.of(tags.split(",", -1)).map(String::strip).anyMatch(tag -> tag.equals("*") || tag.equals(own));
    }

    /** @param otherwise the result if there is no date, or none that can be read */
    private static boolean isNewerThan(Checkpoint checkpoint, @Nullable String date, boolean otherwise) {
        Instant given = date == null ? null : HttpDates.parse(date);
        return given == null ? otherwise
                : Instant.ofEpochMilli(checkpoint.timeMillis()).getEpochSecond() > given.getEpochSecond();
    }
}
