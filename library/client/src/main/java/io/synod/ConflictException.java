package io.synod;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A condition of an append does not hold. Nothing of the append is in the log, or ever will be: read again, and decide anew. */
public final class ConflictException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** What a conflict is about. */
    public enum Kind {
        /** A stream has a value at or after the expected position. */
        STREAM,
        /** A consumer is not at the expected position. */
        CONSUMER
    }

    /**
     * A condition that failed.
     *
     * @param expected what the append named; null for a consumer that was not to exist
     * @param actual the stream's first value at or after that, or the consumer's position; null for a consumer that does not exist
     */
    public record Conflict(Kind kind, String name, @Nullable Position expected, @Nullable Position actual) {}

    private final transient List<Conflict> conflicts;

    /** @param conflicts every condition that failed */
    public ConflictException(List<Conflict> conflicts) {
        super(conflicts.stream().map(ConflictException::describe).collect(Collectors.joining("; ")));
        this.conflicts = List.copyOf(conflicts);
    }

    private static String describe(Conflict conflict) {
        return conflict.kind == Kind.STREAM ? "the stream '" + conflict.name + "' has changed at " + conflict.actual
                : "the consumer '" + conflict.name + "' "
                        + (conflict.actual == null ? "does not exist" : "is at " + conflict.actual);
    }

    /** Every condition that failed, in the order of the append; those of streams first. */
    public List<Conflict> conflicts() {
        return conflicts;
    }
}
