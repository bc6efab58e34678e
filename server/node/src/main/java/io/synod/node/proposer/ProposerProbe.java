package io.synod.node.proposer;

import io.synod.node.status.Condition;
import io.synod.node.status.RoleProbe;
import io.synod.proposer.Proposer;
import io.synod.proposer.ProposerView;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.LeaderHint;
import org.jspecify.annotations.Nullable;

/** Shows the proposer, and whether there is a leader that can decide. */
final class ProposerProbe implements RoleProbe<ProposerView> {

    private final Proposer proposer;
    /** Once this is true, an election does not make all proposers unready together. */
    private volatile boolean hasSeenLeader;

    ProposerProbe(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public RoleType role() {
        return RoleType.PROPOSER;
    }

    @Override
    public ProposerView view(long nowNanos) {
        ProposerView view = proposer.view(nowNanos);
        hasSeenLeader = hasSeenLeader || view.state() == Proposer.State.LEADER
                || view.leaderId() != LeaderHint.NOBODY;
        return view;
    }

    @Override
    public Condition quorum(ProposerView view) {
        return switch (view.state()) {
            case LEADER -> view.storageFull()
                    ? Condition.notOk("leads at " + view.ballot() + ", but acceptors have no room")
                    : Condition.ok("leads at " + view.ballot());
            case FOLLOWER, CANDIDATE -> view.leaderId() == LeaderHint.NOBODY
                    ? Condition.notOk("no leader; acceptors that vote: " + voting(view, true) + " of "
                            + view.acceptors().size() + otherLog(voting(view, false)))
                    : Condition.ok("proposer " + view.leaderId() + " leads");
        };
    }

    @Override
    public @Nullable String absence(ProposerView view) {
        return view.member() ? null : "proposer " + view.id() + " is no member: it was removed, or is not added yet";
    }

    @Override
    public @Nullable String pending(ProposerView view) {
        return hasSeenLeader ? null : quorum(view).text();
    }

    private static long voting(ProposerView view, boolean inItsLog) {
        return view.acceptors().stream()
                .filter(acceptor -> acceptor.status() == Status.VOTING)
                .filter(acceptor -> acceptor.logId().equals(view.logId()) == inItsLog)
                .count();
    }

    private static String otherLog(long voting) {
        return voting == 0 ? "" : ", in another log: " + voting;
    }
}
