package io.synod.spring.container;

import io.synod.Codec;
import io.synod.LogConsumer;
import io.synod.Position;
import io.synod.Synod;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What the store of a listener's position knows about that listener.
 *
 * @param erasure the application's method for erasures; null if it has none
 * @param table the name of the table of positions; empty for the default
 */
public record Projection(String consumer, List<String> streams, Synod synod, ResetHook hook,
        @Nullable BiConsumer<String, Position> erasure, String table, int revision, Duration lease, Set<Trait> traits,
        Warnings warnings) {

    /** What the listener's declaration and its application show. */
    public enum Trait {
        /** A new consumer begins at the end of the log. */
        STARTS_AT_END,
        /** None of the listener's beans leads to a database, so its effects are elsewhere. */
        HAS_NO_TABLES,
        /** Hibernate drops its tables at each start. */
        DROPS_TABLES
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public LogConsumer<byte[]> unclaimed() {
        return synod.log(Codec.BYTES).consumer(consumer);
    }

    /** Asks the cluster for the end of its log. */
    public Position end() {
        return synod.position().join();
    }

    /** Returns the operator's command that sets the consumer to a position, or with null to the earliest value. */
    public String commandFor(@Nullable Position to) {
        return "'synod consumers set " + consumer + " " + (to == null ? "earliest" : Positions.placeOf(to)) + "'";
    }

    public String howToRebuild() {
        return "To rebuild, " + (hook.method() == null ? "add a @SynodReset method, and " : "") + "run "
                + commandFor(null);
    }
}
