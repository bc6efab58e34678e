package io.synod.cluster;

import io.synod.client.ClientSettings;
import io.synod.cluster.ClusterDescription.Members;
import io.synod.learner.LearnerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.udp.DatagramSizes;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What those outside of a cluster know of it: the file that {@code synod up} writes, or one made by hand, as properties or YAML, with
 * the {@code paxos.} properties of its services, and beside them
 *
 * <pre>
 *   synod.http.learner-0=127.0.0.1:8800   where a node answers HTTP; by default 1,000 above its UDP port
 *   synod.trimmer=0                       the learner that is asked to trim; learner 0 by default, -1 for none
 *   paxos.security.key-file=client.keys   the keys that this cluster's clients seal with; beside this file if relative
 *   synod.token-file=ops.token            the file, seen from this one, with the token to show to services over HTTP
 *   synod.ca-file=ca.pem                  the same with the certificates to trust: with it, services are called over HTTPS
 * </pre>
 *
 * Keys may also come from the environment, as for a service ({@code PAXOS_SECURITY_KEYFILE}, {@code PAXOS_SECURITY_KEYS}).
 * Without a file it is a cluster of the usual size at the usual ports of this host.
 */
public final class ClusterFile {

    /** The line that names the file of the token for HTTP. */
    public static final String TOKEN_FILE = "synod.token-file";
    /** The line that names the file of the certificates to trust. */
    public static final String CA_FILE = "synod.ca-file";

    private static final String CLUSTER = "paxos.cluster.";
    private static final String QUORUM = "paxos.quorum.";
    private static final String CONTINUES = CLUSTER + "continues";
    private static final String DATAGRAM_BYTES_MAX = "paxos.transport.datagram-bytes-max";
    private static final String ALLOW_PLAINTEXT = "paxos.security.allow-plaintext";
    private static final String KEY_FILE = "paxos.security.key-file";
    private static final String KEYS = "paxos.security.keys";
    private static final String HTTP = "synod.http.";
    private static final String TRIMMER = "synod.trimmer";
    private static final Pattern OWN_NAMES = Pattern.compile(
            "synod\\.(trimmer|portoffset|tokenfile|cafile|http\\.(acceptor|proposer|learner|replica|client)[0-9]+)");

    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9}) *(MB|KB|B?)");
    private static final Pattern YAML_NAME = Pattern.compile(".*\\.ya?ml", Pattern.CASE_INSENSITIVE);

    /** By their names in the form of {@link PropertyNames#uniform}. */
    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final @Nullable Path folder;
    private final ClusterAddresses addresses;
    private final Quorums quorums;
    private final ClusterTiming timing;
    private final @Nullable Continuation continuation;
    private final Map<String, PeerAddress> http = new LinkedHashMap<>();

    private ClusterFile(Collection<Setting> read, @Nullable Path folder) {
        read.forEach(setting -> settings.put(PropertyNames.uniform(setting.name()), setting));
        requireKnownNames();
        this.folder = folder;
        this.addresses = ClusterAddresses.of(description());
        this.quorums = addresses.quorums(number(QUORUM + "phase1"), number(QUORUM + "phase2"));
        this.timing = ClusterTiming.of(this::property);
        // What only services can fill in clients do without: the new log tells them.
        boolean filledIn = settings.entrySet().stream().anyMatch(
                each -> each.getKey().startsWith(PropertyNames.uniform(CONTINUES))
                        && each.getValue().value().contains("${"));
        this.continuation = filledIn ? null : continuation(list(CONTINUES));
        settings.forEach((name, setting) -> {
            if (name.startsWith(HTTP)) {
                http.put(name, httpAddress(setting));
            }
        });
    }

    /** The usual cluster at the usual ports of this host. */
    public static ClusterFile usual() {
        return new ClusterFile(List.of(), null);
    }

    /**
     * Reads a file.
     *
     * @throws ConfigurationException in one line with the name of the file, if it cannot be read or does not describe a cluster
     */
    public static ClusterFile read(Path path) {
        try {
            String text = TextFile.read(path, BYTES_MAX, TextFile.Remarks.OF_WHOLE_LINES);
            return new ClusterFile(parse(path.toString(), text), path.toAbsolutePath().getParent());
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
     * Reads the text of a file.
     *
     * @throws ConfigurationException if it does not describe a cluster
     */
    public static ClusterFile of(String text) {
        return new ClusterFile(parse("", text), null);
    }

    /**
     * Reads properties; files that they name are looked for in the current directory.
     *
     * @throws ConfigurationException if they do not describe a cluster
     */
    public static ClusterFile of(Map<String, String> properties) {
        List<Setting> settings = new ArrayList<>();
        properties.forEach((name, value) -> settings.add(new Setting(name, value, settings.size() + 1)));
        return new ClusterFile(settings, null);
    }

    /** Reads the file of a cluster that may have been started here; where there is none, it is the usual one. */
    public static ClusterFile readIfThere(Path path) {
        return Files.exists(path) ? read(path) : usual();
    }

    private static List<Setting> parse(String name, String text) {
        boolean yaml = YAML_NAME.matcher(name).matches() || PropertiesText.isYaml(text);
        List<Setting> settings = yaml ? PlainYaml.parse(text) : PropertiesText.parse(text);
        if (!settings.isEmpty() && settings.stream().noneMatch(ClusterFile::isOfCluster)) {
            throw ConfigurationException.unreadable("line " + settings.getFirst().line(),
                    "this is no cluster file: it sets nothing that begins with " + CLUSTER + " or the like");
        }
        return settings;
    }

    private static boolean isOfCluster(Setting setting) {
        String name = PropertyNames.uniform(setting.name());
        return name.startsWith("paxos.") || name.startsWith("synod.");
    }

    private void requireKnownNames() {
        for (Setting setting : settings.values()) {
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

    private ClusterDescription description() {
        Map<NodeType, Members> members = new EnumMap<>(NodeType.class);
        for (NodeType type : NodeType.values()) {
            members.put(type, new Members(list(ClusterAddresses.listProperty(type)),
                    number(ClusterAddresses.countProperty(type))));
        }
        return new ClusterDescription(or(property(CLUSTER + "name"), "synod"),
                or(property(CLUSTER + "host"), "127.0.0.1"),
                members);
    }

    /** A list on one line, separated by commas, or one property an element. */
    private List<String> list(String name) {
        String line = property(name);
        if (line != null) {
            return line.isBlank() ? List.of() : List.of(line.split(",", -1));
        }
        List<String> elements = new ArrayList<>();
        for (String element = property(name + "[0]"); element != null; element =
                property(name + "[" + elements.size() + "]")) {
            elements.add(element);
        }
        long listed =
                settings.keySet().stream().filter(key -> key.startsWith(PropertyNames.uniform(name) + "[")).count();
        if (listed > elements.size()) {
            throw new ConfigurationException(name + "[" + elements.size() + "]", null,
                    "ids start at 0 and have no gap, and a later entry of the list is there");
        }
        return elements;
    }

    /**
     * Returns the value of a property, in whatever spelling its name stands in the file; null if it is not there.
     *
     * @throws ConfigurationException if the value is one that only a service can fill in
     */
    public @Nullable String property(String name) {
        Setting setting = settings.get(PropertyNames.uniform(name));
        if (setting == null) {
            return null;
        }
        if (setting.value().contains("${")) {
            throw new ConfigurationException(name, setting.value(),
                    "only services fill in ${...}; write the value itself");
        }
        return setting.value();
    }

    private static String or(@Nullable String value, String otherwise) {
        return value == null ? otherwise : value;
    }

    /** Returns a whole number; null if it is not set. */
    public @Nullable Integer number(String name) {
        String text = property(name);
        if (text == null || text.isBlank()) {
            return null;
        }
        try {
            return Integer.valueOf(text.strip());
        } catch (NumberFormatException e) {
            throw new ConfigurationException(name, text, "must be a whole number");
        }
    }

    /** Returns a time; null if it is not set. */
    public @Nullable Duration time(String name) {
        String text = property(name);
        return text == null || text.isBlank() ? null : ClusterTiming.time(name, text);
    }

    private static PeerAddress httpAddress(Setting setting) {
        try {
            return PeerAddress.parse(setting.value().strip());
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(setting.name(), setting.value(),
                    "must be host:port, such as 127.0.0.1:8800");
        }
    }

    /** Who belongs to the cluster, and the UDP address of each. */
    public ClusterAddresses addresses() {
        return addresses;
    }

    /** Where a node answers HTTP. */
    public PeerAddress http(NodeId node) {
        PeerAddress set = http.get(PropertyNames.uniform(HTTP + node));
        PeerAddress udp = addresses.addresses().get(node);
        if (set != null) {
            return set;
        }
        if (udp == null) {
            throw new IllegalArgumentException("no such node: " + node);
        }
        return new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP);
    }

    /** The id of the learner (or replica) that may trim; below 0 if none may. */
    public int trimmer() {
        Integer trimmer = number(TRIMMER);
        return trimmer == null ? 0 : trimmer;
    }

    /** The quorums of the acceptors, majorities by default. */
    public Quorums quorums() {
        return quorums;
    }

    /** The times that services and clients agree on. */
    public ClusterTiming timing() {
        return timing;
    }

    /** What the cluster's log takes over from former ones; null for nothing. */
    public @Nullable Continuation continuation() {
        return continuation;
    }

    /**
     * Reads {@code paxos.cluster.continues}, an element for each former log.
     *
     * @throws ConfigurationException if it is wrong
     */
    public static @Nullable Continuation continuation(List<String> logs) {
        String text = String.join(",", logs);
        try {
            return text.isBlank() ? null : Continuation.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(CONTINUES, text,
                    "must be LOG:INSTANCE, as synod recover and synod restore print it");
        }
    }

    /** The settings of a client of the cluster: who belongs to it, its quorums, times and datagrams. */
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

    /** The largest value to send, in bytes. Where the file has a lower limit, or one that only services can read, proposers judge. */
    private int valueBytesMax() {
        Setting limit = settings.get(PropertyNames.uniform("paxos.limits.value-bytes-max"));
        if (limit == null) {
            return ProtocolLimits.VALUE_BYTES_USUAL;
        }
        Matcher size = SIZE.matcher(limit.value().strip().toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            return ProtocolLimits.VALUE_BYTES_MAX;
        }
        int unit = switch (size.group(2)) {
            case "MB" -> 1 << 20;
            case "KB" -> 1 << 10;
            default -> 1;
        };
        return Math.clamp(Long.parseLong(size.group(1)) * unit, ProtocolLimits.VALUE_BYTES_USUAL,
                ProtocolLimits.VALUE_BYTES_MAX);
    }

    /** The largest datagram to send: as configured, or what the interfaces carry that a client's socket is bound to. */
    public int datagramBytesMax() {
        Integer set = number(DATAGRAM_BYTES_MAX);
        return set == null
                ? DatagramSizes.of(InetAddress.ofLiteral(isLocal() ? "127.0.0.1" : anyAddress()))
                : Ranges.within(DATAGRAM_BYTES_MAX, set, ProtocolLimits.DATAGRAM_BYTES_MIN,
                        ProtocolLimits.DATAGRAM_BYTES_MAX);
    }

    /** Whether every node is reached through the loopback interface. */
    public boolean isLocal() {
        return addresses.addresses().values().stream().allMatch(ClusterFile::isLoopback);
    }

    /**
     * The address to bind a client's socket to, by number: of the family, or of both, that the nodes are reached by.
     *
     * @throws ConfigurationException if it is one that other hosts reach, there are no keys, and nobody has agreed to that
     */
    public String bindAddress() {
        boolean ipv6 = hasIpv6();
        boolean ipv4 = addresses.addresses().values().stream().anyMatch(address -> !isIpv6(address));
        if (isLocal() && !(ipv4 && ipv6)) {
            return ipv6 ? "::1" : "127.0.0.1";
        }
        if (setting(KEY_FILE) == null && setting(KEYS) == null && !isTrue(setting(ALLOW_PLAINTEXT))) {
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

    private static boolean isTrue(@Nullable String text) {
        return text != null && List.of("true", "yes", "on", "1").contains(text.strip().toLowerCase(Locale.ROOT));
    }

    /**
     * The keys that datagrams are sealed with; null for plain text.
     *
     * @throws ConfigurationException if they cannot be read
     */
    public @Nullable KeySource keys() {
        String file = setting(KEY_FILE);
        return KeySource.of(file == null ? null : seenFromHere(file).toString(), file == null ? setting(KEYS) : null,
                NodeType.CLIENT);
    }

    /**
     * How the services of the cluster are called over HTTP: with the token and the certificates of the files that the environment names
     * ({@link ServiceCalls#TOKEN_FILE}, {@link ServiceCalls#CA_FILE}), or else this file.
     *
     * @param token a file of the token that wins over both; null for none
     * @throws ConfigurationException if a file that is named cannot be used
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

    /** A file that this one names is looked for beside it. */
    private Path seenFromHere(String name) {
        return folder == null ? Path.of(name.strip()) : folder.resolve(name.strip());
    }

    /** What the file says of a property, otherwise what the environment does; null if neither does. */
    private @Nullable String setting(String property) {
        String text = property(property);
        String name = property.replace('.', '_').toUpperCase(Locale.ROOT);
        String variable = text == null ? System.getenv(name.replace("-", "")) : text;
        return variable == null ? System.getenv(name.replace('-', '_')) : variable;
    }

    private static boolean isIpv6(PeerAddress address) {
        return address.host().indexOf(':') >= 0;
    }

    private static boolean isLoopback(PeerAddress address) {
        String host = address.host();
        return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    }
}
