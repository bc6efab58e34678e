package io.synod.torture.door;

import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.door.Tally.Count;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One of the readers that compete for a consumer, which writes a result for each job. The library does not tell where
 * a result is, so the history knows each result as a write with an unknown outcome.
 */
final class ConsumerDoor implements Door {

    private static final long RESTART_MILLIS = 1_500;
    /** A reader's own place is gone at most once after a restore. If it is gone again, so is the consumer's place. */
    private static final int GONE_IN_A_ROW_MAX = 5;
    private static final String TASK = "a result that a reader finds in the log";
    private static final int YIELD_ONE_IN = 10;
    private static final long YIELD_MILLIS = 1_500;

    private final User user;
    private final Host host;
    private final AtomicInteger generation;
    private Write.@Nullable Value result;
    private int goneInARow;
    private long number;

    /** @param generation counts the consumers whose places were lost; all readers share it */
    ConsumerDoor(User user, Host host, AtomicInteger generation) {
        this.user = user;
        this.host = host;
        this.generation = generation;
        user.proofs.require(TASK);
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        int present = generation.get();
        Write.Consumer consumer = new Write.Consumer("worker-" + present, Selection.of(Writes.JOBS));
        Write.Value given = result;
        result = null;
        String input;
        try {
            input = host.application().consume(consumer, given);
        } catch (IOException e) {
            failed(e, present);
            throw e;
        }
        if (input == null) {
            return false;
        }
        goneInARow = 0;
        Write.Value made = Write.Value.of(user.name + "#" + ++number, "results").resultOf(consumer, input);
        var _ = user.stage.history.write(user.name, Write.of(made));
        result = made;
        int round = user.proofs.round();
        user.stage.whenRead(made.id(), () -> {
            user.tally.add(Count.RESULTS, 1);
            user.proofs.done(TASK, round);
        });
        return true;
    }

    /** An operator would move a consumer whose place is gone. That skips values, so a new consumer begins instead. */
    private void failed(IOException why, int present) throws InterruptedException {
        if (why instanceof CallFailure failure && failure.kind() == Outcome.Kind.GONE
                && ++goneInARow >= GONE_IN_A_ROW_MAX) {
            goneInARow = 0;
            generation.compareAndSet(present, present + 1);
        }
        User.pause(RESTART_MILLIS);
    }

    /** A reader that has written a result now and then lets the other reader win, however slow that reader is. */
    @Override
    public long pauseMillis() {
        return user.proofs.missing().isEmpty() && User.draw(YIELD_ONE_IN) == 0 ? YIELD_MILLIS : 60;
    }
}
