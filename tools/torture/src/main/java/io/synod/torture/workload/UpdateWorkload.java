package io.synod.torture.workload;

import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.StreamCalls;
import io.synod.torture.application.StreamCalls.Decision;
import io.synod.torture.application.StreamCalls.Form;
import io.synod.torture.application.StreamCalls.Seen;
import io.synod.torture.application.StreamCalls.Step;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One of the threads that share a connection, and read and update the same few streams as those of all other
 * connections. All begin at the same beat, so reads overlap with each other and with the acknowledgements of rivals.
 *
 * <p>Each history that the function of an update gets must be complete up to its end, but only the last must be fresh.
 * The model judges an append as a write on the condition that the streams are unchanged since its history, and any
 * other last decision as a linearizable read.
 */
final class UpdateWorkload implements Workload {

    private static final int BEATS_A_STEP = 4;
    /** Each read returns a whole stream, so the workloads soon move on to empty ones. */
    private static final int BEATS_A_GENERATION = 32;

    private final User user;
    private final ApplicationHost host;
    private long number;

    UpdateWorkload(User user, ApplicationHost host) {
        this.user = user;
        this.host = host;
        Stream.of(Decision.values()).map(UpdateWorkload::task).forEach(user.proofs::require);
    }

    private static String task(Decision decision) {
        return "an update with the decision " + decision;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        Beat beat = Beat.await();
        if (beat.number() % BEATS_A_STEP != 0) {
            return false;
        }
        String account = "account-" + beat.number() / BEATS_A_GENERATION + "-";
        Selection streams = switch (User.draw(8)) {
            case 0 -> Selection.of(account + 0, account + 1);
            case 1 -> Selection.of(account + 1);
            default -> Selection.of(account + 0);
        };
        StreamCalls calls = host.application();
        Mark end = read(calls, streams);
        // A second update begins after some rivals have won, and may be handed a history that lacks their values.
        for (int i = 0; i < 2; i++) {
            List<Form> forms = List.of(Form.values());
            update(calls, streams, User.draw(2) == 0 ? Form.WHOLE : forms.get(User.draw(forms.size())), end,
                    this::drawDecision);
        }
        var _ = read(calls, streams);
        return true;
    }

    private Decision drawDecision() {
        List<Decision> missing = Stream.of(Decision.values())
                .filter(decision -> user.proofs.missing().contains(task(decision))).toList();
        List<Decision> choice = missing.isEmpty() ? List.of(Decision.values()) : missing;
        return choice.get(User.draw(choice.size()));
    }

    /** Makes and records a linearizable read, and returns its end. */
    Mark read(StreamCalls calls, Selection streams) throws IOException, InterruptedException {
        Read asked = user.context.history.read(user.name, streams);
        Cursor cursor = record(streams, calls.readStreams(streams));
        cursor.endedLinearizable(asked);
        return cursor.next();
    }

    /** Makes and records one update. */
    void update(StreamCalls calls, Selection streams, Form form, Mark from, Supplier<Decision> decisions)
            throws IOException, InterruptedException {
        int round = user.proofs.round();
        Read asked = user.context.history.read(user.name + " in an update", streams);
        Step step = calls.beginUpdate(user.name, streams, form, from);
        for (Seen seen = step.seen(); seen != null; seen = step.seen()) {
            Cursor cursor = record(streams, seen);
            Decision decision = decisions.get();
            step = decision == Decision.APPEND ? append(calls, streams, seen.page().next())
                    : calls.decide(user.name, decision, "");
            Outcome outcome = step.outcome();
            if (step.seen() == null && (outcome == null || outcome.kind() == Outcome.Kind.ACKNOWLEDGED)) {
                if (outcome == null) {
                    cursor.endedLinearizable(asked);
                }
                user.tally.add(Count.UPDATES, 1);
                user.proofs.done(task(decision), round);
                return;
            }
        }
        Outcome failure = Objects.requireNonNull(step.outcome());
        throw new CallFailure(failure.kind(), failure.why());
    }

    private Step append(StreamCalls calls, Selection streams, Mark read) throws IOException, InterruptedException {
        String id = user.name + "#" + ++number;
        Write write = Write.of(new Write.Value(id, streams.streams(), null));
        for (String stream : streams.streams()) {
            write = write.ifUnchanged(stream, read.place(), read.log());
        }
        User.Attempt attempt = user.begin(write);
        try {
            Step step = calls.decide(user.name, Decision.APPEND, id);
            user.end(attempt, Objects.requireNonNullElse(step.outcome(),
                    Outcome.failed(Outcome.Kind.REFUSED, "the update has called its function again")));
            return step;
        } catch (IOException e) {
            user.end(attempt, Outcome.failed(Outcome.Kind.UNKNOWN, e.toString()));
            throw e;
        }
    }

    private Cursor record(Selection streams, Seen seen) {
        Cursor cursor = new Cursor(user, user.name, streams, seen.from());
        cursor.returned(seen.page());
        return cursor;
    }

    @Override
    public long pauseMillis() {
        return 0;
    }
}
