package io.synod.torture.workload;

import io.synod.model.CommandCall;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.CommandCalls;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.RequestCalls;
import io.synod.torture.application.StreamCalls.Decision;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * One of the threads that share an aggregate, and run commands on the same two streams as those of all other
 * connections. All begin at the same beat, so commands share appends and meet conflicts. Some events belong to a person
 * too, and so are erased while states have them.
 */
final class AggregateWorkload implements Workload {

    private static final int BEATS_A_STEP = 4;
    private static final int BEATS_A_GENERATION = 32;

    private final User user;
    private final ApplicationHost host;
    private final Writes writes;

    AggregateWorkload(User user, ApplicationHost host) {
        this.user = user;
        this.host = host;
        this.writes = new Writes(user.name);
        List.of(true, false).forEach(appends -> user.proofs.require(task(appends)));
    }

    private static String task(boolean appends) {
        return appends ? "a command that appends" : "a command that declines";
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        Beat beat = Beat.await();
        // The updates have the beats in between.
        if (beat.number() % BEATS_A_STEP != BEATS_A_STEP / 2) {
            return false;
        }
        String stream = "cart-" + beat.number() / BEATS_A_GENERATION + "-" + (User.draw(4) == 0 ? 1 : 0);
        List<Decision> both = List.of(Decision.APPEND, User.draw(2) == 0 ? Decision.NOTHING : Decision.THROW);
        for (Decision decision : User.draw(3) == 0 ? both.reversed() : both) {
            Write write = writes.value(User.draw(8) == 0 ? List.of(stream, beat.person()) : List.of(stream));
            command(host.application(), stream, decision, write);
        }
        if (User.draw(4) == 0) {
            Write write = writes.value(List.of(stream));
            Write keyed = write.withKey(user.name + ":" + Writes.numberOf(write));
            try {
                request(host.application(), stream, Decision.APPEND, keyed);
            } catch (CallFailure e) {
                user.failed(e.outcome().kind(), e.outcome().why());
            }
            request(host.application(), stream, both.get(User.draw(2)), keyed);
        }
        return true;
    }

    /** Makes and records a command whose call has the write's key. Only reads tell the place of its value. */
    void request(RequestCalls calls, String stream, Decision decision, Write write)
            throws IOException, InterruptedException {
        CommandCall call = user.context.history.command(user.name, stream, write.key());
        if (decision == Decision.APPEND) {
            user.context.history.write(user.name, write);
        }
        RequestCalls.Told told = calls.request(stream, decision, write);
        List<String> result = told.result();
        if (result == null) {
            call.repeated(told.first());
        } else if (decision == Decision.APPEND) {
            call.returned(result, write.values().getFirst().id());
        } else {
            call.decided(result, null);
            call.confirmed();
        }
        user.tally.add(Count.UPDATES, 1);
    }

    /** Makes and records one command. */
    void command(CommandCalls calls, String stream, Decision decision, Write write)
            throws IOException, InterruptedException {
        int round = user.proofs.round();
        boolean appends = decision == Decision.APPEND;
        CommandCall call = user.context.history.command(user.name, stream);
        CommandCalls.Ended ended = appends ? append(calls, stream, write) : calls.command(stream, decision, write);
        for (int i = 0; i < ended.states().size(); i++) {
            boolean mayBeWritten = appends && i == ended.states().size() - 1;
            call.decided(ended.states().get(i), mayBeWritten ? write.values().getFirst().id() : null);
        }
        Outcome outcome = ended.outcome();
        if (outcome != null && outcome.kind() != Outcome.Kind.ACKNOWLEDGED) {
            throw new CallFailure(outcome.kind(), outcome.why());
        }
        call.confirmed();
        user.tally.add(Count.UPDATES, 1);
        user.proofs.done(task(appends), round);
    }

    private CommandCalls.Ended append(CommandCalls calls, String stream, Write write)
            throws IOException, InterruptedException {
        User.Attempt attempt = user.begin(write);
        try {
            CommandCalls.Ended ended = calls.command(stream, Decision.APPEND, write);
            Outcome outcome = Objects.requireNonNull(ended.outcome());
            // Only the library knows the condition, so the history could find no cause of a conflict.
            user.end(attempt, outcome.kind() == Outcome.Kind.CONFLICT
                    ? Outcome.failed(Outcome.Kind.REFUSED, outcome.why())
                    : outcome);
            return ended;
        } catch (IOException e) {
            user.end(attempt, Outcome.failed(Outcome.Kind.UNKNOWN, e.toString()));
            throw e;
        }
    }

    @Override
    public long pauseMillis() {
        return 0;
    }
}
