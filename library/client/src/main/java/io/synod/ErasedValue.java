package io.synod;

import org.jspecify.annotations.Nullable;

/**
 * Marks the entry of an erased value. The entries are public records, which cannot get another component without
 * breaking applications, and null is a value that a codec may return. So an entry holds this mark in place of its
 * value, and never hands the mark out.
 */
enum ErasedValue {
    MARK;

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // No entry returns the mark as a T.
    static <T> T mark() {
        return (T) MARK;
    }

    static boolean is(@Nullable Object value) {
        return value == MARK;
    }

    /** @throws IllegalStateException if the value is the mark */
    static <T> T unless(T value, Position position) {
        if (is(value)) {
            throw new IllegalStateException("the value at " + position + " was erased; ask isErased() first");
        }
        return value;
    }

    @Override
    public String toString() {
        return "(erased)";
    }
}
