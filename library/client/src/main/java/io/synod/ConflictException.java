package io.synod;

import io.synod.submission.outcome.AppendOutcome;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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
        /** A consumer is not at the expected position, or is not the caller's to move. */
        CONSUMER
    }

    /**
     * A condition that failed.
     *
     * @param expected the position that the append named; null if the append expected the consumer not to exist
     * @param actual for a stream, the position of its first value at or after the expected position. For a consumer,
     *     the consumer's current position, or null if the consumer does not exist. A {@link ConsumerClaim} that is
     *     lost gives the position that it has stored last
     */
    public record Conflict(Kind kind, String name, @Nullable Position expected, @Nullable Position actual) {}

    private transient List<Conflict> conflicts;
    private transient List<Conflict> fenced;

    /** Creates an exception from all the conditions that failed. */
    public ConflictException(List<Conflict> conflicts) {
        this(conflicts, List.of(), ConflictException::describe);
    }

    private ConflictException(List<Conflict> conflicts, List<Conflict> fenced, Function<Conflict, String> text) {
        super(conflicts.stream().map(text).collect(Collectors.joining("; ")));
        this.conflicts = List.copyOf(conflicts);
        this.fenced = fenced;
    }

    static ConflictException of(AppendOutcome.Conflicting outcome) {
        Function<AppendOutcome.Conflict, Conflict> convert =
                one -> new Conflict(one.isOfConsumer() ? Kind.CONSUMER : Kind.STREAM, one.name(),
                        Log.positionOf(outcome.log(), one.expected()), Log.positionOf(outcome.log(), one.actual()));
        List<Conflict> fenced =
                outcome.conflicts().stream().filter(AppendOutcome.Conflict::isFenced).map(convert).toList();
        return new ConflictException(outcome.conflicts().stream().map(convert).toList(), fenced,
                one -> !fenced.contains(one) ? describe(one) : "the consumer '" + one.name
                        + "' has an owner, and only that owner can move it; stop the owner, or reset the consumer");
    }

    /** @param why completes a sentence that begins with the consumer's name */
    static ConflictException ofEndedEpoch(String consumer, @Nullable Position expected, @Nullable Position actual,
            String why) {
        List<Conflict> one = List.of(new Conflict(Kind.CONSUMER, consumer, expected, actual));
        return new ConflictException(one, one, unused -> "the consumer '" + consumer + "' " + why);
    }

    /** Returns whether a consumer's conflict is about who owns it, and not only about its position. */
    boolean isFenced(String consumer) {
        return fenced.stream().anyMatch(one -> one.name.equals(consumer));
    }

    private static String describe(Conflict conflict) {
        return conflict.kind == Kind.STREAM ? "the stream '" + conflict.name + "' has changed at " + conflict.actual
                : "the consumer '" + conflict.name + "' "
                        + (conflict.actual == null ? "does not exist" : "is at " + conflict.actual);
    }

    /**
     * Returns all conditions that failed: first the conditions on streams, then the conditions on consumers. Each group
     * is in the order of the append.
     */
    public List<Conflict> conflicts() {
        return conflicts;
    }

    /** Writes the conflicts as plain data, because a {@link Conflict} is not serializable. */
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
        for (int left = in.readInt(); left > 0; left--) {
            read.add(new Conflict(Kind.valueOf(in.readUTF()), in.readUTF(), readPosition(in), readPosition(in)));
        }
        conflicts = List.copyOf(read);
        fenced = List.of();
    }

    private static @Nullable Position readPosition(ObjectInputStream in) throws IOException {
        return in.readBoolean() ? new Position(in.readUTF(), in.readLong(), in.readInt()) : null;
    }
}
