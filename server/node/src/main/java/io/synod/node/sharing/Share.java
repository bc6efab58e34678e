package io.synod.node.sharing;

import io.synod.node.access.Caller;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AtomicAppend;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One caller's way to the shared resources. The methods that admit something refuse it with a {@link ProblemException}
 * of status 409, and may wait for a look at the log's tables. Immutable.
 */
public final class Share {

    private final Sharing sharing;
    private final TableShares tables;
    private final @Nullable Caller caller;
    /** The same caller if the rule binds it, and otherwise null. */
    private final @Nullable Caller limited;

    Share(Sharing sharing, TableShares tables, @Nullable Caller caller) {
        this.sharing = sharing;
        this.tables = tables;
        this.caller = caller;
        this.limited = caller != null && caller.isLimited() ? caller : null;
    }

    boolean isLimited() {
        return limited != null;
    }

    /** Returns a hold that has nothing yet, and must be closed. */
    public Pool.Hold open(Resource resource) {
        return sharing.pool(resource).open(caller);
    }

    /** An idle HTTP connection belongs to no token, so a limited token leaves none at a port that is half full. */
    public boolean mayKeepAlive() {
        Pool connections = sharing.pool(Resource.HTTP_CONNECTIONS);
        return limited == null || connections.used() <= connections.limit() / 2;
    }

    /** Returns whether {@link #admitValue} would look at the log's tables. */
    public boolean needsLook(Bytes value, boolean hasKey) {
        return limited != null && (objectDefinedBy(value) != null || !consumersMadeBy(value, hasKey).isEmpty());
    }

    /** Admits the consumers or the object that a value would create, in the form in which it enters the log. */
    public void admitValue(Bytes value, boolean hasKey) {
        if (limited != null) {
            tables.admitConsumers(limited, consumersMadeBy(value, hasKey));
            String object = objectDefinedBy(value);
            if (object != null) {
                tables.admitObject(limited, object);
            }
        }
    }

    /** Admits the consumers that an append would create. */
    public void admitAppend(AtomicAppend append) {
        if (limited != null) {
            tables.admitConsumers(limited, consumersMadeBy(append));
        }
    }

    /** Admits a consumer, which may exist already. */
    public void admitConsumer(String name) {
        if (limited != null) {
            tables.admitConsumers(limited, List.of(name));
        }
    }

    /** Admits a parked value, which may be parked already. */
    public void admitParked(String consumer, LogPosition value) {
        if (limited != null) {
            tables.admitParked(limited, consumer, value);
        }
    }

    private static @Nullable String objectDefinedBy(Bytes value) {
        String object = ObjectLayout.objectOf(value);
        return object != null && ObjectLayout.isDefinition(value) ? object : null;
    }

    private static List<String> consumersMadeBy(Bytes value, boolean hasKey) {
        AtomicAppend append = hasKey ? AtomicAppend.read(value) : null;
        return append == null ? List.of() : consumersMadeBy(append);
    }

    private static List<String> consumersMadeBy(AtomicAppend append) {
        return append.moves().isEmpty() ? List.of() : append.moves().stream()
                .filter(move -> move.from().isNowhere() && move.fromEpoch() == 0)
                .filter(move -> !move.to().isNowhere() || move.toEpoch() != 0).map(AtomicAppend.Move::consumer)
                .toList();
    }
}
