package io.synod;

/**
 * A value of the log, together with its position.
 *
 * @param position the value's position in the log
 * @param value the value
 */
public record Entry<T>(Position position, T value) {

    /** Returns whether the value was erased. Only the readers of {@link Log#withErased} return such an entry. */
    public boolean isErased() {
        return ErasedValue.is(value);
    }

    /**
     * Returns the value.
     *
     * @throws IllegalStateException if the value {@linkplain #isErased was erased}
     */
    @Override
    public T value() {
        return ErasedValue.unless(value, position);
    }
}
