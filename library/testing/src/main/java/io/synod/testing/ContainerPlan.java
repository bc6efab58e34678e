package io.synod.testing;

import io.synod.protocol.seal.KeyRing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Describes the nodes of a cluster in containers, and the environment variables of each container. Nodes have the same
 * names as in docker-compose.yml, such as {@code acceptor-0}. A node's name is also the host name of its container in
 * the cluster's network.
 *
 * @param acceptors the number of acceptors
 * @param proposers the number of proposers
 * @param learners the number of learners. Learner 0 may ask the acceptors to trim (drop) old parts of the log
 * @param clients the number of client-services
 * @param keys the keys that encrypt and authenticate datagrams. Client-services get only the client keys that are
 *     derived from these keys
 * @param tokenHash the SHA-256 hash, in hexadecimal, of the token that HTTP calls must send
 * @param environment additional variables for every container. They are added to the variables that describe the
 *     cluster and the node
 */
record ContainerPlan(int acceptors, int proposers, int learners, int clients, KeyRing keys, String tokenHash,
        Map<String, String> environment) {

    /** The path of the token file in each container. A node sends this token when it calls other nodes over HTTP. */
    static final String TOKEN_FILE = "/tmp/cluster.token";

    private static final int PROPOSER_UDP = 7_600;
    private static final int ACCEPTOR_UDP = 7_700;
    private static final int LEARNER_UDP = 7_800;
    private static final int CLIENT_UDP = 7_900;
    private static final int HTTP_ABOVE_UDP = 1_000;

    ContainerPlan {
        environment = Map.copyOf(environment);
    }

    /** Returns the names of all nodes, acceptors first. */
    List<String> nodes() {
        List<String> nodes = new ArrayList<>(named("acceptor", acceptors));
        nodes.addAll(named("proposer", proposers));
        nodes.addAll(named("learner", learners));
        nodes.addAll(named("client", clients));
        return nodes;
    }

    static String role(String node) {
        return node.substring(0, node.indexOf('-'));
    }

    private static int id(String node) {
        return Integer.parseInt(node.substring(node.indexOf('-') + 1));
    }

    static int udpPort(String node) {
        int first = switch (role(node)) {
            case "acceptor" -> ACCEPTOR_UDP;
            case "proposer" -> PROPOSER_UDP;
            case "learner" -> LEARNER_UDP;
            case "client" -> CLIENT_UDP;
            default -> throw new IllegalArgumentException("no such node: " + node);
        };
        return first + id(node);
    }

    static int httpPort(String node) {
        return udpPort(node) + HTTP_ABOVE_UDP;
    }

    /** Returns the environment variables that describe the cluster, which are the same for every container. */
    Map<String, String> clusterEnvironment() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PAXOS_CLUSTER_ACCEPTORS", addresses("acceptor", acceptors));
        variables.put("PAXOS_CLUSTER_PROPOSERS", addresses("proposer", proposers));
        variables.put("PAXOS_CLUSTER_LEARNERS", addresses("learner", learners));
        variables.put("PAXOS_SECURITY_TOKENS", "test:operator:" + tokenHash);
        variables.put("PAXOS_SECURITY_HTTPTOKENFILE", TOKEN_FILE);
        variables.put("PAXOS_SECURITY_ALLOWPLAINHTTP", "true");
        return variables;
    }

    /** Returns all environment variables of a node's container. */
    Map<String, String> environmentOf(String node) {
        Map<String, String> variables = clusterEnvironment();
        variables.put("PAXOS_ID", String.valueOf(id(node)));
        variables.put("PAXOS_SECURITY_KEYS", (role(node).equals("client") ? keys.forClients() : keys).text());
        variables.putAll(environment);
        return variables;
    }

    private static String addresses(String role, int count) {
        return named(role, count).stream().map(node -> node + ":" + udpPort(node)).collect(Collectors.joining(","));
    }

    private static List<String> named(String role, int count) {
        return IntStream.range(0, count).mapToObj(id -> role + "-" + id).toList();
    }
}
