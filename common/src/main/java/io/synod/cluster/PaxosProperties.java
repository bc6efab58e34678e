package io.synod.cluster;

import static io.synod.cluster.Property.Topic.ADVANCED;
import static io.synod.cluster.Property.Topic.CLUSTER;
import static io.synod.cluster.Property.Topic.LIMITS;
import static io.synod.cluster.Property.Topic.LOGS;
import static io.synod.cluster.Property.Topic.NETWORK_AND_SECURITY;
import static io.synod.cluster.Property.Topic.STORAGE;

import io.synod.cluster.ValueType.Choice;
import io.synod.cluster.ValueType.Count;
import io.synod.cluster.ValueType.Flag;
import io.synod.cluster.ValueType.Limit;
import io.synod.cluster.ValueType.Size;
import io.synod.cluster.ValueType.Text;
import io.synod.cluster.ValueType.TextList;
import io.synod.cluster.ValueType.Time;
import io.synod.cluster.ValueType.Whole;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionLimits;
import io.synod.runtime.EventLoop;
import io.synod.udp.UdpSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Declares every property under {@code paxos}, in the order of {@code docs/configuration.md}. All roles share these
 * properties, so one file can serve a whole cluster. {@link PropertyValues} gives their values.
 */
public final class PaxosProperties {

    private static final List<Property<?>> ALL = new ArrayList<>();

    public static final Property<Integer> ID = declare(
            "paxos.id", CLUSTER, Whole.ANY, "0",
            "This node's id, from 0. A client-service has one from 0 to 99, from which its ports are counted.");
    public static final Property<NodeType> ROLE = declare(
            "paxos.role", CLUSTER, new Choice<>(NodeType.class), null,
            "What this node is. Each service sets it by itself.");
    public static final Property<String> CLUSTER_NAME = declare(
            "paxos.cluster.name", CLUSTER, new Text(), "synod",
            "A node rejects the datagrams of a cluster with another name.");
    public static final Property<List<String>> ACCEPTORS = declare(
            "paxos.cluster.acceptors", CLUSTER, new TextList(), "",
            "The `host:port` of each acceptor by id, up to 31. Write IPv6 as `[::1]:7700`, and `-` where nobody has"
                    + " the id.");
    public static final Property<List<String>> PROPOSERS = declare(
            "paxos.cluster.proposers", CLUSTER, new TextList(), "",
            "The same for proposers, up to 100.");
    public static final Property<List<String>> LEARNERS = declare(
            "paxos.cluster.learners", CLUSTER, new TextList(), "",
            "The same for learners, up to 100.");
    public static final Property<List<String>> REPLICAS = declare(
            "paxos.cluster.replicas", CLUSTER, new TextList(), "",
            "The same for replicas, up to 31, instead of the three lists above.");
    public static final Property<Integer> ACCEPTOR_COUNT = declare(
            "paxos.cluster.acceptor-count", CLUSTER, Whole.ANY, "3",
            "Instead of a list: so many acceptors on `paxos.cluster.host`, at port 7700 + id.");
    public static final Property<Integer> PROPOSER_COUNT = declare(
            "paxos.cluster.proposer-count", CLUSTER, Whole.ANY, "1",
            "The same for proposers, at 7600 + id.");
    public static final Property<Integer> LEARNER_COUNT = declare(
            "paxos.cluster.learner-count", CLUSTER, Whole.ANY, "1",
            "The same for learners, at 7800 + id.");
    public static final Property<Integer> REPLICA_COUNT = declare(
            "paxos.cluster.replica-count", CLUSTER, Whole.ANY, "0",
            "The same for replicas, at 7500 + id.");
    public static final Property<String> HOST = declare(
            "paxos.cluster.host", CLUSTER, new Text(), "127.0.0.1",
            "The host of the nodes that are given by count.");
    public static final Property<List<String>> CONTINUES = declare(
            "paxos.cluster.continues", CLUSTER, new TextList(), "",
            "`LOG:INSTANCE` of each log that this one [continues](operations.md#too-many-are-lost), the newest"
                    + " first. A node with another value than the log's stops.");
    public static final Property<Integer> FORMING_LEVEL = declare(
            "paxos.cluster.forming-level", CLUSTER, new Whole(Levels.OWN.lowest(), Levels.OWN.highest()), null,
            "The [protocol level](operations.md#upgrading) with which acceptors form a new log; all need the same."
                    + " By default it is the newest, and the oldest for a log that continues another. An existing log"
                    + " keeps its level.");
    public static final Property<Integer> QUORUM_PHASE1 = declare(
            "paxos.quorum.phase1", CLUSTER, Whole.ANY, null,
            "How many promises make a phase-1 quorum; by default a majority. With `phase2` it must exceed the"
                    + " number of acceptors.");
    public static final Property<Integer> QUORUM_PHASE2 = declare(
            "paxos.quorum.phase2", CLUSTER, Whole.ANY, null,
            "How many accepts decide; by default a majority.");
    public static final Property<Integer> QUORUM_TRIM = declare(
            "paxos.quorum.trim", CLUSTER, Whole.ANY, null,
            "How many learners must have stored what acceptors trim; by default a majority.");
    public static final Property<Integer> QUORUM_TRIM_MIN = declare(
            "paxos.quorum.trim-min", CLUSTER, Whole.ANY, null,
            "The same for an acceptor that is nearly full, and after a change of members"
                    + " ([reasons](operations.md#trimming)). It is at most `trim`; by default 1, or `trim` if that is set.");

    public static final Property<String> BIND_ADDRESS = declare(
            "paxos.transport.bind-address", NETWORK_AND_SECURITY, new Text(), "127.0.0.1",
            "The local address of the UDP socket, as a number; `0.0.0.0` stands for all.");
    public static final Property<Integer> PORT = declare(
            "paxos.transport.port", NETWORK_AND_SECURITY, new Whole(0, 65_535), null,
            "The UDP port; by default that of the node's own address, for a client-service 7900 + id. With 0 the"
                    + " system chooses.");
    public static final Property<String> KEY_FILE = declare(
            "paxos.security.key-file", NETWORK_AND_SECURITY, new Text(), null,
            "The file of the [keys](keys-and-tokens.md#keys) that seal datagrams. It is read again when it changes.");
    public static final Property<String> KEYS = declare(
            "paxos.security.keys", NETWORK_AND_SECURITY, new Text(), null,
            "The same keys as text, with commas between them. They are read once.");
    public static final Property<Boolean> ALLOW_PLAINTEXT = declare(
            "paxos.security.allow-plaintext", NETWORK_AND_SECURITY, new Flag(), "false",
            "Allows UDP beyond the loopback interface without a key.");
    public static final Property<List<String>> TOKENS = declare(
            "paxos.security.tokens", NETWORK_AND_SECURITY, new TextList(), "",
            "`NAME:ROLE:HASH` for each [token](keys-and-tokens.md#tokens). The hash is a SHA-256 in hexadecimal or"
                    + " Base64.");
    public static final Property<String> TOKENS_FILE = declare(
            "paxos.security.tokens-file", NETWORK_AND_SECURITY, new Text(), null,
            "A file of such entries, which is read again when it changes. An unusable file changes nothing and is"
                    + " logged.");
    public static final Property<Boolean> ALLOW_OPEN_HTTP = declare(
            "paxos.security.allow-open-http", NETWORK_AND_SECURITY, new Flag(), "false",
            "Allows HTTP beyond the loopback interface without tokens.");
    public static final Property<String> HTTP_TOKEN_FILE = declare(
            "paxos.security.http-token-file", NETWORK_AND_SECURITY, new Text(), null,
            "The file of the token that this service shows to other services. The token needs the role submitter.");
    public static final Property<String> HTTP_BUNDLE = declare(
            "paxos.security.http-bundle", NETWORK_AND_SECURITY, new Text(), null,
            "The SSL bundle with the authorities to trust. If it is set, other services are called by `https`.");
    public static final Property<List<String>> ALLOWED_ORIGINS = declare(
            "paxos.learner.allowed-origins", NETWORK_AND_SECURITY, new TextList(), "",
            "The web origins whose pages may read, submit and open WebSockets, besides the service's own.");
    public static final Property<List<String>> CLIENT_SERVICES = declare(
            "paxos.learner.client-services", NETWORK_AND_SECURITY, new TextList(), "",
            "The `host:port` of client-services for values that are posted to the learner or its console. The first"
                    + " reachable one is used. A replica takes values itself.");
    public static final Property<Integer> CLIENT_HTTP_PORT = declare(
            "paxos.client.http-port", NETWORK_AND_SECURITY, new Whole(1, 65_535), null,
            "A second port at which a replica answers HTTP, for programs that expect a client-service there.");

    public static final Property<List<String>> LEARNER_PEERS = declare(
            "paxos.learner.peers", NETWORK_AND_SECURITY, new TextList(), "",
            "Where other learners serve HTTP, as `http://host:port` or `https://host:port`; by default 1,000 above"
                    + " each learner's UDP port.");

    public static final Property<StorageKind> ACCEPTOR_STORAGE = declare(
            "paxos.acceptor.storage", STORAGE, new Choice<>(StorageKind.class), "durable",
            "`memory` is faster, but an acceptor that restarts must [rejoin](operations.md#replacing-an-acceptor).");
    public static final Property<String> ACCEPTOR_DIRECTORY = declare(
            "paxos.acceptor.data-directory", STORAGE, new Text(), null,
            "A directory for this acceptor only; by default `data/ROLE-ID`.");
    public static final Property<Long> ACCEPTOR_FREE_BYTES_MIN = declare(
            "paxos.acceptor.free-bytes-min", STORAGE, new Size(1 << 20, 1L << 50), "256MB",
            "With less free disk space the acceptor refuses new instances, until an eighth more is free.");
    public static final Property<Long> STORED_BYTES_MAX = declare(
            "paxos.acceptor.stored-bytes-max", STORAGE, new Size(1 << 20, 1L << 40), null,
            "How much the acceptor holds before it refuses new instances; by default 1TB, in memory 256MB.");
    public static final Property<Integer> STORED_INSTANCES_MAX = declare(
            "paxos.acceptor.stored-instances-max", STORAGE, new Whole(1_024, 1 << 28), null,
            "The same in instances above the trim point; by default 33554432, in memory 1048576. Each takes 4 bytes"
                    + " of memory.");
    public static final Property<StorageKind> LEARNER_STORAGE = declare(
            "paxos.learner.storage", STORAGE, new Choice<>(StorageKind.class), "durable",
            "With `memory` each start takes the log from acceptors or another learner.");
    public static final Property<String> LEARNER_DIRECTORY = declare(
            "paxos.learner.data-directory", STORAGE, new Text(), null,
            "A directory for this learner only; by default `data/learner-ID`.");
    public static final Property<Long> LEARNER_FREE_BYTES_MIN = declare(
            "paxos.learner.free-bytes-min", STORAGE, new Size(1 << 20, 1L << 50), "256MB",
            "With less free disk space the learner delivers nothing, until an eighth more is free.");
    public static final Property<Long> RETENTION_BYTES = declare(
            "paxos.learner.retention.bytes", STORAGE, new Limit<>(new Size(1 << 20, 1L << 50), Long.MAX_VALUE), "2GB",
            "How much of the log the learner keeps, with snapshots. The newest snapshot and the log after it always"
                    + " stay.");
    public static final Property<Long> RETENTION_INSTANCES = declare(
            "paxos.learner.retention.instances", STORAGE, new Limit<>(new Count(1), Long.MAX_VALUE), "10000000",
            "The same in instances. The log is cut at snapshots, about every 8,192 instances or 32 MB.");
    public static final Property<Duration> RETENTION_AGE = declare(
            "paxos.learner.retention.age", STORAGE, new Limit<>(new Time(false), Duration.ofMillis(Long.MAX_VALUE)),
            "7d",
            "The same by age, which is checked at each snapshot.");
    public static final Property<Integer> CHECKPOINTS_KEPT = declare(
            "paxos.learner.checkpoints-kept", STORAGE, new Whole(1, 1_000), "3",
            "How many checkpoints of each name the learner keeps.");

    public static final Property<Long> VALUE_BYTES_MAX = declare(
            "paxos.limits.value-bytes-max", LIMITS, new Size(1, ProtocolLimits.VALUE_BYTES_MAX), "1MB",
            "The largest value.");
    public static final Property<Integer> SUBSCRIBERS_MAX = declare(
            "paxos.learner.subscribers-max", LIMITS, new Whole(1, 100_000), "4096",
            "How many WebSockets and streams may read at a time. An idle one takes about 60 kB.");
    public static final Property<Duration> CLIENT_DEADLINE = declare(
            "paxos.client.deadline", LIMITS, new Time(false), "10s",
            "After this time the outcome of a value is unknown.");
    public static final Property<Integer> SESSIONS_MAX = declare(
            "paxos.limits.sessions-max", LIMITS, new Whole(SessionLimits.SESSIONS_FLOOR, 1 << 24), "65536",
            "How many sessions may be open at a time.");
    public static final Property<Integer> WINDOW_MAX = declare(
            "paxos.limits.window-max", LIMITS, new Whole(SessionLimits.FLOOR.windowMax(), 1 << 20), "65536",
            "How many values of a session may be outstanding.");
    public static final Property<Long> SESSION_EXPIRY_INSTANCES = declare(
            "paxos.limits.session-expiry-instances", LIMITS, new Count(SessionLimits.FLOOR.expiryInstances()),
            "1000000",
            "After so many instances an unused session expires, and an idempotency key is forgotten.");
    public static final Property<Integer> KEYS_MAX = declare(
            "paxos.limits.keys-max", LIMITS, new Whole(SessionLimits.KEYS_FLOOR, SessionLimits.KEYS_MAX), "262144",
            "How many idempotency keys are remembered. Beyond that, the key that was unused longest goes.");

    public static final Property<Verbosity> VERBOSITY = declare(
            "paxos.log.verbosity", LOGS, new Choice<>(Verbosity.class), "info",
            "`info` logs changes and warnings. Rejected and lost datagrams have a line a minute for each reason."
                    + " `logging.level.*` sets single loggers, and `/actuator/loggers` does so at run time.");

    public static final Property<Duration> HEARTBEAT_INTERVAL = declare(
            "paxos.timing.heartbeat-interval", ADVANCED, new Time(false), "50ms",
            "How often leaders and acceptors send heartbeats.");
    public static final Property<Duration> LEADER_TIMEOUT = declare(
            "paxos.timing.leader-timeout", ADVANCED, new Time(false), "300ms",
            "After this silence another proposer may take over. It is at least two heartbeats.");
    public static final Property<Duration> LEARNER_LEASE = declare(
            "paxos.timing.learner-lease", ADVANCED, new Time(false), "3s",
            "How long acceptors send to a learner that does not renew. It is at least two heartbeats.");
    public static final Property<Integer> DATAGRAM_BYTES_MAX = declare(
            "paxos.transport.datagram-bytes-max", ADVANCED,
            new Whole(ProtocolLimits.DATAGRAM_BYTES_MIN, ProtocolLimits.DATAGRAM_BYTES_MAX), null,
            "The largest datagram that is sent. By default it is the interface's MTU less 28 bytes (48 with IPv6),"
                    + " so 1,472 on Ethernet. For a socket at all addresses the smallest MTU counts.");
    public static final Property<Long> RECEIVE_BUFFER = declare(
            "paxos.transport.receive-buffer", ADVANCED, new Size(4_096, 1 << 30), "8MB",
            "The receive buffer that the node asks of the system. A warning says if the system grants less.");
    public static final Property<Long> SEND_BUFFER = declare(
            "paxos.transport.send-buffer", ADVANCED, new Size(4_096, 1 << 30), "4MB",
            "The same for sending.");
    public static final Property<Integer> BATCH_DATAGRAMS_MAX = declare(
            "paxos.transport.batch-datagrams-max", ADVANCED, new Whole(1, 4_096), "" + UdpSettings.BATCH_DATAGRAMS_MAX,
            "How many datagrams are received or sent together.");
    public static final Property<Boolean> OFFLOAD = declare(
            "paxos.transport.offload", ADVANCED, new Flag(), "true",
            "Sends and receives many datagrams in one system call, where Linux [can](operations.md#networks).");
    public static final Property<Integer> MAILBOX_TASKS_MAX = declare(
            "paxos.transport.mailbox-tasks-max", ADVANCED, new Whole(1, 1 << 20), "" + EventLoop.MAILBOX_TASKS_MAX,
            "How many calls from other threads may wait for the loop.");
    public static final Property<Integer> ACCEPTOR_CLIENTS_MAX = declare(
            "paxos.acceptor.clients-max", ADVANCED, new Whole(1, 1 << 16), "1024",
            "How many clients the acceptor sends to. Its node knows [more](decisions/0006-what-goes-at-a-bound.md).");
    public static final Property<Integer> VALUES_PER_INSTANCE_MAX = declare(
            "paxos.proposer.max-values-per-instance", ADVANCED, new Whole(1, ProtocolLimits.VALUES_MAX),
            "" + ProtocolLimits.VALUES_MAX,
            "How many values an instance may hold. With 1 it is as in Kernel_Paxos.");
    public static final Property<Integer> INSTANCES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.instances-in-flight-max", ADVANCED, new Whole(1, 1 << 16), "512",
            "How many instances may be undecided. More than 1,023 count as 1,023.");
    public static final Property<Long> BYTES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.bytes-in-flight-max", ADVANCED, new Size(1 << 10, 1 << 30), "2MB",
            "The same in bytes.");
    public static final Property<Integer> PARTIAL_INSTANCES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.partial-instances-in-flight-max", ADVANCED, new Whole(1, 1 << 16), "4",
            "With so many instances undecided, a batch waits until it is full.");
    public static final Property<Integer> QUEUED_ENTRIES_MAX = declare(
            "paxos.proposer.queued-entries-max", ADVANCED, new Whole(1, 1 << 24), "65536",
            "How many entries may wait to be proposed. More are refused.");
    public static final Property<Long> QUEUED_BYTES_MAX = declare(
            "paxos.proposer.queued-bytes-max", ADVANCED, new Size(1, 1 << 30), "32MB",
            "The same in bytes. It is at least the largest value.");
    public static final Property<Boolean> CAN_TRIM = declare(
            "paxos.learner.can-trim", ADVANCED, new Flag(), "true",
            "Whether the learner may ask acceptors to trim. One learner asks for all.");
    public static final Property<Long> TRIM_EVERY = declare(
            "paxos.learner.trim-every", ADVANCED, new Count(1), "100000",
            "The learner asks for a trim each time it has delivered this many instances. The value may be at most half of"
                    + " `paxos.acceptor.stored-instances-max`. A learner with `can-trim` refuses a larger value, and"
                    + " any other learner uses that half instead.");
    public static final Property<Long> TRIM_EVERY_BYTES = declare(
            "paxos.learner.trim-every-bytes", ADVANCED, new Size(1, Long.MAX_VALUE), "32MB",
            "The same in bytes, with `paxos.acceptor.stored-bytes-max`.");
    public static final Property<Duration> EXCLUDE_AFTER = declare(
            "paxos.learner.exclude-after", ADVANCED, new Time(false), "10m",
            "After this silence a learner can be [excluded](operations.md#excluding-a-learner) from trims. It"
                    + " counts as at least the lease.");
    public static final Property<Boolean> CATCH_UP = declare(
            "paxos.learner.catch-up", ADVANCED, new Flag(), "true",
            "Whether the learner takes from other learners what acceptors have trimmed. If not, it stops there.");
    public static final Property<Integer> MEMORY_INSTANCES = declare(
            "paxos.learner.memory-instances", ADVANCED, new Whole(2, 1 << 24), "262144",
            "How many of the newest instances are in memory; a power of two. With `storage=memory` no more are"
                    + " kept.");
    public static final Property<Long> MEMORY_BYTES = declare(
            "paxos.learner.memory-bytes", ADVANCED, new Size(1, 1L << 40), "64MB",
            "The same in bytes.");
    public static final Property<Duration> SUBSCRIBER_SILENCE_MAX = declare(
            "paxos.learner.subscriber-silence-max", ADVANCED, new Time(false), "2m",
            "After this silence a WebSocket is closed. It is at least 30s.");
    public static final Property<Integer> CLIENT_PROPOSER = declare(
            "paxos.client.proposer", ADVANCED, Whole.ANY, "0",
            "The proposer that the client tries first. The client follows the leader from there.");
    public static final Property<Duration> CLIENT_IDLE_AFTER = declare(
            "paxos.client.idle-after", ADVANCED, new Time(true), "5s",
            "After this time an idle client leaves, to spare the acceptors, and its next value takes a few round"
                    + " trips more. With 0 it never leaves.");
    public static final Property<Integer> CLIENT_WINDOW = declare(
            "paxos.client.window", ADVANCED, new Whole(1, SessionLimits.FLOOR.windowMax()), "8192",
            "How many values may be sent and not yet delivered.");
    public static final Property<Long> CLIENT_WINDOW_BYTES = declare(
            "paxos.client.window-bytes", ADVANCED, new Size(1, Integer.MAX_VALUE), "8MB",
            "The same in bytes.");
    public static final Property<Integer> CLIENT_QUEUE_VALUES_MAX = declare(
            "paxos.client.queue-values-max", ADVANCED, new Whole(1, Integer.MAX_VALUE / 2), "65536",
            "How many values may wait to be sent. More are refused.");
    public static final Property<Long> CLIENT_QUEUE_BYTES_MAX = declare(
            "paxos.client.queue-bytes-max", ADVANCED, new Size(1, Integer.MAX_VALUE), "32MB",
            "The same in bytes. It also bounds all HTTP requests without an outcome.");
    public static final Property<Duration> CLIENT_RESEND_MIN = declare(
            "paxos.client.resend-min", ADVANCED, new Time(false), "20ms",
            "The shortest time before a value is sent again. The time adapts to measured round trips.");
    public static final Property<Duration> CLIENT_RESEND_MAX = declare(
            "paxos.client.resend-max", ADVANCED, new Time(false), "1s",
            "The longest such time.");

    private PaxosProperties() {}

    private static <T> Property<T> declare(String name, Property.Topic topic, ValueType<T> type,
            @Nullable String byDefault, String meaning) {
        Property<T> property = new Property<>(name, topic, type, byDefault, meaning);
        ALL.add(property);
        return property;
    }

    /** Returns all properties. */
    public static List<Property<?>> all() {
        return List.copyOf(ALL);
    }
}
