package io.synod.torture.workload.write;

import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user who writes at each {@link Beat}. The user submits a write with a key again after an unknown outcome or a
 * refusal, and now and then also after an acknowledgement.
 */
public final class WriteWorkload implements Workload {

    /** The part in which the workloads for writers differ. */
    public interface Way {

        /**
         * Returns the writes for a beat; empty to let the beat pass.
         *
         * @param read how far the log has been read; null if it has not been read
         */
        List<Write> draw(Writes writes, Beat beat, @Nullable Mark read);

        /**
         * Submits writes, and returns an outcome for each.
         *
         * @param log the log that the places in the conditions belong to
         * @param attempt counted from 0
         */
        List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt)
                throws IOException, InterruptedException;

        /** Returns the styles in which this way writes. */
        default Set<Beat.Style> styles() {
            return EnumSet.allOf(Beat.Style.class);
        }

        /** Ends the connection, if there is one. */
        default void close() {}
    }

    /** A kind of write for which the workload must get an acknowledgement. */
    private record Task(Beat.Style style, boolean hasKeys) {

        String words() {
            return style.name().toLowerCase(Locale.ROOT) + (hasKeys ? " with a key" : " without a key");
        }
    }

    private static final int ATTEMPTS_MAX = 4;
    private static final int REPEAT_ONE_IN = 8;

    private final User user;
    private final Way way;
    private final Writes writes;
    private final List<Task> tasks;

    public WriteWorkload(User user, Way way) {
        this.user = user;
        this.way = way;
        this.writes = new Writes(user.name);
        this.tasks = way.styles().stream().flatMap(style -> Stream.of(new Task(style, false), new Task(style, true)))
                .toList();
        tasks.forEach(task -> user.proofs.require(task.words()));
    }

    @Override
    public boolean step() throws InterruptedException {
        return write(Beat.await());
    }

    /**
     * Turns a beat to a task that is not done yet, if there is one. A slow writer may rightly lose every contest, so
     * the writer gets seats of its own. An append stays an append, so the workloads still make equally many appends.
     */
    private Beat forMissingTask(Beat common) {
        List<String> missing = user.proofs.missing();
        List<Task> due = tasks.stream().filter(task -> missing.contains(task.words())
                && (task.style == Beat.Style.VALUES) == (common.style() == Beat.Style.VALUES)).toList();
        if (due.isEmpty()) {
            return common;
        }
        Task task = due.get(User.draw(due.size()));
        return new Beat(common.number(), task.style, task.hasKeys, user.name);
    }

    /** Writes what is due at a beat, and returns whether a write was acknowledged. */
    public boolean write(Beat common) throws InterruptedException {
        int round = user.proofs.round();
        Beat beat = forMissingTask(common);
        Mark read = user.context.frontier();
        String log = read == null ? "" : read.log();
        List<Write> open = way.draw(writes, beat, read);
        int era = user.context.referee.era();
        List<Write> acknowledged = new ArrayList<>();
        int attempt = 0;
        for (; attempt < ATTEMPTS_MAX && !open.isEmpty(); attempt++) {
            User.pause(attempt * Beat.MILLIS);
            List<Outcome> outcomes = submit(open, log, beat, attempt);
            List<Write> again = new ArrayList<>();
            for (int i = 0; i < open.size(); i++) {
                Kind kind = outcomes.get(i).kind();
                if (kind == Kind.ACKNOWLEDGED) {
                    acknowledged.add(open.get(i));
                } else if (open.get(i).key() != null && (kind == Kind.UNKNOWN || kind == Kind.REFUSED)) {
                    again.add(open.get(i));
                }
            }
            open = again;
        }
        // An append has conditions only after the log has been read.
        if (!acknowledged.isEmpty() && (read != null || beat.style() != Beat.Style.CONTEST)) {
            user.proofs.done(new Task(beat.style(), beat.hasKeys()).words(), round);
        }
        if (!acknowledged.isEmpty() && beat.hasKeys() && User.draw(REPEAT_ONE_IN) == 0) {
            repeat(acknowledged.getFirst(), log, beat, attempt, era);
        }
        return !acknowledged.isEmpty();
    }

    /** The history checks the place of the repeat. A conflict would have a cause, which is the write itself. */
    private void repeat(Write write, String log, Beat beat, int attempt, int era) throws InterruptedException {
        Outcome outcome = submit(List.of(write), log, beat, attempt).getFirst();
        if (outcome.kind() == Kind.CONFLICT && era % 2 == 0 && era == user.context.referee.era()) {
            user.context.referee.safety(user.name + " repeats an acknowledged append under the key " + write.key()
                    + ", and gets a conflict: " + outcome.why());
        }
    }

    private List<Outcome> submit(List<Write> open, String log, Beat beat, int attempt) throws InterruptedException {
        List<User.Attempt> attempts = open.stream().map(user::begin).toList();
        List<Outcome> outcomes;
        try {
            outcomes = way.send(open, log, beat, attempt);
        } catch (IOException e) {
            // An error of the whole call does not say which of the writes were made before the error.
            boolean isWrong = e instanceof CallFailure failure && failure.kind() == Kind.WRONG;
            outcomes =
                    Collections.nCopies(open.size(), Outcome.failed(isWrong ? Kind.WRONG : Kind.UNKNOWN, e.toString()));
        }
        for (int i = 0; i < open.size(); i++) {
            user.end(attempts.get(i), outcomes.get(i));
        }
        return outcomes;
    }

    @Override
    public long pauseMillis() {
        return 0;
    }

    @Override
    public void close() {
        way.close();
    }
}
