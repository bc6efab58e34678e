package io.synod.cli.members;

import io.synod.cli.remote.MembersCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.NodeView;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.status.LocalServices;
import io.synod.health.Survey;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.response.Members;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a member, which may be dead or alive, with a running service.
 *
 * @param phase1 the phase-1 quorum afterwards; null for the present one
 * @param phase2 the same for phase 2
 */
record MemberReplacement(MembersCalls members, Progress progress, @Nullable Integer phase1, @Nullable Integer phase2) {

    private static final long LOOK_MILLIS = 500;
    /** Each attempt at a removal leaves a line in the audit log. */
    private static final long COPY_LOOK_MILLIS = 2_000;

    /**
     * Waits until a service answers, and returns who it is.
     *
     * @param udp where the service's datagrams go
     * @throws CommandFailure if it does not answer in time, or is of another type
     */
    static NodeId identify(PeerAddress udp, NodeType type, LocalServices http, Duration deadline, Progress progress) {
        PeerAddress address = new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP);
        long endNanos = System.nanoTime() + deadline.toNanos();
        while (true) {
            Survey.Answer<NodeView> answer = http.survey(List.of(address)).getFirst();
            NodeView view = answer.view();
            if (view != null) {
                String name = view.node().name();
                if (!name.matches(type.label() + "-\\d{1,2}")) {
                    throw new CommandFailure(ExitStatus.REFUSED,
                            "nothing was changed: the service at " + address + " is '" + name
                                    + "', which is no " + type);
                }
                return NodeId.parse(name);
            }
            if (System.nanoTime() - endNanos > 0) {
                throw new CommandFailure(ExitStatus.UNREACHABLE,
                        "nothing was changed: the new " + type + " at " + address
                                + " " + answer.problem() + "; start it first");
            }
            progress.state("waiting for the new " + type + " at " + address);
            Pause.millis(LOOK_MILLIS);
        }
    }

    /**
     * Makes the change, and returns who belongs to the cluster then.
     *
     * @param address where the datagrams of the new member go
     * @throws CommandFailure if it is refused, or takes too long
     */
    Members replace(NodeId former, NodeId next, PeerAddress address) {
        Members before = members.awaitComplete();
        String put = next + "=" + address;
        boolean hasFormer = MembersCalls.isMember(before, former.toString());
        if (next.equals(former) && hasFormer) {
            requireMovedOrEmpty(former, address);
            return members.change(put, null, phase1, phase2);
        }
        if (MembersCalls.isMember(before, next.toString())) {
            if (hasFormer) {
                // A mistyped address must not make the cluster smaller.
                throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: " + next
                        + " is a member already; if it was added to replace " + former
                        + ", 'synod members remove' completes the replacement");
            }
            progress.line("nothing was changed: " + former + " is no member, and " + next + " is a member already");
            return before;
        }
        if (!hasFormer) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: " + former + " is no member");
        }
        Roster roster = members.roster();
        List<NodeResponse> learners = roster.with(RoleType.LEARNER);
        boolean othersHaveLog = learners.stream().anyMatch(one -> !one.node().equals(former) && roster.serves(one));
        boolean hasLog = learners.stream().anyMatch(one -> one.node().equals(former) && !one.isSilent());
        if (othersHaveLog || !hasLog) {
            // No membership has both nodes, so the quorums stay as they are, and nothing waits for a dead member.
            try {
                return members.change(put, former, phase1, phase2);
            } catch (CommandFailure e) {
                if (!hasLog || !isLastCopy(e)) {
                    throw e;
                }
            }
        }
        progress.line(next + " is added first, since it can take the log only from " + former
                + ". If this command is interrupted after that, 'synod members remove' completes the replacement");
        try {
            members.change(Map.of("put", put));
        } catch (CommandFailure e) {
            throw e.status() != ExitStatus.UNKNOWN ? e
                    : new CommandFailure(e.status(),
                            "it is not known whether " + next
                                    + " was added in full. When 'synod members' lists it and waits for nothing, remove "
                                    + former + " by 'synod members remove'",
                            e);
        }
        return removeOnceCopied(former, next);
    }

    /** The other learners can complete a change while the new one is still taking the log. */
    private Members removeOnceCopied(NodeId former, NodeId next) {
        while (true) {
            try {
                return members.change(null, former, phase1, phase2);
            } catch (CommandFailure e) {
                if (!isLastCopy(e)) {
                    throw e;
                }
                if (!members.hasTimeLeft()) {
                    throw new CommandFailure(ExitStatus.UNKNOWN, next + " was added, and 'synod members remove'"
                            + " completes the replacement once it has the log. So far " + e.getMessage(), e);
                }
            }
            progress.state("waiting until " + next + " has the log of " + former);
            Pause.millis(COPY_LOOK_MILLIS);
        }
    }

    private static boolean isLastCopy(CommandFailure failure) {
        return failure.getCause() instanceof MembersCalls.LastCopyException;
    }

    /** Refuses to replace a working member with itself, since the operator would then switch off its host. */
    private void requireMovedOrEmpty(NodeId member, PeerAddress address) {
        Roster roster = members.roster();
        for (NodeResponse present : roster.members()) {
            boolean hasLostData = member.type().hosts(RoleType.ACCEPTOR) && !present.view().isVoting();
            if (present.node().equals(member) && present.udp().equals(address) && present.hasView() && !hasLostData) {
                throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: the service at " + address + " is "
                        + member
                        + " itself. If an earlier run has moved it there, nothing is left to do; otherwise name the"
                        + " host that is to take its place");
            }
        }
    }
}
