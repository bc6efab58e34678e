package io.synod.udp;

import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how an endpoint sends and receives: through {@link OffloadSocket} if the operating system supports it, and
 * otherwise through NIO, with one system call per datagram. NIO is also used until a background thread has linked the
 * native calls. Only one thread at a time may receive and send. The other methods may be called by any thread.
 */
final class Offload {

    private static final String SEGMENTS = "UDP_SEGMENT and UDP_GRO";
    private static final String LINKING = "NIO (the native calls are being linked)";

    /**
     * Sending several datagrams in one call can fail for a destination. After it has failed for this many destinations,
     * the endpoint stops trying it altogether.
     */
    private static final int EXCEPTED_MAX = 64;

    private final InetSocketAddress local;
    private @Nullable ScheduledThread linking;

    /**
     * The destinations for which sending several datagrams in one call has failed, for example because their route has
     * a smaller MTU. Each has the shortest length of datagrams that failed, since shorter datagrams may fit the route.
     */
    private final Map<SocketAddress, Integer> excepted = new HashMap<>();

    private volatile String path = LINKING;
    private volatile boolean linked;
    private volatile @Nullable OffloadSocket socket;
    private Consumer<String> listener = chosen -> {};
    private boolean segments;
    private boolean closed;

    /**
     * Starts to link the native calls, if offload is wanted and possible.
     *
     * @param local the address that the endpoint's channel is bound to
     */
    Offload(InetSocketAddress local, boolean wanted) {
        this.local = local;
        String obstacle = wanted ? obstacle() : "offload is turned off, or datagrams are too large to gain from it";
        if (obstacle == null) {
            linking = Scheduler.SYSTEM.start("paxos-offload", this::link);
        } else {
            path = "NIO (" + obstacle + ")";
        }
    }

    private static @Nullable String obstacle() {
        String processor = System.getProperty("os.arch");
        if (!"Linux".equals(System.getProperty("os.name"))
                || !("amd64".equals(processor) || "aarch64".equals(processor))) {
            return "offload needs Linux on amd64 or aarch64";
        }
        return ForeignFunctions.obstacle();
    }

    private void link() {
        try {
            // Like linking, the first call of a method handle is slow, so this background thread calls each handle
            // once. The descriptor -1 is invalid, so the calls have no effect.
            SocketCalls calls = new SocketCalls();
            calls.recvmsg(-1, 0);
            calls.sendmsg(-1, 0);
            calls.getsockname(-1, 0, 0);
            calls.setsockopt(-1, 0, 0, 0);
            linked = true;
        } catch (RuntimeException | LinkageError e) {
            choose("NIO (the native calls cannot be linked: " + e + ")");
        }
    }

    /**
     * Switches to the native calls if they are linked. Call this method only while no other socket shares the port,
     * because {@link OffloadSocket} finds the channel's descriptor by its address.
     */
    void adopt() {
        if (linked) {
            linked = false;
            open();
        }
    }

    private synchronized void open() {
        try {
            if (!closed) {
                socket = new OffloadSocket(local);
                segments = true;
                choose(SEGMENTS);
            }
        } catch (IOException e) {
            choose("NIO (" + e.getMessage() + ")");
        }
    }

    /** Returns the socket through which the channel must be read; null if the channel is read through NIO. */
    @Nullable
    OffloadSocket socket() {
        return socket;
    }

    /**
     * Sends several datagrams of a batch in one system call, beginning at index {@code first}. Returns how many
     * datagrams were sent, or 0 if the caller must send the first datagram through NIO.
     */
    int send(DatagramBatch batch, int first) throws ClosedChannelException {
        OffloadSocket open = socket;
        int count = open != null && segments ? batch.runFrom(first, OffloadSocket.SEGMENTS_MAX) : 1;
        if (open == null || count == 1
                || batch.length(first) >= excepted.getOrDefault(batch.address(first), Integer.MAX_VALUE)) {
            return 0;
        }
        OffloadSocket.Sent sent = open.send(batch, first, count);
        if (sent == OffloadSocket.Sent.NOT_ON_ROUTE || sent == OffloadSocket.Sent.UNSUPPORTED) {
            boolean isNew = excepted.put(batch.address(first), batch.length(first)) == null;
            segments = sent == OffloadSocket.Sent.NOT_ON_ROUTE && excepted.size() < EXCEPTED_MAX;
            if (isNew || !segments) {
                choose((segments ? SEGMENTS + ", but NIO to " + excepted.size() + " of the peers" : "NIO and UDP_GRO")
                        + " (UDP_SEGMENT to " + batch.address(first) + " failed with errno " + open.errno() + ")");
            }
        }
        return sent == OffloadSocket.Sent.ALL ? count : 0;
    }

    private synchronized void choose(String chosen) {
        path = chosen;
        listener.accept(chosen);
    }

    /** Describes how datagrams are sent and received, with the reason if offload is not used. */
    String path() {
        return path;
    }

    boolean isOn() {
        return path.startsWith(SEGMENTS);
    }

    /**
     * Sets a listener for the description that {@link #path} returns. The listener is called as soon as offload or NIO
     * is chosen, and again whenever the description changes.
     */
    synchronized void watch(Consumer<String> newListener) {
        listener = newListener;
        if (!path.equals(LINKING)) {
            listener.accept(path);
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
            OffloadSocket open = socket;
            if (open != null) {
                open.close();
            }
        }
        if (linking != null) {
            linking.awaitEnd();
        }
    }
}
