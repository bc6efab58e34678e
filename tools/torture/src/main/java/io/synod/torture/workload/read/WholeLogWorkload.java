package io.synod.torture.workload.read;

import io.synod.model.Place;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.LogStarts;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.WorkloadContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Reads in pages all that each learner has, so that the history knows every log and can compare all learners. When a
 * learner has lost the reader's place or has another log, the reader begins again at the learner's earliest value.
 */
public final class WholeLogWorkload implements Workload {

    private static final int PAGE_VALUES_MAX = 2_000;
    private static final String EARLIEST = "/api/values?limit=1&linearizable=false";
    /** A learner in one of these states has stopped for good, and neither a new log nor new members explain that. */
    private static final Set<String> FAILED = Set.of("BELOW_TRIM", "HASH_DIFFERS", "TWO_VALUES", "STORE_FAILED");

    /** @param began how far the learner had delivered when the reader began */
    private record Reader(Cursor cursor, Deliveries.Sequence sequence, Mark began) {}

    /** In an epoch, a learner has delivered all before the end that the log had. */
    private record Reached(LogStarts.Epoch epoch, Mark end) {}

    private final User user;
    private final Deliveries deliveries;
    private final Map<String, Reader> readers = new HashMap<>();
    private final Map<String, Reached> reached = new HashMap<>();
    private volatile List<Long> delivered = List.of();

    public WholeLogWorkload(User user) {
        this.user = user;
        this.deliveries = new Deliveries(user.context.referee::safety);
    }

    /** Makes the next step read everything again, as a late reader would. No step may run meanwhile. */
    public void beginAgain() {
        readers.clear();
    }

    /** Returns how many values were read at each of the present learners. Any thread may call this method. */
    public List<Long> delivered() {
        return delivered;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        // The stage must notice a learner that lacks the beginning while that learner is still a member.
        var _ = user.context.hasForgotten();
        List<Entrance> learners = user.context.endpoints.readers();
        IOException failure = null;
        for (Entrance learner : learners) {
            try {
                read(new ReaderCalls(user, learner));
            } catch (IOException e) {
                Outcome.Kind kind = e instanceof CallFailure told ? told.kind() : Outcome.Kind.UNKNOWN;
                if (kind == Outcome.Kind.WRONG) {
                    throw e;
                }
                if (kind == Outcome.Kind.GONE) {
                    readers.remove(learner.name());
                }
                failure = new IOException(learner.name() + ": " + e, e);
            }
        }
        delivered = learners.stream().map(learner -> readers.get(learner.name()))
                .map(reader -> reader == null ? 0 : reader.cursor.values()).toList();
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    /** The first pages come before the position, because a learner without a quorum still tells what it has. */
    private void read(ReaderCalls learner) throws IOException, InterruptedException {
        Reader reader = readers.get(learner.learner().name());
        if (reader == null) {
            reader = begin(learner);
            readers.put(learner.learner().name(), reader);
        }
        readPages(learner, reader);
        LogStarts.Epoch epoch = user.context.logStarts.epoch();
        Read asked = reader.cursor.ask();
        Mark end = learner.position();
        if (isBefore(reader.cursor.next(), end)) {
            readPages(learner, reader);
        }
        if (isBefore(reader.cursor.next(), end)) {
            throw new IOException("the pages end at " + reader.cursor.next() + ", and the position was " + end);
        }
        reader.cursor.endedLinearizable(asked);
        if (learner.beginning() == null) {
            noteBeginning(learner, reached.merge(learner.learner().name(), new Reached(epoch, end),
                    (earlier, now) -> earlier.epoch.equals(now.epoch) ? earlier : now));
        }
    }

    /** A learner has caught up only when it has stored more than it had to reach, so that no restart sets it back. */
    private void noteBeginning(ReaderCalls learner, Reached since) throws IOException, InterruptedException {
        JsonNode view = learner.get("/actuator/paxos").at("/roles/learner");
        if (view.path("logId").asString("").equals(since.end.log())
                && view.path("held").asLong(0) >= since.end.place().instance()) {
            JsonNode page = learner.get(EARLIEST);
            // A learner that has just restarted may not have opened its log yet.
            if (page.required("lastInstance").asLong() >= since.end.place().instance()) {
                user.context.logStarts.caughtUp(learner.learner().name(),
                        new LogStarts.Beginning(since.epoch, since.end.log(), firstOf(page)));
            }
        }
    }

    private static long firstOf(JsonNode page) {
        return Math.max(1, page.required("firstInstance").asLong());
    }

    /** Reports a learner that has dropped instances which it had when it had caught up. */
    private static void checkBeginning(ReaderCalls learner, JsonNode page) {
        LogStarts.Beginning known = learner.beginning();
        WorkloadContext context = learner.user().context;
        if (known != null && firstOf(page) > known.firstInstance() && known.epoch().equals(context.logStarts.epoch())) {
            context.referee.safety(learner.learner().name() + " had the log from instance " + known.firstInstance()
                    + " on, has lost no store since, and now begins at instance " + firstOf(page));
        }
    }

    private static boolean isBefore(Mark next, Mark end) {
        return !next.log().equals(end.log()) || next.place().compareTo(end.place()) < 0;
    }

    private Reader begin(ReaderCalls learner) throws IOException, InterruptedException {
        String name = learner.learner().name();
        JsonNode page = learner.get(EARLIEST);
        long first = firstOf(page);
        if (first > 1) {
            var _ = learner.gone(false, null, "its log begins at instance " + first);
        }
        return new Reader(new Cursor(user, user.name + " at " + name, Selection.ALL,
                new Mark(ReaderCalls.logOf(page, "logId"), new Place(first, 0))),
                deliveries.new Sequence(name, first), ReaderCalls.endOf(page));
    }

    private void readPages(ReaderCalls learner, Reader reader) throws IOException, InterruptedException {
        JsonNode page;
        do {
            page = learner.page(reader.cursor, "&limit=" + PAGE_VALUES_MAX);
            String log = ReaderCalls.logOf(page, "logId");
            checkBeginning(learner, page);
            for (JsonNode value : page.required("values")) {
                reader.sequence.delivered(new Mark(log, Http.placeOf(value)), value.required("session").asString(),
                        value.required("number").asLong(), value.required("value").asString());
            }
            ReaderCalls.givePage(reader.cursor, page, reader.began);
        } while (!ReaderCalls.isLast(page));
        if (page.path("stopped").isString() && FAILED.contains(
                learner.get("/actuator/paxos").path("roles").path("learner").path("state").asString(""))) {
            user.context.referee
                    .crash(learner.learner().name() + " stopped delivering: " + page.path("stopped").asString());
        }
    }

    @Override
    public long pauseMillis() {
        return 1_000;
    }
}
