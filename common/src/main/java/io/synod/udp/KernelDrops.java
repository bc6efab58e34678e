package io.synod.udp;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads how many datagrams Linux dropped because a receive buffer was full. The count is the last column of
 * {@code /proc/net/udp}.
 */
final class KernelDrops {

    private static final int INODE_COLUMN = 9;

    private KernelDrops() {}

    /**
     * Returns how many datagrams were dropped at the sockets that are bound to {@code local}; empty if the operating
     * system does not count them.
     *
     * @param local the address that the sockets are bound to. For the wildcard address only the port is compared,
     *     because a socket bound to the wildcard gets a specific address once it is connected
     * @param remote the address that the socket is connected to; null for all sockets at the local address, connected
     *     or not
     */
    static OptionalLong read(InetSocketAddress local, @Nullable InetSocketAddress remote) {
        String table = local.getAddress() instanceof Inet4Address ? "/proc/net/udp" : "/proc/net/udp6";
        try {
            return find(Files.readAllLines(Path.of(table)), local, remote);
        } catch (IOException | RuntimeException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Sums the drop counts in those lines of the kernel's socket table that match the addresses. The table shows
     * addresses as 32-bit words in the host's byte order.
     */
    static OptionalLong find(List<String> lines, InetSocketAddress local, @Nullable InetSocketAddress remote) {
        String bound = local.getAddress().isAnyLocalAddress() ? port(local) : hex(local);
        String connected = remote == null ? null : hex(remote);
        OptionalLong sum = OptionalLong.empty();
        // The table is read in several system calls, and lists a socket twice if another socket opens in between.
        Set<String> counted = new HashSet<>();
        for (int i = 1; i < lines.size(); i++) {
            String[] columns = lines.get(i).trim().split("\\s+");
            if (columns.length > INODE_COLUMN && columns[1].endsWith(bound)
                    && (connected == null || columns[2].equals(connected)) && counted.add(columns[INODE_COLUMN])) {
                sum = OptionalLong.of(sum.orElse(0) + Long.parseLong(columns[columns.length - 1]));
            }
        }
        return sum;
    }

    private static String hex(InetSocketAddress socket) {
        byte[] address = socket.getAddress().getAddress();
        boolean little = java.nio.ByteOrder.nativeOrder() == java.nio.ByteOrder.LITTLE_ENDIAN;
        StringBuilder text = new StringBuilder();
        for (int word = 0; word < address.length; word += 4) {
            for (int i = 0; i < 4; i++) {
                text.append(String.format(Locale.ROOT, "%02X", address[word + (little ? 3 - i : i)]));
            }
        }
        return text.append(port(socket)).toString();
    }

    private static String port(InetSocketAddress socket) {
        return String.format(Locale.ROOT, ":%04X", socket.getPort());
    }
}
