package io.synod.torture.door;

import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user who writes at each {@link Beat}. The user submits a write with a key again after an unknown outcome or a
 * refusal, and now and then also after an acknowledgement.
 */
final class WriteDoor implements Door {

    /** The part in which the doors for writers differ. */
    interface Way {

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

        /** Ends the connection, if there is one. */
        default void close() {}
    }

    private static final int ATTEMPTS_MAX = 4;
    private static final int REPEAT_ONE_IN = 8;

    private final User user;
    private final Way way;
    private final Writes writes;

    WriteDoor(User user, Way way) {
        this.user = user;
        this.way = way;
        this.writes = new Writes(user.name);
    }

    @Override
    public boolean step() throws InterruptedException {
        Beat beat = Beat.await();
        Mark read = user.stage.frontier();
        String log = read == null ? "" : read.log();
        List<Write> open = way.draw(writes, beat, read);
        int era = user.stage.referee.era();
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
        if (!acknowledged.isEmpty() && beat.hasKeys() && User.draw(REPEAT_ONE_IN) == 0) {
            repeat(acknowledged.getFirst(), log, beat, attempt, era);
        }
        return !acknowledged.isEmpty();
    }

    /** The history checks the place of the repeat. A conflict would have a cause, which is the write itself. */
    private void repeat(Write write, String log, Beat beat, int attempt, int era) throws InterruptedException {
        Outcome outcome = submit(List.of(write), log, beat, attempt).getFirst();
        if (outcome.kind() == Kind.CONFLICT && era % 2 == 0 && era == user.stage.referee.era()) {
            user.stage.referee.safety(user.name + " repeats an acknowledged append under the key " + write.key()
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
