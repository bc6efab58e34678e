package io.synod.torture.workload.read;

import io.synod.model.Selection;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A user who follows a selection, and always names the log of its place. When the place is gone or belongs to another
 * log, the user goes on at the end of the present log.
 */
public final class ReadWorkload implements Workload {

    /** The part in which the workloads for readers differ. */
    interface Way {

        /** Returns the end of the log. */
        Mark end() throws IOException, InterruptedException;

        /** Reads on for a short time. */
        void read(Cursor cursor) throws IOException, InterruptedException;

        /** Ends the connection, if there is one. */
        default void close() {}
    }

    private final User user;
    private final Selection selection;
    private final Way way;
    private final long pauseMillis;
    private @Nullable Cursor cursor;

    public ReadWorkload(User user, Selection selection, long pauseMillis, Way way) {
        this.user = user;
        this.selection = selection;
        this.pauseMillis = pauseMillis;
        this.way = way;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        Cursor open = cursor == null ? new Cursor(user, user.name, selection, way.end()) : cursor;
        cursor = open;
        long before = open.values();
        try {
            way.read(open);
        } catch (CallFailure e) {
            if (e.kind() == Outcome.Kind.GONE) {
                cursor = null;
            }
            throw e;
        }
        return open.values() > before;
    }

    @Override
    public long pauseMillis() {
        return pauseMillis;
    }

    @Override
    public void close() {
        way.close();
    }
}
