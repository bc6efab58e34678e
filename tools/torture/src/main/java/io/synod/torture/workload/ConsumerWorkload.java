package io.synod.torture.workload;

import io.synod.model.ClaimCall;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.Application;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Proofs;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One of the readers that compete for a consumer, which writes a result for each job. The library does not tell where
 * a result is, so the history knows each result as a write with an unknown outcome.
 */
final class ConsumerWorkload implements Workload {

    private static final long RESTART_MILLIS = 1_500;
    /** A reader's own place is gone at most once after a restore. If it is gone again, so is the consumer's place. */
    private static final int GONE_IN_A_ROW_MAX = 5;
    /** An owner hands over after about so many results. */
    private static final int RESULTS_A_TURN = 40;
    private static final String TASK = "a result that a reader finds in the log";

    private final User user;
    private final ApplicationHost host;
    private final AtomicInteger generation;
    private final List<Proofs> readers;
    private Write.@Nullable Value result;
    private @Nullable Epochs epochs;
    private int goneInARow;
    private long number;

    /**
     * @param generation counts the consumers whose places were lost; all readers share it
     * @param readers has the proofs of all readers; this reader adds its own before any reader takes a step
     */
    ConsumerWorkload(User user, ApplicationHost host, AtomicInteger generation, List<Proofs> readers) {
        this.user = user;
        this.host = host;
        this.generation = generation;
        this.readers = readers;
        user.proofs.require(TASK);
        readers.add(user.proofs);
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        // Only the owner gets values, so a reader that has done its task leaves the consumer to the others.
        if (user.proofs.missing().isEmpty() && (readers.stream().anyMatch(reader -> !reader.missing().isEmpty())
                || (result != null && User.draw(RESULTS_A_TURN) == 0))) {
            result = null;
            host.application().stopConsuming();
            User.pause(RESTART_MILLIS);
            return false;
        }
        int present = generation.get();
        Write.Consumer consumer = new Write.Consumer("worker-" + present, Selection.of(Writes.JOBS));
        Write.Value given = result;
        result = null;
        Epochs seen = epochs != null && epochs.consumer.equals(consumer) ? epochs : new Epochs(consumer);
        epochs = seen;
        Application.Input input;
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
        Write.Value made = Write.Value.of(user.name + "#" + ++number, "results").resultOf(consumer, input.id());
        var _ = user.context.history.write(user.name, Write.of(made));
        result = made;
        int round = user.proofs.round();
        Runnable moved = seen.claimOf(input.epoch()).move();
        user.context.whenRead(made.id(), () -> {
            moved.run();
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

    @Override
    public long pauseMillis() {
        return 60;
    }

    /** Records the claims of one consumer. The library claims again only after its handler has been given a result. */
    private final class Epochs {

        private final Write.Consumer consumer;
        private ClaimCall present;
        private ClaimCall next;
        private long epoch;

        Epochs(Write.Consumer consumer) {
            this.consumer = consumer;
            this.present = user.context.history.ownersOf(consumer).claim(user.name);
            this.next = user.context.history.ownersOf(consumer).claim(user.name);
        }

        ClaimCall claimOf(long seen) {
            if (seen != epoch) {
                epoch = seen;
                present = next;
                next = user.context.history.ownersOf(consumer).claim(user.name);
                if (seen != 0) {
                    present.granted(seen);
                    user.tally.add(Count.HOLDERS, 1);
                }
            }
            return present;
        }
    }
}
