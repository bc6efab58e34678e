package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.SynodException;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import io.synod.spring.container.Projection.Trait;
import io.synod.spring.container.ResetHook;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.sql.Connection;
import java.util.EnumMap;
import java.util.Map;

/** Decides whether a listener may begin in a database that has no position of its consumer. */
record MissingRow(Projection projection, ConsumerRow row, ConsumerClaim<byte[]> claim) {

    static final String RESTORES =
            "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'pg_restore'";

    /**
     * Returns the doubts with which the listener begins at the claim's origin.
     *
     * @param hasVanished whether this run has seen a row of the claim's generation
     * @throws SynodException if the result would be wrong
     */
    Map<Doubt, Position> admit(boolean hasVanished) throws InterruptedException {
        Position reached = claim.position();
        ResetHook hook = projection.hook();
        if (hasVanished && !hook.canUndo(hook.replayFrom(claim.origin()))) {
            throw refusal("has vanished while the listener ran. If a restore brings it back, the listener goes on");
        }
        // The consumer is new, or an operator has just chosen its position.
        if (reached == null || !Positions.isBefore(claim.origin(), reached)) {
            if (hasVanished) {
                requireNoRowToCome();
            }
            return Map.of();
        }
        requireNoRowToCome();
        boolean isInMemory = isInMemory();
        if (projection.has(Trait.HAS_NO_TABLES) && hook.method() == null && !isInMemory) {
            throw refusal("is missing, and the listener seems to use no database, so it would repeat its effects."
                    + " If so, give it transactionManager = \"none\"");
        }
        ResetHook.Replay replay = hook.replayFrom(claim.origin());
        Map<Doubt, Position> doubts = new EnumMap<>(Doubt.class);
        if (!replay.isWhole() && !projection.has(Trait.STARTS_AT_END)) {
            if (replay.skipsValues() && hook.method() != null) {
                throw refusal("is missing, and the consumer was last set to " + claim.origin()
                        + ", so the tables would lack the values before that");
            }
            doubts.put(Doubt.PARTIAL, replay.from());
        }
        if (!hook.canUndo(replay) && (!isInMemory || projection.has(Trait.HAS_NO_TABLES))) {
            doubts.put(Doubt.REPEATED, reached);
        }
        return doubts;
    }

    private void requireNoRowToCome() {
        if (ConsumerRow.isPostgres(row.jdbc) && !row.jdbc.queryForList(RESTORES).isEmpty()) {
            throw new SynodException("the row in " + row.table + " is missing while pg_restore runs; wait for its end");
        }
        State former = projection.table().isEmpty() ? null : row.inDefaultTable().findIfReadable();
        if (former != null && former.generation() == claim.generation()) {
            throw refusal("is missing, but " + ConsumerRow.TABLE_DEFAULT + " has one. Move that table's rows over");
        }
    }

    /** Such a database is new at each start, and so is whatever else the listener keeps in memory. */
    private boolean isInMemory() {
        String url = row.jdbc.execute((Connection connection) -> connection.getMetaData().getURL());
        return url != null && url.matches("jdbc:\\w+::?mem(ory)?:.*");
    }

    private SynodException refusal(String why) {
        return new SynodException("the row in " + row.table + " " + why + ". To handle all values again, run "
                + projection.commandFor(null) + ". To go on where the consumer is, run "
                + projection.commandFor(claim.position()));
    }
}
