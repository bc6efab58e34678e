package io.synod.spring.jdbc;

import io.synod.Position;
import io.synod.spring.container.Projection;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.dao.DuplicateKeyException;

/**
 * Knows which revision has made a listener's tables, and whether a higher one runs. Each instance with a revision keeps
 * changing a note, and the others time that by their own clocks. Only progress depends on those times. Thread-safe.
 */
final class Revisions {

    private record Sign(String text, long seenNanos) {}

    private static final String BUILT = "revision";
    private static final String RUNNING = "running";
    /** A rollback costs a rebuild, so it waits until a restart of the higher revision has become unlikely. */
    private static final int SILENT_LEASES = 3;

    private final Projection projection;
    private final ConsumerRow row;
    private final Notes notes;
    private Map<String, Sign> higher = Map.of();
    private volatile boolean isOutranked;

    Revisions(Projection projection, ConsumerRow row, Notes notes) {
        this.projection = projection;
        this.row = row;
        this.notes = notes;
    }

    boolean isOutranked() {
        return isOutranked;
    }

    /** Gives a sign of life, and looks for those of higher revisions. */
    synchronized void exchangeSigns() {
        Map<String, Sign> before = higher;
        // Nobody can give a sign while the database is down, so the times begin again after a failure.
        higher = Map.of();
        // A note that is written while the row is missing could collide with the rows of a restore.
        if (row.find() != null) {
            higher = row.alone(own -> exchange(notes.through(own).in(RUNNING), before));
        }
        isOutranked = !higher.isEmpty();
    }

    private Map<String, Sign> exchange(Notes running, Map<String, Sign> before) {
        if (projection.revision() > 0) {
            try {
                running.put(Integer.toString(projection.revision()),
                        projection.lease().toNanos() * SILENT_LEASES + " " + UUID.randomUUID());
            } catch (DuplicateKeyException ignored) {
                // Another instance of this revision has just given the sign.
            }
        }
        Map<String, Sign> alive = new HashMap<>();
        long now = System.nanoTime();
        running.all().forEach((revision, text) -> {
            Sign last = before.get(revision);
            Sign sign = last != null && last.text().equals(text) ? last : new Sign(text, System.nanoTime());
            if (now - sign.seenNanos() > firstNumberOf(text)) {
                running.remove(revision);
            } else if (Integer.parseInt(revision) > projection.revision()) {
                alive.put(revision, sign);
            }
        });
        return alive;
    }

    private static long firstNumberOf(String text) {
        return Long.parseLong(text.split(" ")[0]);
    }

    /** Returns whether the tables wait for a rebuild by this revision. */
    boolean isAheadOfTables() {
        return projection.revision() > 0 && built() < projection.revision();
    }

    /** Returns the revision that has last moved the row. */
    long built() {
        return firstNumberOf(notes.all().getOrDefault(BUILT, "0"));
    }

    /** Returns whether this revision alone has made the tables. */
    boolean hasBuilt(State state) {
        return Objects.equals(notes.all().get(BUILT), projection.revision() == 0 ? null : textOf(state));
    }

    /** Notes that the tables are this revision's, whoever has had them before. */
    void adopt(State state) {
        notes.remove(BUILT);
        onMoved(state);
    }

    /** The note repeats the position, so it shows whether the stored row has moved without it. */
    void onMoved(State state) {
        if (projection.revision() > 0) {
            notes.put(BUILT, textOf(state));
        }
    }

    private String textOf(State state) {
        Position next = state.next();
        return projection.revision() + " " + state.generation()
                + (next == null ? "" : " " + next.instance() + ":" + next.index());
    }
}
