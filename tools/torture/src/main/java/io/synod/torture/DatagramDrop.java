package io.synod.torture;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A rule of the firewall that drops datagrams on the loopback interface until closed, or until this process ends. Needs
 * root and {@code iptables}.
 */
public final class DatagramDrop implements AutoCloseable {

    private final String chain;
    private final String ports;
    private final FirewallRule rule;

    private DatagramDrop(String ports, List<String> matches) {
        this.chain = "INPUT";
        this.ports = ports;
        List<String> all = new ArrayList<>(List.of(chain, "-i", "lo", "-p", "udp"));
        all.addAll(matches);
        rule = new FirewallRule(all);
    }

    private DatagramDrop(long group) {
        chain = "OUTPUT";
        ports = "--gid-owner " + group;
        rule = new FirewallRule(List.of(chain, "-p", "udp", "-m", "owner", "--gid-owner", String.valueOf(group)));
    }

    private DatagramDrop(List<String> ports) {
        this(String.join(" ", ports), ports);
    }

    /** Returns whether this process may set such rules. */
    public static boolean isPossible() {
        return FirewallRule.isPossible();
    }

    /**
     * Drops datagrams to some ports at random.
     *
     * @param ports at most 15
     */
    public static DatagramDrop toPorts(List<Integer> ports, double probability) {
        String list = FirewallRule.list(ports);
        return atRandom("--dports " + list, List.of("-m", "multiport", "--dports", list), probability);
    }

    /** Drops datagrams from some ports, at most 15, to all other ports at random. */
    static DatagramDrop leaving(List<Integer> ports, double probability) {
        String list = FirewallRule.list(ports);
        return atRandom("--sports " + list,
                List.of("-m", "multiport", "--sports", list, "-m", "multiport", "!", "--dports", list), probability);
    }

    private static DatagramDrop atRandom(String ports, List<String> matches, double probability) {
        List<String> all = new ArrayList<>(matches);
        all.addAll(List.of("-m", "statistic", "--mode", "random", "--probability",
                String.format(Locale.ROOT, "%.4f", probability)));
        return new DatagramDrop(ports, all);
    }

    /** Drops all datagrams that the processes with a group id send, on any interface. */
    public static DatagramDrop sentByGroup(long group) {
        return new DatagramDrop(group);
    }

    /** Drops all datagrams to a port. */
    public static DatagramDrop to(int port) {
        return new DatagramDrop(List.of("--dport", String.valueOf(port)));
    }

    /** Drops all datagrams from a port. */
    public static DatagramDrop from(int port) {
        return new DatagramDrop(List.of("--sport", String.valueOf(port)));
    }

    /** Drops all datagrams from one port to another. */
    public static DatagramDrop between(int from, int to) {
        return new DatagramDrop(List.of("--sport", String.valueOf(from), "--dport", String.valueOf(to)));
    }

    /** Drops all datagrams from some ports to some other ports, at most 15 of each. */
    static DatagramDrop between(List<Integer> from, List<Integer> to) {
        return new DatagramDrop(List.of("-m", "multiport", "--sports", FirewallRule.list(from), "-m", "multiport",
                "--dports", FirewallRule.list(to)));
    }

    /** Returns how many datagrams were dropped by all rules for the ports of this one. */
    public long dropped() {
        return FirewallRule.listWithCounts(chain).lines().filter(line -> line.contains(" " + ports + " "))
                .mapToLong(DatagramDrop::packets).sum();
    }

    /** Reads the count of packets from a line that holds {@code -c PACKETS BYTES}. */
    private static long packets(String line) {
        int at = line.indexOf(" -c ");
        return at < 0 ? 0 : Long.parseLong(line.substring(at + 4).split(" ")[0]);
    }

    @Override
    public void close() {
        rule.close();
    }
}
