package io.synod.consumer;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.simulation.call.Position;
import io.synod.simulation.node.Roles;
import org.jspecify.annotations.Nullable;

/** Consumers that are broken on purpose. */
public final class ConsumerMutants {

    private ConsumerMutants() {}

    /** A new consumer takes the log's beginning for its stored position, so each run fails at its first move. */
    public static Roles inventsAStoredPosition() {
        return new Roles() {
            @Override
            public ConsumerCursor<Position> cursor(LogCursor<Position> genuine) {
                if (genuine.stored() == null) {
                    genuine.onStored(new Position(LogId.UNKNOWN, new LogPosition(1, 0)));
                }
                return genuine;
            }
        };
    }

    /** After a failed condition the consumer goes on with the next value. */
    public static Roles skipsAValueAfterAFailedCondition() {
        return new Roles() {
            @Override
            public ConsumerCursor<Position> cursor(LogCursor<Position> genuine) {
                return new ConsumerCursor<>() {
                    @Override
                    public boolean advance(Position next, Runnable handler) {
                        var _ = genuine.advance(next, handler);
                        return true;
                    }

                    @Override
                    public void keepUp(@Nullable Position reached, boolean isAtEnd) {
                        genuine.keepUp(reached, isAtEnd);
                    }

                    @Override
                    public void flush() {
                        genuine.flush();
                    }
                };
            }
        };
    }
}
