package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.torture.cluster.OwnCluster;
import io.synod.torture.cluster.ProcessGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Separates some processes of a cluster from all its other processes, in both directions, until it is closed. Programs
 * outside the cluster still reach both sides. Needs root and {@code iptables}.
 */
final class Partition implements AutoCloseable {

    private static final Path PROC = Path.of("/proc");
    private static final int ADDRESS_COLUMN = 1;
    private static final int INODE_COLUMN = 9;

    private final OwnCluster cluster;
    private final List<Runnable> cures = new ArrayList<>();

    /** @param http whether HTTP is cut too, which needs processes that run under {@link ProcessGroups} */
    Partition(OwnCluster cluster, List<ServiceName> minority, boolean http) {
        this.cluster = cluster;
        List<ServiceName> majority = cluster.services().stream().filter(other -> !minority.contains(other)).toList();
        cut(minority, majority, http);
        cut(majority, minority, http);
    }

    private void cut(List<ServiceName> from, List<ServiceName> to, boolean http) {
        cures.add(DatagramDrop.between(udpPorts(cluster, from), udpPorts(cluster, to))::close);
        if (http) {
            String ports = FirewallRule.list(to.stream().map(cluster::httpPort).toList());
            for (ServiceName caller : from) {
                cures.add(dropCalls(ProcessGroups.of(cluster.udpPort(caller)), ports)::close);
            }
        }
    }

    private static FirewallRule dropCalls(int group, String ports) {
        return new FirewallRule(List.of("OUTPUT", "-o", "lo", "-p", "tcp", "-m", "owner", "--gid-owner",
                String.valueOf(group), "-m", "multiport", "--dports", ports));
    }

    /** Returns whether the machine can cut HTTP, which it finds out by a rule for a group that no process has. */
    static boolean canCutHttp() {
        try {
            dropCalls(ProcessGroups.of(0), "1").close();
            return ProcessGroups.isPossible();
        } catch (IllegalStateException _) {
            return false;
        }
    }

    /** Returns the configured UDP ports of some processes, and all others that they have bound. */
    static List<Integer> udpPorts(OwnCluster cluster, List<ServiceName> side) {
        Set<Integer> ports = new TreeSet<>();
        for (ServiceName service : side) {
            ports.add(cluster.udpPort(service));
            ports.addAll(udpPortsOf(cluster.pid(service)));
        }
        return List.copyOf(ports);
    }

    /**
     * Returns the UDP ports that a process has bound; none if it does not run. The application in an embedded member
     * sends from a port that the system has chosen.
     */
    private static Set<Integer> udpPortsOf(long pid) {
        Set<String> sockets = new HashSet<>();
        Set<Integer> ports = new TreeSet<>();
        Path process = PROC.resolve(String.valueOf(pid));
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            files.forEach(file -> sockets.add(target(file)));
            for (String table : List.of("net/udp", "net/udp6")) {
                for (String line : Files.readAllLines(process.resolve(table))) {
                    String[] columns = line.strip().split("\\s+", -1);
                    if (sockets.contains("socket:[" + columns[INODE_COLUMN] + "]")) {
                        String address = columns[ADDRESS_COLUMN];
                        ports.add(Integer.parseInt(address.substring(address.indexOf(':') + 1), 16));
                    }
                }
            }
        } catch (IOException _) {
            // The process has ended, or the system has no IPv6 and so no second table.
        }
        return ports;
    }

    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException _) {
            // The process has closed the file meanwhile.
            return "";
        }
    }

    @Override
    public void close() {
        cures.forEach(Runnable::run);
    }
}
