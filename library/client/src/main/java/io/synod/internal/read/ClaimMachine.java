package io.synod.internal.read;

import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a process gets, keeps and gives up one epoch of a consumer (rule W3). The caller makes the call that
 * {@link #next} returns, and gives the reply to {@link #onReply} before it asks for another. A process that has lost
 * its epoch releases, and goes on with a new machine under a new name. All times are of one monotonic clock.
 *
 * <pre>
 * CLAIMING -> OWNING or WITHOUT_EPOCH -> LOST, and from each of these -> RELEASED
 * OWNING -> WITHOUT_EPOCH
 * </pre>
 */
@Deterministic
public final class ClaimMachine {

    /** A handler counts as hung after this time, unless the application chooses another. */
    public static final long HUNG_NANOS_DEFAULT = TimeUnit.SECONDS.toNanos(60);

    private static final long STANDBY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long ATTEMPT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long ATTEMPT_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);
    /** One learner may have noticed an owner's last renewal later than another. */
    private static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** {@code WITHOUT_EPOCH} is for a cluster that has no owners: the handler runs, and nothing is renewed. */
    public enum Phase {
        CLAIMING, OWNING, WITHOUT_EPOCH, LOST, RELEASED
    }

    private final String owner;
    private final int leaseMillis;
    private final long leaseNanos;
    private final long hungNanos;
    private Phase phase = Phase.CLAIMING;
    private @Nullable ConsumerView granted;
    private long leaseEndNanos;

    private boolean isCalling;
    private long sentNanos;
    private long nextCallNanos;
    /** Counts the calls in a row that no learner has served. */
    private long misses;
    private boolean mayOwn;
    private boolean wasRefused;
    private long firstRefusedNanos;

    /** The value that the handler has; null while no handler runs. */
    private @Nullable LogPosition handling;
    private String handlingStream = "";
    private long handlingNanos;
    private @Nullable ConsumerFault failure;
    private String message = "";
    private @Nullable ConsumerFault reported;

    private final Set<LogPosition> passed = new TreeSet<>();
    private final Set<LogPosition> parked = new TreeSet<>();
    private List<LogPosition> due = List.of();
    /** Is true if the answer to the renewal under way may list a value that has been tried since. */
    private boolean isRenewalOvertaken;

    /** @param owner a name that no other machine has, or ever had */
    public ClaimMachine(String owner, int leaseMillis, long hungNanos, long nowNanos) {
        this.owner = owner;
        this.leaseMillis = leaseMillis;
        this.leaseNanos = TimeUnit.MILLISECONDS.toNanos(leaseMillis);
        this.hungNanos = hungNanos;
        this.nextCallNanos = nowNanos;
    }

    public Phase phase() {
        return phase;
    }

    /** Returns the consumer as it was when the claim was granted; null if it never was. */
    public @Nullable ConsumerView granted() {
        return granted;
    }

    /** Returns 0 unless the claim was granted. */
    public long epoch() {
        return granted == null ? 0 : granted.epoch();
    }

    /** Returns whether a handler may be called now. */
    public boolean isHeld(long nowNanos) {
        return phase == Phase.WITHOUT_EPOCH || phase == Phase.OWNING && nowNanos - leaseEndNanos < 0;
    }

    /** Returns the claim or renewal to send now; null if none is due. */
    public @Nullable ConsumerAction next(long nowNanos) {
        if (waitNanos(nowNanos) > 0) {
            return null;
        }
        isCalling = true;
        sentNanos = nowNanos;
        if (phase == Phase.CLAIMING) {
            return new ConsumerAction.Claim(owner, leaseMillis);
        }
        isRenewalOvertaken = false;
        reported = fault(nowNanos);
        return new ConsumerAction.Renew(epoch(), reported, messageOf(reported));
    }

    /**
     * Returns when to ask {@link #next} again; {@link Long#MAX_VALUE} if time alone brings no call. The answer stays
     * good through {@link #onHandling}, so no timer need be set for each value.
     */
    public long waitNanos(long nowNanos) {
        if (isCalling || phase != Phase.CLAIMING && phase != Phase.OWNING) {
            return Long.MAX_VALUE;
        }
        if (phase == Phase.OWNING && misses == 0 && hasNews(fault(nowNanos))) {
            return 0;
        }
        long untilHung = handling == null || isHung(nowNanos) ? hungNanos : hungNanos - (nowNanos - handlingNanos);
        return Math.clamp(nextCallNanos - nowNanos, 0, untilHung);
    }

    /** A further attempt at the same value is no news, and waits for the next renewal. */
    private boolean hasNews(@Nullable ConsumerFault fault) {
        if (fault == null || reported == null) {
            return !Objects.equals(fault, reported);
        }
        return fault.isHung() != reported.isHung() || !fault.position().equals(reported.position());
    }

    /** Returns how long one learner may take. The first attempt at a renewal leaves time for a second. */
    public long attemptNanos() {
        return phase == Phase.OWNING && misses == 0 ? Math.clamp(leaseNanos / 3, ATTEMPT_NANOS_MIN, ATTEMPT_NANOS_MAX)
                : ATTEMPT_NANOS_MAX;
    }

    /** Takes the reply to the call that {@link #next} has returned last. */
    public void onReply(ConsumerReply reply, long nowNanos) {
        isCalling = false;
        boolean isClaiming = phase == Phase.CLAIMING;
        if (!isClaiming && phase != Phase.OWNING) {
            return;
        }
        long missesBefore = misses;
        misses = 0;
        nextCallNanos = nowNanos + (isClaiming ? STANDBY_NANOS : RETRY_NANOS);
        switch (reply) {
            case ConsumerReply.Done(ConsumerView consumer) -> onLeased(consumer);
            case ConsumerReply.Fenced unused -> onFenced();
            case ConsumerReply.Owned unused -> {
                firstRefusedNanos = wasRefused ? firstRefusedNanos : nowNanos;
                wasRefused = true;
            }
            // A process that has seen an owner must not run beside it because a token is refused for a moment.
            case ConsumerReply.Unsupported unused when isClaiming && !wasRefused -> phase = Phase.WITHOUT_EPOCH;
            case ConsumerReply.Unsupported unused -> misses = missesBefore + 1;
            case ConsumerReply.Unanswered unused -> {
                misses = missesBefore + 1;
                mayOwn = true;
            }
        }
    }

    private void onLeased(ConsumerView consumer) {
        if (phase == Phase.CLAIMING) {
            phase = Phase.OWNING;
            mayOwn = true;
            granted = consumer;
            parked.addAll(consumer.parked());
            passed.addAll(consumer.parked());
            passed.add(consumer.skipped());
        }
        leaseEndNanos = sentNanos + leaseNanos;
        nextCallNanos = sentNanos + leaseNanos / 3;
        due = isRenewalOvertaken ? due : consumer.due();
    }

    /** Returns whether to report the last reply, as the 2nd, 8th, 32nd and so on in a row that has not served. */
    public boolean isWarningDue() {
        return Long.bitCount(misses) == 1 && Long.numberOfTrailingZeros(misses) % 2 == 1;
    }

    /** After a refused claim, returns whether an owner with such a lease has renewed it since the first refusal. */
    public boolean isOutlastedBy(int ownersLeaseMillis) {
        return wasRefused
                && sentNanos - firstRefusedNanos > TimeUnit.MILLISECONDS.toNanos(ownersLeaseMillis) + NOTICE_NANOS;
    }

    /** Says that a read, a move or any other call was fenced. */
    public void onFenced() {
        if (phase == Phase.OWNING || phase == Phase.WITHOUT_EPOCH) {
            phase = Phase.LOST;
        }
    }

    /** Says that the handler begins with a value. An earlier failure stands until the handler succeeds. */
    public void onHandling(LogPosition value, String stream, long nowNanos) {
        handling = value;
        handlingStream = stream;
        handlingNanos = nowNanos;
    }

    public boolean isHandling() {
        return handling != null;
    }

    /** Says that other work than a value's has ended, which is no recovery from a failure. */
    public void onReturned() {
        handling = null;
    }

    public void onHandled() {
        handling = null;
        failure = null;
    }

    public void onFailed(ConsumerFault fault, String errorMessage) {
        handling = null;
        failure = fault;
        message = errorMessage;
    }

    private String messageOf(@Nullable ConsumerFault fault) {
        return fault == null || fault.isHung() ? "" : message;
    }

    private boolean isHung(long nowNanos) {
        return nowNanos - handlingNanos >= hungNanos;
    }

    private @Nullable ConsumerFault fault(long nowNanos) {
        return handling == null || !isHung(nowNanos) ? failure : new ConsumerFault(handling, handlingStream, "", true,
                failure != null && failure.position().equals(handling) ? failure.attempts() + 1 : 1);
    }

    /** Takes the answer to a call that has parked or unparked a value. The consumer is not stuck at that value. */
    public void onParkingChanged(LogPosition value, boolean isParked, ConsumerView consumer) {
        if (isParked) {
            parked.add(value);
        } else {
            parked.remove(value);
        }
        passed.add(value);
        due = consumer.due();
        isRenewalOvertaken = true;
        handling = value.equals(handling) ? null : handling;
        failure = failure != null && failure.position().equals(value) ? null : failure;
    }

    /** Returns whether a value was skipped or parked, so that the handler does not get it in its turn (rule W6). */
    public boolean isPassed(LogPosition value) {
        return passed.contains(value);
    }

    /** Counts the values that were parked at the claim or since, and that this owner has not unparked. */
    public int parkedCount() {
        return parked.size();
    }

    public List<LogPosition> parked() {
        return List.copyOf(parked);
    }

    public List<LogPosition> due() {
        return due;
    }

    /** Ends the claim. Returns the release to send; null if this process cannot have a lease, or has released it. */
    public ConsumerAction.@Nullable Release release(long nowNanos) {
        boolean isNeeded = phase != Phase.RELEASED && (mayOwn || isCalling);
        phase = Phase.RELEASED;
        return isNeeded ? new ConsumerAction.Release(owner, fault(nowNanos), messageOf(fault(nowNanos))) : null;
    }

    /** Returns the release after which the handler runs without an epoch (rule W10); null unless this is an owner. */
    public ConsumerAction.@Nullable Release dropEpoch() {
        if (phase != Phase.OWNING) {
            return null;
        }
        phase = Phase.WITHOUT_EPOCH;
        return new ConsumerAction.Release(owner, null, "");
    }

    /** Returns whether a later answer shows a reset or a deletion, as opposed to a takeover or a skip (rule W5). */
    public boolean isResetIn(ConsumerView later) {
        return granted != null && granted.generation() != later.generation();
    }
}
