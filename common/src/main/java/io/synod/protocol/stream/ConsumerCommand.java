package io.synod.protocol.stream;

import io.synod.protocol.LogPosition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change to the ownership of a consumer. A learner submits it as the {@linkplain PseudoConsumers notes} of an append.
 * It takes effect if that append succeeds at protocol level 5, and its own condition holds.
 */
public record ConsumerCommand(String consumer, Change change) {

    private static final char NOTE_OF_COMMAND = 2;
    private static final int NOTE_CHARS = 252;
    private static final int BYTES_MAX = 1 + StreamLimits.NAME_BYTES_MAX + 2 + Long.BYTES + ConsumerFault.BYTES_MAX;

    /** What a command does. */
    public sealed interface Change {}

    /**
     * Raises the epoch and names the owner, if the consumer still has the revision.
     *
     * @param call a random number by which the learner recognizes its own claim
     */
    public record Claim(long revision, String owner, int leaseMillis, long call) implements Change {}

    /** Begins the lease anew if the epoch is the present one, and says whether the consumer is stuck. */
    public record Renew(long epoch, @Nullable ConsumerFault fault) implements Change {}

    /** Removes the owner that has claimed the epoch, and says whether it ended with a fault. */
    public record Release(long epoch, @Nullable ConsumerFault fault) implements Change {}

    /** Removes the owner, if the consumer still has the revision. */
    public record Expire(long revision) implements Change {}

    /** Raises the epoch, and begins a generation where the append has moved the consumer to. */
    public record Reset() implements Change {}

    /**
     * Raises the epoch, and records the value that the append has moved the consumer past. If it names the value that
     * was skipped last, it only ends the epoch (rule W9).
     */
    public record Skip(LogPosition position) implements Change {}

    /** Parks a value if the epoch is the present one. A value that is parked already is no longer due. */
    public record Park(long epoch, ConsumerFault fault) implements Change {}

    /** Forgets a parked value if the epoch is the present one, or is 0. */
    public record Unpark(long epoch, LogPosition position) implements Change {}

    /** Makes a parked value due, or all of them for {@link LogPosition#NOWHERE}. */
    public record Retry(LogPosition position) implements Change {}

    /** Returns the append that carries this command, and fails if one of the moves does. */
    public AtomicAppend toAppend(List<AtomicAppend.Move> moves) {
        ByteBuffer out = AtomicAppend.writeName(consumer, ByteBuffer.allocate(BYTES_MAX));
        switch (change) {
            case Claim(long revision, String owner, int leaseMillis, long call) -> AtomicAppend
                    .writeName(owner, out.put((byte) 1).putLong(revision)).putInt(leaseMillis).putLong(call);
            case Renew renew -> write(renew.fault, out.put((byte) 2).putLong(renew.epoch));
            case Release release -> write(release.fault, out.put((byte) 3).putLong(release.epoch));
            case Expire(long revision) -> out.put((byte) 4).putLong(revision);
            case Reset() -> out.put((byte) 5);
            case Skip(LogPosition position) -> position.writeTo(out.put((byte) 6));
            case Park(long epoch, ConsumerFault fault) -> fault.writeTo(out.put((byte) 7).putLong(epoch));
            case Unpark(long epoch, LogPosition position) -> position.writeTo(out.put((byte) 8).putLong(epoch));
            case Retry(LogPosition position) -> position.writeTo(out.put((byte) 9));
        }
        String data = Base64.getEncoder().encodeToString(Arrays.copyOf(out.array(), out.position()));
        List<AtomicAppend.Move> all = new ArrayList<>(moves);
        for (int at = 0; at < data.length(); at += NOTE_CHARS) {
            all.add(PseudoConsumers.note(NOTE_OF_COMMAND, at / NOTE_CHARS,
                    data.substring(at, Math.min(data.length(), at + NOTE_CHARS))));
        }
        return new AtomicAppend(false, List.of(), all, List.of());
    }

    private static void write(@Nullable ConsumerFault fault, ByteBuffer out) {
        out.put((byte) (fault == null ? 0 : 1));
        if (fault != null) {
            fault.writeTo(out);
        }
    }

    /** Returns the command of an append; null if it has none, or a malformed one. The method never throws. */
    public static @Nullable ConsumerCommand in(AtomicAppend append) {
        StringBuilder data = new StringBuilder();
        for (AtomicAppend.Move move : append.moves()) {
            data.append(Objects.requireNonNullElse(PseudoConsumers.dataOf(move, NOTE_OF_COMMAND), ""));
        }
        if (data.isEmpty()) {
            return null;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(data.toString()));
            ConsumerCommand command = new ConsumerCommand(AtomicAppend.readName(in), readChange(in));
            return in.hasRemaining() ? null : command;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return null;
        }
    }

    private static Change readChange(ByteBuffer in) {
        return switch (in.get()) {
            case 1 -> new Claim(in.getLong(), AtomicAppend.readName(in), in.getInt(), in.getLong());
            case 2 -> new Renew(in.getLong(), in.get() == 0 ? null : ConsumerFault.read(in));
            case 3 -> new Release(in.getLong(), in.get() == 0 ? null : ConsumerFault.read(in));
            case 4 -> new Expire(in.getLong());
            case 5 -> new Reset();
            case 6 -> new Skip(AtomicAppend.readPlace(in));
            case 7 -> new Park(in.getLong(), ConsumerFault.read(in));
            case 8 -> new Unpark(in.getLong(), AtomicAppend.readPlace(in));
            case 9 -> new Retry(AtomicAppend.readPlace(in));
            default -> throw new IllegalArgumentException("an unknown command");
        };
    }
}
