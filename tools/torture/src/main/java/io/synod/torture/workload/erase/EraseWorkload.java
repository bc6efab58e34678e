package io.synod.torture.workload.erase;

import io.synod.model.ErasureCall;
import io.synod.model.Place;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.read.ReaderCalls;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A user who looks a person's stream up in the list, erases it now and then, and tries to read what was erased. */
public final class EraseWorkload implements Workload {

    /** The part in which the workloads for erasures differ. */
    interface Way {

        /** Returns the last position of a stream by the list of streams; null if it is not listed. Linearizable. */
        @Nullable
        Mark lastOf(String stream) throws IOException, InterruptedException;

        /**
         * Erases a stream, and returns where the erasure is.
         *
         * @param upTo the last value to erase; null for all so far
         */
        Mark erase(String stream, @Nullable Mark upTo) throws IOException, InterruptedException;
    }

    private static final long STEP_MILLIS = 1_000;
    private static final int STEPS_A_LIST = 5;
    /** Each erasure makes all members purge their files, so frequent ones would leave the other workloads no disk. */
    private static final int LISTS_AN_ERASURE = 8;
    private static final int INSTANCES_READ_BACK_MAX = 100;

    private final User user;
    private final Way way;

    public EraseWorkload(User user, Way way) {
        this.user = user;
        this.way = way;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        boolean isDue = !user.proofs.missing().isEmpty();
        if (!isDue && User.draw(STEPS_A_LIST) != 0) {
            return false;
        }
        long present = Beat.present().number();
        // An older stream has values that have left the learners' memory, or that only a backup has brought back.
        String stream = Beat.of(User.draw(4) == 0 ? User.draw((int) present + 1) : present).person();
        Mark last = list(stream);
        if (last == null || !(isDue || User.draw(LISTS_AN_ERASURE) == 0)) {
            return false;
        }
        var _ = erase(user, way, stream, User.draw(3) == 0 ? null : last);
        readBack(stream, last.place());
        return true;
    }

    private @Nullable Mark list(String stream) throws IOException, InterruptedException {
        Read asked = user.context.history.read(user.name, Selection.of(stream));
        Mark last = way.lastOf(stream);
        if (last != null) {
            asked.listed(last.log(), last.place()).endedLinearizable();
        }
        user.tally.add(Count.LISTS, 1);
        return last;
    }

    /** Makes an erasure, records it, and returns where it is. */
    static Mark erase(User user, Way way, String stream, @Nullable Mark upTo) throws IOException, InterruptedException {
        int era = user.context.referee.era();
        ErasureCall call = user.context.history.erase(user.name, stream, upTo == null ? null : upTo.place().plus(1));
        Mark made = way.erase(stream, upTo);
        // The Java library does not name the erasure's log, so a new log in between leaves the outcome unknown.
        if (era % 2 == 0 && era == user.context.referee.era()) {
            call.acknowledged(made.log(), made.place().instance());
        }
        user.tally.add(Count.ERASURES, 1);
        return made;
    }

    /** Reads right after the erasure, when a learner still has the bytes and must hide them. */
    private void readBack(String stream, Place last) throws IOException, InterruptedException {
        ReaderCalls learner = ReaderCalls.atAny(user);
        Mark end = learner.position();
        long first = Math.min(last.instance(), end.place().instance()) - User.draw(INSTANCES_READ_BACK_MAX);
        Selection selection = switch (User.draw(3)) {
            case 0 -> Selection.ALL;
            case 1 -> Selection.of(stream);
            default -> Writes.SELECTIONS.getFirst();
        };
        Cursor cursor = new Cursor(user, user.name + " at " + learner.learner().name(), selection,
                new Mark(end.log(), new Place(Math.max(1, first), 0)));
        JsonNode page = learner.page(cursor, "&limit=1000");
        ReaderCalls.givePage(cursor, page, end);
    }

    @Override
    public long pauseMillis() {
        return STEP_MILLIS;
    }
}
