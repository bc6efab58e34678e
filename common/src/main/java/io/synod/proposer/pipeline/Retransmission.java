package io.synod.proposer.pipeline;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.NodeId;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.role.Effects;
import io.synod.role.LinkWait;
import io.synod.role.Links;
import io.synod.role.MonotonicTime;
import java.util.List;

/**
 * Sends the accepts of a {@link Pipeline} to the acceptors that vote in the leader's log, and repeats lost accepts. An
 * accept is repeated in two cases. In the first case, the acceptor has answered an accept that was sent later. The
 * network mostly keeps order, so the earlier accept was probably lost. This repair takes one round trip, and handles
 * most losses while there is traffic. In the second case, the timer for the acceptor runs out. The timer handles the
 * last accepts of a burst, and acceptors that are down. An acceptor whose store is full gets only one repeated accept
 * each time its timer runs out.
 *
 * <p>{@link Links} resend lost fragments themselves. So the wait for an answer begins only when the link has
 * delivered the accept ({@link LinkWait}).
 */
final class Retransmission {

    /**
     * Limits the repeats to a silent acceptor. If an instance is decided and its accept has been repeated this often,
     * the leader stops trying.
     */
    static final int STRAGGLER_REPEATS_MAX = 4;

    private static final int RESEND_INSTANCES_MAX = 64;
    private static final int RESEND_BYTES_MAX = 256 << 10;

    private final SlotRing slots;
    private final long retryNanosMax;
    private final List<NodeId> acceptors;
    private final RetransmissionTimer[] timers;

    /**
     * By acceptor: the instance at which the search for unanswered accepts begins. The leader awaits no answer for
     * earlier instances.
     */
    private final long[] cursors;

    /**
     * By acceptor: the stamp of the latest accept that the acceptor answered without needing a repeat. A stamp is a
     * sequence number that rises each time an accept is sent or repeated. {@link #answeredInstances} holds the instance
     * of the answered accept.
     */
    private final long[] answeredStamps;

    private final long[] answeredInstances;
    private final LinkWait[] linkWaits;

    private Links links = Links.NONE;
    private int gapSuspects;
    private int full;
    private int members;
    private long stamp;
    private long retransmissions;

    Retransmission(ProposerSettings settings, SlotRing slots) {
        this.slots = slots;
        this.retryNanosMax = settings.timing().retryNanosMax();
        this.acceptors = settings.layout().acceptorsById();
        this.timers = new RetransmissionTimer[acceptors.size()];
        for (int a = 0; a < timers.length; a++) {
            timers[a] = new RetransmissionTimer(settings.timing().retryNanosMin(), retryNanosMax);
        }
        this.cursors = new long[timers.length];
        this.answeredStamps = new long[timers.length];
        this.answeredInstances = new long[timers.length];
        this.linkWaits = new LinkWait[timers.length];
        for (int i = 0; i < linkWaits.length; i++) {
            linkWaits[i] = new LinkWait();
        }
    }

    void useLinks(Links newLinks) {
        links = newLinks;
    }

    /** Stops waiting for all outstanding answers. The next accept will be for the instance {@code first}. */
    void restart(long first) {
        gapSuspects = 0;
        full = 0;
        for (int a = 0; a < timers.length; a++) {
            cursors[a] = first;
            answeredInstances[a] = first - 1;
            timers[a].reset();
        }
    }

    /**
     * Sets the acceptors that vote in this log. Nothing is sent to other acceptors. An accept does not name its log, so
     * an acceptor of another log would mistake it for a proposal in that log.
     */
    void setMembers(int acceptorBits, long nowNanos) {
        int changed = members ^ acceptorBits;
        members = acceptorBits;
        for (int a = 0; a < timers.length; a++) {
            if ((changed & 1 << a) != 0) {
                timers[a].reset();
                if (isMember(a)) {
                    timers[a].arm(nowNanos);
                }
            }
        }
    }

    boolean isMember(int acceptor) {
        return (members & 1 << acceptor) != 0;
    }

    /** Sends the accept that was put into a slot. */
    void send(Slot slot, Accept accept, long nowNanos, Effects out) {
        stamp++;
        slot.firstSentNanos = nowNanos;
        for (int a = 0; a < timers.length; a++) {
            slot.sentNanos[a] = nowNanos;
            slot.stamps[a] = stamp;
            slot.repeats[a] = 0;
            if (isMember(a)) {
                timers[a].arm(nowNanos);
                out.send(acceptors.get(a), accept);
            }
        }
    }

    /** Records an acceptor's first vote in an instance. */
    void onVote(int acceptor, long instance, long nowNanos) {
        Slot slot = slots.at(instance);
        if (slot.repeats[acceptor] == 0) {
            timers[acceptor].onSample(nowNanos - slot.sentNanos[acceptor]);
            if (slot.stamps[acceptor] > answeredStamps[acceptor]) {
                answeredStamps[acceptor] = slot.stamps[acceptor];
                answeredInstances[acceptor] = instance;
                gapSuspects |= 1 << acceptor;
            }
        } else if (links.areUsed()) {
            // Measure the round trip although the accept was repeated. A link seldom loses a message, so the vote
            // probably answers the first copy. If the acceptor's disk sync takes longer than the timeout, every accept
            // is repeated. Without these samples, the timeout would then never grow.
            timers[acceptor].onSample(Math.min(nowNanos - slot.firstSentNanos, retryNanosMax));
        }
        timers[acceptor].onAnswer(nowNanos);
    }

    void onRefused(int acceptor, AcceptRefused.Reason reason, long nowNanos) {
        // The acceptor is up but refuses, so quick repeats will not help. Leave the repeats to the timer, and set the
        // timer to its longest wait.
        gapSuspects &= ~(1 << acceptor);
        timers[acceptor].postponeTo(nowNanos + retryNanosMax);
        if (reason == AcceptRefused.Reason.STORAGE_FULL) {
            full |= 1 << acceptor;
        }
    }

    /** Records that an acceptor has accepted or trimmed something, and so has room. */
    void onRoom(int acceptor) {
        full &= ~(1 << acceptor);
    }

    /**
     * Forgets which acceptors are full, because nothing is in flight. Only the answer to a new accept can show whether
     * an acceptor is still full.
     */
    void onIdle() {
        full = 0;
    }

    /** The acceptors that said that they have no room, as a bit set. */
    int fullBits() {
        return full;
    }

    boolean isFull(int acceptor) {
        return (full & 1 << acceptor) != 0;
    }

    /** Repeats the accepts that seem to be lost. */
    void onRound(long nowNanos, Effects out) {
        for (int a = 0; a < timers.length; a++) {
            if ((gapSuspects & 1 << a) != 0 && !isFull(a)) {
                repairGaps(a, nowNanos, out);
            }
            if (timers[a].dueNanos() <= nowNanos) {
                onTimer(a, nowNanos, out);
            }
        }
        gapSuspects = 0;
    }

    private void repairGaps(int acceptor, long nowNanos, Effects out) {
        long timeoutNanos = timers[acceptor].srttNanos() / 2;
        int budget = RESEND_INSTANCES_MAX;
        for (long i = firstToRepeat(acceptor, nowNanos); i <= answeredInstances[acceptor] && budget > 0; i++) {
            Slot slot = slots.at(i);
            if (isWaiting(slot, acceptor)
                    && slot.stamps[acceptor] < answeredStamps[acceptor]
                    && nowNanos - slot.sentNanos[acceptor] >= timeoutNanos
                    && !isCarried(slot, acceptor, nowNanos)) {
                repeat(slot, acceptor, nowNanos, out);
                budget--;
            }
        }
    }

    private void onTimer(int acceptor, long nowNanos, Effects out) {
        long first = firstToRepeat(acceptor, nowNanos);
        if (first == slots.next()) {
            timers[acceptor].disarm();
            return;
        }
        long timeoutNanos = timers[acceptor].baseNanos();
        if (links.areUsed()) {
            Slot oldest = slots.at(first);
            long dueNanos = linkWaits[acceptor].dueNanos(links.to(acceptors.get(acceptor)), oldest.sentNanos[acceptor],
                    timeoutNanos, oldest.bytes, nowNanos);
            if (dueNanos > nowNanos) {
                timers[acceptor].postponeTo(dueNanos);
                return;
            }
        }
        int instances = isFull(acceptor) ? 1 : RESEND_INSTANCES_MAX;
        int bytes = RESEND_BYTES_MAX;
        for (long i = first; i < slots.next() && instances > 0 && bytes > 0; i++) {
            Slot slot = slots.at(i);
            if (isWaiting(slot, acceptor) && nowNanos - slot.sentNanos[acceptor] >= timeoutNanos
                    && !isCarried(slot, acceptor, nowNanos)) {
                bytes -= slot.bytes;
                instances--;
                repeat(slot, acceptor, nowNanos, out);
            }
        }
        timers[acceptor].onTimeout(nowNanos);
        if (isFull(acceptor)) {
            timers[acceptor].postponeTo(nowNanos + retryNanosMax);
        }
    }

    private boolean isCarried(Slot slot, int acceptor, long nowNanos) {
        return links.to(acceptors.get(acceptor)).carries(slot.sentNanos[acceptor], nowNanos);
    }

    private void repeat(Slot slot, int acceptor, long nowNanos, Effects out) {
        Accept accept = slot.accept;
        if (accept == null) {
            return;
        }
        slot.sentNanos[acceptor] = nowNanos;
        slot.stamps[acceptor] = ++stamp;
        if (slot.repeats[acceptor] < Byte.MAX_VALUE) {
            slot.repeats[acceptor]++;
        }
        retransmissions++;
        timers[acceptor].arm(nowNanos);
        out.send(acceptors.get(acceptor), accept);
    }

    /**
     * Returns the instance at which repeats to an acceptor begin. Decided instances are passed over while a decision
     * is overdue and lacks this acceptor's vote, because their accepts would take the room in the acceptor's link.
     */
    private long firstToRepeat(int acceptor, long nowNanos) {
        if (slots.base() < slots.next()) {
            Slot oldest = slots.at(slots.base());
            if (isWaiting(oldest, acceptor) && nowNanos - oldest.firstSentNanos >= retryNanosMax) {
                return slots.base();
            }
        }
        return firstWaiting(acceptor);
    }

    /**
     * Returns the lowest instance in which the leader still waits for an acceptor's answer. If there is no such
     * instance, returns the next instance to propose in.
     */
    private long firstWaiting(int acceptor) {
        long i = Math.max(cursors[acceptor], slots.tail());
        while (i < slots.next() && isSettled(slots.at(i), acceptor)) {
            i++;
        }
        cursors[acceptor] = i;
        return i;
    }

    /** Whether the leader has permanently stopped waiting for this acceptor to answer the accept in this slot. */
    private static boolean isSettled(Slot slot, int acceptor) {
        return slot.accept == null
                || (slot.votes & 1 << acceptor) != 0
                || (slot.decided && slot.repeats[acceptor] >= STRAGGLER_REPEATS_MAX);
    }

    private boolean isWaiting(Slot slot, int acceptor) {
        return isMember(acceptor) && !isSettled(slot, acceptor);
    }

    /** Returns whether the leader no longer waits for any acceptor to answer the accept in this slot. */
    boolean isDone(Slot slot) {
        for (int a = 0; a < timers.length; a++) {
            if (isWaiting(slot, a)) {
                return false;
            }
        }
        return true;
    }

    long nextDeadlineNanos() {
        long deadline = MonotonicTime.NO_DEADLINE;
        if (slots.tail() < slots.next()) {
            for (RetransmissionTimer timer : timers) {
                deadline = Math.min(deadline, timer.dueNanos());
            }
        }
        return deadline;
    }

    RetransmissionTimer timer(int acceptor) {
        return timers[acceptor];
    }

    long retransmissions() {
        return retransmissions;
    }
}
