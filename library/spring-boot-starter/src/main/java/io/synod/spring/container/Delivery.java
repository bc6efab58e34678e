package io.synod.spring.container;

import io.synod.ConflictException;
import io.synod.ConsumerClaim;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.consumer.ConsumerLoop;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/**
 * Runs the loop for an endpoint during one claim. After any failure it loads the position and reads again, so
 * it never has to know whether a failed commit took effect. One thread runs it, and any thread may wake it.
 */
final class Delivery extends ConsumerLoop<Position, StreamEntry<byte[]>> {

    private static final LogAccessor logger = new LogAccessor(ListenerContainer.class);
    private static final Duration IDLE_WAIT = Duration.ofMillis(250);
    private static final long PAUSE_STEP_MILLIS = 100;
    private static final long BATCH_BYTES_MAX = 8 << 20;
    /** A listener gives way after this many failed attempts, which take about six seconds. */
    private static final int ATTEMPTS_BEFORE_YIELD = 7;
    /** If no standby has taken over, the listener gives way again after this many more. */
    private static final int ATTEMPTS_BETWEEN_YIELDS = 3;

    private final Endpoint endpoint;
    private final @Nullable ConsumerClaim<byte[]> claim;
    private final Cursor cursor;
    private final Activity activity;
    private final CountDownLatch stop;
    private volatile @Nullable LogReader<byte[]> reader;
    /** The values that the handler has got in a call whose success is not certain yet. */
    private List<StreamEntry<byte[]>> inHandler = List.of();
    private @Nullable Throwable handlerFailure;
    private @Nullable Throwable valueFailure;
    private Duration wait = IDLE_WAIT;
    private boolean isClosed;
    private boolean hasYielded;
    private @Nullable ErasureOrder erasures;
    /** The values that were polled, and that follow an erasure. */
    private final Deque<StreamEntry<byte[]>> ahead = new ArrayDeque<>();
    /** The reader's position at an erasure that has failed. Nothing before it counts as progress. */
    private @Nullable Position erasing;

    Delivery(Endpoint endpoint, @Nullable ConsumerClaim<byte[]> claim, Cursor cursor, Activity activity,
            CountDownLatch stop) {
        super(cursor, entry -> entry.position().next(), Positions::placeOf, endpoint.batchSize(), endpoint.parkAfter());
        this.endpoint = endpoint;
        this.claim = claim;
        this.cursor = cursor;
        this.activity = activity;
        this.stop = stop;
    }

    /** Returns false when the container stops or the claim is over, and true if a stuck listener gives way. */
    boolean run() throws InterruptedException {
        while (goesOn()) {
            try {
                read();
            } catch (Cursor.UselessClaimException | Cursor.HandoverException e) {
                throw e;
            } catch (Exception | Error e) {
                returned();
                // A client without an epoch, or a restore of the log, moves a consumer without ending its claim.
                if (e instanceof ConflictException conflict && inHandler.isEmpty() && claim != null && !isLost()) {
                    throw conflict;
                }
                onFailure(e);
            }
        }
        // The failure of a stuck listener may be that its position cannot be stored.
        if (!isLost() && !hasYielded) {
            cursor.flush();
        }
        return hasYielded;
    }

    /** Ends a wait for values. */
    void wake() {
        LogReader<byte[]> open = reader;
        if (open != null) {
            open.close();
        }
    }

    private boolean isLost() {
        return claim != null && claim.isLost();
    }

    @Override
    protected boolean goesOn() {
        return stop.getCount() > 0 && !isLost() && !isClosed && !hasYielded && !endpoint.isOutranked();
    }

    @Override
    protected boolean awaitHeld() throws InterruptedException {
        isClosed = claim != null && !claim.awaitHeld();
        return goesOn();
    }

    private void read() throws InterruptedException {
        if (!awaitHeld()) {
            return;
        }
        calling(null);
        Position next = cursor.load();
        returned();
        ahead.clear();
        PositionStore store = endpoint.store();
        BiConsumer<String, Position> method = store == null ? null : store.projection().erasure();
        erasures = store == null || method == null ? null : new ErasureOrder(store.projection(), method, cursor);
        try (LogReader<byte[]> open = claim != null ? claim.follow(next)
                : next == null ? endpoint.stream().followAll() : endpoint.stream().follow(next)) {
            reader = open;
            wait = IDLE_WAIT;
            follow(next);
        }
    }

    @Override
    protected List<StreamEntry<byte[]>> poll(int countMax) throws InterruptedException {
        List<StreamEntry<byte[]>> batch = new ArrayList<>();
        LogReader<byte[]> open = Objects.requireNonNull(reader);
        long bytes = 0;
        while (batch.size() < countMax && bytes < BATCH_BYTES_MAX) {
            StreamEntry<byte[]> entry =
                    ahead.isEmpty() ? open.pollEntry(batch.isEmpty() ? wait : Duration.ZERO) : ahead.removeFirst();
            if (entry == null) {
                break;
            }
            batch.add(entry);
            bytes += entry.isErased() ? 0 : entry.value().length;
        }
        wait = batch.isEmpty() ? IDLE_WAIT : Duration.ZERO;
        if (erasures != null) {
            eraseBefore(batch, erasures);
        }
        return batch;
    }

    /** Handles the erasures before a batch, and ends the batch before the next erasure. */
    private void eraseBefore(List<StreamEntry<byte[]>> batch, ErasureOrder order) throws InterruptedException {
        boolean hasValue = !batch.isEmpty();
        Position reached = hasValue ? batch.getFirst().position() : position();
        if (reached == null) {
            return;
        }
        for (Runnable due = order.dueAt(reached, hasValue); due != null; due = order.dueAt(reached, hasValue)) {
            if (!awaitHeld()) {
                throw new SynodException("the claim has ended before an erasure");
            }
            erasing = reached;
            calling(null);
            due.run();
            returned();
        }
        erasing = Positions.isBefore(reached, erasing) ? erasing : null;
        int count = order.countBeforeNext(batch);
        while (batch.size() > count) {
            ahead.addFirst(batch.removeLast());
        }
    }

    @Override
    protected @Nullable Position position() {
        return ahead.isEmpty() ? Objects.requireNonNull(reader).position() : ahead.getFirst().position();
    }

    @Override
    protected boolean advance(List<StreamEntry<byte[]>> batch, Position next, Runnable handler) {
        // An operator can skip the value that is named, so a batch names none.
        calling(batch.size() == 1 ? batch.getFirst() : null);
        boolean isDone = cursor.advance(next, handler);
        committed();
        return isDone;
    }

    @Override
    protected boolean keepUp(@Nullable Position reached, boolean isAtEnd) throws InterruptedException {
        if (isAtEnd && !awaitHeld()) {
            return false;
        }
        calling(null);
        // After a batch the reader may have passed erasures that are not handled yet.
        cursor.keepUp(isAtEnd || erasures == null ? reached : null, isAtEnd);
        returned();
        return true;
    }

    @Override
    protected void park(StreamEntry<byte[]> entry, int attempts) {
        try {
            park(entry, Objects.requireNonNull(valueFailure), attempts);
        } catch (SynodException e) {
            if (!goesOn()) {
                throw e;
            }
            // The value is tried again, so that the consumer is stuck at a value that an operator can skip.
            logger.error(e, endpoint.title() + " cannot park " + entry.position());
        }
    }

    private void park(StreamEntry<byte[]> entry, Throwable cause, int attempts) {
        Objects.requireNonNull(claim).park(entry, cause, attempts);
        activity.countParked(entry, cause);
    }

    private void keepParked(Position parked, Throwable cause) {
        park(new StreamEntry<>(parked, Instant.EPOCH, List.of(), Map.of(), new byte[0]), cause, 1);
    }

    @Override
    protected boolean isPassed(StreamEntry<byte[]> entry) {
        return entry.isErased() || claim != null && claim.isPassed(entry.position());
    }

    private void returned() {
        activity.returned();
        if (claim != null) {
            claim.returned();
        }
    }

    private void calling(@Nullable StreamEntry<byte[]> first) {
        activity.calling(first);
        if (claim != null) {
            claim.handling(first);
        }
    }

    @Override
    protected void handle(List<StreamEntry<byte[]>> values) {
        // The cursor may have waited for a connection or a lock.
        if (claim != null && !claim.isHeld()) {
            throw new SynodException("the lease has ended before the handler was called");
        }
        inHandler = values;
        try {
            endpoint.handler().accept(values, claim == null ? 0 : claim.epoch());
        } catch (RuntimeException | Error e) {
            // A rollback that fails too would hide this failure.
            handlerFailure = e;
            throw e;
        } finally {
            // An interrupt that the handler has left behind would end the claim, and the count of attempts with it.
            var unused = Thread.interrupted();
        }
    }

    private void committed() {
        activity.returned();
        activity.countHandled(inHandler.size());
        inHandler = List.of();
    }

    @Override
    protected void progressed() {
        if (erasing != null) {
            return;
        }
        valueFailure = null;
        activity.recovered();
        if (claim != null) {
            claim.handled();
        }
    }

    private Throwable takeCause(Throwable thrown) {
        Throwable cause = handlerFailure == null ? thrown : handlerFailure;
        handlerFailure = null;
        inHandler = List.of();
        return cause instanceof UndeclaredThrowableException && cause.getCause() != null ? cause.getCause() : cause;
    }

    private boolean isCausedByValue(Throwable thrown) {
        return !inHandler.isEmpty() && !Outages.isOutage(thrown)
                && (handlerFailure == null || !Outages.isOutage(handlerFailure));
    }

    private void onFailure(Throwable thrown) throws InterruptedException {
        List<StreamEntry<byte[]>> values = inHandler;
        boolean isOfValue = isCausedByValue(thrown);
        Throwable cause = takeCause(thrown);
        if (values.isEmpty() && !goesOn()) {
            return;
        }
        valueFailure = isOfValue ? cause : valueFailure;
        int attempts = onFailed(isOfValue ? values : List.of());
        if (attempts == 0) {
            logger.warn(endpoint.title() + " halves a batch of " + values.size() + " values from "
                    + values.getFirst().position() + " on, after a " + cause.getClass().getName());
            return;
        }
        StreamEntry<byte[]> entry = values.size() == 1 ? values.getFirst() : null;
        activity.failed(entry, cause);
        int inAll = activity.countAttempt();
        if (claim != null) {
            claim.failed(entry, cause, inAll);
        }
        // A new claim would count the attempts before parking from the beginning.
        boolean willPark = valueFailure != null && endpoint.parkAfter() > 0;
        hasYielded = endpoint.store() != null && !willPark && inAll >= ATTEMPTS_BEFORE_YIELD
                && attempts >= ATTEMPTS_BETWEEN_YIELDS;
        long millis = waitMillisAfter(inAll);
        while (millis > 0 && goesOn() && !stop.await(PAUSE_STEP_MILLIS, TimeUnit.MILLISECONDS)) {
            millis -= PAUSE_STEP_MILLIS;
        }
    }

    @Override
    protected List<Position> due() {
        return claim == null ? List.of() : claim.due();
    }

    @Override
    protected boolean retry(Position parked) throws InterruptedException {
        ConsumerClaim<byte[]> owned = Objects.requireNonNull(claim);
        StreamEntry<byte[]> entry;
        try (LogReader<byte[]> open = endpoint.stream().follow(parked)) {
            entry = Positions.first(open, parked.next(), Positions.SEARCH_TIMEOUT);
        } catch (LogGoneException e) {
            keepParked(parked, e);
            return false;
        }
        if (entry == null || entry.isErased() || Positions.isBefore(parked, entry.position())) {
            if (cursor.isOfOtherRelease(parked)) {
                keepParked(parked, new SynodException("the value is in a stream that only another release reads"));
                return false;
            }
            logger.warn(endpoint.title() + " unparks " + parked + ", which is erased or in none of its streams");
            owned.unpark(parked);
            return true;
        }
        if (!awaitHeld()) {
            return false;
        }
        try {
            calling(entry);
            cursor.retry(parked, () -> handle(List.of(entry)));
            committed();
        } catch (RuntimeException | Error e) {
            if (!isCausedByValue(e)) {
                throw e;
            }
            park(entry, takeCause(e), 1);
            return false;
        }
        owned.unpark(parked);
        return true;
    }
}
