package io.synod.response;

import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to {@code GET /actuator/paxos}. A node writes no null in it, also not in the records inside it.
 */
@JsonDoc(name = "Node", value = "For people and the command line; the inner members may change with a version")
@OmitsNull
public record NodeDescriptor(
        @JsonDoc(value = "Role, id, name, incarnation and protocol levels", opaque = true) NodeInfo node,
        @JsonDoc(value = "Members, quorums and protocol level", opaque = true) ClusterInfo cluster,
        @JsonDoc(opaque = true) LoopInfo loop,
        @JsonDoc(opaque = true) TransportInfo transport,
        @JsonDoc(opaque = true) List<PeerInfo> peers,
        @Nullable Long viewAgeMillis,
        @JsonDoc("The view of each role") Map<String, Object> roles,
        @JsonDoc(value = "What the learner keeps of the log, and who has yet to read it; null for a node without"
                + " a learner") @Nullable LogSummary log,
        @JsonDoc(value = "The learner's holes, its scrub and its repairs; null for a node without a learner",
                opaque = true) @Nullable HistoryStatus history,
        @JsonDoc(value = "Which tokens hold how much of what callers share",
                opaque = true) @Nullable List<ResourceUse> sharing) {

    /**
     * Who this node is; the incarnation in hexadecimal, and the protocol levels that it speaks.
     *
     * @param jwtProblem why the node accepts no JWT although it has an issuer; otherwise null
     * @param acceptorSyncAgeMillis how long ago the acceptor's disk last synced; null without one
     * @param learnerSyncAgeMillis the same for the learner's disk
     * @param leaseMillis the node's {@code paxos.timing.learner-lease}
     * @param startDamage the damage that a scrub could not repair and the next start would meet; otherwise null
     * @param sickness null if the node has none
     * @param well whether the cluster can count on the node, and it has not even a symptom
     * @param clockMillis what the node's wall clock shows, in milliseconds since 1970; 0 before 0.8.0
     */
    public record NodeInfo(String role, int id, String name, String incarnation, @Nullable LevelRange levels,
            @Nullable String jwtProblem, @Nullable Long acceptorSyncAgeMillis, @Nullable Long learnerSyncAgeMillis,
            long leaseMillis, @Nullable String startDamage, @Nullable Sickness sickness, boolean well,
            long clockMillis) {}

    /** The protocol levels that a node speaks. A later version may speak levels that {@link Levels} refuses. */
    public record LevelRange(int lowest, int highest) {}

    /**
     * Who belongs to the cluster, as far as the node knows, and at which protocol level they speak.
     *
     * @param quorums null if the response has none
     * @param members null if the response has none
     * @param log the log that the members are of; null before one is known
     * @param continues the node's {@code paxos.cluster.continues}; null without one
     * @param clientServices where a learner knows client-services to answer over HTTP; null for another node
     */
    public record ClusterInfo(String name, int acceptors, int proposers, int learners, boolean replicas,
            @Nullable Quorums quorums, int trimQuorum, int trimMin, @Nullable MembersInfo members, int level,
            @Nullable String log, @Nullable String continues,
            @Nullable List<String> clientServices) {}

    /**
     * The members, by their ids.
     *
     * @param number counts the memberships of the log, and is 0 before one is known
     * @param addresses where this node sends the datagrams of each member, by the member's name
     * @param placed the members whose addresses the log names; for the others each node goes by its own list
     */
    public record MembersInfo(int number, List<Integer> acceptors, List<Integer> proposers, List<Integer> learners,
            Map<String, String> addresses, List<String> placed) {

        /** Returns the ids of the members of a type. Each replica is among the acceptors, and no client is a member. */
        public List<Integer> idsOf(NodeType type) {
            return switch (type) {
                case ACCEPTOR, REPLICA -> acceptors;
                case PROPOSER -> proposers;
                case LEARNER -> learners;
                case CLIENT -> List.of();
            };
        }
    }

    /** {@code pauseMillisMax} is the loop's longest pause of the last minute. */
    public record LoopInfo(String state, @Nullable String failure, @Nullable String storageFailure, long rounds,
            int mailboxTasks, long commits, long waitingMessages, long waitingBytes, double pauseMillisMax) {}

    /** How the socket does; {@code keys} is null if the response has none. */
    public record TransportInfo(@Nullable String address, int datagramBytesMax, int receiveBufferBytes,
            int sendBufferBytes, long received, long sent, @Nullable Long droppedBySystem, int lanes, long oversize,
            long sendDropped, long sendErrors, long unresolved, @Nullable String lastError,
            Map<String, Long> rejected, @Nullable KeyInfo keys, String path) {}

    /**
     * The ids of the keys that datagrams are sealed with: {@code sending} is 0 for plain text, {@code accepted} all
     * that are opened, {@code underOther} how many datagrams were acted on that were sealed with another than
     * {@code sending}. {@code fingerprints} are those of the accepted keys ({@code KeyFile.fingerprints}).
     */
    public record KeyInfo(int sending, List<Integer> accepted, long underOther, @Nullable String problem,
            List<String> fingerprints) {}

    /**
     * A configured node; {@code silentMillis} is null before anything came from it, {@code keyId} is 0 for plain text.
     * {@code datagramBytes} is the size of the largest datagram that is sent to it.
     */
    public record PeerInfo(String node, String configured, @Nullable String address, @Nullable String problem,
            @Nullable Long silentMillis, int keyId, int datagramBytes) {}

    /** Returns the key of a role's view in {@link #roles}. */
    public static String keyOf(RoleType role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
