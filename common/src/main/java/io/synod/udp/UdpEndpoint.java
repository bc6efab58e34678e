package io.synod.udp;

import io.synod.udp.UdpCounters.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One bound, non-blocking UDP socket. It receives the waiting datagrams into a batch, sends a batch, and waits for the
 * next datagram. A network error is only counted, because any datagram may be lost anyway.
 *
 * <p>If {@link #judged} detects a flood of refused datagrams, each source of valid datagrams gets its own socket at the
 * same port until the flood is over. Meanwhile, the node spends only a fiftieth of its time on the datagrams of all
 * other sources. So a flood takes no buffer space away from the valid datagrams, and costs the node little time.
 *
 * <p>Only one thread at a time may receive, call {@code judged}, send and wait. Any thread may call {@link #open},
 * {@link #close}, {@link #wakeup} and the methods that only report state.
 */
public final class UdpEndpoint implements AutoCloseable {

    private static final Consumer<SelectionKey> NO_ACTION = ready -> {};

    /** The resources of an open endpoint. */
    private record Socket(DatagramChannel channel, Selector selector, SelectionKey key, InetSocketAddress local,
            int receiveBufferBytes, int sendBufferBytes, FloodGuard guard, Offload offload) {}

    private final UdpSettings settings;
    private final LongSupplier nanoClock;
    private final UdpCounters counters = new UdpCounters();
    /** The datagrams that the system dropped at sockets for single sources which have been closed since. */
    private final LongAdder sourceSocketDrops = new LongAdder();
    private volatile @Nullable InetSocketAddress boundTo;
    private volatile @Nullable Socket socket;
    private final AtomicLong drops = new AtomicLong();
    private volatile @Nullable String lastError;

    public UdpEndpoint(UdpSettings settings) {
        this(settings, System::nanoTime);
    }

    /**
     * Creates an endpoint that is not open yet.
     *
     * @param nanoClock measures how long floods last
     */
    UdpEndpoint(UdpSettings settings, LongSupplier nanoClock) {
        this.settings = settings;
        this.nanoClock = nanoClock;
    }

    public UdpSettings settings() {
        return settings;
    }

    public UdpCounters counters() {
        return counters;
    }

    /**
     * Binds the socket; no effect when it is open.
     *
     * @throws BindException if the address is in use or does not belong to this host
     */
    public synchronized void open() throws IOException {
        if (socket != null) {
            return;
        }
        InetSocketAddress bind = settings.bind();
        // A socket without a family has both, where the host has IPv6. So 0.0.0.0 stands for all local addresses.
        DatagramChannel channel =
                bind.getAddress().isAnyLocalAddress() ? DatagramChannel.open() : DatagramChannel.open(familyOf(bind));
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, settings.receiveBufferBytes());
            channel.setOption(StandardSocketOptions.SO_SNDBUF, settings.sendBufferBytes());
            channel.bind(bind);
            Selector selector = Selector.open();
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            InetSocketAddress local = (InetSocketAddress) channel.getLocalAddress();
            SourceSockets sourceSockets =
                    new SourceSockets(channel, selector, familyOf(local), local, settings.receiveBufferBytes(),
                            sourceSocketDrops);
            boundTo = local;
            socket = new Socket(channel, selector, key, local, channel.getOption(StandardSocketOptions.SO_RCVBUF),
                    channel.getOption(StandardSocketOptions.SO_SNDBUF),
                    new FloodGuard(channel, selector, key, sourceSockets, this::drain, settings.receiveBufferBytes(),
                            nanoClock),
                    new Offload(local, settings.offload()));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static StandardProtocolFamily familyOf(InetSocketAddress address) {
        return address.getAddress() instanceof Inet4Address ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
    }

    public boolean isOpen() {
        return socket != null;
    }

    /** Returns the address that the socket is bound to. After the socket is closed, returns its last address. */
    public InetSocketAddress localAddress() {
        InetSocketAddress last = boundTo;
        return last == null ? require().local : last;
    }

    /** Returns the granted size of the receive buffer in bytes, as the operating system reports it; 0 when not open. */
    public int receiveBufferBytesGranted() {
        Socket s = socket;
        return s == null ? 0 : s.receiveBufferBytes;
    }

    /** Returns the granted size of the send buffer in bytes, as the operating system reports it; 0 when not open. */
    public int sendBufferBytesGranted() {
        Socket s = socket;
        return s == null ? 0 : s.sendBufferBytes;
    }

    /**
     * Describes how datagrams are sent and received: by offload, which handles many datagrams in one system call, or by
     * NIO. For NIO, the description says why offload is not used.
     */
    public String path() {
        Socket s = socket;
        return s == null ? "none (the socket is closed)" : s.offload.path();
    }

    /** Returns whether many datagrams are sent and received in one system call. */
    public boolean offloads() {
        Socket s = socket;
        return s != null && s.offload.isOn();
    }

    /**
     * Sets a listener for the description that {@link #path} returns. The listener is called as soon as offload or NIO
     * is chosen, and again whenever the description changes. The listener may be called on any thread. If the endpoint
     * is not open, this method does nothing rather than throw. The reason is that a loop can fail and close its
     * endpoint while the node is still starting.
     */
    public void watchPath(Consumer<String> listener) {
        Socket s = socket;
        if (s != null) {
            s.offload.watch(listener);
        }
    }

    /** Returns a description of the latest network error, or null if there was none. */
    public @Nullable String lastError() {
        return lastError;
    }

    /**
     * Returns how many datagrams the system dropped because the receive buffer was full; empty if the system does not
     * count them.
     */
    public OptionalLong kernelDrops() {
        Socket s = socket;
        OptionalLong open = s == null ? OptionalLong.empty() : KernelDrops.read(s.local, null);
        if (open.isEmpty()) {
            return open;
        }
        // While a per-source socket is being closed, that socket's drops may be missing from the sum for a moment. A
        // counter must never fall, so the highest sum so far is returned.
        return OptionalLong.of(drops.accumulateAndGet(open.getAsLong() + sourceSocketDrops.sum(), Math::max));
    }

    /** Returns how many sources have a socket of their own; 0 while there is no flood. */
    public int sourceSockets() {
        Socket s = socket;
        return s == null ? 0 : s.guard.socketsOpen();
    }

    /**
     * Clears a batch and fills it with the datagrams that have arrived, without waiting.
     *
     * @return how many datagrams there are now in the batch
     */
    public int receive(DatagramBatch batch) throws ClosedChannelException {
        Socket s = require();
        batch.clear();
        try {
            if (s.guard.isOn()) {
                s.guard.receive(batch, settings.batchDatagramsMax());
            } else {
                s.offload.adopt();
                drain(s.channel, batch, settings.batchDatagramsMax());
            }
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            countReceiveError(e);
        }
        if (!batch.isEmpty()) {
            counters.add(Traffic.RECEIVED, batch.size());
            counters.add(Traffic.RECEIVED_BYTES, batch.bytes());
            counters.add(Traffic.RECEIVED_BATCHES, 1);
        }
        return batch.size();
    }

    private boolean drain(DatagramChannel channel, DatagramBatch batch, int datagramsMax)
            throws ClosedChannelException {
        Socket s = socket;
        OffloadSocket offloaded = s != null && s.channel.equals(channel) ? s.offload.socket() : null;
        while (batch.size() < datagramsMax && batch.hasRoom()) {
            try {
                int oversize = offloaded == null ? batch.receive(channel, settings.datagramBytesMax())
                        : offloaded.receive(batch, settings.datagramBytesMax());
                if (oversize < 0) {
                    return true;
                }
                if (oversize > 0) {
                    counters.add(Traffic.OVERSIZE, oversize);
                }
            } catch (ClosedChannelException e) {
                throw e;
            } catch (PortUnreachableException e) {
                // This socket is connected to one source, and that source is gone. Unconnected sockets never get this
                // error.
                return true;
            } catch (IOException e) {
                countReceiveError(e);
                return true;
            }
        }
        return false;
    }

    private void countReceiveError(IOException e) {
        counters.add(Traffic.RECEIVE_ERRORS, 1);
        lastError = "receive: " + e.getMessage();
    }

    /**
     * Detects floods by recording which datagrams of a received batch were acted on. This method is called after a
     * handler has seen the batch.
     */
    public void judged(DatagramBatch batch) throws IOException {
        FloodGuard guard = require().guard;
        try {
            if (guard.judged(batch)) {
                counters.add(Traffic.FLOODS, 1);
            }
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            lastError = "a socket for one source: " + e.getMessage();
            counters.add(Traffic.SOURCE_SOCKET_FAILURES, 1);
            guard.giveUp();
        }
    }

    /**
     * Sends all datagrams of a batch. If the send buffer is full, this method waits briefly. Datagrams that still do
     * not fit are dropped and counted.
     */
    public void send(DatagramBatch batch) {
        Socket s = require();
        long bytes = 0;
        int sent = 0;
        int n = batch.size();
        int i = 0;
        while (i < n) {
            int count = 1;
            try {
                int together = s.offload.send(batch, i);
                if (together == 0 && s.channel.send(batch.payload(i), batch.address(i)) < batch.length(i)
                        && !sendWhenWritable(s, batch, i)) {
                    counters.add(Traffic.SEND_DROPPED, n - i);
                    break;
                }
                count = Math.max(1, together);
                sent += count;
                bytes += batch.start(i + count) - batch.start(i);
            } catch (ClosedChannelException e) {
                throw new UncheckedIOException("the UDP endpoint for " + settings.bind() + " was closed", e);
            } catch (IOException e) {
                counters.add(Traffic.SEND_ERRORS, 1);
                lastError = "send to " + batch.address(i) + ": " + e.getMessage();
            } catch (UnsupportedAddressTypeException e) {
                counters.add(Traffic.SEND_ERRORS, 1);
                lastError = "send to " + batch.address(i) + ": a socket that is bound to an IPv4 address cannot reach"
                        + " an IPv6 address";
            }
            i += count;
        }
        counters.add(Traffic.SENT, sent);
        counters.add(Traffic.SENT_BYTES, bytes);
        counters.add(Traffic.SENT_BATCHES, 1);
    }

    private boolean sendWhenWritable(Socket s, DatagramBatch batch, int index) throws IOException {
        long start = System.nanoTime();
        int interest = s.key.interestOps();
        s.key.interestOps(SelectionKey.OP_WRITE);
        try {
            do {
                s.selector.select(NO_ACTION, 1);
                ByteBuffer payload = batch.payload(index);
                int length = payload.remaining();
                if (s.channel.send(payload, batch.address(index)) == length) {
                    return true;
                }
            } while (System.nanoTime() - start < settings.sendWaitNanosMax());
            return false;
        } finally {
            s.key.interestOps(interest);
            // This wait may have consumed a wake-up that was meant for the next call of await().
            s.selector.wakeup();
        }
    }

    /**
     * Waits until a datagram arrives, {@link #wakeup} is called, or the time has passed. The time is rounded up to the
     * next millisecond.
     */
    public void await(long nanosMax) throws IOException {
        Socket s = require();
        Selector selector = s.selector;
        long nanos = s.guard.isOn() ? s.guard.waitNanos(nanosMax) : nanosMax;
        if (nanos <= 0) {
            selector.selectNow(NO_ACTION);
        } else {
            // The selector counts in milliseconds. The wait is rounded up, so that the loop does not spin before a
            // deadline.
            long millis = Math.min(nanos / 1_000_000 + 1, TimeUnit.HOURS.toMillis(1));
            selector.select(NO_ACTION, millis);
        }
        // A selector does not wait while its thread is interrupted, so the interrupt is cleared and counts as one
        // wake-up.
        if (Thread.interrupted()) {
            selector.selectNow(NO_ACTION);
        }
    }

    /**
     * Makes the current call of {@link #await} return, or the next call if no thread is waiting. It has no effect if
     * the socket is not open.
     */
    public void wakeup() {
        Socket s = socket;
        if (s != null) {
            s.selector.wakeup();
        }
    }

    private Socket require() {
        Socket s = socket;
        if (s == null) {
            throw new IllegalStateException("the UDP endpoint for " + settings.bind() + " is not open");
        }
        return s;
    }

    @Override
    public synchronized void close() {
        Socket s = socket;
        if (s == null) {
            return;
        }
        socket = null;
        s.offload.close();
        try {
            for (SelectionKey key : s.selector.keys()) {
                key.channel().close();
            }
            s.selector.close();
        } catch (IOException e) {
            lastError = "close: " + e.getMessage();
        }
    }
}
