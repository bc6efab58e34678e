package io.synod;

import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a condition of an append does not hold. No part of the append is in the log, or ever will be. Read the
 * streams or the consumer again, and then decide what to append.
 */
public final class ConflictException extends SynodException {

    private static final long serialVersionUID = 1L;

    /** The kind of condition that failed. */
    public enum Kind {
        /** A stream has a value at or after the expected position. */
        STREAM,
        /** A consumer is not at the expected position. */
        CONSUMER
    }

    /**
     * A condition that failed.
     *
     * @param expected the position that the append named; null if the append expected the consumer not to exist
     * @param actual for a stream, the position of its first value at or after the expected position. For a consumer,
     *     the consumer's current position, or null if the consumer does not exist
     */
    public record Conflict(Kind kind, String name, @Nullable Position expected, @Nullable Position actual) {}

    private transient List<Conflict> conflicts;

    /** Creates an exception from all the conditions that failed. */
    public ConflictException(List<Conflict> conflicts) {
        super(conflicts.stream().map(ConflictException::describe).collect(Collectors.joining("; ")));
        this.conflicts = List.copyOf(conflicts);
    }

    private static String describe(Conflict conflict) {
        return conflict.kind == Kind.STREAM ? "the stream '" + conflict.name + "' has changed at " + conflict.actual
                : "the consumer '" + conflict.name + "' "
                        + (conflict.actual == null ? "does not exist" : "is at " + conflict.actual);
    }

    /**
     * Returns all conditions that failed: first the conditions on streams, then the conditions on consumers. Each group
     * is in the order of the append. The list is empty if an earlier version of the library serialized this exception.
     */
    public List<Conflict> conflicts() {
        return conflicts;
    }

    /**
     * Writes the conflicts as plain data, so that earlier versions of the library can still read this exception. Those
     * versions skip any plain data after the fields. They would fail on a serialized {@link Conflict}, because their
     * {@code Conflict} class is not serializable.
     */
    private void writeObject(ObjectOutputStream out) throws IOException {
        out.defaultWriteObject();
        out.writeInt(conflicts.size());
        for (Conflict conflict : conflicts) {
            out.writeUTF(conflict.kind.name());
            out.writeUTF(conflict.name);
            writePosition(conflict.expected, out);
            writePosition(conflict.actual, out);
        }
    }

    private static void writePosition(@Nullable Position position, ObjectOutputStream out) throws IOException {
        out.writeBoolean(position != null);
        if (position != null) {
            out.writeUTF(position.log());
            out.writeLong(position.instance());
            out.writeInt(position.index());
        }
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        List<Conflict> read = new ArrayList<>();
        for (int left = readCount(in); left > 0; left--) {
            read.add(new Conflict(Kind.valueOf(in.readUTF()), in.readUTF(), readPosition(in), readPosition(in)));
        }
        conflicts = List.copyOf(read);
    }

    private static int readCount(ObjectInputStream in) throws IOException {
        try {
            return in.readInt();
        } catch (EOFException ignored) {
            // An earlier version of the library wrote nothing after the fields.
            return 0;
        }
    }

    private static @Nullable Position readPosition(ObjectInputStream in) throws IOException {
        return in.readBoolean() ? new Position(in.readUTF(), in.readLong(), in.readInt()) : null;
    }
}
