package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerClient;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.OpenClaims;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A reader whose position is stored in the log under a name, so that any process can continue where another process
 * stopped. {@link Log#consumer} creates a {@code LogConsumer}.
 *
 * <p>A new consumer begins at the earliest value that is retained. One process at a time <em>owns</em> a consumer and
 * gets its values. Others that run it under the same name stand by, and one of them takes over when the owner stops.
 *
 * <p>A consumer runs without an owner in a client on UDP whose token may only read. It logs a warning then.
 * If two such consumers run under the same name, one of them soon gets a {@link ConflictException}.
 *
 * <p>Only one thread may run a consumer, but any thread may call the other methods.
 */
public final class LogConsumer<T> implements AutoCloseable {

    private static final System.Logger logger = System.getLogger(LogConsumer.class.getName());

    private final Log<T> log;
    private final String name;
    private final List<String> streams;
    private final ConsumerClient client;
    private final OpenClaims claims;
    private final int leaseMillis;
    private final long hungNanos;
    private volatile @Nullable ClaimKeeper keeper;
    private volatile @Nullable ConsumerClaim<T> running;
    private volatile boolean closed;
    private boolean hasWarned;

    LogConsumer(Log<T> log, ConsumerClient client, OpenClaims claims) {
        this(log, client, claims, List.of(), StreamLimits.LEASE_MILLIS_DEFAULT, ClaimMachine.HUNG_NANOS_DEFAULT);
    }

    private LogConsumer(Log<T> log, ConsumerClient client, OpenClaims claims, List<String> streams, int leaseMillis,
            long hungNanos) {
        this.log = log;
        this.name = client.name();
        this.client = client;
        this.claims = claims;
        this.streams = streams;
        this.leaseMillis = leaseMillis;
        this.hungNanos = hungNanos;
    }

    /**
     * Returns a consumer of the same name that reads only the given streams. A name that ends in an asterisk is a
     * prefix.
     */
    public LogConsumer<T> streams(String... names) {
        return new LogConsumer<>(log, client, claims, Log.checkedNames(names), leaseMillis, hungNanos);
    }

    /**
     * Returns a consumer of the same name with another lease. A standby takes over so long after the owner has crashed
     * or paused. The default is 10 seconds. A handler may take longer, since the lease is renewed beside it.
     *
     * @throws IllegalArgumentException if the lease exceeds a limit, which the message names
     */
    public LogConsumer<T> lease(Duration lease) {
        long millis = TimeUnit.MILLISECONDS.convert(lease);
        if (millis < StreamLimits.LEASE_MILLIS_MIN || millis > StreamLimits.LEASE_MILLIS_MAX) {
            throw new IllegalArgumentException("the lease is " + millis + " ms; must be between "
                    + StreamLimits.LEASE_MILLIS_MIN + " and " + StreamLimits.LEASE_MILLIS_MAX + " ms");
        }
        return new LogConsumer<>(log, client, claims, streams, (int) millis, hungNanos);
    }

    /**
     * Returns a consumer of the same name that is reported as hung when one call of its handler has taken so long. The
     * default is 60 seconds. The handler is not interrupted, and its process remains the owner.
     *
     * @throws IllegalArgumentException if the time is below a millisecond
     */
    public LogConsumer<T> hungAfter(Duration time) {
        if (TimeUnit.MILLISECONDS.convert(time) < 1) {
            throw new IllegalArgumentException("hungAfter is " + time + "; must be 1 ms or more");
        }
        return new LogConsumer<>(log, client, claims, streams, leaseMillis, TimeUnit.NANOSECONDS.convert(time));
    }

    /**
     * Returns, in a handler, the epoch at which this process owns the consumer. Every later owner has a higher one, so
     * a store can refuse the writes of a former owner by it. It is 0 while standing by or running without an owner.
     */
    public long epoch() {
        ClaimKeeper present = keeper;
        return present == null ? 0 : present.ask(ClaimMachine::epoch);
    }

    /**
     * Returns the position at which the consumer continues, or null if the consumer does not exist. If any process
     * moved the consumer before this call, the result reflects that move.
     *
     * @throws SynodException if no learner answers
     */
    public @Nullable Position position() {
        return log.positionOf(name);
    }

    /**
     * Passes each value to the handler, until this consumer is closed or the thread is interrupted. The position is
     * stored once a second, and when the consumer is closed. So after a crash, the handler gets the values of the last
     * second again. The call stands by while another process owns the consumer, also after that has taken it over.
     *
     * <p>If the handler throws, this method stores the position and rethrows, so the next run begins with the value
     * that failed. After a {@link SynodException}, however, it does not store the position, and the next run may repeat
     * earlier values too. A suppressed exception names the value's position and streams, and operators can see and skip
     * the value. All of that holds for the codec too.
     *
     * @throws ConflictException if the consumer is reset or deleted while this process runs it
     * @throws LogGoneException if retention has dropped the values at the consumer's position
     */
    public void forEach(Consumer<? super StreamEntry<T>> handler) {
        process(entry -> {
            handler.accept(entry);
            return null;
        });
    }

    /**
     * Reads as {@link #forEach} does, and writes a result for each value to the log exactly once. The function
     * {@code step} returns the result as an append, and the consumer moves past the value as part of that append. If a
     * condition of the returned append fails, {@code step} is called again with the same value.
     *
     * <p>A result may move 15 other consumers. With so many it is slower, since the consumer is released for the append
     * and then claimed again.
     *
     * @param step returns the append for a value, or null if there is nothing to append
     */
    public void process(Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> step) {
        // A cluster that cannot be reached at the start is an error, whereas a later outage is waited out.
        var unused = position();
        try {
            runClaims(step);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running = null;
        }
    }

    private void runClaims(Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> step)
            throws InterruptedException {
        ConsumerClaim<T> former = null;
        ConflictException loss = null;
        for (ConsumerClaim<T> next = claim(); next != null; next = claim()) {
            try (ConsumerClaim<T> claim = next) {
                if (former != null && loss != null) {
                    requireNoReset(former, claim.keeper);
                    if (claim.epoch() == 0) {
                        throw loss;
                    }
                }
                running = claim;
                loss = new ConsumerRun<>(claim, entry -> log.traced().handle(name, entry, step)).toTheEnd();
            }
            former = next;
            if (loss != null) {
                requireNoReset(former, null);
                warn(String.valueOf(loss.getMessage()));
            }
        }
    }

    private void requireNoReset(ConsumerClaim<T> lost, @Nullable ClaimKeeper successor) {
        ConsumerView reset = lost.keeper.resetSeen(successor);
        if (reset != null) {
            Position actual = Log.positionOf(reset.log(), reset.position());
            throw ConflictException.ofEndedEpoch(name, lost.position(), actual,
                    actual == null ? "does not exist, since it was deleted" : "is at " + actual + " after a reset");
        }
    }

    /**
     * Stands by until this process owns the consumer, also through outages. {@link #forEach} and {@link #process} do
     * that by themselves. The caller must close the claim.
     *
     * @return null once this consumer is closed
     * @throws SynodException if the token is refused, the log has too many consumers, or the {@link Synod} is closed
     */
    public @Nullable ConsumerClaim<T> claim() throws InterruptedException {
        ClaimKeeper next = new ClaimKeeper(client, leaseMillis, hungNanos, LogConsumer::warn);
        keeper = next;
        ConsumerClaim<T> claim = null;
        try {
            if (!closed) {
                claims.add(next);
                log.submitAll();
                standBy(next);
            }
            if (!closed) {
                claims.requireOpen();
                claim = new ConsumerClaim<>(log, name, streams, next);
            }
            return claim;
        } catch (Failure e) {
            throw SynodException.of(e);
        } finally {
            if (claim == null) {
                next.close();
            }
        }
    }

    private void standBy(ClaimKeeper next) throws InterruptedException {
        boolean isStandby = false;
        for (ConsumerReply reply = next.claim(); reply != null; reply = next.claim()) {
            if (reply instanceof ConsumerReply.Owned && !isStandby) {
                isStandby = true;
                logger.log(System.Logger.Level.INFO, "Stands by, since " + reply.why());
            } else if (reply instanceof ConsumerReply.Done && isStandby) {
                logger.log(System.Logger.Level.INFO, "Takes over the consumer '" + name + "' as " + next.owner());
            } else if (reply instanceof ConsumerReply.Unsupported && !isStandby && !hasWarned) {
                hasWarned = true;
                warn("the consumer '" + name + "' runs without an owner, so run it only once: " + reply.why());
            }
        }
    }

    static void warn(String line) {
        logger.log(System.Logger.Level.WARNING, Character.toUpperCase(line.charAt(0)) + line.substring(1));
    }

    /**
     * Creates the consumer at a position, or moves it there whoever owns it. The owner's {@link #forEach} or
     * {@link #process} then throws a {@link ConflictException}.
     *
     * @throws LogGoneException if the position is not retained, or belongs to a different log
     * @throws UnknownOutcomeException if the consumer may have been reset
     * @throws SynodException if the position lies beyond the end of the log, the token lacks the right, or no learner
     *     answers
     */
    public void reset(Position to) {
        Objects.requireNonNull(to, "the position is null; resetToEarliest() needs none");
        change(new ConsumerAction.Reset(to.logId(), Log.placeOf(to)), to);
    }

    /**
     * Works as {@link #reset} does, for the earliest value that is retained. A consumer that runs without an owner is
     * deleted, and so begins there too.
     */
    public void resetToEarliest() {
        change(new ConsumerAction.Reset(LogId.UNKNOWN, LogPosition.NOWHERE), null);
    }

    /** Deletes the consumer if it exists. The call affects an owner, and fails, as {@link #reset} does. */
    public void delete() {
        change(new ConsumerAction.Delete(), null);
    }

    /** @param to where a plain move puts the consumer, if the learner does not take the call */
    private void change(ConsumerAction action, @Nullable Position to) {
        // This call also waits for a cluster that is starting.
        var unused = position();
        try {
            ConsumerReply reply = client.call(action, ConsumerClient.ANSWER_MAX);
            if (reply instanceof ConsumerReply.Unanswered) {
                throw new UnknownOutcomeException("the consumer '" + name + "' may have changed: " + reply.why());
            }
            if (reply instanceof ConsumerReply.Unsupported) {
                Position from = position();
                if (!Objects.equals(from, to)) {
                    log.append(Append.<T>empty().moving(name, from, to)).join();
                }
            }
        } catch (Failure | CompletionException e) {
            throw e.getCause() instanceof SynodException cause ? cause : SynodException.of(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownOutcomeException("interrupted; the consumer '" + name + "' may have changed");
        }
    }

    /**
     * Makes {@link #forEach} and {@link #process} release the consumer and return, once the current value has been
     * handled. It also ends the waits of {@link #claim} and of a claim, but does not close that claim.
     */
    @Override
    public void close() {
        closed = true;
        ClaimKeeper present = keeper;
        if (present != null) {
            present.stop();
        }
        ConsumerClaim<T> claim = running;
        if (claim != null) {
            claim.closeReaders();
        }
    }
}
