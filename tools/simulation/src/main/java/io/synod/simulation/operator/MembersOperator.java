package io.synod.simulation.operator;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.view.AcceptorView;
import io.synod.proposer.MembersView;
import io.synod.proposer.Proposer;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.membership.MembershipChange.Place;
import io.synod.simulation.fault.Misconfigurations;
import io.synod.simulation.fault.Nemesis;
import io.synod.simulation.learner.Removals;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.option.MemberOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes, moves and exchanges nodes of every role at random moments, through the proposer that leads. It takes
 * no care of its own: it removes the last proposer or learner that works as readily as any, and by mistake names
 * addresses where nobody is and nodes that were never started. The leader must refuse what would do harm.
 *
 * <p>An acceptor or a learner that has left runs on, or is emptied once it may be switched off (rule M10), and can be
 * added again. In a cluster of replicas all this happens to whole replicas.
 */
public final class MembersOperator implements ChangeRequest.Listener {

    /** What the operator does to hosts. */
    public interface Machines extends Nemesis.Victim {

        /**
         * Restarts a host that is a member no more with an empty store.
         *
         * @param before the last instance that was decided without the present members
         */
        void empty(Host host, long before);
    }

    private static final int ACCEPTORS_MAX = 5;
    private static final int ACCEPTORS_MIN = 2;
    private static final double LOSS = 0.2;
    private static final double MOVE = 0.2;

    private final Surroundings around;
    private final SeededRandom random;
    private final MemberOptions options;
    private final Machines machines;
    private final List<HostedRoles> hostedRoles;
    private final Misconfigurations misconfigurations;

    /** The type of the nodes that host the acceptors. */
    private final NodeType voters;

    private @Nullable ChangeRequest request;

    /** The highest number of a membership that was proposed: if it is not decided, a later leader may find it. */
    private int proposed;

    /** @param hostedRoles the roles on each host, by its index */
    public MembersOperator(Surroundings around, SeededRandom random, Machines machines, List<HostedRoles> hostedRoles,
            Misconfigurations misconfigurations) {
        this.around = around;
        this.random = random;
        this.options = around.options().members();
        this.machines = machines;
        this.hostedRoles = hostedRoles;
        this.misconfigurations = misconfigurations;
        this.voters = all(NodeType.REPLICA).isEmpty() ? NodeType.ACCEPTOR : NodeType.REPLICA;
    }

    public void start() {
        around.faulty().repeat(options.changeNanosMean(), random, () -> askLeaders(this::draw));
    }

    /** Another log begins, with the first members. */
    public void startAnew() {
        proposed = 0;
    }

    /** Asks for a protocol level, unless the members have it. */
    void raiseLevel(int level) {
        askLeaders(view -> view.members().level() >= level ? null
                : new MembershipChange(List.of(), List.of(), null, null, level));
    }

    /** Asks a proposer that leads and waits for nothing for the change that is made of its view, if there is one. */
    private void askLeaders(Function<MembersView, @Nullable MembershipChange> changes) {
        for (Host host : machines.hosts()) {
            Proposer proposer = hostedRoles.get(host.index()).proposer();
            if (proposer == null || !host.isUp() || (request != null && request.isOpen())) {
                continue;
            }
            // A leader of a former log that has just woken up shows members that tell nothing about the present log.
            if (!host.node().memberships().logId().equals(around.checker().logId())) {
                continue;
            }
            MembersView view = proposer.members(host.localNanos());
            MembershipChange change = view.leads() && view.waitsFor() == null ? changes.apply(view) : null;
            if (change != null) {
                around.trace().record("a change of members is asked for: " + change);
                request = new ChangeRequest(around.events(), host, proposer, change, options.distance(), this);
                request.ask();
            }
        }
    }

    @Override
    public @Nullable String objection(Host leader, Membership present, Membership next, long trimmed) {
        return new Removals(around).objection(leader, present, next, trimmed);
    }

    @Override
    public void proposed(int number) {
        proposed = Math.max(proposed, number);
        around.faults().memberChanges++;
        around.trace().record("membership " + number + " is proposed");
    }

    @Override
    public void refused(MembershipChange.RefusedException why) {
        around.trace().record("no change of members: " + why.getMessage());
    }

    private List<Host> all(NodeType type) {
        return machines.hosts().stream().filter(host -> host.type() == type).toList();
    }

    private static NodeId nameOf(Host host) {
        return NodeId.of(host.type(), host.id());
    }

    private @Nullable MembershipChange draw(MembersView view) {
        List<Place> put = new ArrayList<>();
        List<NodeId> removed = new ArrayList<>();
        if (random.chance(LOSS)) {
            loseAStore(random.oneOf(all(voters)));
        }
        exchangeVoters(view, put, removed);
        if (voters == NodeType.ACCEPTOR) {
            if (random.between(0, 2) == 0) {
                exchange(view, NodeType.PROPOSER, put, removed);
            }
            if (random.nextBoolean()) {
                exchange(view, NodeType.LEARNER, put, removed);
            }
        }
        return put.isEmpty() && removed.isEmpty() ? null : MembershipChange.of(put, removed);
    }

    private void loseAStore(Host host) {
        around.events().after(1, () -> {
            if (host.isUp() && machines.mayForget(host)) {
                machines.crash(host, true, 1);
            }
        });
    }

    private void exchangeVoters(MembersView view, List<Place> put, List<NodeId> removed) {
        List<NodeId> members = view.members().layout().acceptorNodes();
        List<Host> others = new ArrayList<>();
        for (Host host : all(voters)) {
            Acceptor acceptor = hostedRoles.get(host.index()).acceptor();
            AcceptorView seen = acceptor == null ? null : acceptor.view(0);
            if (members.contains(nameOf(host))) {
                if (seen != null && !view.members().names(host.id(), seen.storageId()) && random.nextBoolean()) {
                    put.add(new Place(nameOf(host), "", ""));
                }
            } else if (seen == null || !seen.logId().isKnown() || !emptyIfItMayGo(host, view)) {
                others.add(host);
            }
        }
        boolean adds = !others.isEmpty() && members.size() < ACCEPTORS_MAX && random.nextBoolean();
        if (adds) {
            put.add(placeOf(nameOf(random.oneOf(others)), ""));
        }
        NodeId chosen = random.oneOf(members);
        if (put.stream().anyMatch(place -> place.node().equals(chosen))) {
            return;
        }
        if (members.size() > ACCEPTORS_MIN && random.chance(adds ? 0.5 : 0.7)) {
            removed.add(chosen);
        } else if (random.chance(MOVE)) {
            put.add(placeOf(chosen, elsewhere()));
        }
    }

    /**
     * One proposer or learner comes, goes, is exchanged, or is said to be elsewhere, so that what a learner held counts
     * no more until it reports again (rule M21). One that has gone runs on, as one that nobody has switched off yet.
     */
    private void exchange(MembersView view, NodeType type, List<Place> put, List<NodeId> removed) {
        Host chosen = random.oneOf(all(type));
        NodeId node = nameOf(chosen);
        if (!view.members().nodes().contains(node)) {
            if (type == NodeType.PROPOSER || !emptyIfItMayGo(chosen, view)) {
                put.add(placeOf(node, ""));
            }
        } else if (random.chance(MOVE)) {
            put.add(placeOf(node, elsewhere()));
        } else {
            removed.add(node);
            if (type == NodeType.PROPOSER && misconfigurations.errs()) {
                put.add(new Place(NodeId.of(type, all(type).size()), "never-started:1", ""));
            }
        }
    }

    private Place placeOf(NodeId node, String address) {
        return new Place(node, misconfigurations.errs() ? Host.NOWHERE : address, "");
    }

    private String elsewhere() {
        return "moved:" + random.between(1, 65_535);
    }

    /**
     * Sometimes empties a node that is no member, unless members can still come that it belongs to; returns whether it
     * does.
     */
    private boolean emptyIfItMayGo(Host host, MembersView view) {
        boolean empties = host.isUp() && view.members().number() > 1 && proposed <= view.members().number()
                && random.chance(0.7);
        if (empties) {
            around.events().after(1, () -> machines.empty(host, view.start() - 1));
        }
        return empties;
    }
}
