package io.synod.torture.workload.read;

import io.synod.model.Place;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.protocol.LogId;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.application.Payload;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.LogStarts;
import io.synod.torture.workload.user.ObjectValues;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.WorkloadContext;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The HTTP calls that a reader makes at one learner.
 *
 * @param beginning where the learner's log was known to begin before the calls; null if that was not known
 */
public record ReaderCalls(User user, Entrance learner, LogStarts.@Nullable Beginning beginning) {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(6);
    private static final int POSITION_MILLIS_MAX = 2_000;

    public ReaderCalls(User user, Entrance learner) {
        this(user, learner, user.context.logStarts.of(learner.name()));
    }

    public static ReaderCalls atAny(User user) throws IOException {
        return new ReaderCalls(user, Http.choose(user.context.endpoints.readers(), User.draw(Integer.MAX_VALUE)));
    }

    /** Returns the page at a cursor, as the learner has it. Each of the further parameters begins with an ampersand. */
    public JsonNode page(Cursor cursor, String parameters) throws IOException, InterruptedException {
        return defaultPage(cursor, parameters + "&linearizable=false");
    }

    /** Returns a page as {@link #page} does, but leaves it to the default that the page is linearizable. */
    JsonNode defaultPage(Cursor cursor, String parameters) throws IOException, InterruptedException {
        return Http.parse(get("/api/values?" + cursor.query() + parameters, "application/json", cursor.next()));
    }

    /** Returns the NDJSON at a cursor, which consists of whole lines. */
    String lines(Cursor cursor, String parameters) throws IOException, InterruptedException {
        HttpResponse<String> response =
                get("/api/values?" + cursor.query() + parameters, "application/x-ndjson", cursor.next());
        if (!response.body().isEmpty() && !response.body().endsWith("\n")) {
            throw new IOException(learner.name() + " has ended its answer within a line");
        }
        return response.body();
    }

    private HttpResponse<String> get(String path, String accept, @Nullable Mark named)
            throws IOException, InterruptedException {
        HttpResponse<String> response = Http.send(Http.request(learner, path).header("Accept", accept), ANSWER_MAX);
        if (response.statusCode() == HttpURLConnection.HTTP_OK) {
            return response;
        }
        CallFailure failure = Http.failure(learner, response);
        throw failure.kind() == Kind.GONE
                ? gone(response.statusCode() == HttpURLConnection.HTTP_CONFLICT, named, response.body())
                : failure;
    }

    public JsonNode get(String path) throws IOException, InterruptedException {
        return Http.parse(get(path, "application/json", null));
    }

    /**
     * Returns the failure of a read whose place is gone or of another log, and reports it if it has no cause.
     *
     * @param named the place at which the read was to go on; null if the call named none
     */
    CallFailure gone(boolean isOfOtherLog, @Nullable Mark named, String why) {
        WorkloadContext context = user.context;
        if (!context.logStarts.mayRefuse(learner.name(), beginning, named, isOfOtherLog)) {
            context.referee.safety(learner.name() + " cannot tell " + user.name + " what it has delivered: " + why);
        }
        return new CallFailure(Kind.GONE, learner.name() + ": " + why);
    }

    /** Asks for the end of the log, and records that no value that was known before lies there or later. */
    public Mark position() throws IOException, InterruptedException {
        Read asked = user.context.history.read(user.name + " at " + learner.name(), Selection.ALL);
        JsonNode position = get("/api/position?wait=" + POSITION_MILLIS_MAX);
        Mark end = new Mark(logOf(position, "log"), new Place(position.required("instance").asLong() + 1, 0));
        asked.from(end.log(), end.place()).endedLinearizable();
        return end;
    }

    /** @throws IOException if the learner does not know its log yet */
    public static String logOf(JsonNode response, String field) throws IOException {
        String log = response.required(field).asString();
        if (log.equals(LogId.UNKNOWN.toString())) {
            throw new IOException("the learner does not know its log yet");
        }
        return log;
    }

    /** Returns where the page after this page begins. */
    static Mark nextOf(JsonNode page) throws IOException {
        return new Mark(logOf(page, "logId"), Http.placeOf(page.required("next").asString()));
    }

    /** Returns whether a page has reached the end of its learner's log. */
    static boolean isLast(JsonNode page) throws IOException {
        return nextOf(page).place().instance() > page.required("lastInstance").asLong();
    }

    /** Records a value of an answer, unless it belongs to a replicated object. */
    static void give(Cursor cursor, String log, JsonNode value) {
        String text = value.required("value").asString();
        Mark at = new Mark(log, Http.placeOf(value));
        if (value.path("erased").asBoolean(false)) {
            if (!text.isEmpty() || !value.path("headers").isEmpty()) {
                cursor.user.context.referee.safety("an erased value has bytes or headers: " + value);
            }
            cursor.returnedErased(at, value.path("streams").valueStream().map(JsonNode::asString).toList());
        } else if (!ObjectValues.isOfObject(text)) {
            cursor.returned(at, Payload.idOf(text));
        }
    }

    /**
     * Records a page, which must hide the values of the erasures that its learner had delivered.
     *
     * @param told an end of the log that the same learner had told before it was asked for the page
     */
    public static void givePage(Cursor cursor, JsonNode page, Mark told) throws IOException {
        String log = logOf(page, "logId");
        // A learner that has restarted since may not have delivered that far again.
        long delivered = Math.min(told.place().instance() - 1, page.required("lastInstance").asLong());
        cursor.servedAfter(log, log.equals(told.log()) ? delivered : 0);
        givePage(cursor, page);
    }

    /** Returns the end of the log as far as the learner of a page has delivered it. */
    static Mark endOf(JsonNode page) throws IOException {
        return new Mark(logOf(page, "logId"), new Place(page.required("lastInstance").asLong() + 1, 0));
    }

    /** Records a page that was read oldest first. */
    static void givePage(Cursor cursor, JsonNode page) throws IOException {
        Mark next = nextOf(page);
        page.required("values").forEach(value -> give(cursor, next.log(), value));
        cursor.reached(next);
    }
}
