package io.synod.learner;

import io.synod.learner.decision.Decisions;
import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.EraseRequest;
import io.synod.role.Effects;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Asks the proposers for erasures, and repeats each request until this learner has delivered an equal entry or the
 * request's deadline has passed (rule E1). Each request ends with one {@link ErasureOutcome}, which also waits for the
 * erasure mark (rule E13).
 */
final class ErasureRequests {

    static final int REQUESTS_MAX = 256;
    static final long RESEND_NANOS = 200_000_000;

    private static final class Request {
        final long number;
        final LogEntry.Erasure erasure;
        final long deadlineNanos;
        long sendNanos;
        /** The instance that has the erasure; 0 until it is delivered. */
        long instance;

        Request(long number, LogEntry.Erasure erasure, long deadlineNanos, long sendNanos) {
            this.number = number;
            this.erasure = erasure;
            this.deadlineNanos = deadlineNanos;
            this.sendNanos = sendNanos;
        }
    }

    private final Decisions decisions;
    private final List<Request> open = new ArrayList<>();
    private long dueNanos = Long.MAX_VALUE;

    ErasureRequests(Decisions decisions) {
        this.decisions = decisions;
    }

    /** @param level the protocol level at which the learner reads its next instance */
    void add(long number, LogEntry.Erasure erasure, int level, long deadlineNanos, long nowNanos, Effects effects) {
        Memberships known = decisions.memberships();
        if (level < Levels.BOUND || known != null && known.number() > 0 && known.newest().level() < Levels.BOUND) {
            effects.output(new ErasureOutcome(number, ErasureOutcome.Kind.NOT_UPGRADED, 0));
        } else if (open.size() >= REQUESTS_MAX) {
            effects.output(new ErasureOutcome(number, ErasureOutcome.Kind.OVERLOADED, 0));
        } else {
            open.add(new Request(number, erasure, deadlineNanos, nowNanos));
            dueNanos = nowNanos;
        }
    }

    /** Takes the state after a delivered batch, and ends the requests whose erasures break all earlier guards. */
    void delivered(LogState state, Bytes batch, Effects effects) {
        if (open.isEmpty()) {
            return;
        }
        List<LogEntry.Erasure> erasures = LogEntry.Erasure.allIn(batch);
        for (Iterator<Request> it = open.iterator(); it.hasNext();) {
            Request request = it.next();
            if (request.instance == 0 && erasures.contains(request.erasure)) {
                request.instance = state.position();
                request.sendNanos = Long.MAX_VALUE;
            }
            if (request.instance > 0 && !state.erasureMark().holdsUp(request.instance)) {
                it.remove();
                effects.output(new ErasureOutcome(request.number, ErasureOutcome.Kind.DELIVERED, request.instance));
            }
        }
    }

    void onRound(long nowNanos, Effects effects) {
        if (nowNanos < dueNanos) {
            return;
        }
        dueNanos = Long.MAX_VALUE;
        for (Iterator<Request> it = open.iterator(); it.hasNext();) {
            Request request = it.next();
            if (nowNanos >= request.deadlineNanos || decisions.isStopped()) {
                it.remove();
                effects.output(new ErasureOutcome(request.number, ErasureOutcome.Kind.UNKNOWN, 0));
                continue;
            }
            if (nowNanos >= request.sendNanos) {
                request.sendNanos = nowNanos + RESEND_NANOS;
                send(request.erasure, effects);
            }
            dueNanos = Math.min(dueNanos, Math.min(request.sendNanos, request.deadlineNanos));
        }
    }

    private void send(LogEntry.Erasure erasure, Effects effects) {
        Memberships known = decisions.memberships();
        if (known != null && known.newest().level() >= Levels.BOUND && decisions.logId().isKnown()) {
            effects.send(known.proposers(), new EraseRequest(decisions.logId(), decisions.delivered(), erasure));
        }
    }

    long nextDeadlineNanos() {
        return dueNanos;
    }
}
