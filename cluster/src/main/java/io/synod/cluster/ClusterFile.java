package io.synod.cluster;

import static io.synod.cluster.property.PaxosProperties.ALLOW_PLAINTEXT;
import static io.synod.cluster.property.PaxosProperties.CONTINUES;
import static io.synod.cluster.property.PaxosProperties.DATAGRAM_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.KEYS;
import static io.synod.cluster.property.PaxosProperties.KEY_FILE;
import static io.synod.cluster.property.PaxosProperties.OFFLOAD;
import static io.synod.cluster.property.PaxosProperties.QUORUM_PHASE1;
import static io.synod.cluster.property.PaxosProperties.QUORUM_PHASE2;
import static io.synod.cluster.property.PaxosProperties.VALUE_BYTES_MAX;

import io.synod.client.ClientSettings;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.KeySource;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertiesText;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyNames;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Setting;
import io.synod.cluster.property.TextFile;
import io.synod.cluster.property.ValueType;
import io.synod.cluster.property.YamlText;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.udp.DatagramSizes;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that tells commands and applications how to reach a cluster. The file is written by {@code synod up} or by
 * hand. It is YAML if its name ends in {@code .yml} or {@code .yaml}, and properties otherwise. It holds the
 * {@code paxos.} properties of the cluster's services, and may also hold these properties:
 *
 * <pre>
 *   synod.http.learner-0=127.0.0.1:8800   where a node answers HTTP; by default 1,000 above its UDP port
 *   synod.trimmer=0                       the learner that is asked to trim; learner 0 by default, -1 for none
 *   paxos.security.key-file=client.keys   the file with the keys that protect the clients' datagrams
 *   synod.token-file=ops.token            the file with the token for HTTP calls to services
 *   synod.ca-file=ca.pem                  the file with the certificates to trust; if set, calls use HTTPS
 * </pre>
 *
 * Relative paths are resolved against the directory of the cluster file. The keys for datagrams may also come from the
 * same environment variables that a service reads ({@code PAXOS_SECURITY_KEYFILE}, {@code PAXOS_SECURITY_KEYS}).
 * Without a cluster file, the cluster has the default size and uses the default ports of this host.
 */
public final class ClusterFile {

    /** The property that names the file with the token for HTTP calls. */
    public static final String TOKEN_FILE = "synod.token-file";
    /** The property that names the file with the certificates to trust. */
    public static final String CA_FILE = "synod.ca-file";

    static final String HTTP = "synod.http.";
    private static final String TRIMMER = "synod.trimmer";
    private static final Pattern OWN_NAMES = Pattern.compile(
            "synod\\.(trimmer|portoffset|tokenfile|cafile|http\\.(acceptor|proposer|learner|replica|client)[0-9]+)");

    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern YAML_NAME = Pattern.compile(".*\\.ya?ml", Pattern.CASE_INSENSITIVE);

    private final List<Setting> settings;
    private final PropertyValues values;
    private final @Nullable Path folder;
    private final ClusterAddresses addresses;
    private final Quorums quorums;
    private final ClusterTiming timing;
    private final @Nullable Continuation continuation;
    private final Map<String, PeerAddress> http = new LinkedHashMap<>();

    private ClusterFile(Collection<Setting> read, @Nullable Path folder) {
        this.settings = List.copyOf(read);
        this.values = new PropertyValues(read, true);
        requireKnownNames(read);
        this.folder = folder;
        this.addresses = ClusterAddresses.of(values);
        this.quorums = addresses.quorums(values.find(QUORUM_PHASE1), values.find(QUORUM_PHASE2));
        this.timing = ClusterTiming.of(values);
        // Ignore paxos.cluster.continues if only a service can know its value. The property lists the cluster's former
        // logs, and the client can also learn about those from the running cluster.
        boolean isUnknown = values.named(CONTINUES.name()).stream()
                .anyMatch(setting -> setting.hasPlaceholder() || setting.isConditional());
        this.continuation = isUnknown ? null : continuation(values);
        values.named(HTTP).forEach(setting -> http.put(PropertyNames.uniform(setting.name()), httpAddress(setting)));
    }

    /** Returns the default cluster, at the default ports of this host. */
    public static ClusterFile usual() {
        return new ClusterFile(List.of(), null);
    }

    /**
     * Reads a file.
     *
     * @throws ConfigurationException if the file cannot be read or does not describe a cluster. The message is one line
     *     that names the file
     */
    public static ClusterFile read(Path path) {
        return read(path, Map.of());
    }

    /**
     * Reads a file as {@link #read(Path)} does, and lets the given properties override the file's properties. A
     * relative path in the overrides is resolved against the file's directory.
     *
     * @throws ConfigurationException if the file and the overrides do not describe a cluster. The message is one line
     *     that names the file
     */
    public static ClusterFile read(Path path, Map<String, String> overrides) {
        try {
            String text = TextFile.read(path, BYTES_MAX);
            List<Setting> settings = new ArrayList<>(parse(path.toString(), text));
            overrides.forEach((name, value) -> settings.add(new Setting(name, value, settings.size() + 1)));
            return new ClusterFile(settings, path.toAbsolutePath().getParent());
        } catch (NoSuchFileException e) {
            throw ConfigurationException.unreadable("the cluster file " + path,
                    "there is no such file; 'synod up' writes one");
        } catch (IOException e) {
            throw ConfigurationException.unreadable("the cluster file " + path, String.valueOf(e.getMessage()));
        } catch (ConfigurationException e) {
            throw e.in(path);
        }
    }

    /**
     * Reads the text of a properties file.
     *
     * @throws ConfigurationException if it does not describe a cluster
     */
    public static ClusterFile of(String text) {
        return new ClusterFile(parse("", text), null);
    }

    /**
     * Reads a cluster from properties. Relative paths in them are resolved against the current directory.
     *
     * @throws ConfigurationException if the properties do not describe a cluster
     */
    public static ClusterFile of(Map<String, String> properties) {
        List<Setting> settings = new ArrayList<>();
        properties.forEach((name, value) -> settings.add(new Setting(name, value, settings.size() + 1)));
        return new ClusterFile(settings, null);
    }

    /** Reads the cluster file if it exists, and otherwise returns the default cluster. */
    public static ClusterFile readIfThere(Path path) {
        return Files.exists(path) ? read(path) : usual();
    }

    private static List<Setting> parse(String name, String text) {
        List<Setting> settings = YAML_NAME.matcher(name).matches() ? YamlText.parse(text) : PropertiesText.parse(text);
        if (!settings.isEmpty() && settings.stream().noneMatch(ClusterFile::isOfCluster)) {
            throw ConfigurationException.unreadable("line " + settings.getFirst().line(),
                    "this is no cluster file: it sets nothing that begins with paxos.cluster. or the like");
        }
        return settings;
    }

    private static boolean isOfCluster(Setting setting) {
        String name = PropertyNames.uniform(setting.name());
        return name.startsWith("paxos.") || name.startsWith("synod.");
    }

    private static void requireKnownNames(Collection<Setting> settings) {
        for (Setting setting : settings) {
            if (isOfCluster(setting)) {
                String name = PropertyNames.uniform(setting.name());
                String where = "line " + setting.line();
                if (name.startsWith("paxos.") && !PropertyNames.isKnown(setting.name())) {
                    throw PropertyNames.unknown(setting.name(), where);
                }
                if (name.startsWith("synod.") && !OWN_NAMES.matcher(name).matches()) {
                    throw ConfigurationException.unknown(setting.name(), where, "must be " + TRIMMER + ", " + TOKEN_FILE
                            + ", " + CA_FILE + " or " + HTTP + "NODE, such as " + HTTP + "learner-0");
                }
            }
        }
    }

    /**
     * Returns the value of a property; null if the property is not set. The file may use any spelling of the name.
     *
     * @throws ConfigurationException if the value has a placeholder, or depends on a profile of the services
     */
    public @Nullable String property(String name) {
        return values.text(name);
    }

    /** Returns the values of the properties under {@code paxos}. */
    public PropertyValues values() {
        return values;
    }

    /** Returns the value of a property as a whole number; null if the property is not set. */
    public @Nullable Integer number(String name) {
        String text = property(name);
        return text == null || text.isBlank() ? null : ValueType.Whole.ANY.parse(name, text);
    }

    /** Returns the value of a property as a duration; null if the property is not set. */
    public @Nullable Duration time(String name) {
        String text = property(name);
        return text == null || text.isBlank() ? null : new ValueType.Time(true).parse(name, text);
    }

    private static PeerAddress httpAddress(Setting setting) {
        setting.requireUnconditional();
        try {
            return PeerAddress.parse(setting.value().strip());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(setting.name(), setting.value(),
                    "must be host:port, such as 127.0.0.1:8800");
        }
    }

    /** The nodes of the cluster, and the UDP address of each node. */
    public ClusterAddresses addresses() {
        return addresses;
    }

    /**
     * Returns the nodes that the file names explicitly. Nodes that exist only because of a default setting are left
     * out.
     */
    public List<NodeId> namedNodes() {
        boolean hasHost = values.find(PaxosProperties.HOST) != null;
        return addresses.addresses().keySet().stream()
                .filter(node -> hasHost || !ClusterAddresses.isNobody(values, node.type())
                        || http.containsKey(PropertyNames.uniform(HTTP + node)))
                .toList();
    }

    /** Returns the HTTP address of the client-service with the given id; null if the file names none. */
    public @Nullable PeerAddress clientService(int id) {
        return http.get(PropertyNames.uniform(HTTP + NodeType.CLIENT.label() + "-" + id));
    }

    /** Returns the HTTP address of a node. */
    public PeerAddress http(NodeId node) {
        PeerAddress set = http.get(PropertyNames.uniform(HTTP + node));
        PeerAddress udp = addresses.addresses().get(node);
        if (set != null) {
            return set;
        }
        if (udp == null) {
            throw new IllegalArgumentException("no such node: " + node);
        }
        return usualHttp(udp);
    }

    static PeerAddress usualHttp(PeerAddress udp) {
        return new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP);
    }

    /**
     * Returns whether a connection string has the HTTP address of one of this file's nodes. Host names are looked up
     * only if they differ and their ports are equal.
     */
    public boolean sharesAHostWith(ConnectionString url) {
        List<PeerAddress> own = new ArrayList<>(http.values());
        (namedNodes().isEmpty() ? addresses.addresses().keySet() : namedNodes()).forEach(node -> own.add(http(node)));
        return url.hosts().stream().anyMatch(own::contains) || url.hosts().stream().anyMatch(
                host -> own.stream().anyMatch(one -> one.port() == host.port() && isSameHost(one.host(), host.host())));
    }

    private static boolean isSameHost(String one, String other) {
        try {
            return !Collections.disjoint(List.of(InetAddress.getAllByName(one)),
                    List.of(InetAddress.getAllByName(other)));
        } catch (UnknownHostException ignored) {
            return false;
        }
    }

    /** Returns the HTTP addresses of the learners, in the order of their ids. */
    public List<PeerAddress> learnerAddresses() {
        return addresses.layout().learnerNodes().stream().map(this::http).toList();
    }

    /**
     * Returns the HTTP addresses of a membership's learners, in the order of their ids. A log knows no addresses of its
     * first members, so those that this file lacks are left out, and the list may be empty.
     */
    public List<PeerAddress> learnerAddresses(Membership members) {
        return MemberSettings.learnerAddresses(this, members);
    }

    /**
     * Returns a copy of this file with the given members. A member whose UDP address is unchanged also keeps its HTTP
     * address.
     */
    public ClusterFile withMembers(Membership members) {
        return members.number() <= 1 ? this : new ClusterFile(MemberSettings.replace(settings, this, members), folder);
    }

    /**
     * The id of the learner (or replica) to which commands send a trim request first. The id is negative if the file
     * says that no learner is to be asked.
     */
    public int trimmer() {
        Integer trimmer = number(TRIMMER);
        return trimmer == null ? 0 : trimmer;
    }

    /** The quorums of the acceptors, majorities by default. */
    public Quorums quorums() {
        return quorums;
    }

    /** The intervals and timeouts that services and clients must agree on. */
    public ClusterTiming timing() {
        return timing;
    }

    /**
     * The former logs that the present log continues; null if there are none. A recovery or a restore starts a new log,
     * which takes over instances of the former log.
     */
    public @Nullable Continuation continuation() {
        return continuation;
    }

    /**
     * Reads {@code paxos.cluster.continues}, which has one element for each former log.
     *
     * @throws ConfigurationException if the value is malformed
     */
    public static @Nullable Continuation continuation(PropertyValues values) {
        String text = String.join(",", values.get(CONTINUES));
        try {
            return text.isBlank() ? null : Continuation.parse(text);
        } catch (IllegalArgumentException e) {
            throw CONTINUES.refuse(text,
                    "must be LOG:INSTANCE, as synod recover and synod restore print it");
        }
    }

    /** Returns the settings for a client of the cluster: the members, the quorums, the timing and the size limits. */
    public ClientSettings clientSettings() {
        ClusterLayout layout = addresses.layout();
        LearnerSettings learner = LearnerSettings.ofClient(layout, quorums)
                .withTiming(timing.heartbeatInterval().toNanos(), timing.learnerLease().toNanos());
        return ClientSettings.of(layout, quorums)
                .withLearner(learner)
                .withLeaderTimeoutNanos(timing.leaderTimeout().toNanos())
                .withDatagramBytesMax(datagramBytesMax())
                .withValueBytesMax(valueBytesMax());
    }

    /**
     * Returns the size of the largest value that a client sends, in bytes. This is the larger of the file's limit and
     * the default limit. If the file's limit cannot be read, for example because it is a placeholder, the protocol's
     * maximum is used. A result that is too high is harmless, because the proposers enforce the real limit.
     */
    private int valueBytesMax() {
        try {
            return (int) Math.max(values.get(VALUE_BYTES_MAX), ProtocolLimits.VALUE_BYTES_USUAL);
        } catch (ConfigurationException ignored) {
            return ProtocolLimits.VALUE_BYTES_MAX;
        }
    }

    /**
     * Returns the size of the largest datagram to send. If no size is configured, the size follows from the MTU of the
     * interfaces that a client's socket is bound to.
     */
    public int datagramBytesMax() {
        Integer set = values.find(DATAGRAM_BYTES_MAX);
        return set == null
                ? DatagramSizes.of(IpLiterals.parse(isLocal() ? "127.0.0.1" : anyAddress()))
                : set;
    }

    /** Whether many datagrams are to be sent and received in one system call, if the operating system supports that. */
    public boolean offloads() {
        return values.get(OFFLOAD);
    }

    /** Whether every node is reached through the loopback interface. */
    public boolean isLocal() {
        return addresses.addresses().values().stream().allMatch(ClusterFile::isLoopback);
    }

    /**
     * Returns the numeric address to bind a client's socket to. A socket at that address can reach all nodes, whether
     * they use IPv4, IPv6 or both.
     *
     * @throws ConfigurationException if other hosts can reach that address but no keys are configured. Setting
     *     {@code paxos.security.allow-plaintext} turns this check off
     */
    public String bindAddress() {
        boolean ipv6 = hasIpv6();
        boolean ipv4 = addresses.addresses().values().stream().anyMatch(address -> !isIpv6(address));
        if (isLocal() && !(ipv4 && ipv6)) {
            return ipv6 ? "::1" : "127.0.0.1";
        }
        if (setting(KEY_FILE) == null && setting(KEYS) == null && !Boolean.TRUE.equals(setting(ALLOW_PLAINTEXT))) {
            throw ConfigurationException.unreadable("the cluster is not only on this host's loopback",
                    "datagrams would be neither encrypted nor authenticated; " + KEY_FILE
                            + " in the cluster file names the cluster's client keys, or " + ALLOW_PLAINTEXT
                            + "=true agrees to that, in a network that you trust");
        }
        return anyAddress();
    }

    private String anyAddress() {
        return hasIpv6() ? "::" : "0.0.0.0";
    }

    private boolean hasIpv6() {
        return addresses.addresses().values().stream().anyMatch(ClusterFile::isIpv6);
    }

    /**
     * The keys that encrypt and authenticate datagrams; null if datagrams are sent in plain text.
     *
     * @throws ConfigurationException if the keys cannot be read
     */
    public @Nullable KeySource keys() {
        String file = setting(KEY_FILE);
        return KeySource.of(file == null ? null : seenFromHere(file).toString(), file == null ? setting(KEYS) : null,
                NodeType.CLIENT);
    }

    /**
     * Returns the object that calls the cluster's services over HTTP. It uses the token file and the certificate file
     * that the cluster file names, unless the environment variables {@link ServiceCalls#TOKEN_FILE} and
     * {@link ServiceCalls#CA_FILE} override them.
     *
     * @param token a token file that overrides both the environment and the cluster file; null for none
     * @throws ConfigurationException if the token file or the certificate file cannot be used
     */
    public ServiceCalls calls(@Nullable Path token) {
        return ServiceCalls.of(token == null ? file(ServiceCalls.TOKEN_FILE, TOKEN_FILE) : token,
                file(ServiceCalls.CA_FILE, CA_FILE));
    }

    private @Nullable Path file(String variable, String property) {
        String named = System.getenv(variable);
        if (named != null && !named.isBlank()) {
            return Path.of(named);
        }
        String text = property(property);
        return text == null || text.isBlank() ? null : seenFromHere(text);
    }

    /** Resolves a path that is written in the cluster file. A relative path begins at that file's directory. */
    private Path seenFromHere(String name) {
        return folder == null ? Path.of(name.strip()) : folder.resolve(name.strip());
    }

    /** Returns the value of a property from the file, or else from the environment; null if neither sets it. */
    private <T> @Nullable T setting(Property<T> property) {
        T written = values.find(property);
        if (written != null) {
            return written;
        }
        String name = property.name().replace('.', '_').toUpperCase(Locale.ROOT);
        String variable = System.getenv().getOrDefault(name.replace("-", ""), System.getenv(name.replace('-', '_')));
        return variable == null ? null : PropertyValues.of(Map.of(property.name(), variable)).find(property);
    }

    private static boolean isIpv6(PeerAddress address) {
        return address.host().indexOf(':') >= 0;
    }

    private static boolean isLoopback(PeerAddress address) {
        String host = address.host();
        return host.equals("localhost") || host.matches("127(\\.[0-9]+)+") || host.equals("::1");
    }
}
