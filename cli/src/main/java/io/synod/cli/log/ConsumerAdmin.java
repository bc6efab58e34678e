package io.synod.cli.log;

import io.synod.cli.remote.CatchUp;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.LogExtent;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.TimeGate;
import io.synod.protocol.LogPosition;
import io.synod.response.ConsumerFailure;
import io.synod.response.ConsumerList;
import io.synod.response.ConsumerOwnership;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import io.synod.response.ValuePage;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes the calls of {@link ConsumersCommand}. A change returns a sentence, or throws {@link CommandFailure}. */
final class ConsumerAdmin {

    private static final String PATH = "/api/consumers";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final Duration REPEAT_MAX = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final ClusterAccess access;
    private JsonCalls learner;

    ConsumerAdmin(ClusterAccess access) {
        this.access = access;
        this.learner = access.learner(null);
    }

    /** Returns the answer that holds the {@link ConsumerList}. */
    JsonCalls.Response list() throws InterruptedException {
        catchUp();
        return withMessages(() -> get(PATH));
    }

    /** Without this, a learner of 0.7.0 would answer the next read from what it has. */
    private void catchUp() {
        CatchUp outcome = CatchUp.at(learner);
        if (outcome.answer().status() == HttpURLConnection.HTTP_UNAVAILABLE) {
            throw new CommandFailure(ExitStatus.FAILED, learner.name() + " " + outcome.doubt());
        }
    }

    /** Returns the answer that holds a {@link ConsumerOwnership}. */
    JsonCalls.Response show(String consumer) throws InterruptedException {
        return withMessages(() -> existing(consumer));
    }

    /** A learner fetches the messages that it lacks only when it is asked, and answers without waiting for them. */
    private static JsonCalls.Response withMessages(Supplier<JsonCalls.Response> question) throws InterruptedException {
        JsonCalls.Response first = question.get();
        if (first.body().findParents("error").stream().allMatch(failure -> failure.has("message"))) {
            return first;
        }
        Thread.sleep(PAUSE);
        return question.get();
    }

    private JsonCalls.Response state(String consumer) {
        return ask(PATH + "/state?name=" + URLEncoder.encode(consumer, StandardCharsets.UTF_8));
    }

    private JsonCalls.Response existing(String consumer) {
        JsonCalls.Response answer = state(consumer);
        // A consumer that was claimed exists before it has a position, and only the list tells that.
        if (requireOk(answer).as(ConsumerOwnership.class).position() == null && get(PATH).as(ConsumerList.class)
                .consumers().stream().noneMatch(one -> one.name().equals(consumer))) {
            throw missing(consumer);
        }
        return answer;
    }

    private static CommandFailure missing(String consumer) {
        return new CommandFailure(ExitStatus.REFUSED, "there is no consumer '" + consumer + "'");
    }

    /** Skips a value; without a position, the one at which the consumer is stuck. */
    String skip(String consumer, @Nullable LogPosition value) throws InterruptedException {
        ConsumerOwnership state = existing(consumer).as(ConsumerOwnership.class);
        ConsumerFailure failure = state.failure();
        String position = value != null ? value.toString()
                : failure != null && failure.stuck() ? failure.position() : null;
        if (position == null) {
            throw new CommandFailure(ExitStatus.REFUSED, "the consumer '" + consumer + "' is not stuck at a value"
                    + (failure != null && failure.stuck() ? "; 'synod consumers set' moves it past a lost range" : "")
                    + (state.parked().isEmpty() ? "" : "; to give up a parked value, name its POSITION"));
        }
        requireDone(post("skip", about(consumer).put("position", position)));
        boolean hangs = failure != null && failure.stuck() && failure.hung() && state.owner() != null;
        return "'" + consumer + "' skips " + position
                + (hangs ? "; it goes on when its handler returns, or its owner is restarted" : "");
    }

    /** Has a parked value tried again; without a position, all of them. */
    String retry(String consumer, @Nullable LogPosition value) throws InterruptedException {
        ConsumerOwnership state = existing(consumer).as(ConsumerOwnership.class);
        requireDone(post("retry", value == null ? about(consumer) : about(consumer).put("position", value.toString())));
        return "'" + consumer + "' tries " + (value == null ? "its parked values" : value) + " again"
                + (state.owner() == null ? " when it has an owner" : "");
    }

    /** Creates or moves a consumer; without a position, deletes it. */
    String set(String consumer, @Nullable String position) throws InterruptedException {
        LogPosition to = position == null ? LogPosition.NOWHERE : placeOf(position);
        JsonCalls.Response before = state(consumer);
        String from = before.isOk() && reset(consumer, to) ? before.as(ConsumerOwnership.class).position()
                : move(consumer, to);
        return "'" + consumer + "' " + (to.isNowhere() ? "is deleted" : "reads on at " + to)
                + (from == null ? "" : "; it was at " + from);
    }

    /** Returns false if only a move can do it. The cluster's key allows a move even beside a reader's token. */
    private boolean reset(String consumer, LogPosition to) throws InterruptedException {
        JsonCalls.Response answer = to.isNowhere() ? post("delete", about(consumer))
                : post("reset", about(consumer).put("from", to.toString()));
        if (answer.as(Problem.class).type() == ProblemType.NOT_UPGRADED || !learner.isByUrl()
                && (answer.status() == HttpURLConnection.HTTP_FORBIDDEN
                        || answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED)) {
            return false;
        }
        requireDone(answer);
        return true;
    }

    /** Moves a consumer that nobody owns, and returns where it was; null if it is new. */
    private @Nullable String move(String consumer, LogPosition to) throws InterruptedException {
        try (StreamClient client = new StreamClient(access)) {
            LogPosition from = client.positionOf(consumer);
            if (from.isNowhere() && to.isNowhere()) {
                throw missing(consumer);
            }
            client.move(consumer, from, to);
            return from.isNowhere() ? null : from.toString();
        }
    }

    private static ObjectNode about(String consumer) {
        return JsonNodeFactory.instance.objectNode().put("name", consumer);
    }

    /** Repeats a change through an election, since a learner gives up after three seconds. */
    private JsonCalls.Response post(String verb, ObjectNode body) throws InterruptedException {
        long endNanos = System.nanoTime() + REPEAT_MAX.toNanos();
        JsonCalls.Response unknown = null;
        while (true) {
            JsonCalls.Response answer;
            try {
                answer = learner.post(PATH + "/" + verb, body.toString(), ANSWER_MAX);
            } catch (IOException e) {
                throw new CommandFailure(ExitStatus.UNKNOWN,
                        "the change may have been made; " + learner.unreachable(e).getMessage(), e);
            }
            unknown = answer.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT ? answer : unknown;
            if (unknown != null && verb.equals("delete") && answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                return new JsonCalls.Response(HttpURLConnection.HTTP_OK, body);
            }
            if (answer.status() < HttpURLConnection.HTTP_UNAVAILABLE || System.nanoTime() - endNanos > 0) {
                // A refusal may be the effect of the earlier attempt.
                return answer.isOk() || unknown == null ? answer : unknown;
            }
            Thread.sleep(PAUSE);
        }
    }

    /** The form of the arguments is checked before, so a status of 400 means a position beyond the log's end. */
    private static void requireDone(JsonCalls.Response answer) {
        if (!answer.isOk()) {
            throw new CommandFailure(switch (answer.status()) {
                case HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_NOT_FOUND -> ExitStatus.REFUSED;
                case HttpURLConnection.HTTP_GONE -> ExitStatus.GONE;
                case HttpURLConnection.HTTP_UNAVAILABLE -> ExitStatus.UNREACHABLE;
                case HttpURLConnection.HTTP_GATEWAY_TIMEOUT -> ExitStatus.UNKNOWN;
                default -> TrimCommand.status(answer.status());
            }, answer.problem());
        }
    }

    private JsonCalls.Response get(String path) {
        return requireOk(ask(path));
    }

    private JsonCalls.Response ask(String path) {
        return learner.ask(path, null, ANSWER_MAX);
    }

    /** Turns to another learner if this one lacks a part of the log that the cluster keeps. */
    private JsonCalls.Response askWhereKept(String path) {
        JsonCalls.Response answer = ask(path);
        for (JsonCalls other : isElsewhere(answer) ? access.answeringLearners() : List.<JsonCalls>of()) {
            if (isElsewhere(answer) && !other.name().equals(learner.name())) {
                learner = other;
                answer = ask(path);
            }
        }
        return isElsewhere(answer) ? requireOk(answer) : answer;
    }

    private static boolean isElsewhere(JsonCalls.Response answer) {
        return answer.body().has("elsewhere");
    }

    private JsonCalls.Response requireOk(JsonCalls.Response answer) {
        if (!answer.isOk()) {
            throw new CommandFailure(answer.status() == HttpURLConnection.HTTP_GONE ? ExitStatus.GONE
                    : TrimCommand.status(answer.status()), answer.problem());
        }
        return answer;
    }

    /** A learner resolves the words and the time, and refuses what it has not retained. */
    private LogPosition placeOf(String text) {
        catchUp();
        JsonCalls.Response answer =
                askWhereKept("/api/values?limit=1&from=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
        if (answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            return placeWithoutReading(text);
        }
        ValuePage page = requireOk(answer).as(ValuePage.class);
        return text.matches("\\d+(:\\d+)?") ? StreamClient.place("POSITION", text)
                : new LogPosition(
                        page.values().isEmpty() ? page.lastInstance() + 1 : page.values().getFirst().instance(), 0);
    }

    /** A limited token may not read the whole log, but may ask where the log begins and ends. */
    private LogPosition placeWithoutReading(String text) {
        if (text.equals("latest")) {
            return LogPosition.atStartOf(get("/api/position").body().path("instance").asLong() + 1);
        }
        if (TimeGate.at(text) != null) {
            throw new CommandFailure(ExitStatus.REFUSED, "a limited token may not search the whole log for a time;"
                    + " 'synod tail --stream NAME --from TIME --limit 1' prints a position to use");
        }
        LogPosition first = LogPosition.atStartOf(LogExtent.at(learner).firstInstance());
        if (first.instance() > 1 && (text.equals("earliest") || StreamClient.place("POSITION", text).isBefore(first))) {
            // Any token may ask for this list, and a learner that lacks the cluster's beginning refuses it.
            var _ = askWhereKept("/api/streams?limit=1");
            first = LogPosition.atStartOf(LogExtent.at(learner).firstInstance());
        }
        LogPosition place = text.equals("earliest") ? first : StreamClient.place("POSITION", text);
        if (place.isBefore(first)) {
            throw new CommandFailure(ExitStatus.GONE, place + " is no longer retained; the log begins at " + first);
        }
        return place;
    }
}
