package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadPointQuestions;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.submission.ValueOutcome;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The log, with values of one type. {@link Synod#log} makes it. Thread-safe. */
public final class Log<T> {

    /** The id of a log as text, which all positions in it share. */
    private record Name(long log, String text) {}

    private final Appender appender;
    private final ReadPointQuestions readPoints;
    private final Learners learners;
    private final Codec<T> codec;
    private volatile Name name = new Name(LogId.UNKNOWN.value(), LogId.UNKNOWN.toString());

    Log(Appender appender, ReadPointQuestions readPoints, Learners learners, Codec<T> codec) {
        this.appender = appender;
        this.readPoints = readPoints;
        this.learners = learners;
        this.codec = codec;
    }

    /**
     * Appends a value, exactly once. It is sent again, and to another proposer, as often as that takes. What one thread appends stands in its
     * order in the log. While too much is under way (16 MB) the call waits for room.
     *
     * @return the value's position; where no learner tells the index in time, the beginning of its instance. Or a {@link RefusedException}:
     *     certainly not in the log; or an {@link UnknownOutcomeException}. What follows on it runs on a thread of this library and should not
     *     wait there
     */
    public CompletableFuture<Position> append(T value) {
        return submit(value, null);
    }

    /**
     * Appends a value under an idempotency key: however often, and by whichever client, it is appended under the key, the log has it once.
     *
     * @param key names the value for good: 1 to 64 characters of printable ASCII without blanks, such as a UUID
     * @return as {@link #append(Object)}, and the first position where the value was there already
     */
    public CompletableFuture<Position> append(T value, String key) {
        if (key.isEmpty() || key.length() > 64 || !key.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
            throw new IllegalArgumentException("the key '" + key
                    + "' must have 1 to 64 characters of printable ASCII, and no blank");
        }
        return submit(value, key);
    }

    private CompletableFuture<Position> submit(T value, @Nullable String key) {
        CompletableFuture<Position> position = new CompletableFuture<>();
        byte[] bytes = codec.encode(value);
        if (ObjectLayout.isOfObject(ByteBuffer.wrap(bytes))) {
            throw new IllegalArgumentException("the value begins like the command of a replicated object");
        }
        try {
            appender.submit(bytes, key, outcome -> complete(position, outcome));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            position.completeExceptionally(new RefusedException(RefusedException.Reason.UNAVAILABLE,
                    "interrupted while waiting for room; the value is not in the log"));
        }
        return position;
    }

    private void complete(CompletableFuture<Position> position, ValueOutcome outcome) {
        Failure failure = Failure.of(outcome);
        if (failure != null) {
            position.completeExceptionally(SynodException.of(failure));
        } else if (outcome instanceof ValueOutcome.Decided decided) {
            position.complete(new Position(nameOf(decided.log()), decided.instance(), Math.max(0, decided.index())));
        }
    }

    private String nameOf(LogId log) {
        Name known = name;
        if (known.log != log.value()) {
            known = new Name(log.value(), log.toString());
            name = known;
        }
        return known.text;
    }

    /** Reads from a position on. */
    public LogReader<T> read(Position from) {
        LogId log = new LogId(Long.parseUnsignedLong(from.log(), 16));
        return new LogReader<>(LogFeed.at(learners, null, log, from.instance(), from.index()), codec);
    }

    /** Reads from the earliest value on that is retained. */
    public LogReader<T> readAll() {
        return new LogReader<>(LogFeed.at(learners, null, "earliest"), codec);
    }

    /**
     * Reads what is appended from now on. Waits for acceptors to tell where that is; if too few answer within 15 s, it begins where a learner is
     * at the first read.
     */
    public LogReader<T> readNew() {
        appender.submitAll();
        try {
            return read(Position.after(readPoints.askShared().join()));
        } catch (CompletionException ignored) {
            return new LogReader<>(LogFeed.at(learners, null, "latest"), codec);
        }
    }
}
