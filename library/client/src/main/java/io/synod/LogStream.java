package io.synod;

import io.synod.internal.read.LogPages;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.read.LogEnd;
import io.synod.read.ReadStart;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A view of the log that contains only the values of selected streams. {@link Log#stream(String...)} and
 * {@link Log#streamsWithPrefix} create the view. Creating a view writes nothing to the log. Thread-safe.
 */
public final class LogStream<T> {

    private final Log<T> log;
    private final List<String> names;
    private final LogPages pages;
    private final Codec<T> codec;

    LogStream(Log<T> log, List<String> names, Learners learners, Codec<T> codec) {
        this.log = log;
        this.names = names;
        this.pages = new LogPages(learners, names);
        this.codec = codec;
    }

    /**
     * Returns a view of the streams of both views, such as {@code log.stream("prices").and(log.streamsWithPrefix(
     * "order-"))}. A value that is in both views is read once.
     *
     * @throws IllegalArgumentException if the views come from different {@link Log} objects, or have more than 16 names
     *     and prefixes together
     */
    public LogStream<T> and(LogStream<T> other) {
        if (other.log != log) {
            throw new IllegalArgumentException("the views come from different Log objects, whose connections or"
                    + " codecs may differ; make both views from one Log");
        }
        return names.isEmpty() || other.names.isEmpty() ? log.stream() : log.matching(Log.checkedNames(
                Stream.concat(names.stream(), other.names.stream()).distinct().toArray(String[]::new)));
    }

    /**
     * Reads all values of the streams. The result includes every value that any process appended before this call.
     * Erased values are left out, which {@link History#hasErased} tells.
     *
     * @throws LogGoneException if retention may have dropped values of the streams; see {@link #readRetained}
     * @throws SynodException if no learner answers, or the thread is interrupted
     */
    public History<T> read() {
        try {
            return history(null, true);
        } catch (LogGoneException e) {
            throw e.suggesting("readRetained()");
        }
    }

    /**
     * Reads as {@link #read()} does, but accepts a history that retention has cut. {@link History#isComplete} tells
     * whether values may be missing.
     *
     * @throws LogGoneException if retention has dropped values during this call, before the call had read them. Another
     *     call begins at the values that are retained then
     */
    public History<T> readRetained() {
        History<T> history = history(null, false);
        history.acceptCut();
        return history;
    }

    /**
     * Reads as {@link #read()} does, but begins at a position, such as the {@link History#next} of an earlier read.
     *
     * @throws LogGoneException if that position is not retained
     */
    public History<T> read(Position from) {
        return history(Objects.requireNonNull(from, "from"), false);
    }

    /** Reads as {@link LogPages} does, from a position or else from the earliest value. */
    ReadResult read(@Nullable Position from, boolean needsWhole, @Nullable LogEnd seen, Entries entries) {
        return ask(() -> pages.read(from == null ? LogId.UNKNOWN : from.logId(),
                from == null ? ReadStart.Edge.EARLIEST : new ReadStart.At(from.place()), needsWhole, seen, entries));
    }

    ReadResult readAfter(ReadResult earlier, boolean needsWhole, @Nullable LogEnd seen, Entries entries) {
        return ask(() -> pages.readAfter(earlier.log(), earlier.next(), needsWhole, seen, entries));
    }

    private History<T> history(@Nullable Position from, boolean needsWhole) {
        Entries entries = new Entries(null, log.hasErased());
        ReadResult end = read(from, needsWhole, null, entries);
        return historyOf(entries.all().stream().map(this::decoded).toList(), end, entries.hasMetErased());
    }

    History<T> historyOf(List<StreamEntry<T>> decoded, ReadResult end, boolean hasMetErased) {
        return new History<>(names, decoded, Position.of(end.log(), end.next().instance(), end.next().index()),
                end.isComplete(), end.hasOmittedErased() || hasMetErased);
    }

    /**
     * Reads the streams, and appends what a function decides, on the condition that the streams are unchanged. After a
     * conflict on these streams the call reads and decides again, for up to 30 seconds, so the function should have no
     * effects. The function runs on the calling thread.
     *
     * <pre>{@code
     * log.stream(seat).update(history ->
     *         history.hasErased() || !history.values().isEmpty() ? Append.empty() : Append.of("booked"));
     * }</pre>
     *
     * <p>A decision counts only on a history with every value that was acknowledged to any client before this call,
     * and with no value whose erasure was. The function may first run on an outdated history, and may still decide on
     * the values of an erasure that happens during the call.
     *
     * <p>Updates of one stream through one {@code Synod} take turns. A turn holds up the next for at most a second, and
     * an update waits for at most five seconds in all.
     *
     * <p>The function never gets a history from which retention may have dropped values. It does get one from which
     * values were erased. What it returns or throws then counts only if it has asked {@link History#hasErased} in that
     * run, so put that question first.
     *
     * @param decide returns the append, or {@link Append#empty} to write nothing. A value without a stream goes to all
     *     streams of this view, and any other value only to its own.
     * @return the position of the first value; empty if the function has returned an append without values and moves
     * @throws IllegalArgumentException if this view has a prefix or the whole log, or if the append exceeds a limit,
     *     has an idempotency key, or has values and none for a stream of this view
     * @throws LogGoneException if retention may have dropped values of the streams, or if a value is erased and the
     *     function has not asked about that; see {@link #updateRetained}
     * @throws ConflictException if conflicts go on for 30 seconds, or if only conditions on something else fail
     * @throws UnknownOutcomeException if the append may be in the log. After any other exception, it is not
     * @throws SynodException also if no learner answers, or the thread is interrupted
     */
    public Optional<Position> update(Function<? super History<T>, Append<? extends T>> decide) {
        return new Update<>(log, this, names, null, true, null).run(decide);
    }

    /**
     * Works as {@link #update(Function)} does, under an idempotency key, as
     * {@link Aggregate#update(String, String, Function)} describes. A repeat returns the first call's position.
     *
     * @param key identifies the request; null for none
     */
    public Optional<Position> update(@Nullable String key, Function<? super History<T>, Append<? extends T>> decide) {
        return CallKey.run(key, own -> new Update<>(log, this, names, null, true, own).run(decide));
    }

    /**
     * Works as {@link #update(Function)} does, with the history from a position on. Use it if you have stored the state
     * of the streams at that position.
     *
     * @throws LogGoneException if that position is not retained, or if a later value is erased and the function has not
     *     asked about that
     */
    public Optional<Position> update(Position from, Function<? super History<T>, Append<? extends T>> decide) {
        return update(from, null, decide);
    }

    /**
     * Works as {@link #update(Position, Function)} does, under an idempotency key.
     *
     * @param key identifies the request; null for none
     * @throws RepeatedCommandException if the first call's values are erased, or lie before the position
     */
    public Optional<Position> update(Position from, @Nullable String key,
            Function<? super History<T>, Append<? extends T>> decide) {
        Objects.requireNonNull(from, "from");
        return CallKey.run(key, own -> new Update<>(log, this, names, from, false, own).run(decide));
    }

    /**
     * Works as {@link #update(Function)} does, but decides on what retention and erasures have left. Use it if the
     * decision needs none of the lost values, or asks {@link History#isComplete} and {@link History#hasErased} itself.
     */
    public Optional<Position> updateRetained(Function<? super History<T>, Append<? extends T>> decide) {
        return updateRetained(null, decide);
    }

    /**
     * Works as {@link #updateRetained(Function)} does, under an idempotency key.
     *
     * @param key identifies the request; null for none
     * @throws RepeatedCommandException if the first call's values are erased or dropped
     */
    public Optional<Position> updateRetained(@Nullable String key,
            Function<? super History<T>, Append<? extends T>> decide) {
        return CallKey.run(key, own -> new Update<>(log, this, names, null, false, own).run(decide));
    }

    /**
     * Reads the newest values, newest first. An atomic append is never split, so the result may have more values than
     * requested.
     *
     * @param count how many values to read, 1 or more
     * @throws SynodException if no learner answers, or the thread is interrupted
     */
    public List<StreamEntry<T>> readLast(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count is " + count + "; must be 1 or more");
        }
        Entries entries = new Entries(null, log.hasErased());
        var unused = ask(() -> pages.readBackwards(() -> count - entries.all().size(), entries));
        return entries.all().stream().map(this::decoded).toList();
    }

    private StreamEntry<T> decoded(StreamEntry<byte[]> entry) {
        return StreamEntry.decoded(entry, codec);
    }

    private ReadResult ask(SynodException.Call<ReadResult> read) {
        log.submitAll();
        ReadResult end = SynodException.translating("reading", read);
        log.onRead(end);
        return end;
    }

    /** Returns a reader that begins at the earliest retained value, and waits for more values at the end of the log. */
    public LogReader<T> followAll() {
        return log.reader(LogId.UNKNOWN, "earliest", names);
    }

    /** Returns a reader that begins at a position, and waits for more values at the end of the log. */
    public LogReader<T> follow(Position from) {
        return log.reader(from.logId(), from.place().toString(), names);
    }

    /**
     * Returns a reader that begins at the first retained value whose time is {@code since} or later. The reader also
     * gets each value that has no time, unless a value after it has a time before {@code since}. At the end of the log,
     * the reader waits for more values. The time may lie in the future.
     */
    public LogReader<T> follow(Instant since) {
        return log.reader(LogId.UNKNOWN, since.toString(), names);
    }
}
