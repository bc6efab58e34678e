package io.synod.cli.site;

import io.synod.cli.keys.CertificateAuthority;
import io.synod.cli.keys.KeygenCommand;
import io.synod.cli.keys.TokenCommand;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.SecretFile;
import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory that {@code synod init} writes for a cluster of replicas. All files are readable only by their owner.
 *
 * <pre>
 *   cluster.yml             for commands and applications: the members, client.keys, ops.token and authority.pem
 *   replica.yml             the operator's own settings for all hosts
 *   cluster.keys, tokens    what the hosts get copies of
 *   cluster.token           what the hosts show each other
 *   client.keys, ops.token  stay here
 *   authority.key           signs the certificate of each host, and stays here
 *   authority.pem           what hosts, commands and applications trust
 *   HOST/                   all that one host needs, and the script install
 * </pre>
 */
public final class Site {

    private static final String CLUSTER_FILE = "cluster.yml";
    private static final String OWN_SETTINGS = "replica.yml";
    private static final String CLUSTER_KEYS = "cluster.keys";
    private static final String CLIENT_KEYS = "client.keys";
    private static final String TOKENS = "tokens";
    private static final String CLUSTER_TOKEN = "cluster.token";
    private static final String BUNDLE = "synod";
    private static final String MARK = "# Written by synod init. Commands keep the line of the replicas up to date.";
    private static final Pattern SERVICE_FILE = Pattern.compile("replica-(\\d{1,2})\\.yml");

    /**
     * What the configuration of a host says of the cluster.
     *
     * @param replicas the address of each replica, by its id
     * @param quorums null for majorities
     * @param continuation what the log takes over from former ones; null for nothing
     */
    private record Cluster(String name, SortedMap<Integer, PeerAddress> replicas, @Nullable Quorums quorums,
            @Nullable Continuation continuation) {

        static Cluster of(Roster roster) {
            SortedMap<Integer, PeerAddress> replicas = new TreeMap<>();
            roster.members().forEach(member -> replicas.put(member.node().id(), roster.innerAddress(member)));
            Quorums quorums = roster.quorums();
            return new Cluster(roster.name(), replicas,
                    quorums.equals(Quorums.majority(quorums.acceptors())) ? null : quorums, roster.continuation());
        }

        /** The quorums of the log count, not those of a replica that is yet to be added. */
        Cluster with(int id, PeerAddress address) {
            SortedMap<Integer, PeerAddress> more = new TreeMap<>(replicas);
            more.put(id, address);
            return new Cluster(name, more, null, continuation);
        }

        String replicasLine() {
            return line(PaxosProperties.REPLICAS, IntStream.rangeClosed(0, replicas.lastKey())
                    .mapToObj(id -> Objects.toString(replicas.get(id), ClusterAddresses.FREE))
                    .collect(Collectors.joining(",")));
        }
    }

    /**
     * The folder of a host.
     *
     * @param id the id of the host's replica
     * @param address where the replica's datagrams go
     */
    public record Folder(Path path, int id, PeerAddress address) {}

    private final Path path;
    private final SiteCertificates certificates;

    private Site(Path path) {
        this.path = path;
        this.certificates = new SiteCertificates(path);
    }

    /**
     * Returns the site that a cluster file belongs to; null if {@code synod init} has not written the file, or it is a
     * copy.
     */
    public static @Nullable Site of(Path clusterFile) throws IOException {
        Site site = new Site(Objects.requireNonNullElse(clusterFile.getParent(), Path.of(".")));
        return clusterFile.endsWith(CLUSTER_FILE) && Files.isRegularFile(clusterFile)
                && Files.exists(site.path.resolve(CLUSTER_KEYS))
                && new String(Files.readAllBytes(clusterFile), StandardCharsets.UTF_8).startsWith(MARK) ? site : null;
    }

    /**
     * Returns the site in a directory.
     *
     * @throws CommandFailure if there is none
     */
    static Site in(Path directory) throws IOException {
        Site site = of(directory.resolve(CLUSTER_FILE));
        if (site == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    directory + " is no directory that synod init has written; synod init DIR HOST... writes one");
        }
        return site;
    }

    /**
     * Brings the site of a cluster file up to date after a change, if the file has one. The change is done whatever
     * happens here.
     */
    public static void follow(Path clusterFile, Roster roster, Consumer<String> say) {
        try {
            Site site = of(clusterFile);
            if (site != null && roster.isTold()) {
                var _ = site.refresh(roster);
            }
        } catch (IOException | CommandFailure | ConfigurationException e) {
            say.accept(clusterFile + " is not up to date (synod init --refresh updates it): " + e.getMessage());
        }
    }

    /**
     * Writes a new site.
     *
     * @param replicas the address of each replica, in the order of their ids
     * @param retention the limits with which the operator's own settings begin
     * @throws CommandFailure if the directory holds anything, or no certificate can name a host
     */
    static List<Folder> create(Path directory, String name, List<PeerAddress> replicas, RetentionLimits retention)
            throws IOException {
        if (StoreFiles.tree(directory).size() > 1 || Files.exists(directory) && !Files.isDirectory(directory)
                || Files.isSymbolicLink(directory)) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    directory + " is not empty, and keys that are overwritten are lost;"
                            + " name another directory, or give --add or --refresh");
        }
        requireNameable(replicas);
        SortedMap<Integer, PeerAddress> byId = new TreeMap<>();
        replicas.forEach(address -> byId.put(byId.size(), address));
        Cluster cluster = new Cluster(name, byId, null, null);
        SecretFile.create(directory.resolve(CLUSTER_KEYS), KeygenCommand.newKeys());
        SecretFile.create(directory.resolve(TOKENS),
                text(List.of(TokenCommand.create("cluster", HttpRole.SUBMITTER, directory.resolve(CLUSTER_TOKEN)),
                        TokenCommand.create("ops", HttpRole.OPERATOR, directory.resolve("ops.token")))));
        List<String> settings = new ArrayList<>(List.of(
                "# Your own settings for all hosts, such as paxos.learner.retention.bytes: 20GB",
                "# synod init --refresh copies this file into the folders of the hosts."));
        retention.toProperties().forEach((property, value) -> settings.add(line(property, value)));
        SecretFile.create(directory.resolve(OWN_SETTINGS), text(settings));
        SecretFile.create(directory.resolve(CLUSTER_FILE),
                text(List.of(MARK, line(PaxosProperties.CLUSTER_NAME, name), cluster.replicasLine(),
                        line(PaxosProperties.KEY_FILE, CLIENT_KEYS), line(ClusterFile.TOKEN_FILE, "ops.token"))));
        return new Site(directory).writeWithTls(cluster);
    }

    private static void requireNameable(Collection<PeerAddress> replicas) {
        for (PeerAddress replica : replicas) {
            var _ = CertificateAuthority.nameFor(replica.host());
        }
    }

    /** Returns the file that the applications must trust. */
    Path trusted() {
        return path.resolve(SiteCertificates.TRUSTED);
    }

    /**
     * Does what {@link #refresh} does, after it has made an authority if the site has none.
     *
     * @throws CommandFailure if the operator has set up TLS with other certificates
     */
    List<Folder> refreshWithTls(Roster roster) throws IOException {
        if (!certificates.exist() && namesAuthority()) {
            throw new CommandFailure(ExitStatus.REFUSED, clusterFile() + " sets " + ClusterFile.CA_FILE
                    + ", so the cluster uses TLS with certificates of your own; leave --tls out");
        }
        Cluster cluster = Cluster.of(roster);
        requireNameable(cluster.replicas.values());
        return writeWithTls(cluster);
    }

    /** Commands use TLS only after the last step, so that they still reach the cluster to repeat an interrupted run. */
    private List<Folder> writeWithTls(Cluster cluster) throws IOException {
        certificates.makeAuthority();
        List<Folder> folders = write(cluster);
        if (!namesAuthority()) {
            StoreFiles.append(clusterFile(), List.of(line(ClusterFile.CA_FILE, SiteCertificates.TRUSTED)));
        }
        return folders;
    }

    private boolean namesAuthority() {
        return ClusterFile.read(clusterFile()).property(ClusterFile.CA_FILE) != null;
    }

    /** Renews the certificates that need it. No member is asked, since its certificate may have expired. */
    void renewCertificates(Instant now) throws IOException {
        if (certificates.exist()) {
            for (Map.Entry<Integer, Path> folder : folders().entrySet()) {
                if (Files.exists(folder.getValue().resolve(SiteCertificates.CERTIFICATE))) {
                    certificates.provide(folder.getValue(), addressIn(folder.getValue(), folder.getKey()).host(), now);
                }
            }
        }
    }

    Path clusterFile() {
        return path.resolve(CLUSTER_FILE);
    }

    /** Writes the folders of the present members anew, with the keys, tokens and settings that the site has now. */
    List<Folder> refresh(Roster roster) throws IOException {
        return write(Cluster.of(roster));
    }

    /**
     * Writes the folder of a host that is to become a member.
     *
     * @param address gives the address of the host's replica for an id
     * @throws CommandFailure if a member has that address, or every id is taken
     */
    Folder add(Roster roster, IntFunction<PeerAddress> address) throws IOException {
        Cluster cluster = Cluster.of(roster);
        var _ = write(cluster);
        int id = nextId(cluster, address);
        if (cluster.replicas.containsValue(address.apply(id))) {
            throw new CommandFailure(ExitStatus.REFUSED, "a member has the address " + address.apply(id) + " already");
        }
        return write(cluster.with(id, address.apply(id)), id);
    }

    /** A former member may still run somewhere, so its id is used again only when the higher ones have run out. */
    private int nextId(Cluster cluster, IntFunction<PeerAddress> address) throws IOException {
        SortedMap<Integer, Path> folders = folders();
        for (Map.Entry<Integer, Path> pending : folders.tailMap(cluster.replicas.lastKey() + 1).entrySet()) {
            if (addressIn(pending.getValue(), pending.getKey()).equals(address.apply(pending.getKey()))) {
                return pending.getKey();
            }
        }
        int highest = Math.max(cluster.replicas.lastKey(), folders.lastKey());
        return IntStream.rangeClosed(1, Quorums.ACCEPTORS_MAX).map(step -> (highest + step) % Quorums.ACCEPTORS_MAX)
                .filter(id -> !cluster.replicas.containsKey(id)).findFirst().orElseThrow(() -> new CommandFailure(
                        ExitStatus.REFUSED, "a cluster has at most " + Quorums.ACCEPTORS_MAX + " replicas"));
    }

    /** Returns the address of the replica whose folder was written last for a host; null if the host has no folder. */
    public @Nullable PeerAddress addressOf(String host) throws IOException {
        Map<FileTime, PeerAddress> byTime = new TreeMap<>(Comparator.reverseOrder());
        for (Map.Entry<Integer, Path> folder : folders().entrySet()) {
            PeerAddress address = addressIn(folder.getValue(), folder.getKey());
            if (address.host().equals(host)) {
                byTime.put(Files.getLastModifiedTime(folder.getValue().resolve(CLUSTER_FILE)), address);
            }
        }
        return byTime.values().stream().findFirst().orElse(null);
    }

    private static PeerAddress addressIn(Path folder, int id) {
        PeerAddress address = ClusterFile.read(folder.resolve(CLUSTER_FILE)).addresses().addresses()
                .get(NodeId.of(NodeType.REPLICA, id));
        if (address == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    folder.resolve(CLUSTER_FILE) + " does not name replica " + id + ": delete that folder");
        }
        return address;
    }

    /** Returns the folders of present, former and future members, by the ids of their replicas. */
    private SortedMap<Integer, Path> folders() throws IOException {
        SortedMap<Integer, Path> folders = new TreeMap<>();
        try (Stream<Path> files = Files.walk(path, 2, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.sorted().toList()) {
                Matcher service = SERVICE_FILE.matcher(String.valueOf(file.getFileName()));
                if (service.matches() && Files.exists(file.resolveSibling("install"))) {
                    folders.put(Integer.parseInt(service.group(1)), Objects.requireNonNull(file.getParent()));
                }
            }
        }
        return folders;
    }

    private List<Folder> write(Cluster cluster) throws IOException {
        SecretFile.replace(path.resolve(CLIENT_KEYS),
                KeyFile.text(KeyFile.read("the cluster's keys", path.resolve(CLUSTER_KEYS)).forClients()));
        SecretFile.replace(clusterFile(), text(Files.readAllLines(clusterFile()).stream()
                .map(line -> line.startsWith(PaxosProperties.REPLICAS + ":") ? cluster.replicasLine() : line)
                .toList()));
        List<Folder> written = new ArrayList<>();
        for (int id : cluster.replicas.keySet()) {
            written.add(write(cluster, id));
        }
        return written;
    }

    private Folder write(Cluster cluster, int id) throws IOException {
        PeerAddress address = Objects.requireNonNull(cluster.replicas.get(id));
        Path folder = folderFor(cluster, id, address);
        String service = NodeId.of(NodeType.REPLICA, id).toString();
        List<String> installed = new ArrayList<>();
        boolean tls = certificates.exist();
        if (tls) {
            certificates.provide(folder, address.host(), Instant.now());
            installed.addAll(
                    List.of(SiteCertificates.TRUSTED, SiteCertificates.PRIVATE_KEY, SiteCertificates.CERTIFICATE));
        }
        StoreFiles.createDirectories(folder);
        for (String copied : List.of(OWN_SETTINGS, CLUSTER_KEYS, TOKENS, CLUSTER_TOKEN)) {
            SecretFile.replace(folder.resolve(copied), Files.readString(path.resolve(copied)));
            installed.add(copied);
        }
        SecretFile.replace(folder.resolve(CLUSTER_FILE), text(configuration(cluster, address, tls)));
        installed.addAll(List.of(service + ".yml", CLUSTER_FILE));
        SecretFile.replace(folder.resolve("install"),
                script().replace("@SERVICE@", service).replace("@FILES@", String.join(" ", installed)));
        Path own = folder.resolve(service + ".yml");
        if (!Files.exists(own)) {
            SecretFile.create(own, "# Your own settings for this host alone. No command overwrites them.\n");
        }
        return new Folder(folder, id, address);
    }

    /** A folder is called after its host. It passes from a former member to the next replica on that host. */
    private Path folderFor(Cluster cluster, int id, PeerAddress address) throws IOException {
        SortedMap<Integer, Path> folders = folders();
        Path present = folders.get(id);
        if (present != null && addressIn(present, id).host().equals(address.host())) {
            return present;
        }
        Path named = path.resolve(address.host().replace(':', '_'));
        Path moved = null;
        for (Map.Entry<Integer, Path> other : folders.entrySet()) {
            if (other.getValue().equals(named) && cluster.replicas.containsKey(other.getKey())) {
                named = named.resolveSibling(named.getFileName() + "-" + id);
            } else if (other.getValue().equals(named) || other.getKey() == id) {
                // The operator's settings are never deleted. Those of a replica that has moved go along with it.
                Path own = other.getValue().resolve("replica-" + other.getKey() + ".yml");
                Path former = StoreFiles.unused(own.resolveSibling("former-" + own.getFileName()));
                StoreFiles.move(own, former);
                moved = other.getKey() == id ? former : moved;
            }
        }
        if (moved != null) {
            SecretFile.create(named.resolve("replica-" + id + ".yml"), Files.readString(moved));
        }
        return named;
    }

    private static List<String> configuration(Cluster cluster, PeerAddress own, boolean tls) {
        boolean ipv6 = cluster.replicas.values().stream().anyMatch(address -> address.host().contains(":"));
        boolean loopback = own.host().matches("127(\\.\\d+){3}|::1");
        String bind = loopback ? own.host() : ipv6 ? "::" : "0.0.0.0";
        String conf = "${SYNOD_CONF:/etc/synod}/";
        List<String> lines = new ArrayList<>(List.of(
                "# Written by synod init, and anew by later commands. Your own settings belong in replica.yml.",
                line(PaxosProperties.CLUSTER_NAME, cluster.name), cluster.replicasLine(),
                line(PaxosProperties.BIND_ADDRESS, bind), line(PaxosProperties.KEY_FILE, conf + CLUSTER_KEYS),
                line("paxos.security.tokens-file", conf + TOKENS),
                line("paxos.security.http-token-file", conf + CLUSTER_TOKEN), line("server.address", bind),
                line("server.port", own.port() + NodeType.HTTP_ABOVE_UDP)));
        if (tls) {
            String bundle = "spring.ssl.bundle.pem." + BUNDLE;
            lines.addAll(List.of(line(bundle + ".keystore.certificate", "file:" + conf + SiteCertificates.CERTIFICATE),
                    line(bundle + ".keystore.private-key", "file:" + conf + SiteCertificates.PRIVATE_KEY),
                    line(bundle + ".truststore.certificate", "file:" + conf + SiteCertificates.TRUSTED),
                    line(bundle + ".reload-on-update", true), line("server.ssl.bundle", BUNDLE),
                    line(PaxosProperties.HTTP_BUNDLE, BUNDLE)));
        }
        if (cluster.continuation != null) {
            lines.add(line(PaxosProperties.CONTINUES, cluster.continuation));
        }
        if (cluster.quorums != null) {
            lines.add(line(PaxosProperties.QUORUM_PHASE1, cluster.quorums.phase1()));
            lines.add(line(PaxosProperties.QUORUM_PHASE2, cluster.quorums.phase2()));
        }
        return lines;
    }

    private static String line(Object property, Object value) {
        return property + ": '" + value.toString().replace("'", "''") + "'";
    }

    private static String text(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }

    private static String script() throws IOException {
        try (InputStream script = Objects.requireNonNull(Site.class.getResourceAsStream("install"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
