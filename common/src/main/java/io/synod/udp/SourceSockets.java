package io.synod.udp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Extra sockets that share the port of the node's normal socket, which is called the <em>common</em> socket. Each extra
 * socket is connected to one source. The kernel puts the datagrams of that source into the extra socket's own buffer,
 * so they arrive even if the common socket's buffer is full. These sockets only receive, and only one thread uses them.
 */
final class SourceSockets {

    static final int SOCKETS_MAX = 256;

    /**
     * The largest receive buffer for one source. This size is enough, and larger buffers would use up the total that
     * the operating system allows for all sockets.
     */
    private static final int RECEIVE_BUFFER_BYTES_MAX = 2 << 20;

    /**
     * When the limit on sockets is reached, a source that has been silent for this long can lose its socket to a new
     * source.
     */
    static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * How long a source's new socket may take to receive its first datagram. If the source's datagrams still arrive
     * only at the common socket after this time, the new socket counts as broken.
     */
    static final long UNUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final SocketOption<Boolean> SHARED = StandardSocketOptions.SO_REUSEPORT;

    /** The socket of one source. This object is attached to the socket's selection key. */
    private static final class SourceSocket {
        private final InetSocketAddress source;
        private final DatagramChannel channel;
        private boolean used;
        private long receivedNanos;

        SourceSocket(InetSocketAddress source, DatagramChannel channel, long nowNanos) {
            this.source = source;
            this.channel = channel;
            this.receivedNanos = nowNanos;
        }
    }

    private final DatagramChannel common;
    private final Selector selector;
    private final StandardProtocolFamily family;
    private final InetSocketAddress local;
    private final int receiveBufferBytes;
    private final LongAdder drops;
    private final boolean supported;
    private final Map<InetSocketAddress, SourceSocket> sockets = new HashMap<>();
    private final Set<InetSocketAddress> unreachable = new HashSet<>();
    private long dropsBeforeClose;

    /**
     * Creates an empty set of sockets.
     *
     * @param drops a counter of the datagrams that the kernel dropped. When a source's socket is closed, the drops at
     *     that socket are added to this counter
     */
    SourceSockets(DatagramChannel common, Selector selector, StandardProtocolFamily family, InetSocketAddress local,
            int receiveBufferBytes, LongAdder drops) {
        this.common = common;
        this.selector = selector;
        this.family = family;
        this.local = local;
        this.receiveBufferBytes = Math.min(receiveBufferBytes, RECEIVE_BUFFER_BYTES_MAX);
        this.drops = drops;
        this.supported = common.supportedOptions().contains(SHARED);
    }

    /** Returns whether the operating system lets several sockets share a port. */
    boolean areSupported() {
        return supported;
    }

    int size() {
        return sockets.size();
    }

    /**
     * Opens a socket for each of the given sources that has no socket yet, up to {@code SOCKETS_MAX} sockets. If the
     * operating system refuses to connect to a source, that source is not tried again until all sockets have been
     * closed.
     *
     * @throws IOException if the system does not let sockets share a port, or does not deliver datagrams to the socket
     *     of their source
     */
    void open(Set<InetSocketAddress> sources, long nowNanos) throws IOException {
        List<InetSocketAddress> wanted = new ArrayList<>();
        for (InetSocketAddress source : sources) {
            SourceSocket socket = sockets.get(source);
            if (socket == null) {
                if (!unreachable.contains(source) && (hasRoom(wanted) || closeLongestSilent(nowNanos))) {
                    wanted.add(source);
                }
            } else if (!socket.used && nowNanos - socket.receivedNanos > UNUSED_NANOS) {
                throw new IOException("datagrams from " + source + " do not arrive at the socket connected to it");
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        // A socket can join a port only if all sockets at that port allow sharing. But while sharing is allowed, a
        // second process could bind the port too. So sharing is turned on only while the new sockets are being opened.
        try {
            share(true);
            for (InetSocketAddress source : wanted) {
                SourceSocket socket = connect(source, nowNanos);
                if (socket != null) {
                    sockets.put(source, socket);
                }
            }
        } finally {
            share(false);
        }
    }

    private boolean hasRoom(List<InetSocketAddress> wanted) {
        return sockets.size() + wanted.size() < SOCKETS_MAX;
    }

    /**
     * Opens a socket that is connected to a source. Returns null if the operating system refuses to connect to the
     * source's address, which may be forged.
     */
    private @Nullable SourceSocket connect(InetSocketAddress source, long nowNanos) throws IOException {
        DatagramChannel channel = DatagramChannel.open(family);
        try {
            SourceSocket socket = new SourceSocket(source, channel, nowNanos);
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBufferBytes);
            channel.setOption(SHARED, true);
            channel.bind(local);
            if (!isConnected(channel, source)) {
                channel.close();
                return null;
            }
            channel.register(selector, SelectionKey.OP_READ, socket);
            return socket;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private boolean isConnected(DatagramChannel channel, InetSocketAddress source) {
        try {
            channel.connect(source);
            return true;
        } catch (IOException | RuntimeException e) {
            if (unreachable.size() < SOCKETS_MAX) {
                unreachable.add(source);
            }
            return false;
        }
    }

    private void share(boolean agreed) throws IOException {
        common.setOption(SHARED, agreed);
        for (SourceSocket socket : sockets.values()) {
            socket.channel.setOption(SHARED, agreed);
        }
    }

    private boolean closeLongestSilent(long nowNanos) throws IOException {
        SourceSocket longest = null;
        long receivedNanos = nowNanos - SILENT_NANOS;
        for (SourceSocket socket : sockets.values()) {
            if (socket.receivedNanos - receivedNanos <= 0) {
                longest = socket;
                receivedNanos = socket.receivedNanos;
            }
        }
        if (longest == null) {
            return false;
        }
        sockets.remove(longest.source);
        drops.add(KernelDrops.read(local, longest.source).orElse(0));
        longest.channel.close();
        releaseClosed();
        return true;
    }

    /**
     * Makes the selector release the closed channels. Until its next selection, their sockets stay open in the kernel
     * and keep receiving datagrams.
     */
    private void releaseClosed() throws IOException {
        selector.selectNow(ready -> {});
    }

    /** Receives datagrams from one source's socket, after the selector has reported that socket's key as ready. */
    void drain(SelectionKey key, FloodGuard.Drain drain, DatagramBatch batch, int datagramsMax, long nowNanos)
            throws ClosedChannelException {
        if (key.attachment() instanceof SourceSocket socket) {
            int before = batch.size();
            drain.drain(socket.channel, batch, datagramsMax);
            if (batch.size() > before) {
                socket.used = true;
                socket.receivedNanos = nowNanos;
            }
        }
    }

    /**
     * Reads how many datagrams the kernel dropped at the buffers of these sockets. This method is called before the
     * sockets are closed, and takes a while.
     */
    void countDrops() throws IOException {
        InetSocketAddress nobody = new InetSocketAddress(InetAddress.getByAddress(new byte[addressBytes()]), 0);
        dropsBeforeClose = KernelDrops.read(local, null).orElse(0) - KernelDrops.read(local, nobody).orElse(0);
    }

    /** Closes all source sockets. Datagrams that wait in them are lost. */
    void close() throws IOException {
        unreachable.clear();
        if (sockets.isEmpty()) {
            return;
        }
        drops.add(dropsBeforeClose);
        dropsBeforeClose = 0;
        for (SourceSocket socket : sockets.values()) {
            socket.channel.close();
        }
        sockets.clear();
        releaseClosed();
    }

    private int addressBytes() {
        return family == StandardProtocolFamily.INET ? 4 : 16;
    }
}
