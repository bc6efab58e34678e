package io.synod.cluster.property;

import static io.synod.cluster.property.Property.Topic.ADVANCED;
import static io.synod.cluster.property.Property.Topic.CLUSTER;
import static io.synod.cluster.property.Property.Topic.LIMITS;
import static io.synod.cluster.property.Property.Topic.LOGS;
import static io.synod.cluster.property.Property.Topic.NETWORK_AND_SECURITY;
import static io.synod.cluster.property.Property.Topic.STORAGE;

import io.synod.cluster.property.ValueType.Choice;
import io.synod.cluster.property.ValueType.Count;
import io.synod.cluster.property.ValueType.Flag;
import io.synod.cluster.property.ValueType.Limit;
import io.synod.cluster.property.ValueType.Size;
import io.synod.cluster.property.ValueType.Text;
import io.synod.cluster.property.ValueType.TextList;
import io.synod.cluster.property.ValueType.Time;
import io.synod.cluster.property.ValueType.Whole;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionLimits;
import io.synod.runtime.loop.EventLoop;
import io.synod.udp.UdpSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Declares every property under {@code paxos}, in the order of {@code docs/reference/configuration.md}. All roles share
 * these properties, so one file can serve a whole cluster. {@link PropertyValues} gives their values.
 */
public final class PaxosProperties {

    private static final List<Property<?>> ALL = new ArrayList<>();
    private static final String KEPT =
            " It sets the limit of a new cluster. Later it [only raises the limit](../build/streams.md#retention).";

    public static final Property<Integer> ID = declare(
            "paxos.id", CLUSTER, Whole.ANY, "0",
            "This node's id, counted from 0. A client-service's id is 0 to 99, and determines its ports.");
    public static final Property<NodeType> ROLE = declare(
            "paxos.role", CLUSTER, new Choice<>(NodeType.class), null,
            "The role of this node. Each service sets this property itself.");
    public static final Property<String> CLUSTER_NAME = declare(
            "paxos.cluster.name", CLUSTER, new Text(), "synod",
            "The name of the cluster. A node rejects datagrams from a cluster with another name.");
    public static final Property<List<String>> ACCEPTORS = declare(
            "paxos.cluster.acceptors", CLUSTER, new TextList(), "",
            "The `host:port` of each acceptor, in order of id; at most 31. Write an IPv6 address as `[::1]:7700`, and"
                    + " `-` for an unused id.");
    public static final Property<List<String>> PROPOSERS = declare(
            "paxos.cluster.proposers", CLUSTER, new TextList(), "",
            "The `host:port` of each proposer, in order of id; at most 100. Write `-` for an unused id.");
    public static final Property<List<String>> LEARNERS = declare(
            "paxos.cluster.learners", CLUSTER, new TextList(), "",
            "The `host:port` of each learner, in order of id; at most 100. Write `-` for an unused id.");
    public static final Property<List<String>> REPLICAS = declare(
            "paxos.cluster.replicas", CLUSTER, new TextList(), "",
            "The `host:port` of each replica, in order of id; at most 31. Write `-` for an unused id. Use this list"
                    + " instead of `acceptors`, `proposers` and `learners`.");
    public static final Property<Integer> ACCEPTOR_COUNT = declare(
            "paxos.cluster.acceptor-count", CLUSTER, Whole.ANY, "3",
            "The number of acceptors, as an alternative to listing them. They run on `paxos.cluster.host`, at port 7700"
                    + " + id.");
    public static final Property<Integer> PROPOSER_COUNT = declare(
            "paxos.cluster.proposer-count", CLUSTER, Whole.ANY, "1",
            "The number of proposers, as an alternative to listing them. They run on `paxos.cluster.host`, at port 7600"
                    + " + id.");
    public static final Property<Integer> LEARNER_COUNT = declare(
            "paxos.cluster.learner-count", CLUSTER, Whole.ANY, "1",
            "The number of learners, as an alternative to listing them. They run on `paxos.cluster.host`, at port 7800"
                    + " + id.");
    public static final Property<Integer> REPLICA_COUNT = declare(
            "paxos.cluster.replica-count", CLUSTER, Whole.ANY, "0",
            "The number of replicas, as an alternative to listing them. They run on `paxos.cluster.host`, at port 7500"
                    + " + id.");
    public static final Property<String> HOST = declare(
            "paxos.cluster.host", CLUSTER, new Text(), "127.0.0.1",
            "The host of the nodes that are configured by a count, such as `acceptor-count`.");
    public static final Property<List<String>> CONTINUES = declare(
            "paxos.cluster.continues", CLUSTER, new TextList(), "",
            "The `LOG:INSTANCE` of each former log that this log [continues](../operate/recovery.md), newest"
                    + " first. A node stops if its value differs from the value with which the log began.");
    public static final Property<Integer> FORMING_LEVEL = declare(
            "paxos.cluster.forming-level", CLUSTER, new Whole(Levels.OWN.lowest(), Levels.OWN.highest()), null,
            "The [protocol level](../operate/upgrading.md#old-logs) that the former log had reached, for a log that"
                    + " continues it; `recover` and `restore` set it. All acceptors need the same value, and form the"
                    + " new log at that level. The default is 2, or the newest level if the log continues none. The"
                    + " leader raises a level below 7, so the property does not hold a log at an old level.");
    public static final Property<Integer> QUORUM_PHASE1 = declare(
            "paxos.quorum.phase1", CLUSTER, Whole.ANY, null,
            "How many acceptors must promise in phase 1; by default a majority. The sum of `phase1` and `phase2` must"
                    + " exceed the number of acceptors.");
    public static final Property<Integer> QUORUM_PHASE2 = declare(
            "paxos.quorum.phase2", CLUSTER, Whole.ANY, null,
            "How many acceptors must accept in phase 2 to decide an instance; by default a majority.");
    public static final Property<Integer> QUORUM_TRIM = declare(
            "paxos.quorum.trim", CLUSTER, Whole.ANY, null,
            "How many learners must have stored an instance before acceptors trim (delete) it; by default a majority.");
    public static final Property<Integer> QUORUM_TRIM_MIN = declare(
            "paxos.quorum.trim-min", CLUSTER, Whole.ANY, null,
            "A smaller [trim quorum](../operate/disk-space.md#trimming) that applies when"
                    + " an acceptor is nearly full, and after a"
                    + " change of members. It must not exceed `paxos.quorum.trim`. The default is the value of"
                    + " `paxos.quorum.trim` if you have set that property. Otherwise it is 2 while three or more"
                    + " learners have disks, and else 1.");

    public static final Property<String> BIND_ADDRESS = declare(
            "paxos.transport.bind-address", NETWORK_AND_SECURITY, new Text(), "127.0.0.1",
            "The numeric IP address that the UDP socket binds; `0.0.0.0` binds all local addresses.");
    public static final Property<Integer> PORT = declare(
            "paxos.transport.port", NETWORK_AND_SECURITY, new Whole(0, 65_535), null,
            "The UDP port. The default is the port in the node's own address, or 7900 + id for a client-service. With 0"
                    + " the operating system chooses a port.");
    public static final Property<String> KEY_FILE = declare(
            "paxos.security.key-file", NETWORK_AND_SECURITY, new Text(), null,
            "The file with the [keys](../operate/keys-and-tokens.md#keys) that seal"
                    + " (encrypt and authenticate) datagrams. The file"
                    + " is read again when it changes.");
    public static final Property<String> KEYS = declare(
            "paxos.security.keys", NETWORK_AND_SECURITY, new Text(), null,
            "The keys that seal datagrams, as comma-separated text instead of a file. They are read only once.");
    public static final Property<Boolean> ALLOW_PLAINTEXT = declare(
            "paxos.security.allow-plaintext", NETWORK_AND_SECURITY, new Flag(), "false",
            "Allows UDP beyond the loopback interface without a key.");
    public static final Property<List<String>> TOKENS = declare(
            "paxos.security.tokens", NETWORK_AND_SECURITY, new TextList(), "",
            "`NAME:ROLE:HASH` for each [token](../operate/keys-and-tokens.md#tokens). The"
                    + " hash is a SHA-256 in hexadecimal or"
                    + " Base64.");
    public static final Property<String> TOKENS_FILE = declare(
            "paxos.security.tokens-file", NETWORK_AND_SECURITY, new Text(), null,
            "A file with a `NAME:ROLE:HASH` entry for each token. The file is read again when it changes. If it is"
                    + " unusable, the service logs that and keeps its current tokens.");
    public static final Property<String> JWT_ISSUER = declare(
            "paxos.security.jwt.issuer", NETWORK_AND_SECURITY, new Text(), null,
            "The URL of the [OpenID"
                    + " provider](../operate/keys-and-tokens.md#tokens-of-an-openid-provider) whose JWTs this service"
                    + " accepts, exactly as in their claim `iss`.");
    public static final Property<String> JWT_AUDIENCE = declare(
            "paxos.security.jwt.audience", NETWORK_AND_SECURITY, new Text(), null,
            "The value that a JWT must have in its claim `aud`. An issuer requires it.");
    public static final Property<String> JWT_CLAIM = declare(
            "paxos.security.jwt.claim", NETWORK_AND_SECURITY, new Text(), "roles",
            "The claim with a JWT's role and rights. A dot leads into an object, as in `realm_access.roles`.");
    public static final Property<List<String>> JWT_SUBJECTS = declare(
            "paxos.security.jwt.subjects", NETWORK_AND_SECURITY, new TextList(), "",
            "`SUBJECT RIGHT...` for each subject whose JWTs get rights beside those in their claim, such as a"
                    + " [service account](../operate/providers.md#kubernetes).");
    public static final Property<String> JWT_RESOURCE_SERVER = declare(
            "paxos.security.jwt.resource-server", NETWORK_AND_SECURITY, new Text(), null,
            "The name that [Cognito](../operate/providers.md#amazon-cognito) puts before"
                    + " each right, with a slash. A JWT with such"
                    + " a right needs no `aud`.");
    public static final Property<String> JWT_KEYS_URL = declare(
            "paxos.security.jwt.keys-url", NETWORK_AND_SECURITY, new Text(), null,
            "The URL of the provider's keys (its JWK set). By default the issuer is asked for that URL.");
    public static final Property<String> JWT_KEYS_TOKEN_FILE = declare(
            "paxos.security.jwt.keys-token-file", NETWORK_AND_SECURITY, new Text(), null,
            "A file with a bearer token for `paxos.security.jwt.keys-url`. It is read for each fetch.");
    public static final Property<String> JWT_CA_FILE = declare(
            "paxos.security.jwt.ca-file", NETWORK_AND_SECURITY, new Text(), null,
            "A PEM file with the authorities of the provider's certificate; by default those of the JVM. It is read for"
                    + " each fetch.");
    public static final Property<Boolean> ALLOW_OPEN_HTTP = declare(
            "paxos.security.allow-open-http", NETWORK_AND_SECURITY, new Flag(), "false",
            "Allows HTTP beyond the loopback interface without tokens.");
    public static final Property<Boolean> ALLOW_PLAIN_HTTP = declare(
            "paxos.security.allow-plain-http", NETWORK_AND_SECURITY, new Flag(), "false",
            "Allows HTTP beyond the loopback interface without [TLS](../operate/keys-and-tokens.md#tls).");
    public static final Property<String> HTTP_TOKEN_FILE = declare(
            "paxos.security.http-token-file", NETWORK_AND_SECURITY, new Text(), null,
            "The file with the token that this service sends to other services. The token needs the role submitter.");
    public static final Property<String> HTTP_BUNDLE = declare(
            "paxos.security.http-bundle", NETWORK_AND_SECURITY, new Text(), null,
            "The SSL bundle with the certificate authorities to trust. If it is set, this service calls other services"
                    + " over `https`.");
    public static final Property<List<String>> ALLOWED_ORIGINS = declare(
            "paxos.learner.allowed-origins", NETWORK_AND_SECURITY, new TextList(), "",
            "The web origins, besides the service's own, whose pages may read, submit and open WebSockets.");
    public static final Property<List<String>> CLIENT_SERVICES = declare(
            "paxos.learner.client-services", NETWORK_AND_SECURITY, new TextList(), "",
            "The `host:port` of each client-service to which the learner may forward values that are posted to it or"
                    + " its console. The learner uses the first one that it can reach. A replica submits such values"
                    + " itself.");
    public static final Property<Integer> CLIENT_HTTP_PORT = declare(
            "paxos.client.http-port", NETWORK_AND_SECURITY, new Whole(1, 65_535), null,
            "A second port at which a replica answers HTTP, for programs that expect a client-service there.");

    public static final Property<List<String>> LEARNER_PEERS = declare(
            "paxos.learner.peers", NETWORK_AND_SECURITY, new TextList(), "",
            "The HTTP addresses of the other learners, as `http://host:port` or `https://host:port`. By default a"
                    + " learner's HTTP port is its UDP port + 1,000.");

    public static final Property<StorageKind> ACCEPTOR_STORAGE = declare(
            "paxos.acceptor.storage", STORAGE, new Choice<>(StorageKind.class), "durable",
            "Where the acceptor keeps its state. `memory` is faster, but the acceptor must then"
                    + " [rejoin](../operate/repair.md#replacing-an-acceptor) after each restart.");
    public static final Property<String> ACCEPTOR_DIRECTORY = declare(
            "paxos.acceptor.data-directory", STORAGE, new Text(), null,
            "A directory for this acceptor only; by default `data/ROLE-ID`.");
    public static final Property<Long> ACCEPTOR_FREE_BYTES_MIN = declare(
            "paxos.acceptor.free-bytes-min", STORAGE, new Size(1 << 20, 1L << 50), "256MB",
            "When less disk space than this is free, the acceptor refuses new instances. It resumes once the free space"
                    + " is an eighth above this limit.");
    public static final Property<Long> STORED_BYTES_MAX = declare(
            "paxos.acceptor.stored-bytes-max", STORAGE, new Size(1 << 20, 1L << 40), null,
            "How many bytes the acceptor stores before it refuses new instances. The default is 1TB, or 256MB with"
                    + " `storage=memory`. On a disk, each instance counts as a multiple of 4 KiB.");
    public static final Property<Integer> STORED_INSTANCES_MAX = declare(
            "paxos.acceptor.stored-instances-max", STORAGE, new Whole(1_024, 1 << 28), null,
            "How many instances above the trim point the acceptor stores before it refuses new ones. The default is"
                    + " 33554432, or 1048576 with `storage=memory`. Each instance on a disk takes 12 bytes of the"
                    + " heap.");
    public static final Property<StorageKind> LEARNER_STORAGE = declare(
            "paxos.learner.storage", STORAGE, new Choice<>(StorageKind.class), "durable",
            "Where the learner keeps the log. With `memory`, the learner fetches the log from acceptors or another"
                    + " learner at each start.");
    public static final Property<String> LEARNER_DIRECTORY = declare(
            "paxos.learner.data-directory", STORAGE, new Text(), null,
            "A directory for this learner only; by default `data/learner-ID`.");
    public static final Property<Long> LEARNER_FREE_BYTES_MIN = declare(
            "paxos.learner.free-bytes-min", STORAGE, new Size(1 << 20, 1L << 50), "256MB",
            "When less disk space than this is free, the learner stops delivering. It resumes once the free space is an"
                    + " eighth above this limit.");
    public static final Property<Long> RETENTION_BYTES = declare(
            "paxos.learner.retention.bytes", STORAGE, new Limit<>(new Size(1 << 20, 1L << 50), Long.MAX_VALUE),
            "unlimited",
            "How many bytes of the log learners keep, snapshots included. They always keep the newest snapshot and"
                    + " the log after that snapshot." + KEPT);
    public static final Property<Long> RETENTION_INSTANCES = declare(
            "paxos.learner.retention.instances", STORAGE, new Limit<>(new Count(1), Long.MAX_VALUE), "unlimited",
            "How many instances of the log learners keep. The log is cut only at snapshots, which are taken about"
                    + " every 8,192 instances or 32 MB." + KEPT);
    public static final Property<Duration> RETENTION_AGE = declare(
            "paxos.learner.retention.age", STORAGE, new Limit<>(new Time(false), Duration.ofMillis(Long.MAX_VALUE)),
            "unlimited",
            "How long learners keep an instance of the log." + KEPT);
    public static final Property<Long> LOCAL_BYTES_MAX = declare(
            "paxos.learner.local-bytes-max", STORAGE, new Limit<>(new Size(1 << 20, 1L << 50), Long.MAX_VALUE),
            "unlimited",
            "How many bytes of the log this learner holds at most, whatever the cluster keeps. It is for [a learner"
                    + " with a small disk](../build/streams.md#a-learner-with-a-small-disk), and applies at once.");
    public static final Property<Duration> KEYS_KEPT_FOR = declare(
            "paxos.learner.keys-kept-for", STORAGE, new Time(true), "24h",
            "For how long a retry under an [idempotency"
                    + " key](../build/applications.md#how-long-a-key-holds) is recognized,"
                    + " within the retention. With 0, only `paxos.limits.keys-max` counts.");
    public static final Property<Integer> CHECKPOINTS_KEPT = declare(
            "paxos.learner.checkpoints-kept", STORAGE, new Whole(1, 1_000), "3",
            "How many checkpoints of each name the learner keeps.");

    public static final Property<Long> VALUE_BYTES_MAX = declare(
            "paxos.limits.value-bytes-max", LIMITS, new Size(1, ProtocolLimits.VALUE_BYTES_MAX), "1MB",
            "The maximum size of a value.");
    public static final Property<Integer> SUBSCRIBERS_MAX = declare(
            "paxos.learner.subscribers-max", LIMITS, new Whole(1, 100_000), "4096",
            "How many WebSockets and HTTP streams may read from the learner at a time. An idle one takes about 60 kB.");
    public static final Property<Duration> CLIENT_DEADLINE = declare(
            "paxos.client.deadline", LIMITS, new Time(false), "10s",
            "How long the client waits for a value's outcome before it reports the outcome as unknown.");
    public static final Property<Integer> SESSIONS_MAX = declare(
            "paxos.limits.sessions-max", LIMITS, new Whole(SessionLimits.SESSIONS_FLOOR, 1 << 24), "65536",
            "How many sessions may be open at a time.");
    public static final Property<Integer> WINDOW_MAX = declare(
            "paxos.limits.window-max", LIMITS, new Whole(SessionLimits.FLOOR.windowMax(), 1 << 20), "65536",
            "How many values of a session may be outstanding.");
    public static final Property<Long> SESSION_EXPIRY_INSTANCES = declare(
            "paxos.limits.session-expiry-instances", LIMITS, new Count(SessionLimits.FLOOR.expiryInstances()),
            "1000000",
            "A session expires, and an idempotency key is forgotten, after going unused for this many instances.");
    public static final Property<Integer> KEYS_MAX = declare(
            "paxos.limits.keys-max", LIMITS, new Whole(SessionLimits.KEYS_FLOOR, SessionLimits.KEYS_MAX), "262144",
            "How many idempotency keys are in the log's table. Older ones are found in a learner's index.");

    public static final Property<Verbosity> VERBOSITY = declare(
            "paxos.log.verbosity", LOGS, new Choice<>(Verbosity.class), "info",
            "How much a service logs. `info` logs changes and warnings. Rejected and lost datagrams are logged in one"
                    + " line a minute for each reason. Set the level of a single logger with `logging.level.*`, or at"
                    + " run time with `/actuator/loggers`.");

    public static final Property<Duration> HEARTBEAT_INTERVAL = declare(
            "paxos.timing.heartbeat-interval", ADVANCED, new Time(false), "50ms",
            "How often leaders and acceptors send heartbeats.");
    public static final Property<Duration> LEADER_TIMEOUT = declare(
            "paxos.timing.leader-timeout", ADVANCED, new Time(false), "300ms",
            "How long the leader may be silent before another proposer may take over. It must be at least two heartbeat"
                    + " intervals.");
    public static final Property<Duration> LEARNER_LEASE = declare(
            "paxos.timing.learner-lease", ADVANCED, new Time(false), "3s",
            "How long acceptors keep sending to a learner that does not renew its registration. It must be at least two"
                    + " heartbeat intervals.");
    public static final Property<Integer> DATAGRAM_BYTES_MAX = declare(
            "paxos.transport.datagram-bytes-max", ADVANCED,
            new Whole(ProtocolLimits.DATAGRAM_BYTES_MIN, ProtocolLimits.DATAGRAM_BYTES_MAX), null,
            "The size of the largest datagram that the node sends. The default is the interface's MTU minus 28 bytes"
                    + " (48 with IPv6), which is 1,472 on Ethernet. A socket that binds all addresses uses the smallest"
                    + " MTU, minus 48.");
    public static final Property<Long> RECEIVE_BUFFER = declare(
            "paxos.transport.receive-buffer", ADVANCED, new Size(4_096, 1 << 30), "8MB",
            "The size of the UDP receive buffer that the node requests. The node logs a warning if the operating system"
                    + " grants less.");
    public static final Property<Long> SEND_BUFFER = declare(
            "paxos.transport.send-buffer", ADVANCED, new Size(4_096, 1 << 30), "4MB",
            "The size of the UDP send buffer that the node requests. The operating system may grant less.");
    public static final Property<Integer> BATCH_DATAGRAMS_MAX = declare(
            "paxos.transport.batch-datagrams-max", ADVANCED, new Whole(1, 4_096), "" + UdpSettings.BATCH_DATAGRAMS_MAX,
            "How many datagrams are received or sent together.");
    public static final Property<Boolean> OFFLOAD = declare(
            "paxos.transport.offload", ADVANCED, new Flag(), "true",
            "Whether the node sends and receives many datagrams in one system call, where Linux [supports"
                    + " that](../operate/hosts.md#networks).");
    public static final Property<Integer> MAILBOX_TASKS_MAX = declare(
            "paxos.transport.mailbox-tasks-max", ADVANCED, new Whole(1, 1 << 20), "" + EventLoop.MAILBOX_TASKS_MAX,
            "How many calls from other threads may wait for the node's event loop.");
    public static final Property<Integer> ACCEPTOR_CLIENTS_MAX = declare(
            "paxos.acceptor.clients-max", ADVANCED, new Whole(1, 1 << 16), "1024",
            "How many clients may be registered to receive the acceptor's messages. A separate, [higher"
                    + " limit](../decisions/0006-what-goes-at-a-bound.md) bounds how many clients the node remembers.");
    public static final Property<Integer> VALUES_PER_INSTANCE_MAX = declare(
            "paxos.proposer.max-values-per-instance", ADVANCED, new Whole(1, ProtocolLimits.VALUES_MAX),
            "" + ProtocolLimits.VALUES_MAX,
            "How many values the proposer may batch into one instance. With 1, each value gets its own instance, as in"
                    + " Kernel_Paxos.");
    public static final Property<Integer> INSTANCES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.instances-in-flight-max", ADVANCED, new Whole(1, 1 << 16), "512",
            "How many proposed instances may be undecided at a time. A setting above 1,023 is treated as 1,023.");
    public static final Property<Long> BYTES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.bytes-in-flight-max", ADVANCED, new Size(1 << 10, 1 << 30), "2MB",
            "How many bytes may be proposed but undecided at a time.");
    public static final Property<Integer> PARTIAL_INSTANCES_IN_FLIGHT_MAX = declare(
            "paxos.proposer.partial-instances-in-flight-max", ADVANCED, new Whole(1, 1 << 16), "4",
            "While at least this many instances are undecided, the proposer holds a batch back until the batch is"
                    + " full.");
    public static final Property<Duration> BATCH_INTERVAL_PER_CLIENT = declare(
            "paxos.proposer.batch-interval-per-client", ADVANCED, new Time(true), "200us",
            "When many clients are busy, the leader waits between batches so that the batches can fill up. It waits"
                    + " this long for each busy client beyond the first 16, and at most 20 ms in total. A full"
                    + " batch does not wait, and 0 turns the wait off."
                    + " Each value makes its client count as busy for another 100 ms, up to"
                    + " a second.");
    public static final Property<Integer> QUEUED_ENTRIES_MAX = declare(
            "paxos.proposer.queued-entries-max", ADVANCED, new Whole(1, 1 << 24), "65536",
            "How many entries may wait to be proposed. The proposer refuses further entries.");
    public static final Property<Long> QUEUED_BYTES_MAX = declare(
            "paxos.proposer.queued-bytes-max", ADVANCED, new Size(1, 1 << 30), "32MB",
            "How many bytes may wait to be proposed before the proposer refuses further entries. It must be at least"
                    + " `paxos.limits.value-bytes-max`. An embedded member's default"
                    + " [follows the heap](../build/embedding.md#memory).");
    public static final Property<Boolean> CAN_TRIM = declare(
            "paxos.learner.can-trim", ADVANCED, new Flag(), "true",
            "Whether the learner may ask acceptors to trim. If several learners may, one asks on behalf of all."
                    + " An erasure makes acceptors trim whatever this says.");
    public static final Property<Long> TRIM_EVERY = declare(
            "paxos.learner.trim-every", ADVANCED, new Count(1), "100000",
            "The learner asks for a trim each time it has delivered this many instances. The limit is half of"
                    + " `paxos.acceptor.stored-instances-max`. A larger setting is refused if `can-trim` is explicitly"
                    + " set to true, and is otherwise lowered to the limit.");
    public static final Property<Long> TRIM_EVERY_BYTES = declare(
            "paxos.learner.trim-every-bytes", ADVANCED, new Size(1, Long.MAX_VALUE), "32MB",
            "The learner asks for a trim each time it has delivered this many bytes. The limit is half of"
                    + " `paxos.acceptor.stored-bytes-max`. A larger setting is refused if `can-trim` is explicitly set"
                    + " to true, and is otherwise lowered to the limit.");
    public static final Property<Duration> EXCLUDE_AFTER = declare(
            "paxos.learner.exclude-after", ADVANCED, new Time(false), "10m",
            "How long a learner must be silent before it can be"
                    + " [excluded](../operate/disk-space.md#excluding-a-learner) from"
                    + " trims. A shorter time than `paxos.timing.learner-lease` is raised to that lease.");
    public static final Property<Boolean> CATCH_UP = declare(
            "paxos.learner.catch-up", ADVANCED, new Flag(), "true",
            "What the learner does when it needs an instance that acceptors have trimmed. If true, it fetches the"
                    + " instance from another learner. If false, it stops.");
    public static final Property<Long> SKIP_THROUGH = declare(
            "paxos.learner.skip-through", ADVANCED, new Count(0), "0",
            "Accepts the loss of [the instances that no learner"
                    + " has](../operate/repair.md#when-no-member-has-a-range), up to this"
                    + " one. Such holes then hold back no trim, and do not count against the cluster's health. A"
                    + " learner that waits for them deletes its own log, and continues from a snapshot.");
    public static final Property<Integer> MEMORY_INSTANCES = declare(
            "paxos.learner.memory-instances", ADVANCED, new Whole(2, 1 << 24), "262144",
            "How many of the newest instances the learner keeps in memory. It must be a power of two. With"
                    + " `storage=memory`, the learner keeps no older instances.");
    public static final Property<Long> MEMORY_BYTES = declare(
            "paxos.learner.memory-bytes", ADVANCED, new Size(1, 1L << 40), "64MB",
            "How many bytes of the newest instances the learner keeps in memory. With `storage=memory`, the learner"
                    + " keeps no older instances. An embedded member's default"
                    + " [follows the heap](../build/embedding.md#memory).");
    public static final Property<Duration> SUBSCRIBER_SILENCE_MAX = declare(
            "paxos.learner.subscriber-silence-max", ADVANCED, new Time(false), "2m",
            "How long a WebSocket's reader may be silent before the learner closes the WebSocket. It must be at least"
                    + " 30s.");
    public static final Property<Integer> CLIENT_PROPOSER = declare(
            "paxos.client.proposer", ADVANCED, Whole.ANY, "0",
            "The id of the proposer that the client tries first. After that, the client follows the leader.");
    public static final Property<Duration> CLIENT_IDLE_AFTER = declare(
            "paxos.client.idle-after", ADVANCED, new Time(true), "5s",
            "How long a client may be idle before it disconnects to spare the acceptors work. Its next value then takes"
                    + " a few more round trips. With 0 the client never disconnects.");
    public static final Property<Integer> CLIENT_WINDOW = declare(
            "paxos.client.window", ADVANCED, new Whole(1, SessionLimits.FLOOR.windowMax()), "8192",
            "How many of the client's values may be sent but not yet delivered.");
    public static final Property<Long> CLIENT_WINDOW_BYTES = declare(
            "paxos.client.window-bytes", ADVANCED, new Size(1, Integer.MAX_VALUE), "8MB",
            "How many bytes of the client's values may be sent but not yet delivered.");
    public static final Property<Integer> CLIENT_QUEUE_VALUES_MAX = declare(
            "paxos.client.queue-values-max", ADVANCED, new Whole(1, Integer.MAX_VALUE / 2), "65536",
            "How many values may wait to be sent. The client refuses further values.");
    public static final Property<Long> CLIENT_QUEUE_BYTES_MAX = declare(
            "paxos.client.queue-bytes-max", ADVANCED, new Size(1, Integer.MAX_VALUE), "32MB",
            "How many bytes may wait to be sent before the client refuses further values. It also limits the total size"
                    + " of the HTTP requests that have no outcome yet.");
    public static final Property<Duration> CLIENT_RESEND_MIN = declare(
            "paxos.client.resend-min", ADVANCED, new Time(false), "20ms",
            "The shortest time that the client waits before it sends a value again. The actual wait adapts to measured"
                    + " round-trip times.");
    public static final Property<Duration> CLIENT_RESEND_MAX = declare(
            "paxos.client.resend-max", ADVANCED, new Time(false), "1s",
            "The longest time that the client waits before it sends a value again.");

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
