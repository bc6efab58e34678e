package io.synod.cli.site;

import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.RetentionOption;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod init}: writes keys, tokens, certificates and a folder for each host of a cluster of replicas. */
@Command(name = "init", description = {
        "Sets up a new cluster of replicas: writes its keys, tokens, certificates and one folder per host.",
        "Copy each folder to its host, and run the folder's install script there. Then pass --cluster DIR/cluster.yml "
                + "to other commands.",
        "--add and --refresh ask the running cluster who its members are."
})
public final class InitCommand extends Subcommand {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9.:_-]*");
    private static final int PORT_MAX = 65_535;

    @Parameters(index = "0", paramLabel = "DIR", description = "the directory that holds, or will hold, the files")
    private Path directory = Path.of("cluster");

    @Parameters(index = "1..*", paramLabel = "HOST",
            description = "the name or address at which the other hosts reach this host; write HOST:PORT for a UDP "
                    + "port other than 7500 + id")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME", description = "the name of a new cluster (default: the name of DIR)")
    private @Nullable String name;

    @Mixin
    private final RetentionOption retention = new RetentionOption();

    @Option(names = "--add", paramLabel = "HOST",
            description = "write the folder of one more host, for synod members add or replace")
    private @Nullable String added;

    @Option(names = "--refresh",
            description = "rewrite the folders of all members, after you have changed the keys, tokens or replica.yml "
                    + "in DIR; it also renews certificates in their last year")
    private boolean refresh;

    @Option(names = "--tls",
            description = "with --refresh: make a certificate authority if DIR has none, so that a cluster with plain "
                    + "HTTP uses TLS after its next restart")
    private boolean tls;

    @Override
    protected void execute() throws IOException {
        if (Stream.of(!hosts.isEmpty(), added != null, refresh).filter(given -> given).count() != 1) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "init takes either the hosts of a new cluster, --add or --refresh");
        }
        if (name != null && hosts.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "--name is given, and the cluster has its name; leave it out");
        }
        if (retention.isGiven() && hosts.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "--retention is for a new cluster; set paxos.learner.retention"
                    + " in " + directory.resolve("replica.yml") + ", and run synod init --refresh");
        }
        if (tls && !refresh) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--tls goes with --refresh; leave it out, since a new cluster always uses TLS");
        }
        if (added != null) {
            add(added);
        } else if (refresh) {
            refresh();
        } else {
            List<Site.Folder> folders = Site.create(directory, clusterName(), addresses(), retention.limits());
            Site site = Site.in(directory);
            print(folders, "Copy each folder to its host, and run there as root: sh FOLDER/install [PACKAGE.deb]",
                    "Then: synod status --cluster " + site.clusterFile(), applicationsLine(site, folders));
        }
    }

    private void refresh() throws IOException {
        Site site = Site.in(directory);
        String install = "Copy each folder to its host, and run there as root: sh FOLDER/install";
        if (!tls) {
            site.renewCertificates(Instant.now());
            print(site.refresh(roster(site)), install);
            return;
        }
        List<Site.Folder> folders = site.refreshWithTls(roster(site));
        print(folders, install, "Restart each replica that serves plain HTTP. Until then, commands cannot call it.",
                applicationsLine(site, folders));
    }

    private static String applicationsLine(Site site, List<Site.Folder> folders) {
        return folders.stream().map(Site.Folder::address)
                .map(udp -> new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP).toString())
                .collect(Collectors.joining(",", "Applications get a copy of " + site.trusted()
                        + ", and connect by synods://TOKEN@", "?ca=" + SiteCertificates.TRUSTED));
    }

    private void add(String host) throws IOException {
        var _ = address(host, 0);
        Site site = Site.in(directory);
        Site.Folder folder = site.add(roster(site), id -> address(host, id));
        String members = "synod members --cluster " + site.clusterFile();
        print(List.of(folder), "Copy the folder to its host, and run there as root: sh FOLDER/install [PACKAGE.deb]",
                "Then: " + members + " add replica " + folder.id() + " " + folder.address(),
                "  or: " + members + " replace replica ID " + folder.address());
    }

    private static Roster roster(Site site) {
        ClusterFile file = ClusterOption.readRemote(site.clusterFile());
        Roster roster = Roster.find(file, file.calls(null)).requireReached();
        if (!roster.isTold()) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, "nobody says who the members are; synod status --cluster "
                    + site.clusterFile() + " says why");
        }
        return roster;
    }

    private String clusterName() {
        String called = name != null ? name : String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        if (!NAME.matcher(called).matches()) {
            throw new CommandFailure(ExitStatus.USAGE, "the cluster's name is '" + called
                    + "'; must be letters, digits, dots, dashes and underscores, and --name gives it");
        }
        return called;
    }

    private List<PeerAddress> addresses() {
        Ranges.within("the number of hosts", hosts.size(), 1, Quorums.ACCEPTORS_MAX);
        List<PeerAddress> addresses = new ArrayList<>();
        for (String host : hosts) {
            PeerAddress address = address(host, addresses.size());
            if (addresses.contains(address)) {
                throw new CommandFailure(ExitStatus.USAGE,
                        address + " is given twice; an address belongs to one replica");
            }
            addresses.add(address);
        }
        return addresses;
    }

    /** Reads a host, with a port or without. Several colons without brackets make an IPv6 address. */
    private static PeerAddress address(String text, int id) {
        try {
            boolean hasPort = text.contains("]:") || text.contains(":") && text.indexOf(':') == text.lastIndexOf(':');
            PeerAddress address = hasPort ? PeerAddress.parse(text)
                    : new PeerAddress(text.replaceFirst("^\\[(.*)]$", "$1"), NodeType.REPLICA.udpPort(id));
            if (HOST.matcher(address.host()).matches() && address.port() + NodeType.HTTP_ABOVE_UDP <= PORT_MAX) {
                return address;
            }
        } catch (IllegalArgumentException _) {
            // It is refused below.
        }
        throw new CommandFailure(ExitStatus.USAGE,
                "'" + text + "' is no host; must be a name or an address, or HOST:PORT"
                        + " with a port up to " + (PORT_MAX - NodeType.HTTP_ABOVE_UDP));
    }

    private void print(List<Site.Folder> folders, String... next) {
        TextTable table = new TextTable("FOLDER", "SERVICE", "UDP", "HTTP");
        folders.forEach(folder -> table.row(folder.path(), NodeId.of(NodeType.REPLICA, folder.id()), folder.address(),
                folder.address().port() + NodeType.HTTP_ABOVE_UDP));
        table.print(out());
        Stream.of(next).forEach(err()::println);
    }
}
