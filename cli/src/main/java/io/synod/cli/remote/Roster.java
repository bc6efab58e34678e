package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.key.KeySource;
import io.synod.cluster.property.PaxosProperties;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.response.NodeDescriptor.KeyInfo;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The present members of a cluster, as those that answer know them. A cluster file is only the way to them. Where
 * nobody says who the members are, they are those that the file names.
 */
public final class Roster {

    /** How the problem of a node begins that answers for a cluster of another name. */
    static final String OF_ANOTHER_CLUSTER = "belongs to the cluster ";

    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);
    /** A learner that lacks more instances than this of another's is chosen only if no other serves. */
    private static final long LAG_INSTANCES_MAX = 2_000;
    /** The first membership that a file takes addresses from. */
    private static final int FIRST_CHANGE = 2;

    private final ClusterFile given;
    private final NodeView informed;
    private final List<NodeResponse> members;
    private final List<NodeResponse> others;

    /** @param informed the view that names the members; {@link NodeView#NONE} if there is none */
    Roster(ClusterFile given, NodeView informed, List<NodeResponse> members, List<NodeResponse> others) {
        this.given = given;
        this.informed = informed;
        this.members = List.copyOf(members);
        this.others = List.copyOf(others);
    }

    /** Finds the members, and does not wait for a few that are silent while the others suffice. */
    public static Roster find(ClusterFile file, ServiceCalls calls) {
        return discover(new MemberDiscovery(file, calls, ANSWER_MAX), false);
    }

    /**
     * Finds the members, and waits for each.
     *
     * @param wait how long a member may be silent
     */
    public static Roster survey(ClusterFile file, ServiceCalls calls, Duration wait) {
        return discover(new MemberDiscovery(file, calls, wait), true);
    }

    private static Roster discover(MemberDiscovery discovery, boolean waitsForAll) {
        try {
            return discovery.run(waitsForAll);
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        }
    }

    /** Returns the members, acceptors first, by their ids. */
    public List<NodeResponse> members() {
        return members;
    }

    /** Returns the members with a role, by their ids. */
    public List<NodeResponse> with(RoleType role) {
        return members.stream().filter(member -> member.node().type().hosts(role)).toList();
    }

    /** Returns the nodes that the file names and that are no members. */
    public List<NodeResponse> others() {
        return others;
    }

    /** Returns whether a node has said who the members are. */
    public boolean isTold() {
        return !informed.isNone();
    }

    /** Returns the quorums of the members. */
    public Quorums quorums() {
        return Objects.requireNonNullElseGet(informed.cluster().quorums(), given::quorums);
    }

    /** Returns the cluster's name, as its members have it. */
    public String name() {
        return isTold() ? informed.cluster().name() : given.addresses().name();
    }

    /** Returns where the other members send a member's datagrams, which need not be where this machine does. */
    public PeerAddress innerAddress(NodeResponse member) {
        return Objects.requireNonNullElse(MemberDiscovery.addressIn(informed, member.node()), member.udp());
    }

    /**
     * Returns what the members' log takes over from former ones; null for nothing. A member that lost its disk may not
     * know.
     */
    public @Nullable Continuation continuation() {
        return members.stream().flatMap(member -> Stream.ofNullable(member.continuation()))
                .max(Comparator.comparingInt(former -> former.toString().split(",", -1).length)).orElse(null);
    }

    /** Returns the cluster file with the present members in the place of those that it names. */
    public ClusterFile file() {
        if (!isTold()) {
            return given;
        }
        return given.withMembers(new Membership(FIRST_CHANGE, informed.cluster().level(),
                informed.cluster().replicas(), quorums(), 1, listed(RoleType.ACCEPTOR),
                listed(RoleType.PROPOSER), listed(RoleType.LEARNER)));
    }

    private List<Member> listed(RoleType role) {
        return with(role).stream().map(member -> new Member(member.node().id(), StorageId.UNKNOWN,
                member.udp().toString(), member.http().toString())).toList();
    }

    /**
     * Returns whether those that have answered make a cluster that works, so that the others can tell nothing newer.
     */
    boolean suffices() {
        List<NodeResponse> acceptors = with(RoleType.ACCEPTOR);
        return isTold() && 2 * acceptors.stream().filter(NodeResponse::hasView).count() > acceptors.size()
                && members.stream().anyMatch(NodeResponse::leads) && members.stream().anyMatch(NodeResponse::serves);
    }

    /** Returns why nothing of the cluster can be reached; null if something can. */
    public @Nullable String whyUnreached() {
        if (isTold() || !members.stream().allMatch(NodeResponse::isSilent)) {
            return null;
        }
        return "nobody of the cluster file answers: " + members.stream()
                .map(member -> member.node() + " at " + member.http() + " " + member.answer().problem())
                .collect(Collectors.joining("; "));
    }

    /** Returns whether only nodes of a cluster with another name answer. */
    public boolean isOfAnotherCluster() {
        return whyUnreached() != null && members.stream()
                .anyMatch(member -> String.valueOf(member.answer().problem()).startsWith(OF_ANOTHER_CLUSTER));
    }

    /**
     * Returns this roster if anything of the cluster answers.
     *
     * @throws CommandFailure if nothing does
     */
    public Roster requireReached() {
        String why = whyUnreached();
        if (why != null) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, isOfAnotherCluster() ? why
                    : why + ". Start the cluster, or name one of its present members in the file");
        }
        return this;
    }

    /**
     * Returns why the members would drop every datagram of a client that goes by the file; null if nothing says so.
     *
     * @throws ConfigurationException if the file's keys cannot be read
     */
    public @Nullable String whyUnheard() {
        String own = given.addresses().name();
        if (!name().equals(own)) {
            return "the cluster is called '" + name() + "', and the file does not say so: set "
                    + PaxosProperties.CLUSTER_NAME + " there";
        }
        List<KeyInfo> rings = members.stream().flatMap(member -> Stream.ofNullable(member.view().keys())).toList();
        KeySource keys = given.keys();
        if (rings.isEmpty() || rings.stream().anyMatch(ring -> mayHear(ring, keys))) {
            return null;
        }
        int sending = rings.getFirst().sending();
        return sending == 0
                ? "the cluster's datagrams are in plain text, but the file has a key: remove the key from the file"
                : "the cluster seals datagrams with its key " + sending + ", and the file has "
                        + (keys == null ? "no key" : "another key") + ": " + PaxosProperties.KEY_FILE
                        + " must name the client keys of this cluster (synod keygen --client)";
    }

    private static boolean mayHear(KeyInfo ring, @Nullable KeySource keys) {
        boolean isPlain = ring.sending() == 0;
        if (keys == null || isPlain) {
            return keys == null && isPlain;
        }
        String sending = KeyFile.fingerprints(keys.ring()).getFirst();
        return ring.fingerprints().contains(sending);
    }

    /**
     * Returns the learners in the order in which they are best asked: those that serve first, and of equals the lowest
     * id.
     */
    public List<NodeResponse> learners() {
        return with(RoleType.LEARNER).stream().sorted(Comparator.comparingInt(this::rank)).toList();
    }

    private int rank(NodeResponse learner) {
        if (serves(learner)) {
            return 0;
        }
        boolean isFurthest = learner.delivered() == furthest();
        return learner.answer().ready() && isFurthest ? 1 : learner.hasView() ? 2 : learner.isSilent() ? 4 : 3;
    }

    private long furthest() {
        return members.stream().mapToLong(NodeResponse::delivered).max().orElse(0);
    }

    /** Returns whether a learner is a member that follows the log, and is not far behind the others. */
    public boolean serves(NodeResponse learner) {
        return learner.serves() && furthest() - learner.delivered() <= LAG_INSTANCES_MAX;
    }

    /**
     * Returns the learner of an id, or else the best.
     *
     * @param id what the option {@code --learner} says; null for any
     * @throws CommandFailure if there is no such learner
     */
    public NodeResponse learner(@Nullable Integer id) {
        if (id != null) {
            return node(RoleType.LEARNER, "--learner", id);
        }
        if (learners().isEmpty()) {
            throw new CommandFailure(ExitStatus.UNREACHABLE,
                    "the cluster file names no learner, and no node that it names says who the members are");
        }
        return learners().getFirst();
    }

    /**
     * Returns a member, or else a node that only the file names: that one says itself why it does not serve.
     *
     * @param option what has named the id
     * @throws CommandFailure if there is no such node
     */
    public NodeResponse node(RoleType role, String option, int id) {
        return Stream.concat(members.stream(), others.stream().filter(other -> !other.isSilent()))
                .filter(one -> one.node().type().hosts(role) && one.node().id() == id).findFirst()
                .orElseThrow(() -> new CommandFailure(ExitStatus.USAGE, option + " is " + id + "; the cluster's "
                        + role.name().toLowerCase(Locale.ROOT) + "s are " + ids(role)));
    }

    /** Names the ids of the members with a role. */
    public String ids(RoleType role) {
        return with(role).stream().map(member -> String.valueOf(member.node().id())).collect(Collectors.joining(", "));
    }

    /**
     * Returns where client-services answer over HTTP, as the learners know them, or else the file. An entry
     * {@code synod.http.client-N} of the file says how the one at that place of the list is reached from here.
     */
    public List<PeerAddress> clientServices() {
        List<List<String>> lists = members.stream()
                .flatMap(member -> Stream.ofNullable(member.view().cluster().clientServices())).toList();
        Stream<String> told = lists.isEmpty() ? given.values().get(PaxosProperties.CLIENT_SERVICES).stream()
                : lists.stream().flatMap(List::stream);
        List<PeerAddress> services = new ArrayList<>();
        for (String address : told.map(String::strip).distinct().toList()) {
            try {
                services.add(
                        Objects.requireNonNullElse(given.clientService(services.size()), PeerAddress.parse(address)));
            } catch (IllegalArgumentException _) {
                throw PaxosProperties.CLIENT_SERVICES.refuse(address, "must be host:port, such as 127.0.0.1:8900");
            }
        }
        return services;
    }
}
