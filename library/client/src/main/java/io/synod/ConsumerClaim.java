package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The ownership of a consumer for one epoch, which {@link LogConsumer#claim} gives. It is for code that runs a consumer
 * in its own way, such as in batches or in a database's transactions. The claim renews its lease until it is closed.
 *
 * <p>The claim is <em>lost</em> when another process takes the consumer over, or when an operator resets it, deletes it
 * or skips a value. Its readers, {@link #move}, {@link #reached}, {@link #park} and {@link #unpark} then throw a
 * {@link ConflictException}. Close the claim once the handler has returned, and claim again.
 *
 * <p>Only one thread at a time may call {@link #move} and {@link #reached}. Any thread may call the other methods.
 */
public final class ConsumerClaim<T> implements AutoCloseable {

    private final Log<T> log;
    private final String name;
    private final List<String> streams;
    private final @Nullable ConsumerView granted;
    private final List<LogReader<T>> readers = new CopyOnWriteArrayList<>();
    final ClaimKeeper keeper;
    final ConsumerMoves<T> moves;

    ConsumerClaim(Log<T> log, String name, List<String> streams, ClaimKeeper keeper) {
        this.log = log;
        this.name = name;
        this.streams = streams;
        this.keeper = keeper;
        this.granted = keeper.granted();
        this.moves = new ConsumerMoves<>(log, name, keeper,
                granted == null ? log.positionOf(name) : Log.positionOf(granted.log(), granted.position()));
    }

    String name() {
        return name;
    }

    /** Returns the number that {@link LogConsumer#epoch} describes; 0 if the consumer runs without an owner. */
    public long epoch() {
        return granted == null ? 0 : granted.epoch();
    }

    /** Returns a number that changes when anyone but an owner sets or deletes the position; 0 without an epoch. */
    public long generation() {
        return granted == null ? 0 : granted.generation();
    }

    /** Returns the position that was stored last, before this claim or by it; null if there is none. */
    public @Nullable Position position() {
        return moves.stored();
    }

    /** Returns where the generation began; null for the earliest value, and without an epoch. */
    public @Nullable Position origin() {
        return granted == null ? null : Log.positionOf(granted.log(), granted.origin());
    }

    /** Returns the name under which operators see this owner: HOST:PID/RANDOM. */
    public String owner() {
        return keeper.owner();
    }

    /** Returns whether the lease lasts by this process's clock, so that a handler may be called. */
    public boolean isHeld() {
        return keeper.isHeld();
    }

    /** Returns whether the claim is known to be lost. A lease that has only lapsed may still be renewed. */
    public boolean isLost() {
        return keeper.isLost();
    }

    /**
     * Waits while the lease has lapsed. Call it before each call of a handler.
     *
     * @return false if the claim is lost, or if it, its {@link LogConsumer} or its {@link Synod} was closed
     */
    public boolean awaitHeld() throws InterruptedException {
        return keeper.awaitHeld(Long.MAX_VALUE);
    }

    /**
     * Returns a reader of the consumer's streams that gets no value from after the epoch's end. Closing the claim
     * closes the reader.
     *
     * @param from null for the earliest value that is retained
     */
    public LogReader<T> follow(@Nullable Position from) {
        LogStream<T> selected = log.matching(streams);
        LogReader<T> reader = from == null ? selected.followAll() : selected.follow(from);
        reader.fenceBy(this);
        readers.removeIf(LogReader::isClosed);
        readers.add(reader);
        return reader;
    }

    /**
     * Stores a position, which may also lie before the present one. During an outage the call keeps trying, until the
     * thread is interrupted or the claim or its consumer is closed.
     *
     * @param to null to store no position, so that the next owner begins at the earliest value
     * @throws SynodException if the position is not stored, or may not be
     */
    public void move(@Nullable Position to) {
        requireNotLost();
        if (to == null) {
            moves.clear();
        } else {
            moves.moveTo(to, false);
        }
    }

    /**
     * Says that all values before a position are dealt with, and {@linkplain #move moves} there if that is due: once a
     * second while values are handled, and less often while none are.
     *
     * @param hasHandled whether a value was handled since the last call
     */
    public void reached(Position next, boolean hasHandled) {
        requireNotLost();
        if (hasHandled) {
            var unused = moves.advance(next, () -> {});
        }
        moves.keepUp(next, false);
    }

    /** Returns whether a value was parked, or is the last one that an operator has skipped. */
    public boolean isPassed(Position value) {
        return keeper.ask(machine -> machine.isPassed(Log.placeOf(value)));
    }

    /**
     * Says that a handler begins with a value, or with a batch that begins there. Unless {@link #handled} or
     * {@link #failed} follows {@linkplain LogConsumer#hungAfter in time}, operators see the consumer as hung.
     *
     * @param first null for work that concerns no value, such as emptying a table
     */
    public void handling(@Nullable StreamEntry<?> first) {
        keeper.onHandling(first == null ? LogPosition.NOWHERE : Log.placeOf(first.position()),
                first == null ? "" : streamOf(first));
    }

    /** Ends what {@link #handling} has begun, but unlike {@link #handled} lets an earlier failure stand. */
    public void returned() {
        keeper.onReturned();
    }

    /** Says that the handler has succeeded, so that the consumer is not stuck. */
    public void handled() {
        keeper.onHandled();
    }

    /**
     * Says that the consumer is stuck. Operators see the error, and can skip the value. The log holds only the error's
     * class, and learners keep its message in memory.
     *
     * @param entry null if the failure concerns no single value, as that of a batch. Rights and erasure
     *     protect a message as they protect its entry, so the message must quote no other value
     * @param attempts how often the value has been tried
     */
    public void failed(@Nullable StreamEntry<?> entry, Throwable error, int attempts) {
        keeper.onFailed(faultOf(entry, error, attempts), ClaimKeeper.messageOf(error));
    }

    private ConsumerFault faultOf(@Nullable StreamEntry<?> entry, Throwable error, int attempts) {
        return entry == null ? ClaimKeeper.faultOf(LogPosition.NOWHERE, "", error, attempts)
                : ClaimKeeper.faultOf(Log.placeOf(entry.position()), streamOf(entry), error, attempts);
    }

    /** Prefers a stream that the consumer reads. */
    private String streamOf(StreamEntry<?> entry) {
        for (String stream : entry.streams()) {
            for (String read : streams) {
                if (read.endsWith("*") ? stream.regionMatches(0, read, 0, read.length() - 1) : stream.equals(read)) {
                    return stream;
                }
            }
        }
        return entry.streams().isEmpty() ? "" : entry.streams().getFirst();
    }

    /**
     * Keeps a reference to a value that the consumer is about to pass without handling it. A value that is parked again
     * is no longer {@linkplain #due due}. The call outlasts an outage as {@link #move} does.
     *
     * @throws SynodException if no more values can be parked, or the claim has no epoch
     */
    public void park(StreamEntry<?> entry, Throwable error, int attempts) {
        changeParking(entry.position(),
                new ConsumerAction.Park(epoch(), faultOf(entry, error, attempts), ClaimKeeper.messageOf(error)));
    }

    /** Forgets a parked value, because it is handled now or no longer exists. It fails as {@link #park} does. */
    public void unpark(Position value) {
        changeParking(value, new ConsumerAction.Unpark(epoch(), Log.placeOf(value)));
    }

    private void changeParking(Position value, ConsumerAction action) {
        if (granted == null) {
            throw new SynodException("the consumer '" + name + "' runs without an owner, so it can park no value;"
                    + " that needs a token that may write");
        }
        try {
            keeper.changeParking(Log.placeOf(value), action);
        } catch (Failure e) {
            throw exceptionOf(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException("interrupted; the value at " + value + " may or may not be parked");
        }
    }

    /** Returns the parked values that an operator wants tried again, oldest first, as of the last renewal. */
    public List<Position> due() {
        return positionsOf(keeper.ask(ClaimMachine::due));
    }

    /** Returns the values that {@link #parkedCount} counts, oldest first. */
    public List<Position> parked() {
        return positionsOf(keeper.ask(ClaimMachine::parked));
    }

    private List<Position> positionsOf(List<LogPosition> values) {
        if (granted == null || values.isEmpty()) {
            return List.of();
        }
        String id = granted.log().toString();
        return values.stream().map(value -> new Position(id, value.instance(), value.index())).toList();
    }

    /** Returns how many values are parked. One that an operator has skipped counts until the next claim. */
    public int parkedCount() {
        return keeper.ask(ClaimMachine::parkedCount);
    }

    void requireNotLost() {
        try {
            keeper.requireNotLost();
        } catch (Failure e) {
            throw exceptionOf(e);
        }
    }

    SynodException exceptionOf(Failure failure) {
        return failure instanceof Failure.Fenced ? moves.onFenced(position()) : SynodException.of(failure);
    }

    void closeReaders() {
        readers.forEach(LogReader::close);
    }

    /**
     * Releases the consumer, so that a standby takes over at once. A failure that stands remains visible. The call
     * stores no position, so {@link #move} first. If no learner answers within seconds, the lease runs out instead.
     */
    @Override
    public void close() {
        closeReaders();
        keeper.close();
    }
}
