package io.synod.torture.workload.http;

import io.synod.cluster.http.ServiceCalls;
import io.synod.model.Place;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.cluster.Endpoints.Entrance;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes HTTP calls, and understands their answers as {@code docs/build/applications.md} describes them. */
public final class Http {

    public static final JsonMapper JSON = JsonMapper.shared();
    static final HttpClient CLIENT = ServiceCalls.plain().client();
    /** This wait is longer than a client's deadline, within which every value gets its outcome. */
    public static final Duration OUTCOME_MAX = Duration.ofSeconds(20);

    private static final String PROBLEM = "urn:synod:problem:";

    private Http() {}

    /** Returns the process whose turn it is. */
    public static Entrance choose(List<Entrance> entrances, long turn) throws IOException {
        if (entrances.isEmpty()) {
            throw new IOException("no process serves this workload");
        }
        return entrances.get(Math.floorMod(turn, entrances.size()));
    }

    public static HttpRequest.Builder request(Entrance entrance, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + entrance.port() + path));
    }

    /** The request's own timeout would end with the headers, and a process may be halted within the body. */
    public static HttpResponse<String> send(HttpRequest.Builder request, Duration answerMax)
            throws IOException, InterruptedException {
        return await(CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()), answerMax);
    }

    /** Waits for a call of the HTTP client, and cancels the call if it has not ended in time. */
    static <T> T await(CompletableFuture<T> call, Duration answerMax) throws IOException, InterruptedException {
        try {
            return call.get(answerMax.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + answerMax.toSeconds() + " s", e);
        } finally {
            call.cancel(true);
        }
    }

    /** Posts a write, under its key if it has one. */
    public static Outcome post(Entrance service, HttpRequest.Builder request, Write write, String body)
            throws IOException, InterruptedException {
        String key = write.key();
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        HttpResponse<String> response = send(request.POST(HttpRequest.BodyPublishers.ofString(body)), OUTCOME_MAX);
        return response.statusCode() == HttpURLConnection.HTTP_CREATED
                ? Outcome.acknowledged(null, placeOf(parse(response)))
                : failure(service, response).outcome();
    }

    /** @throws IOException if the body is no JSON */
    public static JsonNode parse(HttpResponse<String> response) throws IOException {
        try {
            return parse(response.body());
        } catch (CallFailure e) {
            // Without one of these headers, the death of a process looks like the end of its answer.
            boolean isComplete = response.headers().firstValue("Content-Length").isPresent()
                    || response.headers().firstValue("Transfer-Encoding").isPresent();
            throw isComplete ? e : new IOException("the answer was cut off", e);
        }
    }

    /** @throws CallFailure if the text, which has arrived completely, is no JSON */
    public static JsonNode parse(String text) throws CallFailure {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw new CallFailure(Kind.WRONG, "the answer is no JSON (" + e.getOriginalMessage() + "): " + text);
        }
    }

    /** Returns the place in the fields {@code instance} and {@code index}. */
    public static Place placeOf(JsonNode fields) {
        JsonNode index = fields.path("index");
        return new Place(fields.required("instance").asLong(), index.isNumber() ? index.asInt() : Place.INDEX_UNKNOWN);
    }

    /** Returns the place in a text such as {@code 42:7}. */
    public static Place placeOf(String text) {
        String[] parts = text.split(":", 2);
        return new Place(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
    }

    /** Returns what an answer with the status of an error means. */
    public static CallFailure failure(Entrance from, HttpResponse<String> response) throws IOException {
        String why = from.name() + " answers " + response.statusCode() + " " + response.body();
        return new CallFailure(switch (response.statusCode()) {
            case 500 -> response.body().contains(PROBLEM + "damaged") ? kindOf("damaged") : Kind.WRONG;
            case 409, 410 -> kindOf(parse(response).path("type").asString(""));
            case 429, 503 -> Kind.REFUSED;
            case 504 -> Kind.UNKNOWN;
            default -> Kind.WRONG;
        }, why);
    }

    /** Returns what the type of a problem means. The type may lack its prefix. */
    public static Kind kindOf(String type) {
        return switch (type.replace(PROBLEM, "")) {
            case "conflict" -> Kind.CONFLICT;
            case "gone", "other-log" -> Kind.GONE;
            case "overloaded", "not-submitted", "no-quorum", "stopped", "doubted", "unavailable", "not-delivered",
                    "not-upgraded", "no-room" ->
                    Kind.REFUSED;
            // The operator checks that only the learners have holes that were damaged on purpose.
            case "damaged" -> Kind.REFUSED;
            case "unknown" -> Kind.UNKNOWN;
            default -> Kind.WRONG;
        };
    }
}
