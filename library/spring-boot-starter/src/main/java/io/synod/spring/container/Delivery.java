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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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

    Delivery(Endpoint endpoint, @Nullable ConsumerClaim<byte[]> claim, Cursor cursor, Activity activity,
            CountDownLatch stop) {
        super(cursor, entry -> entry.position().next(), Positions::placeOf, endpoint.batchSize(), endpoint.parkAfter());
        this.endpoint = endpoint;
        this.claim = claim;
        this.cursor = cursor;
        this.activity = activity;
        this.stop = stop;
    }

    /** Returns when the container stops or the claim is lost. */
    void run() throws InterruptedException {
        while (goesOn()) {
            try {
                read();
            } catch (Cursor.UselessClaimException e) {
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
        if (!isLost()) {
            cursor.flush();
        }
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
        return stop.getCount() > 0 && !isLost() && !isClosed;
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
            StreamEntry<byte[]> entry = open.pollEntry(batch.isEmpty() ? wait : Duration.ZERO);
            if (entry == null) {
                break;
            }
            batch.add(entry);
            bytes += entry.isErased() ? 0 : entry.value().length;
        }
        wait = batch.isEmpty() ? IDLE_WAIT : Duration.ZERO;
        return batch;
    }

    @Override
    protected @Nullable Position position() {
        return Objects.requireNonNull(reader).position();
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
        cursor.keepUp(reached, isAtEnd);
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
        if (claim != null) {
            claim.failed(entry, cause, attempts);
        }
        long millis = waitMillisAfter(attempts);
        while (millis > 0 && !isLost() && !stop.await(PAUSE_STEP_MILLIS, TimeUnit.MILLISECONDS)) {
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
            park(new StreamEntry<>(parked, Instant.EPOCH, List.of(), Map.of(), new byte[0]), e, 1);
            return false;
        }
        if (entry == null || entry.isErased() || Positions.isBefore(parked, entry.position())) {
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
