package io.synod.udp;

import io.synod.protocol.ProtocolLimits;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Uses the MTUs of this host's network interfaces to find the largest datagram that leaves the host without IP
 * fragmentation.
 */
public final class DatagramSizes {

    private static final int IPV4_AND_UDP_HEADER_BYTES = 28;
    private static final int IPV6_AND_UDP_HEADER_BYTES = 48;

    private DatagramSizes() {}

    /**
     * Returns the size in bytes of the largest datagram that a socket should send. The size follows from the MTU of the
     * interface that has the socket's address. For the wildcard address, the datagram must fit both an Ethernet frame
     * and the smallest MTU of the active interfaces, also over IPv6.
     */
    public static int of(InetAddress bind) {
        try {
            return of(bind, bind.isAnyLocalAddress() ? mtusUp() : mtuOf(bind));
        } catch (SocketException e) {
            // The operating system does not report the MTUs, so the defaults apply.
            return of(bind, List.of());
        }
    }

    static int of(InetAddress bind, List<Integer> mtus) {
        int headers = bind instanceof Inet6Address || bind.isAnyLocalAddress() ? IPV6_AND_UDP_HEADER_BYTES
                : IPV4_AND_UDP_HEADER_BYTES;
        int ethernet = ProtocolLimits.ETHERNET_DATAGRAM_BYTES + IPV4_AND_UDP_HEADER_BYTES - headers;
        int most = bind.isAnyLocalAddress() ? ethernet : ProtocolLimits.DATAGRAM_BYTES_MAX;
        return mtus.stream()
                .map(mtu -> mtu - headers)
                .filter(bytes -> bytes >= ProtocolLimits.DATAGRAM_BYTES_MIN)
                .min(Integer::compare)
                .map(bytes -> Math.min(bytes, most))
                .orElse(bind.isLoopbackAddress() ? most : ethernet);
    }

    private static List<Integer> mtuOf(InetAddress bind) throws SocketException {
        NetworkInterface own = NetworkInterface.getByInetAddress(bind);
        return own == null ? List.of() : List.of(own.getMTU());
    }

    private static List<Integer> mtusUp() throws SocketException {
        List<Integer> mtus = new ArrayList<>();
        for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
            if (each.isUp()) {
                mtus.add(each.getMTU());
            }
        }
        return mtus;
    }
}
