package io.synod.embedded.internal;

import io.synod.Member;
import io.synod.MemberStatus;
import io.synod.RefusedException;
import io.synod.SynodException;
import io.synod.acceptor.view.AcceptorView;
import io.synod.acceptor.view.RejoinView;
import io.synod.learner.view.LearnerView;
import io.synod.node.ServerNode;
import io.synod.node.problem.ProblemException;
import io.synod.node.report.NodeProblems;
import io.synod.node.status.NodeViews;
import io.synod.proposer.ProposerView;
import io.synod.protocol.message.LeaderHint;
import io.synod.runtime.loop.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Shows a replica to its application, from the views that also answer an operator's calls. Thread-safe. */
final class EmbeddedMember implements Member {

    private final EmbeddedReplica replica;
    private final ServerNode node;

    EmbeddedMember(EmbeddedReplica replica) {
        this.replica = replica;
        this.node = replica.node();
    }

    @Override
    public MemberStatus status() {
        NodeViews views = node.views();
        AcceptorView acceptor = views.current(node.acceptor().probe(), AcceptorView.class);
        ProposerView proposer = views.current(node.proposer().probe(), ProposerView.class);
        LearnerView learner = views.current(node.learner().probe(), LearnerView.class);
        // A loop that has ended leaves its last views behind.
        boolean runs = node.loop().state() == EventLoop.State.RUNNING;
        List<String> problems = new ArrayList<>(NodeProblems.ofMember(node));
        String stopped = node.learner().log().availability().stopped();
        if (runs && stopped != null) {
            problems.add("the learner delivers no more: " + stopped);
        }
        return new MemberStatus(node.core().description().id(),
                runs && acceptor != null ? stateOf(acceptor) : MemberStatus.State.OUT,
                runs && proposer != null && proposer.leaderId() != LeaderHint.NOBODY
                        ? OptionalInt.of(proposer.leaderId()) : OptionalInt.empty(),
                members(), learner == null ? 0 : learner.gapInstances(), problems);
    }

    private static MemberStatus.State stateOf(AcceptorView acceptor) {
        return acceptor.removed() != null ? MemberStatus.State.OUT : switch (acceptor.status()) {
            case FORMING -> MemberStatus.State.FORMING;
            case VOTING -> acceptor.rejoin().stage() == RejoinView.Stage.ADMITTED ? MemberStatus.State.REJOINING
                    : MemberStatus.State.VOTING;
            case REJOINING -> MemberStatus.State.REJOINING;
            case OUT -> MemberStatus.State.OUT;
        };
    }

    /** A membership names an address only if a change has given one. The others are in this member's own list. */
    private Map<Integer, String> members() {
        Map<Integer, String> listed = new HashMap<>();
        if (node.placement().hasSockets()) {
            node.core().description().cluster().addresses()
                    .forEach((member, address) -> listed.put(member.id(), address.toString()));
        }
        Map<Integer, String> present = new HashMap<>();
        for (var member : node.core().node().memberships().newest().acceptors()) {
            present.put(member.id(),
                    member.address().isEmpty() ? listed.getOrDefault(member.id(), "") : member.address());
        }
        return present;
    }

    @Override
    public void rejoin() {
        if (replica.isClosed()) {
            throw new RefusedException(RefusedException.Reason.CLOSED, "this Synod was closed");
        }
        try {
            var unused = node.acceptor().rejoins().rejoin();
        } catch (ProblemException e) {
            throw new SynodException(String.valueOf(e.getMessage()), e);
        }
    }
}
