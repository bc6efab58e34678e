package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.aggregate.ImmutableValues;
import io.synod.internal.append.Appender;
import io.synod.internal.read.ConsumerClient;
import io.synod.internal.read.ErasureClient;
import io.synod.internal.read.LogAccess;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.OpenClaims;
import io.synod.internal.read.ReadResult;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamLimits;
import io.synod.protocol.stream.StreamListing;
import io.synod.protocol.stream.TraceContext;
import io.synod.read.ListRequest;
import io.synod.response.ErasureList;
import io.synod.submission.AppendWatch;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Appends values of one type to the log, and reads them. {@link Synod#log} creates a {@code Log}. Thread-safe. */
public final class Log<T> {

    /** The id of a log, as a number and as text. The text is cached so that all positions can share one string. */
    private record Name(long log, String text) {}

    private final Appender appender;
    private final LogAccess readIndexes;
    private final Learners learners;
    private final Update.Shared updates;
    private final OpenClaims claims;
    private final OpenReaders readers;
    private final TracedCalls traced;
    private final FailedAppends failed;
    private final Codec<T> codec;
    private final boolean hasErased;
    private volatile Name name = new Name(LogId.UNKNOWN.value(), LogId.UNKNOWN.toString());

    Log(Appender appender, LogAccess readIndexes, Learners learners, Update.Shared updates, OpenClaims claims,
            OpenReaders readers, TracedCalls traced, FailedAppends failed, Codec<T> codec, boolean hasErased) {
        this.readers = readers;
        this.failed = failed;
        this.traced = traced;
        this.claims = claims;
        this.hasErased = hasErased;
        this.appender = appender;
        this.readIndexes = readIndexes;
        this.learners = learners;
        this.updates = updates;
        this.codec = codec;
    }

    /**
     * Appends a value exactly once. The library resends the value as often as necessary, and switches to another
     * proposer if it has to. The values of one thread appear in the log in the order in which the thread appended them.
     * The call blocks while 16 MB of earlier values are still waiting for their outcome, or a smaller share
     * of a heap below 768 MB.
     *
     * @return a future of the value's position. The library has to ask a learner for the position's
     *     {@linkplain Position#index index}. If no learner answers in time, the position
     *     {@linkplain Position#hasIndex has no index}. The future fails with a {@link RefusedException} if the
     *     value is certainly not in the log, and with an {@link UnknownOutcomeException} if the value may be in the
     *     log. Callbacks of the future run on a thread of this library, and should not block that thread
     */
    public CompletableFuture<Position> append(T value) {
        AppendWatch.onAppend(false);
        return submit(Labels.NONE.attachTo(encoded(value)), null);
    }

    /**
     * Appends a value under an idempotency key. As long as the cluster remembers the key, the log holds the value only
     * once, even if several clients append the value repeatedly under that key. The properties
     * {@code paxos.limits.session-expiry-instances} and {@code paxos.limits.keys-max} determine when the cluster
     * forgets a key.
     *
     * @param key identifies this value, and must never be used for another value. The key has 1 to 64 characters of
     *     printable ASCII without spaces, such as a UUID
     * @return a future of the value's position, as for {@link #append(Object)}. If the value was already in the log,
     *     the future has the original position
     */
    public CompletableFuture<Position> append(T value, String key) {
        AppendWatch.onAppend(true);
        return submit(Labels.NONE.attachTo(encoded(value)), checked(key));
    }

    static String checked(String key) {
        if (key.isEmpty() || key.length() > 64 || !key.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
            throw new IllegalArgumentException(
                    "the key '" + key + "' must have 1 to 64 characters of printable ASCII, and no blank");
        }
        return key;
    }

    private Bytes encoded(T value) {
        byte[] bytes = codec.encode(value);
        if (ObjectLayout.isOfObject(ByteBuffer.wrap(bytes))) {
            throw new IllegalArgumentException(
                    "the value begins with the bytes that are reserved for a command of a replicated object");
        }
        return Bytes.wrap(bytes);
    }

    /**
     * Appends values with their streams and headers atomically, provided that the append's conditions hold.
     *
     * <p>The first call of this method in a process waits until learners have confirmed that the cluster supports
     * streams.
     *
     * <p>A condition names a position that you read earlier. Restoring the log from a backup can make that position
     * invalid, so the call may wait while a learner checks the position. The check is skipped if this connection has
     * completed an atomic append to the same log in the last two seconds, because a restore takes longer than that. A
     * position that this connection has not seen the log reach is always checked.
     *
     * <p>The cluster checks conditions against a table that holds only recently written streams. If a stream has
     * dropped out of that table, a condition with an old position may be refused although the stream is unchanged. The
     * library then submits the append again with a newer position. In that case the append can end up in the log after
     * values that the same thread appended later.
     *
     * @return a future of the position of the first value; the other values follow in the same
     *     {@linkplain Position#instance instance}. For an append without values, the future has the position that a
     *     first value would have had. The future fails with a {@link ConflictException} if a condition does not hold,
     *     and with a {@link LogGoneException} if a position is no longer retained or belongs to a different log. It
     *     fails with a plain {@link SynodException} if a position lies beyond the end of the log. The future can also
     *     fail in the ways that {@link #append(Object)} describes
     * @throws IllegalArgumentException if the append exceeds a limit, which the message names, or if some of its values
     *     have a stream and others have none
     */
    public CompletableFuture<Position> append(Append<? extends T> append) {
        return append(append, AtomicAppend.NO_MARK);
    }

    /** @param mark as {@link AtomicAppend#mark} */
    CompletableFuture<Position> append(Append<? extends T> append, long mark) {
        List<AtomicAppend.Value> values = valuesOf(append);
        Tracing.Span span = traced.start(append);
        return span == null ? submit(append, values, mark, null)
                : TracedCalls.within(span, trace -> submit(append, values, mark, trace), learners.valueLimit(),
                        futureOf(append));
    }

    private CompletableFuture<Position> futureOf(Append<?> append) {
        return failed.newFuture(append.conditions.isEmpty() && append.moves.isEmpty());
    }

    private CompletableFuture<Position> submit(Append<? extends T> append, List<AtomicAppend.Value> values,
            long mark, @Nullable TraceContext trace) {
        String key = append.key;
        CompletableFuture<Position> position = futureOf(append);
        try {
            if (append.isLoneValue()) {
                // A single value without conditions or moves cannot conflict, so it is batched like a plain value.
                Bytes labeled = values.getFirst().labels().attachTo(values.getFirst().bytes());
                return submit(trace == null ? labeled : trace.addTo(labeled, tracedBytesMax()), key);
            }
            AtomicAppend atomic = atomic(append, values).withMark(mark);
            appender.append(trace == null ? atomic : trace.addTo(atomic, tracedBytesMax()),
                    key == null ? null : Bytes.ofUtf8(key), logOf(append), outcome -> complete(position, outcome));
        } catch (StreamCalls.ImpossibleException e) {
            complete(position, e.outcome());
        } catch (InterruptedException e) {
            interrupted(position);
        }
        return position;
    }

    /** An append that is refused for its trace is submitted again, and later values would overtake it meanwhile. */
    private int tracedBytesMax() throws InterruptedException {
        return learners.valueLimit().bytes(appender::submitAll);
    }

    List<AtomicAppend.Value> valuesOf(Append<? extends T> append) {
        var unused = append.key == null ? "" : checked(append.key);
        append.requireStreamsForAllOrNone();
        if (!append.values.isEmpty()) {
            AppendWatch.onAppend(append.key != null);
        }
        return mapped(append.values, one -> new AtomicAppend.Value(one.labels(), encoded(one.value())));
    }

    static AtomicAppend atomic(Append<?> append, List<AtomicAppend.Value> values) {
        return AtomicAppend.of(append.key != null, values,
                mapped(append.moves, move -> new AtomicAppend.Move(move.consumer(), placeOf(move.from()),
                        placeOf(move.to()), move.epoch())),
                mapped(append.conditions,
                        condition -> new AtomicAppend.Condition(condition.stream(), placeOf(condition.since()))));
    }

    /** Submits the append of an aggregate. Other commands wait for it, so every failure becomes an outcome. */
    void send(Append<? extends T> guarded, AtomicAppend encoded, Consumer<AppendOutcome> outcome) {
        try {
            appender.append(encoded, guarded.key == null ? null : Bytes.ofUtf8(guarded.key), logOf(guarded),
                    Runnable::run, outcome);
        } catch (StreamCalls.ImpossibleException e) {
            outcome.accept(e.outcome());
        } catch (InterruptedException | RuntimeException | Error e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            outcome.accept(
                    new AppendOutcome.Impossible(AppendOutcome.Obstacle.UNAVAILABLE, "nothing is written: " + e));
        }
    }

    /**
     * Returns an aggregate, which keeps the states of streams so that a command reads only what is new.
     *
     * @param initial makes a new state for a stream without events. States are never copied, and may be of any type
     * @param evolve returns the state after an event, depends on nothing else, and has no other effect. It may change
     *     its argument, runs on the threads of commands, and should not throw. While the states are immutable by their
     *     type and it asks for no position, it gets a command's events before they are written, so that the commands
     *     that wait for one stream share an append
     */
    public <S> Aggregate<S, T> aggregateFrom(Supplier<S> initial, BiFunction<S, AggregateEvent<T>, S> evolve) {
        return new Aggregate<>(this, new Fold<>(initial, null, evolve, null, codec));
    }

    /**
     * Returns an aggregate of immutable states, which its commands share. An event that cannot be folded is not
     * written, and commands that wait for one stream share an append, unless they have a key, a move or a condition.
     *
     * @param initial the state of a stream without events. Every state must be immutable by its type: a number, a text,
     *     a time, an enum, or a record or an {@code Optional} of such values
     * @param evolve returns the state after an event, and depends on nothing else. It runs on the threads of commands
     * @throws IllegalArgumentException if the initial state has another type, such as a record with a list. A command
     *     throws the same if {@code evolve} returns such a state
     */
    public <S> Aggregate<S, T> aggregate(S initial, BiFunction<S, ? super T, S> evolve) {
        ImmutableValues immutables = updates.immutables();
        return aggregate(immutables.require(initial), (state, event) -> immutables.require(evolve.apply(state, event)),
                immutables::require);
    }

    /**
     * Works as {@link #aggregate(Object, BiFunction)} does, with states of any type. Each decision and each fold gets a
     * copy, so it may change its argument.
     *
     * @param initial the state of a stream without events, which must not be changed afterwards
     * @param copy returns a state that shares no part with its argument that a function changes. Pass
     *     {@code state -> state} if no function changes a state
     */
    public <S> Aggregate<S, T> aggregate(S initial, BiFunction<S, ? super T, S> evolve, UnaryOperator<S> copy) {
        Objects.requireNonNull(initial, Fold.NO_STATE);
        return new Aggregate<>(this, new Fold<S, T>(() -> initial, null,
                (state, event) -> evolve.apply(state, event.value()), Objects.requireNonNull(copy, "copy"), codec));
    }

    LogPages pages(List<String> streams) {
        return new LogPages(learners, streams);
    }

    /**
     * Waits until the futures of all earlier appends through this log's {@link Synod} are complete, from any thread.
     *
     * @throws SynodException if an append without conditions and moves has failed since that connection's last flush,
     *     with the first such failure as its cause. Also if the thread is interrupted
     * @throws IllegalStateException in a callback that the library runs
     */
    public void flush() {
        try {
            var unused = appender.flush(Long.MAX_VALUE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while flushing; the appends go on", e);
        }
        failed.requireNone();
    }

    /** Maps without a stream, which is costly for the one element that most appends have. */
    private static <A, B> List<B> mapped(List<A> list, Function<A, B> mapping) {
        List<B> results = new ArrayList<>(list.size());
        for (A element : list) {
            results.add(mapping.apply(element));
        }
        return results;
    }

    static LogPosition placeOf(@Nullable Position position) {
        return position == null ? LogPosition.NOWHERE : position.place();
    }

    /**
     * Returns the id of the log that an append's positions belong to, or {@link LogId#UNKNOWN} if the append has no
     * positions. A recovery begins a new log, so an append may mix positions of the old and the new log. In that case
     * this method asks a learner to check each position separately, and returns the learner's log.
     */
    private LogId logOf(Append<? extends T> append) throws StreamCalls.ImpossibleException, InterruptedException {
        if (append.conditions.size() == 1 && append.moves.isEmpty()) {
            return append.conditions.getFirst().since().logId();
        }
        List<Position> positions = Stream.concat(append.conditions.stream().map(Append.Condition::since),
                append.moves.stream().flatMap(move -> Stream.ofNullable(move.to()))).toList();
        if (positions.stream().allMatch(one -> one.log().equals(positions.getFirst().log()))) {
            return positions.isEmpty() ? LogId.UNKNOWN : positions.getFirst().logId();
        }
        List<LogId> valid = new ArrayList<>();
        for (Position one : positions) {
            // The question names what the append names, since a token may be limited to those names.
            valid.add(appender.check(one.logId(), append.moves.isEmpty()
                    ? AtomicAppend.of(false, List.of(), List.of(),
                            List.of(new AtomicAppend.Condition(append.conditions.getFirst().stream(), placeOf(one))))
                    : AtomicAppend.of(false, List.of(), List.of(new AtomicAppend.Move(
                            append.moves.getFirst().consumer(), LogPosition.NOWHERE, placeOf(one))), List.of()))
                    .log());
        }
        // If the log has changed during the checks, all positions are checked again as those of the earlier log.
        return valid.getFirst();
    }

    void complete(CompletableFuture<Position> position, AppendOutcome outcome) {
        updates.seen().note(outcome);
        switch (outcome) {
            case AppendOutcome.Submitted submitted -> complete(position, submitted.outcome());
            case AppendOutcome.Impossible impossible -> position.completeExceptionally(exceptionOf(impossible));
            case AppendOutcome.Conflicting conflicting ->
                    position.completeExceptionally(ConflictException.of(conflicting));
        }
    }

    private static SynodException exceptionOf(AppendOutcome.Impossible impossible) {
        return switch (impossible.obstacle()) {
            case GONE, OTHER_LOG -> new LogGoneException(impossible.message());
            case UNAVAILABLE -> new RefusedException(RefusedException.Reason.UNAVAILABLE, impossible.message());
            case DENIED -> new DeniedException(impossible.message());
            case BEYOND_THE_END, TOO_MANY_CONSUMERS -> new SynodException(impossible.message());
        };
    }

    static @Nullable Position positionOf(LogId log, LogPosition position) {
        return position.isNowhere() ? null : Position.of(log, position.instance(), position.index());
    }

    private static void interrupted(CompletableFuture<Position> position) {
        Thread.currentThread().interrupt();
        position.completeExceptionally(new RefusedException(RefusedException.Reason.UNAVAILABLE,
                "interrupted while waiting for room; the value is not in the log"));
    }

    private CompletableFuture<Position> submit(Bytes bytes, @Nullable String key) {
        CompletableFuture<Position> position = failed.newFuture(true);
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
            updates.seen().note(decided.log(), decided.instance());
            position.complete(new Position(nameOf(decided.log()), decided.instance(), Math.max(-1, decided.index())));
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

    /** Returns a view of the whole log, which also has the values without a stream. */
    public LogStream<T> stream() {
        return matching(List.of());
    }

    /**
     * Returns a view of the streams with exactly these names. A name is never taken as a prefix, so an id from outside
     * cannot select the streams of others.
     *
     * @param names 1 to 16 names of streams
     * @throws IllegalArgumentException if there is no name, or if no stream can have one of the names. No stream's name
     *     ends in an asterisk
     */
    public LogStream<T> stream(String... names) {
        if (names.length == 0) {
            throw new IllegalArgumentException("the array of names is empty; for the whole log, call stream() without"
                    + " arguments, and compile the call against this version of the library");
        }
        for (String name : names) {
            if (name.endsWith("*")) {
                throw new IllegalArgumentException("stream takes exact names, and no stream's name ends in *; to"
                        + " select streams by a prefix, call streamsWithPrefix without the asterisk");
            }
        }
        return matching(checkedNames(names));
    }

    /**
     * Returns a view of all streams whose names begin with one of the prefixes. {@link LogStream#and} adds exact names.
     *
     * @param prefixes 1 to 16 prefixes, without an asterisk at the end. The empty prefix selects every stream
     * @throws IllegalArgumentException if there is no prefix, or if one ends in an asterisk or exceeds a limit
     */
    public LogStream<T> streamsWithPrefix(String... prefixes) {
        if (prefixes.length == 0) {
            throw new IllegalArgumentException("streamsWithPrefix needs a prefix; stream() has the whole log");
        }
        if (Stream.of(prefixes).anyMatch(prefix -> prefix.endsWith("*"))) {
            throw new IllegalArgumentException("a prefix ends in *; streamsWithPrefix takes it without the asterisk");
        }
        return matching(checkedNames(Stream.of(prefixes).map(prefix -> prefix + "*").toArray(String[]::new)));
    }

    /**
     * The former name of {@link #stream(String...)}.
     *
     * @deprecated call {@link #stream(String...)}
     */
    @Deprecated(since = "0.8.0")
    @SuppressWarnings("InlineMeSuggester") // The annotation would be a dependency of applications.
    public LogStream<T> streamNamed(String... names) {
        return stream(names);
    }

    /** @param patterns checked names, and prefixes with their asterisk; none for the whole log */
    LogStream<T> matching(List<String> patterns) {
        return new LogStream<>(this, patterns, learners, codec);
    }

    /**
     * Returns this log with readers and consumers that also return an entry for each erased value, provided that they
     * read the whole log. Such an entry {@linkplain StreamEntry#isErased is erased}: it has a position, a time and
     * streams, but neither a value nor headers. All other readers skip erased values, so code that knows nothing of
     * erasures never meets an entry without a value.
     */
    public Log<T> withErased() {
        return new Log<>(appender, readIndexes, learners, updates, claims, readers, traced, failed, codec, true);
    }

    /** Returns the codec of this log's values. */
    public Codec<T> codec() {
        return codec;
    }

    /** Returns the same log with another codec. */
    public <U> Log<U> withCodec(Codec<U> other) {
        return new Log<>(appender, readIndexes, learners, updates, claims, readers, traced, failed, other, hasErased);
    }

    boolean hasErased() {
        return hasErased;
    }

    /** Returns the first page of up to 100 streams, as {@link #listStreams(String, String, int)} does. */
    public StreamPage listStreams(String prefix) {
        return listStreams(prefix, null, StreamLimits.LISTED_DEFAULT);
    }

    /**
     * Returns a page of the streams that have a retained value. The page takes into account every value that any
     * process appended before this call.
     *
     * @param prefix only streams whose names begin so are listed; empty for all. One asterisk at the end is ignored
     * @param after the {@link StreamPage#next} of the page before, or any other name; null for the first page
     * @param limit how many streams the page has at most, from 1 to 1,000
     * @throws IllegalArgumentException if an argument exceeds a limit, which the message names
     * @throws SynodException if no learner answers, if every learner still builds its index of streams after 10
     *     seconds, or if the thread is interrupted
     */
    public StreamPage listStreams(String prefix, @Nullable String after, int limit) {
        ListRequest query = ListRequest.of(prefix, after, limit);
        appender.submitAll();
        StreamListing page = SynodException.translating("listing streams", () -> learners.listStreams(query));
        return new StreamPage(page.streams().stream()
                .map(one -> new StreamSummary(one.name(),
                        new Position(nameOf(page.log()), one.last().instance(), one.last().index()),
                        Instant.ofEpochMilli(one.millis())))
                .toList(), page.next(), page.isComplete());
    }

    /**
     * Erases the values that any process appended to a stream before this call, as {@link #erase(String, Position)}
     * does.
     */
    public Erasure erase(String stream) {
        return erase(stream, LogId.UNKNOWN, null);
    }

    /**
     * Permanently erases the values of a stream up to a position, with their headers. The values also vanish from their
     * other streams. Positions and the verdicts of conditions stay as they were, and the stream can take new values.
     *
     * <p>The call returns once the erasure is in the log. The members then remove the values from their files, which
     * {@link Erasure#awaitCompletion} waits for. If the cluster requires tokens, this connection needs an operator's
     * token, unless it is an embedded member.
     *
     * @param stream the name of one stream, not a prefix
     * @param upTo the position of the last value to erase
     * @throws IllegalArgumentException if the name exceeds a limit, which the message names
     * @throws UnknownOutcomeException if the erasure may have been made. Repeating it does no harm
     * @throws LogGoneException if the position belongs to a different log
     * @throws SynodException if the token lacks the right, the position has no index or lies beyond the end of the log,
     *     no learner answers, or the thread is interrupted
     */
    public Erasure erase(String stream, Position upTo) {
        Objects.requireNonNull(upTo, "upTo is null; erase(stream) erases the whole stream");
        if (!upTo.hasIndex()) {
            // The start of the instance would spare the value, and its end could take later values for good.
            throw new SynodException("nothing was erased, because the index of " + upTo + " is not known; read '"
                    + stream + "' from that position, and erase up to the position of the value's entry");
        }
        return erase(stream, upTo.logId(), placeOf(upTo));
    }

    private Erasure erase(String stream, LogId log, @Nullable LogPosition upTo) {
        appender.submitAll();
        ErasureClient calls = new ErasureClient(learners);
        try {
            ErasureState made = calls.erase(stream, log, upTo);
            updates.seen().noteErasure(made.log(), made.instance());
            return new Erasure(calls, made);
        } catch (Failure e) {
            throw SynodException.of(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException("interrupted while erasing '" + stream + "'; it may have been erased");
        }
    }

    /** The Spring Boot starter calls this by reflection, because the answer's type is no API. */
    ErasureList erasuresAfter(long instance, List<String> streams) {
        return SynodException.translating("listing erasures",
                () -> new ErasureClient(learners).list(instance, streams));
    }

    static List<String> checkedNames(String... names) {
        var unused = StreamFilter.of(List.of(names));
        return List.of(names);
    }

    /**
     * Returns the consumer with the given name. The consumer is created in the log when its position is first stored. A
     * log can have at most 4,096 consumers.
     *
     * @param name 1 to 255 bytes of UTF-8, without control characters
     */
    public LogConsumer<T> consumer(String name) {
        var unused = StreamLimits.name("consumer", name);
        return new LogConsumer<>(this, new ConsumerClient(() -> learners, name), claims);
    }

    @Nullable
    Position positionOf(String consumer) {
        submitAll();
        try {
            AppendFindings found = appender.check(LogId.UNKNOWN, AtomicAppend.of(false, List.of(),
                    List.of(new AtomicAppend.Move(consumer, LogPosition.NOWHERE, LogPosition.NOWHERE)), List.of()));
            return positionOf(found.log(), found.consumers().getFirst());
        } catch (StreamCalls.ImpossibleException e) {
            throw exceptionOf(e.outcome());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while asking for the consumer '" + consumer + "'", e);
        }
    }

    TracedCalls traced() {
        return traced;
    }

    Update.Shared updates() {
        return updates;
    }

    /** A position that a learner has served needs no check when an append names it (rule T13). */
    void onRead(ReadResult end) {
        appender.onRead(end.log(), end.served());
        updates.seen().note(end);
    }

    void submitAll() {
        appender.submitAll();
    }

    LogReader<T> reader(LogId log, String from, List<String> streams) {
        LogFeed feed = LogFeed.inLog(learners, log, from);
        feed.filter(streams);
        return readers.add(new LogReader<>(feed, codec, hasErased, readers));
    }

    /** Returns a reader that begins at a position, and waits for more values at the end of the log. */
    public LogReader<T> follow(Position from) {
        return stream().follow(from);
    }

    /** Returns a reader that begins at the earliest retained value, and waits for more values at the end of the log. */
    public LogReader<T> followAll() {
        return stream().followAll();
    }

    /**
     * Returns a reader for the values that are appended from now on. The call waits until the acceptors have reported
     * where the log ends.
     *
     * @throws SynodException if too few acceptors answer within 15 seconds, or the thread is interrupted
     */
    public LogReader<T> followNew() {
        appender.submitAll();
        return follow(SynodException.translating("asking for the end of the log", () -> {
            try {
                return Position.after(readIndexes.askShared().get());
            } catch (ExecutionException e) {
                throw SynodException.of(Objects.requireNonNull(e.getCause()));
            }
        }));
    }
}
