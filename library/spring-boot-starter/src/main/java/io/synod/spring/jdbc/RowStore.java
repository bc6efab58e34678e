package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.PositionStore;
import io.synod.spring.container.Projection;
import io.synod.spring.container.Projection.Trait;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;

/** Keeps a listener's position in the database of its tables. Thread-safe. */
public final class RowStore implements PositionStore {

    final ConsumerRow row;
    final Notes notes;
    final Revisions revisions;
    /** Runs each method of the listener on the calling thread, within the transaction. */
    final Executor handlers;
    /** The generation of the last row that the listener has seen since its start; 0 if it has seen none. */
    volatile long seenGeneration;
    /** Whether this process has owned a row that fits its tables, although a setting drops them at each start. */
    volatile boolean hasLoaded;
    private final Projection projection;
    private volatile @Nullable LogWatch watch;

    public RowStore(Projection projection, DataSource dataSource, TransactionTemplate transactions, Executor handlers) {
        String table = projection.table().isEmpty() ? ConsumerRow.TABLE_DEFAULT : projection.table();
        this.projection = projection;
        this.handlers = handlers;
        this.row = new ConsumerRow(projection.consumer(), table, dataSource, transactions);
        this.notes = Notes.of(row.jdbc, table, projection.consumer());
        this.revisions = new Revisions(projection, row, notes);
    }

    @Override
    public Projection projection() {
        return projection;
    }

    @Override
    public Cursor cursor(ConsumerClaim<byte[]> claim, Function<byte[], ?> decoder) {
        return new RowCursor(this, claim, decoder);
    }

    @Override
    public Progress progress() {
        State state = row.find();
        if (state != null && projection.revision() > 0) {
            // The row is read again, since the first one may be from before the rebuild.
            state = revisions.isAheadOfTables() ? new State(null, 0, state.generation(), null) : row.find();
        }
        return state == null ? new Progress(null, 0) : new Progress(state.next(), state.generation());
    }

    @Override
    public @Nullable Position inDatabase() {
        State state = row.find();
        return state == null ? null : state.next();
    }

    @Override
    public void forget(Runnable work) {
        row.delete(() -> {
            notes.all().keySet().forEach(notes::remove);
            work.run();
        });
    }

    @Override
    public List<Chore> onStart(BooleanSupplier isOwner) {
        seenGeneration = 0;
        Chore database = new Chore("database", projection.lease().dividedBy(5), this::readNotes);
        if (projection.has(Trait.HAS_NO_TABLES)) {
            return List.of(database);
        }
        LogWatch begun = new LogWatch(projection, row, isOwner);
        watch = begun;
        return List.of(database, new Chore("log", projection.lease().dividedBy(2), begun));
    }

    void readNotes() {
        revisions.exchangeSigns();
        State state = row.find();
        if (state != null) {
            seenGeneration = state.generation();
            Doubt.show(notes.all(), projection);
            Position end = notes.position(Notes.REBUILD);
            projection.warnings().set(Notes.REBUILD, !state.isShortOf(end) ? null : "has not finished a rebuild, so its"
                    + " tables are incomplete: they are at " + Objects.toString(state.next(), "the start") + " of "
                    + end);
        }
    }

    @Override
    public boolean isOutranked() {
        return revisions.isOutranked();
    }

    @Override
    public @Nullable String standbyProblem() {
        LogWatch present = watch;
        return present == null ? null : present.problem();
    }

    @Override
    public void onUnknownEvent(Position event) {
        Doubt.UNKNOWN.note(notes, event);
    }
}
