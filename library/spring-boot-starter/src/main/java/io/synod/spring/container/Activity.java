package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.StreamEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.log.LogAccessor;

/** What a container does at present, for health and meters. The container's thread writes, and any thread reads. */
public final class Activity {

    /** The last failure, and the position and streams of the value that has caused it. */
    public record Failure(String error, @Nullable Position position, List<String> streams, Instant time) {}

    private record Call(long begunNanos, @Nullable StreamEntry<?> first) {}

    /** A claim that has not failed for this long stands by, so the failure of the claim before it is over. */
    private static final long STANDBY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final LogAccessor logger = new LogAccessor(ListenerContainer.class);

    private final Endpoint endpoint;
    private final AtomicLong handled = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile @Nullable ConsumerClaim<?> claim;
    private volatile @Nullable Long claimingNanos;
    private volatile @Nullable Call call;
    private volatile @Nullable String stuck;
    private volatile @Nullable Failure lastFailure;
    private int attempts;

    Activity(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    void claiming() {
        claim = null;
        claimingNanos = System.nanoTime();
    }

    void claimed(ConsumerClaim<?> granted) {
        stuck = stuck();
        claim = granted;
        claimingNanos = null;
    }

    void calling(@Nullable StreamEntry<?> first) {
        call = new Call(System.nanoTime(), first);
    }

    void returned() {
        call = null;
    }

    void countHandled(int values) {
        handled.addAndGet(values);
    }

    /** Counts a failed attempt, and returns the number since the last progress, also under former claims. */
    int countAttempt() {
        return ++attempts;
    }

    void recovered() {
        attempts = 0;
        stuck = null;
    }

    void failed(@Nullable StreamEntry<?> entry, Throwable cause) {
        claimingNanos = null;
        stuck = report(" makes no progress" + at(entry) + ", and tries again: ", entry, cause);
    }

    void countParked(StreamEntry<?> entry, Throwable cause) {
        var unused = report(" has parked the value" + at(entry) + ": ", entry, cause);
    }

    private String report(String what, @Nullable StreamEntry<?> entry, Throwable cause) {
        Throwable root = NestedExceptionUtils.getRootCause(cause);
        // A message may quote a value, which must not begin a line of its own.
        String error = (root == null ? cause.toString() : cause + "; caused by " + root).replaceAll("\\p{Cc}+", " ");
        failures.incrementAndGet();
        lastFailure = new Failure(error, entry == null ? null : entry.position(),
                entry == null ? List.of() : entry.streams(), Instant.now());
        String line = endpoint.title() + what + error;
        logger.error(cause, line);
        return line;
    }

    private static String at(@Nullable StreamEntry<?> entry) {
        return entry == null ? "" : " at " + entry.position()
                + (entry.streams().isEmpty() ? "" : " in '" + String.join("', '", entry.streams()) + "'");
    }

    /** Returns a line about the failure that holds the endpoint up; null if there is none. */
    public @Nullable String stuck() {
        Long since = claimingNanos;
        return since != null && System.nanoTime() - since > STANDBY_NANOS ? null : stuck;
    }

    /** Returns a line about a call that takes too long; null if there is none. */
    public @Nullable String hung() {
        Call running = call;
        if (running == null) {
            return null;
        }
        Duration taken = Duration.ofNanos(System.nanoTime() - running.begunNanos());
        return taken.compareTo(endpoint.hungAfter()) < 0 ? null
                : endpoint.title() + " has hung for " + taken.toSeconds() + " s"
                        + (running.first() == null ? " in a batch, a reset, or the store of its position"
                                : at(running.first()));
    }

    /** Returns the claim while its lease lasts, and otherwise null. */
    public @Nullable ConsumerClaim<?> heldClaim() {
        ConsumerClaim<?> last = claim;
        return last != null && last.isHeld() ? last : null;
    }

    public @Nullable Failure lastFailure() {
        return lastFailure;
    }

    public long handled() {
        return handled.get();
    }

    public long failures() {
        return failures.get();
    }
}
