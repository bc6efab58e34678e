package io.synod;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when an earlier command with the same idempotency key was written, and its answer is not known. */
public final class RepeatedCommandException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** The position is kept as text, because an exception must be serializable. */
    private final @Nullable String first;

    /** Creates an exception with the position of the earlier command's first value, or null if that is not known. */
    public RepeatedCommandException(String key, @Nullable Position first) {
        super("a command with the key '" + key + "' was already written"
                + (first == null ? ", and its events are erased or outside the history" : " at " + first));
        this.first = first == null ? null : first.toString();
    }

    /** Returns the position of the earlier command's first value; empty if the history lacks that value. */
    public Optional<Position> position() {
        return Optional.ofNullable(first).map(Position::parse);
    }
}
