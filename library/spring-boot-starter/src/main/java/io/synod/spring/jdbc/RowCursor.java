package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.consumer.ConsumerPace;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import io.synod.spring.container.Projection.Trait;
import io.synod.spring.container.ResetHook;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.transaction.TransactionStatus;

/** A position that is committed with the handler's writes. The consumer in the log only follows it. */
final class RowCursor implements Cursor {

    private static final LogAccessor logger = new LogAccessor(RowCursor.class);
    private static final long FOLLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** An idle listener reads its row this often, to notice a database that is down or was restored. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RowStore store;
    private final Projection projection;
    private final ConsumerRow row;
    private final ConsumerClaim<byte[]> claim;
    private final ResetHook hook;
    private final Function<byte[], ?> decoder;
    private final ParkedNotes parkedNotes;
    private final ConsumerPace pace = new ConsumerPace(System.nanoTime());
    private State state = new State(null, 0, 0, null);
    private @Nullable Position rebuildEnd;
    private long followedNanos = System.nanoTime();
    private long checkedNanos = System.nanoTime();

    RowCursor(RowStore store, ConsumerClaim<byte[]> claim, Function<byte[], ?> decoder) {
        this.store = store;
        this.projection = store.projection();
        this.row = store.row;
        this.claim = claim;
        this.hook = projection.hook();
        this.decoder = decoder;
        this.parkedNotes = new ParkedNotes(store.notes, claim, projection.warnings());
    }

    @Override
    public @Nullable Position load() throws InterruptedException {
        State found = row.findIfReadable();
        if (found == null || found.next() == null && found.generation() != claim.generation()) {
            // Only the consumer can still record that the tables have values which a rebuild must clear.
            flush();
            new MissingRow(projection, row, claim).admit(store.seenGeneration == claim.generation());
        }
        fence(found == null);
        store.readNotes();
        if (store.isOutranked()) {
            throw new HandoverException("gives way to a higher revision");
        }
        parkedNotes.load();
        if (state.generation() != claim.generation()) {
            beginGeneration();
            store.readNotes();
        } else if (!store.hasLoaded && state.next() != null && projection.has(Trait.DROPS_TABLES)) {
            throw new SynodException("the position has outlasted this start, at which ddl-auto has dropped the tables"
                    + " of entities. Give ddl-auto another value, or reset the listener at each start. "
                    + projection.howToRebuild());
        }
        store.hasLoaded = true;
        try {
            flush();
        } catch (LogGoneException e) {
            throw new LogGoneException("the database is at " + state.next() + ", which the log does not have ("
                    + e.getMessage() + "). " + howToRebuild());
        }
        requireWholeWrites();
        requireOwnRevision();
        requireOwnStreams();
        rebuildEnd = store.notes.position(Notes.REBUILD);
        Position retried = state.retried();
        if (retried != null && claim.isPassed(retried)) {
            claim.unpark(retried);
        }
        if (!parkedNotes.areCurrent(state)) {
            change(state, false, status -> {});
        }
        return state.next();
    }

    private void fence(boolean mayCreate) {
        Position committed = state.generation() == claim.generation() ? state.next() : null;
        state = row.fence(claim.epoch(), mayCreate);
        if (state.epoch() != claim.epoch()) {
            throw new UselessClaimException("the row in " + row.table + " has the epoch " + state.epoch() + ", and"
                    + " this claim only " + claim.epoch() + "; another owner or another cluster uses the row");
        }
        if (Positions.isBefore(state.next(), committed)) {
            row.hasLostCommit = true;
            // This claim would pass the values that it has parked, even those that are no longer parked.
            throw new UselessClaimException("the database has lost commits, and is no longer at " + committed);
        }
    }

    private void beginGeneration() throws InterruptedException {
        Runnable undo = reset();
        parkedNotes.restore(state);
        Position origin = claim.origin();
        State to = new State(origin, claim.epoch(), claim.generation(),
                Positions.isBefore(state.retried(), origin) ? state.retried() : null);
        ResetHook.Replay replay = hook.replayFrom(origin);
        requireFinishedUndo(replay);
        boolean isFirst = state.next() == null;
        boolean isNew = isFirst && origin == null && claim.position() == null;
        // Where no rebuild is possible, an operator's reset says that this revision shall take the tables as they are.
        boolean isOwn = isFirst || !replay.skipsValues() || store.revisions.hasBuilt(state) || !canRebuild();
        boolean isRebuild = Positions.isBefore(origin, isFirst ? claim.position() : state.next())
                || origin == null && !isNew;
        Position end = projection.end();
        HandledStreams streams = streamsAfterReset(origin);
        // TRUNCATE commits by itself in many databases, so the row is only locked until the method has returned.
        expect(row.change(state, state, status -> {
            store.notes.put(Notes.UNDOING, replay.from());
            store.handlers.execute(undo);
            status.flush();
            expect(row.update(state, to));
            store.notes.remove(Notes.UNDOING);
            store.notes.remove(Notes.TORN);
            parkedNotes.write(to);
            streams.write(store.notes, to);
            Doubt.removeAll(store.notes);
            if (isRebuild) {
                store.notes.put(Notes.REBUILD, end);
            }
            if (isOwn) {
                store.revisions.adopt(to);
            }
        }));
        state = to;
    }

    private void requireFinishedUndo(ResetHook.Replay replay) {
        Position undoing = store.notes.position(Notes.UNDOING);
        if (undoing != null && replay.skipsValues() && Positions.isBefore(undoing, replay.from())) {
            throw new SynodException("the @SynodReset method has committed a part of its work and has not finished, so"
                    + " that reset cannot be taken back. " + howToRebuild());
        }
    }

    private void requireWholeWrites() {
        Position torn = store.notes.position(Notes.TORN);
        if (torn != null) {
            throw new SynodException("the method has failed near " + torn + " after a statement that commits by"
                    + " itself, such as TRUNCATE, so the tables have a part of its writes. Take that statement out. "
                    + projection.howToRebuild() + ". To go on with these tables, run "
                    + projection.commandFor(state.next()));
        }
    }

    /** An operator who sets the consumer to the row's position or beyond accepts the tables as they are. */
    private HandledStreams streamsAfterReset(@Nullable Position origin) {
        HandledStreams before = HandledStreams.read(projection, store.notes, state);
        if (before == null || origin == null) {
            return HandledStreams.own(projection);
        }
        return Positions.isBefore(origin, state.next()) ? before.undoneFrom(origin) : before.takenOverAt(state.next());
    }

    private void requireOwnStreams() throws InterruptedException {
        HandledStreams before = HandledStreams.read(projection, store.notes, state);
        if (before != null && before.areOwn()) {
            return;
        }
        Position next = state.next();
        StreamEntry<byte[]> passed = before == null || next == null ? null
                : before.firstPassed(projection.has(Trait.STARTS_AT_END) ? claim.origin() : null, next);
        if (passed != null) {
            throw new SynodException("a release with other streams has passed the event at " + passed.position()
                    + " in " + passed.streams() + ", so the tables lack it. " + projection.howToRebuild()
                    + " once that release is gone, or raise the revision. To go on without the passed events, run "
                    + projection.commandFor(next));
        }
        HandledStreams own = before == null ? HandledStreams.own(projection) : before.takenOverAt(next);
        change(state, false, status -> own.write(store.notes, state));
    }

    @Override
    public boolean isOfOtherRelease(Position value) throws InterruptedException {
        HandledStreams streams = HandledStreams.read(projection, store.notes, state);
        return streams != null && streams.isOfFormerOwner(value);
    }

    private boolean canRebuild() throws InterruptedException {
        return hook.canUndo(hook.replayFrom(null));
    }

    /** The rebuild is an ordinary reset, so it survives a crash, and the log forgets the parked and skipped values. */
    private void requireOwnRevision() throws InterruptedException {
        if (store.revisions.hasBuilt(state)) {
            return;
        }
        if (!canRebuild()) {
            throw new SynodException("another revision than " + projection.revision() + " has handled values, and "
                    + hook.obstacle() + ". To go on without a rebuild, run " + projection.commandFor(state.next()));
        }
        Position unreadable = store.revisions.built() > projection.revision() ? firstUnreadable() : null;
        if (unreadable != null) {
            expect(row.change(state, state, status -> {
                store.revisions.adopt(state);
                Doubt.KEPT.note(store.notes, unreadable);
            }));
            return;
        }
        if (!claim.awaitHeld()) {
            throw new SynodException("the claim has ended before the rebuild");
        }
        projection.unclaimed().resetToEarliest();
        throw new HandoverException("rebuilds its tables for revision " + projection.revision());
    }

    /** Returns the first event that the tables have, and at which a rebuild by this release would stop. */
    private @Nullable Position firstUnreadable() throws InterruptedException {
        Position end = state.next();
        try (LogReader<byte[]> reader = claim.follow(null)) {
            while (end != null) {
                StreamEntry<byte[]> entry = Positions.first(reader, end, Positions.SEARCH_TIMEOUT);
                if (entry == null || !Positions.isBefore(entry.position(), end)) {
                    break;
                }
                if (!entry.isErased() && !canDecode(entry.value())) {
                    return entry.position();
                }
            }
            return null;
        }
    }

    private boolean canDecode(byte[] value) {
        try {
            var unused = decoder.apply(value);
            return true;
        } catch (SynodException e) {
            throw e;
        } catch (RuntimeException e) {
            logger.warn("the listener '" + hook.consumer() + "' does not rebuild, after a " + e.getClass().getName());
            return false;
        }
    }

    /** Returns the work that brings the application's tables to the origin of the claim's generation. */
    private Runnable reset() throws InterruptedException {
        Position reached = state.next();
        Position origin = claim.origin();
        boolean hasLeftOrigin = Positions.isBefore(origin, claim.position());
        if (reached == null) {
            if (origin != null || hasLeftOrigin) {
                logger.warn("the database has no position of the consumer '" + hook.consumer()
                        + "', so its listener begins at " + Objects.toString(origin, "the earliest value"));
            }
            return origin != null || hasLeftOrigin ? hook.ifPossible(claim) : () -> {};
        }
        // A wrong address of the cluster must not clear the tables.
        boolean isFreshReset = origin != null && !hasLeftOrigin && claim.generation() > state.generation();
        if (!isFreshReset && !reached.log().equals(projection.end().log())) {
            throw new SynodException("the database is at " + reached + ", which is a position of another log. Check"
                    + " the address of the cluster, unless the cluster was restored from a backup. " + howToRebuild());
        }
        if (Positions.isBefore(origin, reached)) {
            return hook.required(claim, reached);
        }
        if (hasLeftOrigin && Positions.isBefore(reached, origin)) {
            throw new SynodException("the database is older than the consumer's last reset, and lacks the values from "
                    + reached + " to " + origin + ". Choose one of these positions with 'synod consumers set'");
        }
        return () -> {};
    }

    private String howToRebuild() {
        return "To rebuild from this log, run 'synod consumers set " + hook.consumer() + " earliest'";
    }

    @Override
    public boolean advance(Position next, Runnable handler) {
        handle(at(next), row.hasLostCommit, Objects.requireNonNullElse(state.next(), next), handler);
        pace.moved(false, System.nanoTime());
        return true;
    }

    private State at(Position next) {
        return new State(next, state.epoch(), state.generation(), state.retried());
    }

    @Override
    public @Nullable Position erasuresFrom() {
        return store.notes.position(Notes.ERASURES);
    }

    @Override
    public void erase(Position next, Position erasuresFrom, Runnable handler) {
        change(Positions.isBefore(state.next(), next) ? at(next) : state, false, status -> {
            store.handlers.execute(handler);
            store.notes.put(Notes.ERASURES, erasuresFrom);
        });
    }

    @Override
    public void retry(Position parked, Runnable handler) {
        if (!parked.equals(state.retried())) {
            handle(new State(state.next(), state.epoch(), state.generation(), parked), true, parked, handler);
        }
    }

    /** If the row has moved although the handler has failed, then a statement of the handler has committed. */
    private void handle(State to, boolean isChecked, Position at, Runnable handler) {
        AtomicBoolean isInHandler = new AtomicBoolean();
        try {
            change(to, isChecked, status -> {
                isInHandler.set(true);
                store.handlers.execute(handler);
                isInHandler.set(false);
            });
        } catch (RuntimeException | Error failure) {
            try {
                if (isInHandler.get() && to.equals(row.find())) {
                    expect(row.change(to, to, status -> store.notes.put(Notes.TORN, at)));
                }
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /**
     * If a handler swallows the failure of a statement, PostgreSQL turns the commit into a rollback and reports
     * success. The next update notices that. With {@code isChecked}, a further statement makes the culprit itself fail.
     */
    private void change(State to, boolean isChecked, Consumer<TransactionStatus> work) {
        expect(row.change(state, to, status -> {
            parkedNotes.write(to);
            work.accept(status);
            store.revisions.onMoved(to);
            if (isChecked) {
                var unused = row.read();
            }
        }));
        state = to;
    }

    private void expect(boolean isRowAsLeft) {
        checkedNanos = System.nanoTime();
        if (!isRowAsLeft) {
            throw new SynodException("the row in " + row.table + " is not as this owner has left it: there is a new"
                    + " owner, the database was restored, or a commit was rolled back");
        }
    }

    @Override
    public void keepUp(@Nullable Position searched, boolean isAtEnd) {
        long now = System.nanoTime();
        Position next = state.next();
        // A consumer at its origin counts as just set by an operator, so it leaves that place at once.
        boolean leavesOrigin = Objects.equals(next, claim.origin()) && Positions.isBefore(next, searched);
        boolean endsRebuild = state.isShortOf(rebuildEnd) && !Positions.isBefore(searched, rebuildEnd);
        if (isAtEnd && searched != null && (next == null || leavesOrigin || endsRebuild
                || !next.log().equals(searched.log())
                || pace.isIdleMoveDue(searched.instance() - next.instance(), now))) {
            change(at(searched), false, status -> {});
            pace.moved(true, now);
        } else if (now - checkedNanos > CHECK_NANOS) {
            expect(state.equals(row.find()));
        }
        if (now - followedNanos > FOLLOW_NANOS) {
            flush();
        }
    }

    @Override
    public void flush() {
        if (state.generation() == claim.generation() && !Objects.equals(state.next(), claim.position())) {
            claim.move(state.next());
            followedNanos = System.nanoTime();
        }
    }
}
