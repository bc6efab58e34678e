package io.synod.node.policy.exchange;

import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link CheckpointExchange} knows of one other learner, and when that learner is asked again. The exchange
 * begins a new <i>survey</i> whenever earlier answers are too old for its purpose.
 */
@Deterministic
final class ExchangePeer {

    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    /**
     * The interval doubles up to this length while the peer's list stays the same, so that an idle cluster is cheap.
     */
    static final long INTERVAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);
    /** Nothing waits longer than this for a peer, because a dead learner must not stop a copy or a change. */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** A demand waits only this long for a peer, if another peer has given its list within that time. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    static final long RETRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    /** A restart of the peer takes less time than this, and is not worth a warning. */
    static final long WARN_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** An offer whose fetch has failed is left alone for a pause. */
    private record Failed(long atNanos, long pauseNanos) {}

    private final String address;
    private final Map<Offer, Failed> failed = new LinkedHashMap<>();
    /** The peer's last list. It outlives the peer, so that the exchange still knows what it lacks. */
    private List<Offer> offers = List.of();
    private LogId log = LogId.UNKNOWN;
    private @Nullable Offer fetching;

    private boolean isAsked;
    private long askedNanos;
    private long intervalNanos = INTERVAL_NANOS;
    private long askedSurvey;
    private long endedSurvey;
    /** Why the last question brought no list; null if it brought one. */
    private @Nullable String problem;
    /** When the first question after the last list was asked. */
    private long silentSinceNanos;
    private boolean isAhead;
    private boolean isWarnedOf;

    /** Whether the open question, and whether the last question that has ended, has outlasted the grace. */
    private boolean isLate;
    private boolean wasLate;

    ExchangePeer(String address) {
        this.address = address;
    }

    String address() {
        return address;
    }

    List<Offer> offers() {
        return offers;
    }

    /** Returns whether the peer is to be asked now, and if so, records the question. */
    boolean ask(long survey, long nowNanos) {
        isLate = isAsked && nowNanos - askedNanos >= GRACE_NANOS;
        long afterProblem = isGivenUp(nowNanos) ? INTERVAL_NANOS : RETRY_NANOS;
        long pauseNanos = problem == null ? intervalNanos : afterProblem;
        if (isAsked || askedSurvey == survey && nowNanos - askedNanos < pauseNanos) {
            return false;
        }
        isAsked = true;
        askedSurvey = survey;
        askedNanos = nowNanos;
        if (problem == null) {
            silentSinceNanos = nowNanos;
        }
        return true;
    }

    void onList(LogId own, LogId theirs, List<Offer> listed) {
        if (own.isKnown() && own.equals(theirs)) {
            boolean isSame = problem == null && log.equals(theirs) && offers.equals(listed);
            intervalNanos = isSame ? Math.min(INTERVAL_NANOS_MAX, 2 * intervalNanos) : INTERVAL_NANOS;
            end(null, false);
            log = theirs;
            offers = listed;
            failed.keySet().retainAll(new LinkedHashSet<>(listed));
            isWarnedOf = false;
        } else {
            end(theirs.isKnown() ? "it has log " + theirs : "it has no log yet", !own.isKnown() && theirs.isKnown());
        }
    }

    /** Ends the question. */
    void end(@Nullable String why, boolean ahead) {
        isAsked = false;
        wasLate = isLate;
        isLate = false;
        endedSurvey = askedSurvey;
        problem = why;
        isAhead = ahead;
    }

    /** Drops the offers if they were made for another log than the one that this learner has now. */
    void keepOnly(LogId own) {
        if (!log.equals(own)) {
            offers = List.of();
        }
    }

    private boolean hangs(long nowNanos) {
        return isAsked && nowNanos - askedNanos >= TIMEOUT_NANOS;
    }

    private boolean isGivenUp(long nowNanos) {
        return nowNanos - silentSinceNanos >= TIMEOUT_NANOS;
    }

    /** Returns why the peer gives no list at present; null if it gives one. */
    @Nullable
    String problem(long nowNanos) {
        return hangs(nowNanos) ? "it does not answer" : problem;
    }

    /** Returns whether the peer knows a log or a membership that this learner is about to hear of. */
    boolean isAhead(long nowNanos) {
        return isAhead && !hangs(nowNanos);
    }

    /** Returns whether the peer has had one chance to answer in a survey or a later one. */
    boolean wasTried(long survey, long nowNanos) {
        return endedSurvey >= survey || hangs(nowNanos);
    }

    /** Returns whether the peer has given its list in a survey or a later one, and within the grace. */
    boolean wasPrompt(long survey) {
        return endedSurvey >= survey && problem == null && !wasLate;
    }

    /**
     * Returns whether a demand goes on without this peer. Each question to a dead host takes a whole timeout, and a
     * copy that starts makes several demands in a row. A peer that refuses at once costs no time, and is always tried.
     */
    boolean isPassedOver(boolean wasAnotherPrompt) {
        return wasLate && problem != null || isLate && wasAnotherPrompt;
    }

    /** Returns whether the peer has given its list in a survey, or has failed for so long that it counts as down. */
    boolean isDone(long survey, long nowNanos) {
        return wasTried(survey, nowNanos) && (problem(nowNanos) == null || isGivenUp(nowNanos));
    }

    /** Returns true once for each long silence. */
    boolean takeWarning(long nowNanos) {
        boolean isDue = !isWarnedOf && problem(nowNanos) != null && nowNanos - silentSinceNanos >= WARN_NANOS;
        isWarnedOf |= isDue;
        return isDue;
    }

    /** Returns whether an offer is worth a try, now or after the fetch that is under way. */
    boolean gives(Offer offer, long nowNanos) {
        Failed last = failed.get(offer);
        return problem(nowNanos) == null && (last == null || nowNanos - last.atNanos >= last.pauseNanos);
    }

    /** Returns the offer that is being fetched; null if there is none. */
    @Nullable
    Offer fetching() {
        return fetching;
    }

    void beginFetch(Offer offer) {
        fetching = offer;
    }

    /** Ends the fetch, and returns whether this was the first failure of the offer. */
    boolean endFetch(Offer offer, boolean hasFailed, long nowNanos) {
        fetching = null;
        Failed last = failed.remove(offer);
        if (hasFailed) {
            failed.put(offer,
                    new Failed(nowNanos, last == null ? RETRY_NANOS : Math.min(RETRY_NANOS_MAX, 2 * last.pauseNanos)));
        }
        return hasFailed && last == null;
    }
}
