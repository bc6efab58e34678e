package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.LogReader;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/**
 * The application's way to undo values that a consumer is going to read again.
 *
 * @param method undoes the values from a position on; null if the application has no such method
 * @param takesPosition false if the method ignores the position, and undoes everything
 */
public record ResetHook(String consumer, LogStream<byte[]> stream, @Nullable Consumer<Position> method,
        boolean takesPosition) {

    /**
     * What comes of a listener's streams from an origin on.
     *
     * @param from the position that the application's method gets
     * @param skipsValues whether a retained value lies before the origin
     * @param isWhole whether every value comes that the streams ever had
     */
    public record Replay(Position from, boolean skipsValues, boolean isWhole) {}

    private static final LogAccessor logger = new LogAccessor(ResetHook.class);
    private static final Position FIRST = new Position("0000000000000000", 1, 0);

    /**
     * Returns the call that undoes the values from a claim's origin on.
     *
     * @param reached the position up to which values are applied
     * @throws SynodException if the application cannot undo just those values
     */
    public Runnable required(ConsumerClaim<byte[]> claim, Position reached) throws InterruptedException {
        Runnable call = callFor(claim);
        if (call == null) {
            throw new SynodException("the consumer was reset to "
                    + Objects.toString(claim.origin(), "the earliest value") + ", but the database has the values"
                    + " up to " + reached + ", and " + obstacle() + ". To go on without a rebuild, run"
                    + " 'synod consumers set " + consumer + " " + reached.instance() + ":" + reached.index()
                    + "'");
        }
        return call;
    }

    /** Returns that call for a listener that may have nothing to undo, or else a call that does nothing. */
    public Runnable ifPossible(ConsumerClaim<byte[]> claim) throws InterruptedException {
        Runnable call = callFor(claim);
        if (call == null && method != null) {
            logger.warn("the listener '" + consumer + "' begins without clearing anything, because " + obstacle());
        }
        return call == null ? () -> {} : call;
    }

    public String obstacle() {
        return method == null ? "the listener has no @SynodReset method that could undo them; add one"
                : "the @SynodReset method would also clear values that do not come again, since they lie before that"
                        + " place or are no longer retained; give the method a Position parameter, or reset to the"
                        + " earliest value of a whole log";
    }

    private @Nullable Runnable callFor(ConsumerClaim<byte[]> claim) throws InterruptedException {
        if (method == null) {
            return null;
        }
        Replay replay = replayFrom(claim.origin());
        if (!claim.awaitHeld()) {
            throw new SynodException("the claim has ended before the reset");
        }
        return canUndo(replay) ? () -> method.accept(replay.from()) : null;
    }

    public boolean canUndo(Replay replay) {
        return method != null && (replay.isWhole() || takesPosition);
    }

    /** Asks the log. The origin is null for the earliest value. */
    public Replay replayFrom(@Nullable Position origin) throws InterruptedException {
        try (LogReader<byte[]> reader = stream.followAll()) {
            StreamEntry<byte[]> first =
                    Positions.first(reader, origin == null ? FIRST : origin, Positions.SEARCH_TIMEOUT);
            Position earliest = first == null ? Objects.requireNonNull(reader.position()) : first.position();
            boolean isWhole = reader.isComplete() && !Positions.isBefore(earliest, origin);
            Position from = isWhole ? new Position(earliest.log(), 1, 0) : origin == null ? earliest : origin;
            return new Replay(from, Positions.isBefore(earliest, origin), isWhole);
        }
    }
}
