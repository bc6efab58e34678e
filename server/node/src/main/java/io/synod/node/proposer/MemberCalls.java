package io.synod.node.proposer;

import io.synod.node.part.NodeCore;
import io.synod.node.problem.ProblemException;
import io.synod.proposer.MembersView;
import io.synod.proposer.Proposer;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.MembershipChange.Place;
import io.synod.protocol.membership.MembershipChange.RefusedException;
import io.synod.protocol.membership.Memberships;
import io.synod.response.MemberInfo;
import io.synod.response.Members;
import io.synod.response.ProblemType;
import io.synod.response.ProposedChange;
import io.synod.runtime.setup.NodeSettings;
import io.synod.udp.address.PeerAddress;
import io.synod.udp.address.PeerDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows an operator the cluster's members, and asks the leader to change them. Any thread but the loop's may call. */
public record MemberCalls(NodeCore core, Proposer proposer, PeerDirectory peers, LeavingLearners leaving) {

    /** A node that was just started may take this long to be heard. */
    private static final long HEAR_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOK_MILLIS = 50;

    /** How one attempt at a change has ended. */
    private sealed interface Attempt {}

    private record Proposed(int number) implements Attempt {}

    private record Refused(RefusedException why) implements Attempt {}

    /** The proposer would make the change, but the learners must first be asked what they hold. */
    private record Checked(Membership present, Membership next, long trimmed) implements Attempt {}

    /**
     * Returns the members of the cluster.
     *
     * @throws ProblemException if the loop does not answer
     */
    public Members members() {
        return shown(core.call((nowNanos, effects) -> proposer.members(nowNanos)));
    }

    /**
     * Proposes a change of members, and returns when it is proposed. The change is complete when {@link #members} shows
     * its number and waits for nothing.
     *
     * @param put the nodes to add or move, as {@code acceptor-3=HOST:PORT} with commas between them
     * @param remove the nodes to remove, as {@code acceptor-1} with commas between them
     * @param phase1 the phase-1 quorum after the change; null keeps it, or keeps it a majority
     * @param phase2 the same for phase 2
     * @param level the protocol level to raise the cluster to; null keeps the present one
     * @param mayLoseLog whether a learner may leave with the last copy of a part of the log (rule K7)
     * @param audit receives the request in words, once the request is parsed
     * @throws ProblemException if the change cannot be read or made, or if the loop does not answer
     */
    public ProposedChange change(@Nullable String put, @Nullable String remove, @Nullable Integer phase1,
            @Nullable Integer phase2, @Nullable Integer level, boolean mayLoseLog, Consumer<String> audit)
            throws InterruptedException {
        NodeSettings settings = core.node().settings();
        if (level != null && !settings.levels().speaks(level)) {
            throw ProblemException.conflict(ProblemType.MEMBERS_STAY, settings.nodeId() + " speaks "
                    + settings.levels().inWords() + ", and no protocol level " + level);
        }
        MembershipChange change;
        try {
            change = new MembershipChange(places(put), nodes(remove), phase1, phase2, level);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(e);
        }
        audit.accept("put=" + change.put().stream().map(place -> place.node() + "=" + place.address()).toList()
                + " remove=" + change.removed() + (level == null ? "" : " level=" + level)
                + (mayLoseLog ? " confirmed" : ""));
        return propose(change, mayLoseLog);
    }

    /** Proposes the change, again and again while a node that must be heard has not answered. */
    private ProposedChange propose(MembershipChange change, boolean mayLoseLog) throws InterruptedException {
        long endNanos = System.nanoTime() + HEAR_NANOS_MAX;
        List<NodeId> notMoved = core.call((nowNanos, effects) -> proposer.notMoved(change.put(), nowNanos));
        if (!notMoved.isEmpty()) {
            throw ProblemException.conflict(ProblemType.MEMBERS_STAY, notMoved.getFirst()
                    + " still runs at its old address, and the new one is no other name of that address: stop it there,"
                    + " and start it at the new address first");
        }
        // The learners' answers hold only for the membership about which they were asked.
        int clearedThrough = mayLoseLog ? Integer.MAX_VALUE : 0;
        String warning = null;
        while (true) {
            boolean isLast = System.nanoTime() - endNanos > 0;
            switch (attempt(change, clearedThrough)) {
                case Proposed(int number) -> {
                    return new ProposedChange(number, warning);
                }
                case Refused(RefusedException why) -> {
                    if (!why.isPassing() || isLast) {
                        throw giveUp(change, String.valueOf(why.getMessage()));
                    }
                    TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                }
                case Checked(Membership present, Membership next, long trimmed) -> {
                    long askedNanos = System.nanoTime();
                    LeavingLearners.Finding finding = leaving.judge(present, next, trimmed);
                    if (finding.objection() != null) {
                        throw giveUp(change, finding.objection() + ". Start any learner that is down, or add one with"
                                + " room for the whole log and let it catch up. To give that part up, repeat the change"
                                + " with --yes (\"confirm\":true)").with("lastCopy", true);
                    }
                    warning = finding.warning();
                    clearedThrough = next.number();
                    // The answers to the proposer's probes may have expired meanwhile.
                    endNanos += System.nanoTime() - askedNanos;
                }
            }
        }
    }

    /** @param clearedThrough the number of the last membership that learners may leave for */
    private Attempt attempt(MembershipChange change, int clearedThrough) {
        return core.call((nowNanos, effects) -> {
            change.put().stream().filter(place -> !place.address().isEmpty())
                    .forEach(place -> core.node().expect(place.node(), place.address()));
            try {
                Membership present = proposer.members(nowNanos).members();
                Membership next = proposer.check(change, nowNanos);
                return next.number() > clearedThrough && !LeavingLearners.of(present, next).isEmpty()
                        ? new Checked(present, next, proposer.trimmed())
                        : new Proposed(proposer.change(change, Memberships.ALPHA, nowNanos));
            } catch (RefusedException e) {
                return new Refused(e);
            }
        });
    }

    /** Sends datagrams to the present addresses again, and returns the refusal. */
    private ProblemException giveUp(MembershipChange change, String why) {
        return core.call((nowNanos, effects) -> {
            Membership present = proposer.members(nowNanos).members();
            change.put().forEach(place -> core.node().expect(place.node(), present.addressOf(place.node())));
            proposer.forgetProbes();
            return ProblemException.conflict(ProblemType.MEMBERS_STAY, why);
        });
    }

    private List<Place> places(@Nullable String text) {
        List<Place> places = new ArrayList<>();
        for (String one : named(text)) {
            int equals = one.indexOf('=');
            PeerAddress address = equals < 0 ? null : PeerAddress.parse(one.substring(equals + 1).strip());
            NodeId member = NodeId.parse(equals < 0 ? one : one.substring(0, equals));
            places.add(address == null ? new Place(member, "", "")
                    : new Place(member, address.toString(), "", peers.isAlias(member, address)));
        }
        return places;
    }

    private static List<NodeId> nodes(@Nullable String text) {
        return named(text).stream().map(NodeId::parse).toList();
    }

    private static List<String> named(@Nullable String text) {
        return text == null || text.isBlank() ? List.of() : List.of(text.split(",", -1));
    }

    private static Members shown(MembersView view) {
        var members = view.members();
        var layout = members.layout();
        return new Members(members.number(), members.level(), view.start(), members.quorums(), members.trimQuorum(),
                members.acceptors().stream().map(member -> one(layout.acceptor(member.id()), member)).toList(),
                members.proposers().stream().map(member -> one(layout.proposer(member.id()), member)).toList(),
                members.learners().stream().map(member -> one(layout.learner(member.id()), member)).toList(),
                view.leads(), view.leaderId(), view.waitsFor(), view.leaving().stream().map(NodeId::toString).toList());
    }

    private static MemberInfo one(NodeId node, Member member) {
        return new MemberInfo(node.toString(), member.address().isEmpty() ? null : member.address(),
                member.storageId().isKnown() ? member.storageId().toString() : null);
    }
}
