package io.synod.spring.jdbc;

import io.synod.ConsumerClaim;
import io.synod.SynodException;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import io.synod.spring.container.Projection.Trait;
import io.synod.spring.container.ResetHook;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.sql.Connection;

/** Decides whether a listener may begin in a database that has no position of its consumer. */
record MissingRow(Projection projection, ConsumerRow row, ConsumerClaim<byte[]> claim) {

    static final String RESTORES =
            "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'pg_restore'";

    /**
     * Returns if the listener may begin at the claim's origin.
     *
     * @param hasVanished whether this run has seen a row of the claim's generation
     * @throws SynodException if the tables could then have an event twice, or lack one
     */
    void admit(boolean hasVanished) throws InterruptedException {
        // A rebuild would not be safe either, since a restore may go on to load the former rows beside the new ones.
        if (hasVanished) {
            throw refusal("has vanished while the listener ran. If a restore brings it back, the listener goes on");
        }
        // The consumer is new, or an operator has just chosen its position.
        if (!Positions.isBefore(claim.origin(), claim.position())) {
            return;
        }
        requireNoRowToCome();
        ResetHook hook = projection.hook();
        ResetHook.Replay replay = hook.replayFrom(claim.origin());
        if (projection.has(Trait.HAS_NO_TABLES) && !hook.canUndo(replay)) {
            throw refusal("is missing, and the listener seems to use no database, so it would repeat its effects."
                    + " If so, give it transactionManager = \"none\"");
        }
        if (!replay.isWhole() && !projection.has(Trait.STARTS_AT_END)) {
            throw refusal("is missing, and new tables would lack the values before " + replay.from() + ", because "
                    + (replay.skipsValues() ? "the consumer was last set there" : "those are no longer retained"));
        }
        if (!hook.canUndo(replay) && !isInMemory()) {
            throw refusal("is missing, although the consumer has handled values, and " + hook.obstacle());
        }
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

    /** Such a database is new at each start, so its tables are empty. */
    private boolean isInMemory() {
        String url = row.jdbc.execute((Connection connection) -> connection.getMetaData().getURL());
        return url != null && url.matches("jdbc:\\w+::?mem(ory)?:.*");
    }

    private SynodException refusal(String why) {
        return new SynodException("the row in " + row.table + " " + why + ". If the tables are empty, or the"
                + " @SynodReset method can clear them, run " + projection.commandFor(null) + ". If they are up to"
                + " date, run " + projection.commandFor(claim.position()));
    }
}
