package io.synod.udp;

import java.io.File;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;

/**
 * Sends and receives many datagrams in one system call, on the socket of a {@link DatagramChannel}. With
 * {@code UDP_SEGMENT}, the kernel or the network card splits one buffer into a run of datagrams of equal length. With
 * {@code UDP_GRO}, datagrams that arrived together are returned in one buffer. See udp(7) for both options. The struct
 * layouts are those of 64-bit Linux. The methods are synchronized, so that no call can use a descriptor that another
 * thread has closed.
 */
final class OffloadSocket {

    /** The result of sending several datagrams in one system call. */
    enum Sent {
        ALL,

        /** No datagram was sent, for a reason that may be temporary. */
        NONE,

        /**
         * No datagram was sent, because the route to this destination does not accept several datagrams of this size in
         * one call.
         */
        NOT_ON_ROUTE,

        /** No datagram was sent, because the driver of the network card does not support segmentation. */
        UNSUPPORTED
    }

    /** The maximum number of datagrams that Linux sends in one call. Newer kernels allow twice as many. */
    static final int SEGMENTS_MAX = 64;

    private static final int SOL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;

    private static final int EINTR = 4;
    private static final int EIO = 5;
    private static final int EAGAIN = 11;
    private static final int EINVAL = 22;
    private static final int EMSGSIZE = 90;

    // The offsets of the fields in the header buffer. The buffer holds a msghdr, then one iovec, and then one cmsghdr
    // with room for an int.
    private static final int NAME = 0;
    private static final int NAME_LENGTH = 8;
    private static final int IOV = 16;
    private static final int IOV_COUNT = 24;
    private static final int CONTROL = 32;
    private static final int CONTROL_LENGTH = 40;
    private static final int IOV_BASE = 56;
    private static final int IOV_LENGTH = 64;
    private static final int CMSG_LENGTH = 72;
    private static final int CMSG_LEVEL = 80;
    private static final int CMSG_TYPE = 84;
    private static final int CMSG_DATA = 88;
    private static final int END = 96;

    private final SocketCalls calls = new SocketCalls();
    private final NativeAddress name = new NativeAddress();
    private final ByteBuffer header = SocketCalls.allocate(END);
    private final long headerPointer = ForeignFunctions.addressOf(header);
    private final boolean inet6;
    private final int descriptor;
    private boolean closed;

    /**
     * Turns {@code UDP_GRO} on: from now on the channel must be read through this object alone.
     *
     * @param local the channel's address; no other UDP socket of this process may be bound to it
     * @throws IOException if the socket is not found, or the system lacks {@code UDP_SEGMENT} or {@code UDP_GRO}
     */
    OffloadSocket(InetSocketAddress local) throws IOException {
        inet6 = local.getAddress() instanceof Inet6Address;
        header.putLong(NAME, name.pointer()).putLong(IOV, headerPointer + IOV_BASE).putLong(IOV_COUNT, 1)
                .putLong(CONTROL, headerPointer + CMSG_LENGTH);
        descriptor = find(local);
        if (!setOption(descriptor, UDP_GRO, 1)) {
            throw new IOException("the system has no UDP_GRO (errno " + calls.errno() + ")");
        }
    }

    /**
     * Finds the channel's file descriptor. NIO does not expose it, so the bound address of each open descriptor is
     * checked.
     */
    private int find(InetSocketAddress local) throws IOException {
        String[] open = new File("/proc/self/fd").list();
        for (String number : open == null ? new String[0] : open) {
            int candidate = Integer.parseInt(number);
            header.putInt(NAME_LENGTH, NativeAddress.BYTES_MAX);
            // A TCP socket may have the same port. Setting UDP_SEGMENT to 0 tells the two kinds apart: it fails on a
            // TCP socket, and has no effect on a UDP socket.
            if (calls.getsockname(candidate, name.pointer(), headerPointer + NAME_LENGTH) == 0
                    && local.equals(name.read()) && setOption(candidate, UDP_SEGMENT, 0)) {
                return candidate;
            }
        }
        throw new IOException("no socket in /proc/self/fd is bound to " + local + " and has UDP_SEGMENT");
    }

    private boolean setOption(int socket, int option, int value) {
        header.putInt(CMSG_DATA, value);
        return calls.setsockopt(socket, SOL_UDP, option, headerPointer + CMSG_DATA) == 0;
    }

    /**
     * Receives one datagram, or several from one source, into a batch, which must have room.
     *
     * @return how many datagrams were dropped because they are longer than {@code bytesMax}; -1 if no datagram was
     *     waiting
     */
    synchronized int receive(DatagramBatch batch, int bytesMax) throws IOException {
        requireOpen();
        header.putInt(NAME_LENGTH, NativeAddress.BYTES_MAX).putLong(CONTROL_LENGTH, END - CMSG_LENGTH)
                .putLong(IOV_BASE, batch.pointer() + batch.bytes()).putLong(IOV_LENGTH, DatagramBatch.ROOM_BYTES);
        int length = (int) calls.recvmsg(descriptor, headerPointer);
        if (length < 0) {
            if (calls.errno() == EAGAIN || calls.errno() == EINTR) {
                return -1;
            }
            throw new IOException("recvmsg failed with errno " + calls.errno());
        }
        boolean several = header.getLong(CONTROL_LENGTH) > 0 && header.getInt(CMSG_LEVEL) == SOL_UDP
                && header.getInt(CMSG_TYPE) == UDP_GRO;
        InetSocketAddress source = name.read();
        return source == null ? 0
                : batch.received(length, several ? header.getInt(CMSG_DATA) : length, bytesMax, source);
    }

    /** Sends a {@linkplain DatagramBatch#runFrom run} of {@code count} datagrams of a batch in one system call. */
    synchronized Sent send(DatagramBatch batch, int first, int count) throws ClosedChannelException {
        requireOpen();
        int nameLength = batch.address(first) instanceof InetSocketAddress to ? name.write(to, inet6) : 0;
        if (nameLength == 0) {
            return Sent.NONE;
        }
        header.putInt(NAME_LENGTH, nameLength).putLong(CONTROL_LENGTH, END - CMSG_LENGTH)
                .putLong(IOV_BASE, batch.pointer() + batch.start(first))
                .putLong(IOV_LENGTH, batch.start(first + count) - (long) batch.start(first))
                .putLong(CMSG_LENGTH, CMSG_DATA - CMSG_LENGTH + Short.BYTES).putInt(CMSG_LEVEL, SOL_UDP)
                .putInt(CMSG_TYPE, UDP_SEGMENT).putShort(CMSG_DATA, (short) batch.length(first));
        if (calls.sendmsg(descriptor, headerPointer) >= 0) {
            return Sent.ALL;
        }
        return switch (calls.errno()) {
            case EIO -> Sent.UNSUPPORTED;
            case EINVAL, EMSGSIZE -> Sent.NOT_ON_ROUTE;
            default -> Sent.NONE;
        };
    }

    /** The {@code errno} of the last system call that failed. */
    synchronized int errno() {
        return calls.errno();
    }

    private void requireOpen() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
    }

    /**
     * Prevents further system calls. This method must be called before the channel is closed, because the descriptor
     * may be reused for another file afterwards.
     */
    synchronized void close() {
        closed = true;
    }
}
