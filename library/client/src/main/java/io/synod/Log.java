package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadPointQuestions;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.Place;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.AppendOutcome;
import io.synod.submission.ConditionalAppends;
import io.synod.submission.StreamCalls;
import io.synod.submission.ValueOutcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The log, with values of one type. {@link Synod#log} makes it. Thread-safe. */
public final class Log<T> {

    /** The id of a log as text, which all positions in it share. */
    private record Name(long log, String text) {}

    private final Appender appender;
    private final ConditionalAppends appends;
    private final ReadPointQuestions readPoints;
    private final Learners learners;
    private final Codec<T> codec;
    private volatile Name name = new Name(LogId.UNKNOWN.value(), LogId.UNKNOWN.toString());

    Log(Appender appender, ConditionalAppends appends, ReadPointQuestions readPoints, Learners learners,
            Codec<T> codec) {
        this.appender = appender;
        this.appends = appends;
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
        return submit(Labels.NONE.attachTo(encoded(value)), null);
    }

    /**
     * Appends a value under an idempotency key: however often, and by whichever client, it is appended under the key, the log has it once.
     *
     * @param key names the value for good: 1 to 64 characters of printable ASCII without blanks, such as a UUID
     * @return as {@link #append(Object)}, and the first position where the value was there already
     */
    public CompletableFuture<Position> append(T value, String key) {
        return submit(Labels.NONE.attachTo(encoded(value)), checked(key));
    }

    private static String checked(String key) {
        if (key.isEmpty() || key.length() > 64 || !key.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
            throw new IllegalArgumentException(
                    "the key '" + key + "' must have 1 to 64 characters of printable ASCII, and no blank");
        }
        return key;
    }

    private Bytes encoded(T value) {
        byte[] bytes = codec.encode(value);
        if (ObjectLayout.isOfObject(ByteBuffer.wrap(bytes))) {
            throw new IllegalArgumentException("the value begins like the command of a replicated object");
        }
        return Bytes.wrap(bytes);
    }

    /**
     * Appends values with streams and headers, all or none, if the append's conditions hold. The first such call of a process waits until
     * learners have said that the cluster has streams. After two seconds without an atomic append, the next one waits until a learner has checked its positions. An append that is tried again, because a condition was old, may come after later
     * values of the same thread.
     *
     * @return the position of the first value, or where it would have stood; the others follow it in the same instance. Or a
     *     {@link ConflictException}; a {@link LogGoneException} if a position is not retained or of another log; or what
     *     {@link #append(Object)} has
     * @throws IllegalArgumentException if the append exceeds a bound, which the message names
     */
    public CompletableFuture<Position> append(Append<? extends T> append) {
        String key = append.key == null ? null : checked(append.key);
        List<AtomicAppend.Value> values =
                append.values.stream().map(one -> new AtomicAppend.Value(one.labels(), encoded(one.value()))).toList();
        CompletableFuture<Position> position = new CompletableFuture<>();
        try {
            if (values.size() == 1 && append.conditions.isEmpty() && append.moves.isEmpty()) {
                // A single value needs no verdict, so it goes out in a block with others.
                Bytes labeled = values.getFirst().labels().attachTo(values.getFirst().bytes());
                appends.requireStreams();
                return submit(labeled, key);
            }
            AtomicAppend atomic = AtomicAppend.of(key != null, values,
                    append.moves.stream()
                            .map(move -> new AtomicAppend.Move(move.consumer(), placeOf(move.from()),
                                    placeOf(move.to())))
                            .toList(),
                    append.conditions.stream().map(
                            condition -> new AtomicAppend.Condition(condition.stream(), placeOf(condition.since())))
                            .toList());
            appends.submit(atomic, key == null ? null : Bytes.ofUtf8(key), logOf(append),
                    outcome -> complete(position, outcome));
        } catch (StreamCalls.ImpossibleException e) {
            complete(position, e.outcome());
        } catch (InterruptedException e) {
            interrupted(position);
        }
        return position;
    }

    private static Place placeOf(@Nullable Position position) {
        return position == null ? Place.NOWHERE : new Place(position.instance(), position.index());
    }

    /** Returns the log of an append's positions. Where they are of several, as across a recovery, each is checked by itself. */
    private LogId logOf(Append<? extends T> append) throws StreamCalls.ImpossibleException, InterruptedException {
        List<Position> positions = Stream.concat(append.conditions.stream().map(Append.Condition::since),
                append.moves.stream().flatMap(move -> Stream.ofNullable(move.to()))).toList();
        if (positions.stream().allMatch(one -> one.log().equals(positions.getFirst().log()))) {
            return positions.isEmpty() ? LogId.UNKNOWN : positions.getFirst().logId();
        }
        for (Position one : positions) {
            var unused = appends.check(one.logId(), AtomicAppend.of(false, List.of(),
                    List.of(new AtomicAppend.Move("-", Place.NOWHERE, placeOf(one))), List.of()));
        }
        return LogId.UNKNOWN;
    }

    private void complete(CompletableFuture<Position> position, AppendOutcome outcome) {
        switch (outcome) {
            case AppendOutcome.Submitted submitted -> complete(position, submitted.outcome());
            case AppendOutcome.Impossible impossible -> position.completeExceptionally(exceptionOf(impossible));
            case AppendOutcome.Conflicting conflicting ->
                    position.completeExceptionally(new ConflictException(conflicting.conflicts().stream()
                            .map(one -> new ConflictException.Conflict(
                                    one.isOfConsumer() ? ConflictException.Kind.CONSUMER
                                            : ConflictException.Kind.STREAM,
                                    one.name(),
                                    positionOf(conflicting.log(), one.expected()),
                                    positionOf(conflicting.log(), one.actual())))
                            .toList()));
        }
    }

    private static SynodException exceptionOf(AppendOutcome.Impossible impossible) {
        return switch (impossible.obstacle()) {
            case GONE, OTHER_LOG -> new LogGoneException(impossible.message());
            case UNAVAILABLE -> new RefusedException(RefusedException.Reason.UNAVAILABLE, impossible.message());
            case NOT_UPGRADED, TOO_MANY_CONSUMERS -> new SynodException(impossible.message());
        };
    }

    private static @Nullable Position positionOf(LogId log, Place place) {
        return place.isNowhere() ? null : Position.of(log, place.instance(), place.index());
    }

    private static void interrupted(CompletableFuture<Position> position) {
        Thread.currentThread().interrupt();
        position.completeExceptionally(new RefusedException(RefusedException.Reason.UNAVAILABLE,
                "interrupted while waiting for room; the value is not in the log"));
    }

    private CompletableFuture<Position> submit(Bytes bytes, @Nullable String key) {
        CompletableFuture<Position> position = new CompletableFuture<>();
        try {
            appender.submit(bytes, key, outcome -> complete(position, outcome));
        } catch (InterruptedException e) {
            interrupted(position);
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

    /**
     * Returns the values of some streams.
     *
     * @param names up to 16 names; one that ends in an asterisk stands for all that begin so. None stands for the whole log
     * @throws IllegalArgumentException if a name exceeds a bound, which the message names
     */
    public LogStream<T> stream(String... names) {
        return new LogStream<>(this, checkedNames(names), learners, codec);
    }

    static List<String> checkedNames(String... names) {
        var unused = StreamFilter.of(List.of(names));
        return List.of(names);
    }

    /**
     * Returns the consumer of a name, which is created when it first moves. A log has at most 4,096.
     *
     * @param name 1 to 255 bytes of UTF-8, without control characters
     */
    public LogConsumer<T> consumer(String name) {
        var unused = StreamLimits.name("consumer", name);
        return new LogConsumer<>(this, name, List.of());
    }

    @Nullable
    Position positionOf(String consumer) {
        submitAll();
        try {
            appends.requireStreams();
            AppendFindings found = appends.check(LogId.UNKNOWN, AtomicAppend.of(false, List.of(),
                    List.of(new AtomicAppend.Move(consumer, Place.NOWHERE, Place.NOWHERE)), List.of()));
            return positionOf(found.log(), found.consumers().getFirst());
        } catch (StreamCalls.ImpossibleException e) {
            throw exceptionOf(e.outcome());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while asking for the consumer '" + consumer + "'", e);
        }
    }

    void submitAll() {
        appender.submitAll();
    }

    LogReader<T> reader(LogId log, String from, List<String> streams) {
        LogFeed feed = LogFeed.inLog(learners, log, from);
        feed.filter(streams);
        return new LogReader<>(feed, codec);
    }

    /** Reads from a position on. */
    public LogReader<T> read(Position from) {
        return stream().follow(from);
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
