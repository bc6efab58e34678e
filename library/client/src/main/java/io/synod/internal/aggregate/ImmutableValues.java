package io.synod.internal.aggregate;

import io.synod.internal.state.DeepCopier;
import io.synod.internal.state.reflect.Declarations;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells which states and events may be shared, because no function can change them. Thread-safe. */
public final class ImmutableValues {

    private final DeepCopier types = new DeepCopier(Declarations.NONE);

    /** Returns whether nothing can change a value, as far as its class tells. */
    public boolean isImmutable(@Nullable Object value) {
        return value instanceof Optional<?> optional ? isImmutable(optional.orElse(null))
                : value == null || types.isImmutable(value);
    }

    /**
     * Returns the state itself.
     *
     * @throws IllegalArgumentException if the state's class does not rule out a change
     */
    public <S> S require(S state) {
        if (!isImmutable(state)) {
            Object held = state instanceof Optional<?> optional ? optional.orElseThrow() : state;
            throw new IllegalArgumentException("aggregate(initial, evolve) shares its states, and the type "
                    + held.getClass().getTypeName() + " does not rule out a change; use Log.aggregateFrom, or pass a"
                    + " function 'copy' as the third argument, which is state -> state if nothing changes a state");
        }
        return state;
    }
}
