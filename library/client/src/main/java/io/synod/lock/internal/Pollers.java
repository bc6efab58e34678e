package io.synod.lock.internal;

import io.synod.role.Deterministic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the requests of callers that poll a lock in the lock's queue between their calls. Otherwise each call would
 * write to the log twice, to join the queue and to leave it. A poller that only watched the lock from outside the queue
 * would starve beside a holder that releases and acquires at once.
 *
 * <p>A poller's next call must not overtake a caller that has asked meanwhile, so it then goes to the end of the queue.
 * Only other pollers stay behind it, or two pollers would change places for ever. A poller's request is known by its
 * negative number, which leaves the table's state as older copies have it.
 *
 * <p>All {@link Acquisition}s of a process share one object. All times are of one monotonic clock.
 */
@Deterministic
public final class Pollers {

    /** A caller that pauses for longer writes less than the holder of a default lease does, and keeps no place. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** A place is kept for twice the caller's last pause and this time. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A request for a lock, which has a place in the lock's queue while it waits.
     *
     * @param leaseMillis the lease that the request gets with the lock
     */
    public record Request(String key, long number, long leaseMillis, long sentNanos) {}

    /**
     * The time after a call that has waited in vain.
     *
     * @param kept the request that the call has left in the queue, if any
     */
    record Pause(long beganNanos, long nanosMax, @Nullable Request kept) {}

    private final Map<String, Deque<Pause>> pauses = new LinkedHashMap<>();

    /** Notes that a call has waited in vain, and has left the queue. */
    void onLeft(String key, long nowNanos) {
        pausesOf(key).addLast(new Pause(nowNanos, PAUSE_NANOS_MAX, null));
    }

    /** Keeps a request for the next call of a poller, whose last pause was so long. */
    void keep(Request request, long pauseNanos, long nowNanos) {
        long nanosMax = Math.min(PAUSE_NANOS_MAX, 2 * pauseNanos + SLACK_NANOS);
        pausesOf(request.key).addFirst(new Pause(nowNanos, nanosMax, request));
    }

    private Deque<Pause> pausesOf(String key) {
        return pauses.computeIfAbsent(key, absent -> new ArrayDeque<>());
    }

    /** Ends and returns a pause, if possible one with a request; null if nobody has lately waited for the lock. */
    @Nullable
    Pause resume(String key) {
        Deque<Pause> ofKey = pauses.get(key);
        return ofKey == null ? null : ofKey.pollFirst();
    }

    /** Gives up the requests whose callers have not come back in time. The process must withdraw them. */
    public List<Request> takeAbandoned(long nowNanos) {
        return take(pause -> nowNanos - pause.beganNanos >= pause.nanosMax);
    }

    /** Gives up a request that was granted the lock, unless a call has the request. The process must withdraw it. */
    public List<Request> takeGranted(long number) {
        return take(pause -> pause.kept != null && pause.kept.number == number);
    }

    /** Gives up all requests. The process must withdraw them. */
    public List<Request> takeAll() {
        return take(pause -> true);
    }

    private List<Request> take(Predicate<Pause> isOver) {
        List<Request> taken = new ArrayList<>();
        for (Deque<Pause> ofKey : pauses.values()) {
            for (Pause pause : ofKey) {
                if (pause.kept != null && isOver.test(pause)) {
                    taken.add(pause.kept);
                }
            }
            ofKey.removeIf(isOver);
        }
        pauses.values().removeIf(Deque::isEmpty);
        return taken;
    }
}
