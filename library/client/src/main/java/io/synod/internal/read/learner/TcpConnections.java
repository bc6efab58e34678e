package io.synod.internal.read.learner;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Connects to a host by any of its addresses (RFC 1123, 2.3). */
final class TcpConnections {

    /** With very many addresses, an even share of the time would be shorter than a round trip. */
    private static final int ATTEMPT_MILLIS_MIN = 500;

    private TcpConnections() {}

    /** @param timeoutMillis is shared among the addresses */
    static Socket open(String host, int port, int timeoutMillis) throws IOException {
        return open(inOrder(List.of(InetAddress.getAllByName(host))), port, timeoutMillis);
    }

    /**
     * Keeps the JVM's preferred family first. The order within a family is random, because a host that hangs still
     * accepts connections, and would otherwise get every one of them.
     */
    static List<InetAddress> inOrder(List<InetAddress> resolved) {
        List<InetAddress> addresses = new ArrayList<>(resolved);
        Collections.shuffle(addresses);
        addresses.sort(Comparator.comparing(one -> one.getClass() != resolved.getFirst().getClass()));
        return addresses;
    }

    /** Throws the failure of the first address if all fail. */
    static Socket open(List<InetAddress> addresses, int port, int timeoutMillis) throws IOException {
        int attemptMillis = Math.max(timeoutMillis / addresses.size(), Math.min(timeoutMillis, ATTEMPT_MILLIS_MIN));
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            // Unlike a plain socket, the socket of a channel stops waiting when its thread is interrupted.
            Socket line = SocketChannel.open().socket();
            try {
                line.connect(new InetSocketAddress(address, port), attemptMillis);
                return line;
            } catch (IOException e) {
                ClientWebSocket.abort(line);
                failures.add(e);
            } catch (UnsupportedAddressTypeException e) {
                ClientWebSocket.abort(line);
                failures.add(new IOException("this JVM cannot connect to " + address, e));
            }
        }
        throw failures.getFirst();
    }
}
