package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.protocol.LogId;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores and loads the snapshots of one replicated object. Learners keep them as checkpoints under the object's name. */
final class SnapshotStore {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final int COPIES = 2;
    private static final int FORBIDDEN = 403;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final String NEW_OBJECT = "synod-new-object";
    private static final Pattern INSTANCE = Pattern.compile("\"instance\"\\s*:\\s*(\\d{1,18})");
    private static final Pattern FIRST = Pattern.compile("\"firstInstance\"\\s*:\\s*(\\d{1,18})");

    /**
     * A state of the object.
     *
     * @param log the log that the state belongs to
     * @param instance the state holds every command up to this instance
     */
    record Snapshot(LogId log, long instance, byte[] state) {

        /** Returns whether an operator stored this snapshot to say that the object had no commands before. */
        boolean isOfNewObject() {
            return state.length <= NEW_OBJECT.length() + "\r\n".length()
                    && new String(state, StandardCharsets.UTF_8).strip().equals(NEW_OBJECT);
        }
    }

    /** A learner's answer to the question for the newest snapshot. */
    private sealed interface Answer {
        record Has(PeerAddress learner, long instance, Duration age) implements Answer {}

        record None() implements Answer {}

        record KeepsNothing() implements Answer {}

        record Silent(String why) implements Answer {}
    }

    private final Learners learners;
    private final String name;

    SnapshotStore(Learners learners, String name) {
        this.learners = learners;
        this.name = name;
    }

    private URI uri(PeerAddress learner, String path) {
        return URI.create(learners.calls().scheme() + "://" + learner + "/api/checkpoints" + path + "?name="
                + URLEncoder.encode(name, StandardCharsets.UTF_8));
    }

    private HttpRequest.Builder request(PeerAddress learner, String path) throws IOException {
        return learners.calls().authorize(HttpRequest.newBuilder(uri(learner, path)).timeout(ANSWER_MAX));
    }

    /**
     * Returns the newest snapshot that any learner has; null if there is no snapshot, and the log alone makes the state.
     *
     * @throws IOException if a learner that may have a snapshot does not answer
     * @throws Failure.LogGone if there is no snapshot, and the beginning of the log is gone
     */
    @Nullable
    Snapshot newest() throws IOException, InterruptedException {
        Answer.Has best = null;
        String silent = null;
        boolean kept = true;
        for (PeerAddress learner : learners.addresses()) {
            switch (ask(learner)) {
                case Answer.Has has -> best = best == null || has.instance() > best.instance() ? has : best;
                case Answer.Silent(String why) -> silent = why;
                case Answer.KeepsNothing _ -> kept = false;
                case Answer.None _ -> {}
            }
        }
        if (best != null) {
            return load(best);
        }
        if (isLogWhole()) {
            return null;
        }
        if (silent != null) {
            throw new IOException("whether there is a snapshot of '" + name + "' is not known: " + silent);
        }
        throw new Failure.LogGone(
                "the beginning of the log is not retained any more, and there is no snapshot of '" + name
                        + (kept ? "'" : "', since learners keep none (paxos.learner.storage=memory)")
                        + ": its state cannot be made again" + (kept ? howToDeclareNew() : ""));
    }

    /** Only a person can tell an object that is new from one whose snapshots were lost. */
    private String howToDeclareNew() throws IOException, InterruptedException {
        PeerAddress learner = learners.address(0);
        byte[] position = learners.calls().call(learner, "/api/position", null, ANSWER_MAX).body();
        Matcher instance = INSTANCE.matcher(new String(position, StandardCharsets.UTF_8));
        return ". If it is new, say so once: echo " + NEW_OBJECT + " | curl -fsS -T - '"
                + uri(learner, "/" + (instance.find() ? instance.group(1) : "LAST-INSTANCE")) + "'";
    }

    /**
     * The newest snapshot that learners have.
     *
     * @param instance its instance; 0 if there is no snapshot
     * @param age how long the learner has had it
     */
    record Newest(long instance, Duration age) {}

    /** Asks learners for the newest snapshot; null if they keep none. */
    @Nullable
    Newest askNewest() throws InterruptedException {
        Newest newest = new Newest(0, Duration.ZERO);
        boolean kept = false;
        for (PeerAddress learner : learners.addresses()) {
            Answer answer = ask(learner);
            kept |= !(answer instanceof Answer.KeepsNothing);
            if (answer instanceof Answer.Has has && has.instance() > newest.instance()) {
                newest = new Newest(has.instance(), has.age());
            }
        }
        return kept ? newest : null;
    }

    private Answer ask(PeerAddress learner) throws InterruptedException {
        try {
            HttpRequest request = request(learner, "/latest").HEAD().build();
            HttpResponse<Void> answer = learners.calls().client().send(request, HttpResponse.BodyHandlers.discarding());
            return switch (answer.statusCode()) {
                case 200 -> new Answer.Has(learner,
                        answer.headers().firstValueAsLong("Synod-Instance").orElseThrow(IOException::new),
                        Duration.between(time(answer, "Last-Modified"), time(answer, "Date")));
                case NOT_FOUND -> new Answer.None();
                case CONFLICT -> new Answer.KeepsNothing();
                case UNAUTHORIZED, FORBIDDEN -> throw new Failure(learner
                        + " lets only operators have checkpoints, and the token of the cluster file is none's");
                default -> new Answer.Silent(learner + " answers " + answer.statusCode());
            };
        } catch (IOException e) {
            return new Answer.Silent(learner + ": " + e);
        }
    }

    private static Instant time(HttpResponse<?> answer, String header) throws IOException {
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(answer.headers().firstValue(header).orElse(""),
                    Instant::from);
        } catch (DateTimeParseException e) {
            throw new IOException(header + ": " + e.getMessage(), e);
        }
    }

    private Snapshot load(Answer.Has best) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = learners.calls().client().send(
                request(best.learner(), "/" + best.instance()).GET().build(), HttpResponse.BodyHandlers.ofByteArray());
        String log = answer.headers().firstValue("Synod-Log").orElse("");
        if (answer.statusCode() != 200 || !log.matches("[0-9a-f]{16}")) {
            throw new IOException(
                    best.learner() + " answers " + answer.statusCode() + " to the question for a snapshot");
        }
        return new Snapshot(new LogId(Long.parseUnsignedLong(log, 16)), best.instance(), answer.body());
    }

    /** Returns whether a learner still has the log from its first instance on. */
    private boolean isLogWhole() throws InterruptedException {
        for (PeerAddress learner : learners.addresses()) {
            try {
                byte[] page = learners.calls().call(learner, "/api/values?limit=1", null, ANSWER_MAX).body();
                Matcher first = FIRST.matcher(new String(page, StandardCharsets.UTF_8));
                if (first.find() && Long.parseLong(first.group(1)) <= 1) {
                    return true;
                }
            } catch (IOException _) {
                // Another learner may have the whole log.
            }
        }
        return false;
    }

    /** Gives a snapshot to two learners, or to the only one; returns how many keep it. */
    int store(Snapshot snapshot) throws InterruptedException {
        int kept = 0;
        for (int i = 0; i < learners.count() && kept < COPIES; i++) {
            PeerAddress learner = learners.address((int) (snapshot.instance() % learners.count()) + i);
            try {
                HttpRequest request = request(learner, "/" + snapshot.instance())
                        .PUT(HttpRequest.BodyPublishers.ofByteArray(snapshot.state())).build();
                int status =
                        learners.calls().client().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
                kept += status == 200 || status == 201 ? 1 : 0;
            } catch (IOException _) {
                // The next learner may take the snapshot. If none does, the schedule tries again later.
            }
        }
        return kept;
    }
}
