package io.synod.udp;

import java.io.File;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;

/**
 * Sends and receives many datagrams in one system call, on the socket of a {@link DatagramChannel}: {@code UDP_SEGMENT}
 * has the system or the network card cut a run of equal datagrams, and {@code UDP_GRO} hands over those that arrived
 * together (udp(7)). The structs are those of 64-bit Linux. Thread-safe, so that no call meets a descriptor that is closed.
 */
final class OffloadSocket {

    /** What became of a run that was to be sent. */
    enum Sent {
        ALL,

        /** None was sent, for a reason that may pass. */
        NONE,

        /** None was sent: the route to this destination does not take such a run. */
        NOT_ON_ROUTE,

        /** None was sent: the driver of the network card does not cut datagrams. */
        UNSUPPORTED
    }

    /** How many datagrams Linux takes in one call; its newer versions take twice as many. */
    static final int SEGMENTS_MAX = 64;

    private static final int SOL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;

    private static final int EINTR = 4;
    private static final int EIO = 5;
    private static final int EAGAIN = 11;
    private static final int EINVAL = 22;
    private static final int EMSGSIZE = 90;

    // A msghdr, then its single iovec, then its single cmsghdr with room for an int.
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
     * @param local where the channel is bound; no other UDP socket of this process may be bound there
     * @throws IOException if the socket is not found, or the system has no such options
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

    /** NIO does not tell the descriptor of a channel, so the open ones are asked where they are bound. */
    private int find(InetSocketAddress local) throws IOException {
        String[] open = new File("/proc/self/fd").list();
        for (String number : open == null ? new String[0] : open) {
            int candidate = Integer.parseInt(number);
            header.putInt(NAME_LENGTH, NativeAddress.BYTES_MAX);
            // A TCP socket at the same port refuses the option, which changes nothing for one of UDP.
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
     * Receives a datagram, or several of one source, into a batch, which must have room.
     *
     * @return how many of them were longer than {@code bytesMax} and are not kept; -1 if none waits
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

    /** Sends a {@linkplain DatagramBatch#runFrom run} of a batch. */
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

    /** Why the last call failed. */
    synchronized int errno() {
        return calls.errno();
    }

    private void requireOpen() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
    }

    /** To be called before the channel is closed, after which its descriptor may be that of another file. */
    synchronized void close() {
        closed = true;
    }
}
