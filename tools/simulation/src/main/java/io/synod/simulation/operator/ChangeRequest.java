package io.synod.simulation.operator;

import io.synod.proposer.Proposer;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import org.jspecify.annotations.Nullable;

/** Asks a proposer for a change of members as its endpoint does: again and again while a node has not answered. */
public final class ChangeRequest {

    private static final long AGAIN_NANOS = 50_000_000L;
    private static final int TRIES = 20;

    /** Is told how a request ends, unless the proposer goes down before. */
    public interface Listener {

        /** Returns why a change that the proposer would make loses a part of the log; null if it does not. */
        default @Nullable String objection(Host leader, Membership present, Membership next, long trimmed) {
            return null;
        }

        /** The change is proposed as the membership of a number. */
        void proposed(int number);

        void refused(MembershipChange.RefusedException why);
    }

    private final EventQueue events;
    private final Host host;
    private final long start;
    private final Proposer proposer;
    private final MembershipChange change;
    private final int distance;
    private final Listener listener;
    private int tries;
    private boolean ended;

    /** @param distance how many instances after the one in which they are decided the members take over */
    public ChangeRequest(EventQueue events, Host host, Proposer proposer, MembershipChange change, int distance,
            Listener listener) {
        this.events = events;
        this.host = host;
        this.start = host.starts();
        this.proposer = proposer;
        this.change = change;
        this.distance = distance;
        this.listener = listener;
    }

    /** Whether it has neither ended, nor gone down with its proposer. */
    boolean isOpen() {
        return !ended && host.isUp() && host.starts() == start && !host.node().isFailed();
    }

    /** Asks in the proposer's next round. */
    public void ask() {
        if (isOpen()) {
            host.execute((nowNanos, _) -> ask(nowNanos));
        }
    }

    private void ask(long nowNanos) {
        tries++;
        change.put().forEach(place -> host.node().expect(place.node(), place.address()));
        try {
            Membership next = proposer.check(change, nowNanos);
            String objection = listener.objection(host, proposer.members(nowNanos).members(), next, proposer.trimmed());
            if (objection != null) {
                throw new MembershipChange.RefusedException(objection);
            }
            int number = proposer.change(change, distance, nowNanos);
            ended = true;
            listener.proposed(number);
        } catch (MembershipChange.RefusedException e) {
            if (e.isPassing() && tries < TRIES) {
                events.after(AGAIN_NANOS, this::ask);
                return;
            }
            ended = true;
            Membership present = proposer.members(nowNanos).members();
            change.put().forEach(place -> host.node().expect(place.node(), present.addressOf(place.node())));
            proposer.forgetProbes();
            listener.refused(e);
        }
    }
}
