package bookings;

import bookings.Event.Booked;
import bookings.Event.Cancelled;
import bookings.Event.Counted;
import io.synod.Append;
import io.synod.ConflictException;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.StreamEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A projection: the takings of each show, as the last value of a stream. Each new sum is appended together with the
 * move of a consumer, so every event counts exactly once, however many processes run the projection and whenever they
 * crash. Thread-safe.
 */
final class Takings implements AutoCloseable {

    static final String CONSUMER = "takings";

    private static final Logger logger = LoggerFactory.getLogger(Takings.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration STOP_WAIT = Duration.ofSeconds(20);

    private final Log<Event> log;
    private final LogConsumer<Event> consumer;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name(CONSUMER).daemon().unstarted(this::run);

    private Takings(Log<Event> log) {
        this.log = log;
        this.consumer = log.consumer(CONSUMER).streams(Streams.ALL_SEATS);
    }

    /** Runs the projection on a thread of its own, until it is closed. */
    static Takings start(Log<Event> log) {
        Takings takings = new Takings(log);
        takings.thread.start();
        return takings;
    }

    /** Returns the takings of a show as far as they are counted, which is a moment behind the bookings. */
    Counted of(String show) {
        List<StreamEntry<Event>> last = log.stream(Streams.takings(show)).readLast(1);
        return last.isEmpty() ? new Counted(0, 0, 0) : (Counted) last.getFirst().value();
    }

    private void run() {
        try {
            do {
                try {
                    consumer.process(entry -> count(entry.value()));
                } catch (ConflictException e) {
                    logger.debug("Another process counts the takings: {}", e.getMessage());
                } catch (RuntimeException e) {
                    logger.warn("The takings are not counted for now", e);
                }
            } while (!closed.await(RETRY.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Append<Event> count(Event event) {
        return switch (event) {
            case Booked booked -> add(booked.show(), 1, 0, booked.cents());
            case Cancelled cancelled -> add(cancelled.show(), -1, 1, -cancelled.cents());
            case Counted counted -> throw new IllegalStateException(counted + " is in the stream of a seat");
        };
    }

    /**
     * This needs no condition: whoever appends another sum meanwhile has moved the consumer, and then this append is
     * refused.
     */
    private Append<Event> add(String show, int sold, int cancelled, long cents) {
        Counted before = of(show);
        Counted after = new Counted(before.sold() + sold, before.cancelled() + cancelled, before.cents() + cents);
        return Append.<Event>of(after).to(Streams.takings(show));
    }

    @Override
    public void close() {
        closed.countDown();
        consumer.close();
        try {
            if (!thread.join(STOP_WAIT)) {
                logger.warn("The projection still waits for the cluster");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
