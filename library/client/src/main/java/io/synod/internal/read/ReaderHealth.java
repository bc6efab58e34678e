package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import io.synod.submission.concurrent.HostPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges a reader's learner: it tells the {@link HostPolicy} to leave one that fails, stalls, lacks what follows or has
 * a former log, and ends the read if none can help.
 *
 * @param <L> the type of learners
 */
@Deterministic
public final class ReaderHealth<L> {

    /** A reader waits so long for the only learner that may have what follows. A learner's restart takes less time. */
    private static final long LACKING_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

    /** A reader that is behind waits so long for a learner that brings nothing new. */
    private static final long STALL_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

    /** That time doubles so often, once for each round of all learners, because the network may only be slow. */
    private static final int STALL_DOUBLINGS_MAX = 2;

    private static final LearnerFault STALLED = new LearnerFault(LearnerFault.Kind.OTHER, "it brings nothing new");

    private final HostPolicy policy = new HostPolicy();

    /** These learners lack what follows. The next fields say since when, and when and how that was last said. */
    private final Set<L> lacking = new LinkedHashSet<>();

    private long lackingNanos;
    private long refusedNanos;
    private String lack = "";

    /** The reader knows that more follows this position, and so many learners in a row have not brought it. */
    private @Nullable String stalledAt;

    private int stalls;

    /** Is true if the reader has waited for the present learner, since the time in the next field. */
    private boolean isWaiting;

    private long waitingNanos;

    /** The reader looks for a learner of this log, and has passed over those in the next field. Unknown for any log. */
    private LogId preferred = LogId.UNKNOWN;

    private final Set<L> passedOver = new LinkedHashSet<>();

    /** @param first the index of the learner to begin with */
    public ReaderHealth(int first) {
        policy.turnTo(first);
    }

    public HostPolicy policy() {
        return policy;
    }

    /**
     * Has the reader begin with a learner of the cluster's present log. A learner that a recovery has left out may
     * still deliver instances that the present log lacks, and no other learner continues from those instances.
     *
     * @param present the log that the client's node is in; may be unknown
     * @param ofPosition the log of the position at which the reader begins; may be unknown
     */
    public void prefer(LogId present, LogId ofPosition) {
        // A learner that accepts a position of the client's log has that log, or a newer log that continues it.
        preferred = present.equals(ofPosition) ? LogId.UNKNOWN : present;
    }

    /**
     * Takes the log that a learner names, before the reader takes the values that came with it. Each learner is passed
     * over at most once, because the client may be wrong, or no learner of the client's log may answer.
     *
     * @param all gives the present learners. It takes a lock, so it is not asked for every frame
     * @return whether the reader must drop those values, close the connection, and go on to the next learner
     */
    public boolean passesOver(LogId named, Supplier<List<L>> all) {
        if (!preferred.isKnown() || !named.isKnown()) {
            return false;
        }
        if (named.equals(preferred) || !passedOver.add(policy.choose(all.get()))) {
            preferred = LogId.UNKNOWN;
            return false;
        }
        leave(all.get());
        return true;
    }

    /** Returns whether a learner lacks what follows, and no other learner has given it yet. */
    public boolean isLacking() {
        return !lacking.isEmpty();
    }

    /** Says that the reader has got what follows, or the learner's word that nothing follows. */
    public void onValues() {
        // A stalled learner gives that word too, so after a stall only onRead can tell.
        if (stalls == 0) {
            lacking.clear();
        }
    }

    /** Says that a part of a frame has arrived. On a slow line, one large value takes longer than a stall. */
    void onPart() {
        isWaiting = false;
    }

    /** Says that the reader has got further, or waits for no learner any more. */
    void onCaughtUp() {
        policy.onProgress();
        lacking.clear();
        stalls = 0;
    }

    /**
     * Says that a read has ended with its connection still open. A learner that is cut off, stale or of a former log
     * keeps its connections, so only a reader that knows that it is behind can tell it from a quiet log.
     *
     * @param isBehind whether the reader knows that the log has more than it has read
     * @param from where the reader reads on
     * @return whether the reader must close the connection, and go on to the next learner
     * @throws Failure.LogGone if a learner lacks what follows, and no other learner has brought it for a minute
     */
    public boolean onRead(boolean isBehind, List<L> all, String from, long nowNanos) {
        if (!isBehind || !from.equals(stalledAt)) {
            if (stalls > 0) {
                onCaughtUp();
            }
            isWaiting = false;
            stalledAt = isBehind ? from : null;
        }
        if (!isWaiting) {
            isWaiting = true;
            waitingNanos = nowNanos;
        }
        if (nowNanos - waitingNanos < STALL_NANOS_MIN << Math.min(STALL_DOUBLINGS_MAX, stalls / all.size())) {
            return false;
        }
        onStalled(all, from, nowNanos);
        return all.size() > 1;
    }

    /**
     * Goes on to the next learner, because the present one brings nothing although the log has more.
     *
     * @throws Failure.LogGone as {@link #onRead} does
     */
    void onStalled(List<L> all, String from, long nowNanos) {
        stalls++;
        lacking.remove(policy.choose(all));
        onEnded(STALLED, all, from, nowNanos);
    }

    /**
     * Goes on to the next learner.
     *
     * @param from where the reader reads on, for the message
     * @throws Failure.LogGone if no learner that answers within a minute has what follows
     * @throws Failure if the learner refuses to be read
     */
    public void onEnded(LearnerFault end, List<L> all, String from, long nowNanos) {
        switch (end.kind()) {
            case LOST -> throw new Failure.LogGone(end.reason());
            case WRONG_REQUEST, NO_TOKEN, FORBIDDEN, UNSUPPORTED ->
                    throw new Failure("the learner refuses the request to read: " + end.reason());
            case CONFLICT, GONE -> {
                if (lacking.isEmpty()) {
                    lackingNanos = nowNanos;
                }
                lacking.add(policy.choose(all));
                refusedNanos = nowNanos;
                lack = end.reason();
                if (lacking.containsAll(all)) {
                    throw new Failure.LogGone("no learner has the log from " + from + " on: " + lack);
                }
            }
            default -> {
                if (end.kind() == LearnerFault.Kind.PAUSED && stalledAt != null) {
                    // A learner that is cut off closes before onRead would find it stalled.
                    stalls++;
                }
                if (nowNanos - refusedNanos > LACKING_NANOS_MAX) {
                    // The reader has since stayed with a learner, on a quiet log, so the others must be asked anew.
                    lacking.clear();
                }
                if (isLacking() && nowNanos - lackingNanos > LACKING_NANOS_MAX) {
                    throw new Failure.LogGone("no learner that answers has the log from " + from + " on: " + lack);
                }
            }
        }
        leave(all);
    }

    private void leave(List<L> all) {
        policy.leave(all);
        isWaiting = false;
    }
}
