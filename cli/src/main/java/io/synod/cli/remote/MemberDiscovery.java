package io.synod.cli.remote;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.PaxosProperties;
import io.synod.health.Survey;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Continuation;
import io.synod.response.NodeDescriptor.MembersInfo;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the present members of a cluster. It asks the nodes that a file names, and then the members that those name,
 * all side by side. One thread uses a discovery, once.
 */
final class MemberDiscovery {

    private static final List<NodeType> SEPARATE = List.of(NodeType.ACCEPTOR, NodeType.PROPOSER, NodeType.LEARNER);
    /**
     * Once enough have answered, the others get this long. A host that is gone would hold every command up for seconds.
     */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final Survey.Answer<NodeView> NOT_YET = new Survey.Answer<>(null, null, 0, false, 0);

    private record Reply(PeerAddress http, Survey.Answer<NodeView> answer) {}

    private final ClusterFile file;
    private final List<NodeId> named;
    private final Survey<NodeView> survey;
    private final Map<PeerAddress, Survey.Answer<NodeView>> answers = new LinkedHashMap<>();
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private int pending;

    /** @param wait how long a node may be silent */
    MemberDiscovery(ClusterFile file, ServiceCalls calls, Duration wait) {
        this.file = file;
        // Without any file it is the usual cluster of this host.
        this.named = file.namedNodes().isEmpty() ? List.copyOf(file.addresses().addresses().keySet())
                : file.namedNodes();
        this.survey = Surveys.of(calls, wait);
    }

    /** @param waitsForAll whether to wait for every node, also when enough have answered */
    Roster run(boolean waitsForAll) throws InterruptedException {
        named.forEach(node -> ask(asInFile(node).http()));
        OptionalLong endNanos = OptionalLong.empty();
        while (true) {
            Roster roster = roster();
            roster.members().forEach(member -> ask(member.http()));
            if (pending == 0) {
                return roster;
            }
            if (waitsForAll || !roster.suffices()) {
                endNanos = OptionalLong.empty();
            } else if (endNanos.isEmpty()) {
                endNanos = OptionalLong.of(System.nanoTime() + GRACE_NANOS);
            }
            Reply reply = endNanos.isEmpty() ? replies.take()
                    : replies.poll(endNanos.getAsLong() - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (reply == null) {
                return roster;
            }
            pending--;
            answers.put(reply.http(), ofThisCluster(reply.answer()));
        }
    }

    private void ask(PeerAddress http) {
        if (answers.putIfAbsent(http, NOT_YET) != null) {
            return;
        }
        pending++;
        Thread.ofVirtual().start(() -> {
            Survey.Answer<NodeView> answer;
            try {
                answer = survey.ask(List.of(http)).getFirst();
            } catch (InterruptedException _) {
                answer = without("was not waited for");
            }
            replies.add(new Reply(http, answer));
        });
    }

    private static Survey.Answer<NodeView> without(String problem) {
        return new Survey.Answer<>(null, problem, 0, false, System.nanoTime());
    }

    /** A file without a name has always served the commands that only use HTTP, whatever the cluster is called. */
    private Survey.Answer<NodeView> ofThisCluster(Survey.Answer<NodeView> answer) {
        NodeView view = answer.view();
        String own = file.values().find(PaxosProperties.CLUSTER_NAME);
        String name = view == null ? "" : view.cluster().name();
        return own == null || name.isEmpty() || name.equals(own) ? answer
                : without(Roster.OF_ANOTHER_CLUSTER + "'" + name + "', and the file names '" + own + "'");
    }

    private Roster roster() {
        NodeView informed = informed();
        List<NodeResponse> inFile = named.stream().map(this::asInFile).toList();
        List<NodeResponse> members = new ArrayList<>();
        for (NodeId node : members(informed)) {
            NodeResponse member = locate(node, informed);
            if (member == null) {
                return new Roster(file, NodeView.NONE, inFile, List.of());
            }
            members.add(member);
        }
        return members.isEmpty() ? new Roster(file, NodeView.NONE, inFile, List.of())
                : new Roster(file, informed, members, inFile.stream()
                        .filter(one -> members.stream().noneMatch(member -> member.node().equals(one.node())))
                        .toList());
    }

    /**
     * Returns the view with the newest membership. Numbers count within a log, so a log that another continues is left
     * out.
     */
    private NodeView informed() {
        List<NodeView> views = answers.values().stream().flatMap(answer -> Stream.ofNullable(answer.view()))
                .filter(view -> view.cluster().members() != null).toList();
        List<Continuation> continuations =
                views.stream().flatMap(view -> Stream.ofNullable(view.continuation())).toList();
        return views.stream().max(Comparator.<NodeView, Boolean>comparing(view -> !hasEnded(view, continuations))
                .thenComparingInt(view -> view.members().number())
                .thenComparing(NodeView::isVoting))
                .orElse(NodeView.NONE);
    }

    private static boolean hasEnded(NodeView view, List<Continuation> continuations) {
        String log = view.cluster().log();
        return log != null && continuations.stream().anyMatch(former -> former.ends(LogId.parse(log)));
    }

    private Set<NodeId> members(NodeView informed) {
        Set<NodeId> nodes = new TreeSet<>(
                Comparator.<NodeId>comparingInt(node -> SEPARATE.indexOf(node.type())).thenComparingInt(NodeId::id));
        MembersInfo members = informed.members();
        if (informed.cluster().replicas()) {
            members.acceptors().forEach(id -> nodes.add(NodeId.of(NodeType.REPLICA, id)));
            return nodes;
        }
        for (NodeType type : SEPARATE) {
            members.idsOf(type).forEach(id -> nodes.add(NodeId.of(type, id)));
        }
        if (!nodes.isEmpty() && members.number() <= 1) {
            // Until members change, each node has its own list of proposers and learners, and so has the file.
            named.stream()
                    .filter(node -> node.type() == NodeType.PROPOSER || node.type() == NodeType.LEARNER)
                    .filter(node -> !isAnother(asInFile(node).http(), node) && !isDisplaced(node, informed))
                    .filter(node -> mayBeInLogOf(informed, node)).forEach(nodes::add);
        }
        return nodes;
    }

    /**
     * A log that continues another begins with the first membership again, and the file may name nodes that had left
     * the former log.
     */
    private boolean mayBeInLogOf(NodeView informed, NodeId node) {
        Continuation continues = informed.continuation();
        return continues == null || continues.equals(asInFile(node).view().continuation());
    }

    /**
     * Returns where a member is; null if nobody says. An address in the log holds. Otherwise the file comes first,
     * since it may reach the member by another way than the other members do.
     */
    private @Nullable NodeResponse locate(NodeId node, NodeView informed) {
        NodeResponse inFile = named.contains(node) && !isDisplaced(node, informed) ? asInFile(node) : null;
        PeerAddress told = addressIn(informed, node);
        if (told == null || inFile != null && inFile.udp().equals(told)) {
            return inFile;
        }
        boolean placed = informed.members().placed().contains(node.toString());
        NodeResponse asTold = responseOf(node, told, usualHttp(told));
        if (inFile == null || placed || isAnother(inFile.http(), node)) {
            return asTold;
        }
        return inFile.isSilent() && !asTold.isSilent() ? asTold : inFile;
    }

    /** Returns whether the file's address of a node is another member's now, and the node has not answered there. */
    private boolean isDisplaced(NodeId node, NodeView informed) {
        NodeResponse inFile = asInFile(node);
        return !inFile.hasView() && informed.members().addresses().entrySet().stream()
                .anyMatch(told -> !told.getKey().equals(node.toString())
                        && told.getValue().equals(inFile.udp().toString()));
    }

    /** Returns where a node sends a member's datagrams; null if it does not say. */
    static @Nullable PeerAddress addressIn(NodeView view, NodeId node) {
        String address = view.members().addresses().getOrDefault(node.toString(), "");
        return address.isEmpty() ? null : PeerAddress.parse(address);
    }

    private static PeerAddress usualHttp(PeerAddress udp) {
        try {
            return new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP);
        } catch (IllegalArgumentException _) {
            // No port lies that far above this one, so the node counts as silent.
            return udp;
        }
    }

    private NodeResponse asInFile(NodeId node) {
        PeerAddress udp = Objects.requireNonNull(file.addresses().addresses().get(node));
        try {
            return responseOf(node, udp, file.http(node));
        } catch (IllegalArgumentException _) {
            return responseOf(node, udp, usualHttp(udp));
        }
    }

    private NodeResponse responseOf(NodeId node, PeerAddress udp, PeerAddress http) {
        return new NodeResponse(node, udp, http,
                isAnother(http, node) ? without("is not there: " + nameAt(http) + " is")
                        : answers.getOrDefault(http, NOT_YET));
    }

    private boolean isAnother(PeerAddress http, NodeId node) {
        return !nameAt(http).isEmpty() && !nameAt(http).equals(node.toString());
    }

    private String nameAt(PeerAddress http) {
        NodeView view = answers.getOrDefault(http, NOT_YET).view();
        return view == null ? "" : view.node().name();
    }
}
