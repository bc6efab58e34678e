package io.synod.spring.container;

import io.synod.ConflictException;
import io.synod.ConsumerClaim;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/**
 * Gives values to an endpoint's handler during one claim. After any failure it loads the position and reads again, so
 * it never has to know whether a failed commit took effect. One thread runs it, and any thread may wake it.
 */
final class Delivery {

    private static final LogAccessor logger = new LogAccessor(ListenerContainer.class);
    private static final Duration IDLE_WAIT = Duration.ofMillis(250);
    private static final long PAUSE_STEP_MILLIS = 100;
    private static final long BATCH_BYTES_MAX = 8 << 20;

    private final Endpoint endpoint;
    private final @Nullable ConsumerClaim<byte[]> claim;
    private final Cursor cursor;
    private final Activity activity;
    private final CountDownLatch stop;
    private final Attempts attempts;
    private volatile @Nullable LogReader<byte[]> reader;
    /** The values that the handler has got in a call whose success is not certain yet. */
    private List<StreamEntry<byte[]>> inHandler = List.of();
    private @Nullable Throwable handlerFailure;
    private @Nullable Throwable valueFailure;
    private boolean isClosed;

    Delivery(Endpoint endpoint, @Nullable ConsumerClaim<byte[]> claim, Activity activity, CountDownLatch stop) {
        this.endpoint = endpoint;
        this.claim = claim;
        this.cursor = endpoint.cursors().apply(claim);
        this.activity = activity;
        this.stop = stop;
        this.attempts = new Attempts(endpoint.batchSize(), endpoint.parkAfter());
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

    private boolean goesOn() {
        return stop.getCount() > 0 && !isLost() && !isClosed;
    }

    private boolean awaitHeld() throws InterruptedException {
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
            Duration wait = IDLE_WAIT;
            while (goesOn() && retryDue(next)) {
                List<StreamEntry<byte[]>> batch = poll(open, wait);
                if (!awaitHeld()) {
                    return;
                }
                Position searched = batch.isEmpty() ? open.position() : null;
                if (!batch.isEmpty()) {
                    next = deliver(batch);
                    reached(next);
                }
                calling(null);
                cursor.keepUp(searched);
                returned();
                if (searched != null) {
                    reached(searched);
                }
                wait = batch.isEmpty() ? IDLE_WAIT : Duration.ZERO;
            }
        }
    }

    private List<StreamEntry<byte[]>> poll(LogReader<byte[]> open, Duration wait) throws InterruptedException {
        List<StreamEntry<byte[]>> batch = new ArrayList<>();
        long bytes = 0;
        while (batch.size() < attempts.batchSize() && bytes < BATCH_BYTES_MAX) {
            StreamEntry<byte[]> entry = open.pollEntry(batch.isEmpty() ? wait : Duration.ZERO);
            if (entry == null) {
                break;
            }
            batch.add(entry);
            bytes += entry.isErased() ? 0 : entry.value().length;
        }
        return batch;
    }

    private Position deliver(List<StreamEntry<byte[]>> batch) {
        StreamEntry<byte[]> first = batch.getFirst();
        // A value is parked only when it has come again, which proves that its last attempt was not committed.
        if (claim != null && valueFailure != null && attempts.isToBeParked(first.position()) && !isPassed(first)) {
            park(claim, first, valueFailure);
        }
        List<StreamEntry<byte[]>> values = batch.stream().filter(entry -> !isPassed(entry)).toList();
        Position next = batch.getLast().position().next();
        // An operator can skip the value that is named, so a batch names none.
        calling(batch.size() == 1 ? first : null);
        cursor.advance(next, () -> handle(values));
        committed();
        return next;
    }

    private void park(ConsumerClaim<byte[]> owned, StreamEntry<byte[]> entry, Throwable cause) {
        try {
            owned.park(entry, cause, attempts.failures());
            activity.countParked(entry, cause);
        } catch (SynodException e) {
            if (!goesOn()) {
                throw e;
            }
            // The value is tried again, so that the consumer is stuck at a value that an operator can skip.
            logger.error(e, endpoint.title() + " cannot park " + entry.position());
        }
    }

    private boolean isPassed(StreamEntry<byte[]> entry) {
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

    private void handle(List<StreamEntry<byte[]>> values) {
        if (values.isEmpty()) {
            return;
        }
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

    private void reached(Position next) {
        if (attempts.onReached(next)) {
            valueFailure = null;
            activity.recovered();
            if (claim != null) {
                claim.handled();
            }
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
        if (isOfValue) {
            attempts.onFailed(values.size(), values.getLast().position());
            valueFailure = cause;
            if (values.size() > 1) {
                logger.warn(endpoint.title() + " halves a batch of " + values.size() + " values from "
                        + values.getFirst().position() + " on, after a " + cause.getClass().getName());
                return;
            }
        } else {
            attempts.onOutage();
        }
        StreamEntry<byte[]> entry = values.size() == 1 ? values.getFirst() : null;
        activity.failed(entry, cause);
        if (claim != null) {
            claim.failed(entry, cause, attempts.failures());
        }
        long millis = Attempts.waitMillisAfter(attempts.failures());
        while (millis > 0 && !isLost() && !stop.await(PAUSE_STEP_MILLIS, TimeUnit.MILLISECONDS)) {
            millis -= PAUSE_STEP_MILLIS;
        }
    }

    /** Retries the parked values that an operator has asked for, and returns false if the position must be loaded. */
    private boolean retryDue(@Nullable Position next) throws InterruptedException {
        if (claim == null) {
            return true;
        }
        for (Position parked : claim.due()) {
            // A value that the cursor has not passed would come a second time, once it is unparked.
            if (!Positions.isBefore(parked, next)) {
                continue;
            }
            if (!retry(claim, parked)) {
                return false;
            }
            claim.unpark(parked);
        }
        return true;
    }

    /** Returns whether a parked value is done with. */
    private boolean retry(ConsumerClaim<byte[]> owned, Position parked) throws InterruptedException {
        StreamEntry<byte[]> entry;
        try (LogReader<byte[]> open = endpoint.stream().follow(parked)) {
            entry = Positions.first(open, parked.next(), Positions.SEARCH_TIMEOUT);
        } catch (LogGoneException e) {
            parkAgain(owned, new StreamEntry<>(parked, Instant.EPOCH, List.of(), Map.of(), new byte[0]), e);
            return false;
        }
        if (entry == null || entry.isErased() || Positions.isBefore(parked, entry.position())) {
            logger.warn(endpoint.title() + " unparks " + parked + ", which is erased or in none of its streams");
            return true;
        }
        if (!awaitHeld()) {
            return false;
        }
        try {
            calling(entry);
            cursor.retry(parked, () -> handle(List.of(entry)));
            committed();
            return true;
        } catch (RuntimeException | Error e) {
            if (!isCausedByValue(e)) {
                throw e;
            }
            parkAgain(owned, entry, takeCause(e));
            return false;
        }
    }

    private void parkAgain(ConsumerClaim<byte[]> owned, StreamEntry<byte[]> entry, Throwable cause) {
        owned.park(entry, cause, 1);
        activity.countParked(entry, cause);
    }
}
