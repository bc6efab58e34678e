package io.synod.benchmarks.load;

import io.synod.udp.UdpSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A blocking socket on loopback for {@link FloorTarget}. Its datagrams have a head and so many zeros, sealed by a key
 * that is no secret.
 */
final class FloorSocket implements AutoCloseable {

    /**
     * What a datagram says.
     *
     * @param number of the client's turn
     * @param bytes how many bytes of values it has
     * @param isLast whether it ends its message
     */
    record Part(long number, int bytes, boolean isLast, int sourcePort) {}

    static final int PART_BYTES_MAX = 65_000;
    private static final int HEAD_BYTES = 64;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");

    private final DatagramChannel channel = DatagramChannel.open().bind(loopback(0))
            .setOption(StandardSocketOptions.SO_RCVBUF, UdpSettings.RECEIVE_BUFFER_BYTES);
    private final ByteBuffer datagram = ByteBuffer.allocate(1 << 16);
    private final byte[] values = new byte[PART_BYTES_MAX];
    private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    private final boolean seals;
    private long sequence;

    FloorSocket(boolean seals) throws IOException, GeneralSecurityException {
        this.seals = seals;
    }

    int port() throws IOException {
        return ((InetSocketAddress) channel.getLocalAddress()).getPort();
    }

    /** Sends a message, in as many datagrams as it takes. */
    void send(int port, long number, int bytes) throws IOException, GeneralSecurityException {
        int left = bytes;
        do {
            int part = Math.min(left, PART_BYTES_MAX);
            left -= part;
            sequence++;
            datagram.clear().putLong(sequence).putInt(port).putLong(number).putInt(part).putInt(left);
            int length =
                    seals ? begin(Cipher.ENCRYPT_MODE).doFinal(values, 0, part, datagram.array(), HEAD_BYTES) : part;
            channel.send(datagram.rewind().limit(HEAD_BYTES + length), loopback(port));
        } while (left > 0);
    }

    Part receive() throws IOException, GeneralSecurityException {
        InetSocketAddress source = (InetSocketAddress) channel.receive(datagram.clear());
        if (seals) {
            begin(Cipher.DECRYPT_MODE).doFinal(datagram.array(), HEAD_BYTES, datagram.position() - HEAD_BYTES, values);
        }
        datagram.position(NONCE_BYTES);
        return new Part(datagram.getLong(), datagram.getInt(), datagram.getInt() == 0, source.getPort());
    }

    private Cipher begin(int mode) throws GeneralSecurityException {
        cipher.init(mode, KEY, new GCMParameterSpec(TAG_BITS, datagram.array(), 0, NONCE_BYTES));
        cipher.updateAAD(datagram.array(), 0, HEAD_BYTES);
        return cipher;
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
