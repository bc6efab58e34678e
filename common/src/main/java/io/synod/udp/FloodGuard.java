package io.synod.udp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a flood of refused datagrams from crowding out valid datagrams. During a flood, each source of valid datagrams
 * gets its own socket ({@link SourceSockets}). The <em>common</em> socket, which is the node's normal socket, then
 * receives only the datagrams of unknown sources, and is read as {@link FloodControl} allows. Any thread may call
 * {@link #socketsOpen}, but only one thread may call the other methods.
 */
final class FloodGuard {

    /**
     * How long the guard stays off after it has found that the operating system cannot give a source its own socket.
     */
    private static final long GIVEN_UP_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The receive buffer size of the node's normal socket during a flood. It is small, because datagrams that have
     * waited long are useless by the time they are read.
     */
    private static final int SHORT_BUFFER_BYTES = 256 << 10;

    /** Receives from a channel into the free part of a batch. */
    @FunctionalInterface
    interface Drain {

        /** Returns whether the channel has no more datagrams waiting. */
        boolean drain(DatagramChannel channel, DatagramBatch batch, int datagramsMax) throws ClosedChannelException;
    }

    private final DatagramChannel common;
    private final Selector selector;
    private final SelectionKey commonKey;
    private final SourceSockets sockets;
    private final Drain drain;
    private final LongSupplier nanoClock;
    private final FloodControl control = new FloodControl();
    private final List<SelectionKey> ready = new ArrayList<>();
    private final Consumer<SelectionKey> noteReady = this::noteReady;

    private final int receiveBufferBytes;

    private boolean on;
    private boolean areSocketsFirst;
    private boolean areDropsCounted;
    private int turn;
    private long idleUntilNanos;
    private long begunNanos;
    private int unknownFrom;
    private int unknown;
    private boolean areAllRead;
    private volatile int socketsOpen;

    FloodGuard(DatagramChannel common, Selector selector, SelectionKey commonKey, SourceSockets sockets, Drain drain,
            int receiveBufferBytes, LongSupplier nanoClock) {
        this.common = common;
        this.selector = selector;
        this.commonKey = commonKey;
        this.sockets = sockets;
        this.drain = drain;
        this.receiveBufferBytes = receiveBufferBytes;
        this.nanoClock = nanoClock;
        this.idleUntilNanos = nanoClock.getAsLong();
    }

    /**
     * Returns whether datagrams must be read through {@link #receive}, because there is a flood or some sources still
     * have their own sockets.
     */
    boolean isOn() {
        return on;
    }

    /** How many sources have a socket of their own. May be called by any thread. */
    int socketsOpen() {
        return socketsOpen;
    }

    /**
     * Fills an empty batch from the per-source sockets and the common socket (the node's normal socket). Successive
     * calls alternate between reading the common socket first and reading it last. The per-source sockets are always
     * read. The common socket is read only when {@link FloodControl} allows it, and fills at most half of the batch.
     */
    void receive(DatagramBatch batch, int datagramsMax) throws IOException {
        begunNanos = nanoClock.getAsLong();
        boolean limited = control.isLimited(begunNanos);
        boolean mayReadUnknown = !limited || begunNanos - control.nextReadNanos() >= 0;
        listen(limited);
        unknown = 0;
        areSocketsFirst = !areSocketsFirst;
        if (areSocketsFirst) {
            receiveFromSockets(batch, datagramsMax);
        }
        if (mayReadUnknown) {
            receiveFromUnknown(batch, datagramsMax);
        }
        if (!areSocketsFirst) {
            receiveFromSockets(batch, datagramsMax);
        }
        if (!control.isFlooded() && ready.isEmpty()) {
            endOnceCounted();
        }
    }

    private void receiveFromUnknown(DatagramBatch batch, int datagramsMax) throws ClosedChannelException {
        unknownFrom = batch.size();
        areAllRead = drain.drain(common, batch, Math.min(datagramsMax, batch.size() + Math.max(1, datagramsMax / 2)));
        unknown = batch.size() - unknownFrom;
        if (unknown == 0 && areAllRead) {
            control.judged(0, 0, true, 0, begunNanos);
        }
    }

    private void receiveFromSockets(DatagramBatch batch, int datagramsMax) throws IOException {
        ready.clear();
        selector.selectNow(noteReady);
        // Start with a different source each time. Otherwise a source that always fills the batch would starve the
        // other sources.
        turn++;
        for (int i = 0; i < ready.size(); i++) {
            sockets.drain(ready.get(Math.floorMod(turn + i, ready.size())), drain, batch, datagramsMax, begunNanos);
        }
    }

    private void noteReady(SelectionKey key) {
        if (key.attachment() != null) {
            ready.add(key);
        }
    }

    /**
     * Sets whether the datagrams of unknown sources wake the selector. They must not wake the selector while
     * {@link FloodControl} limits the time for reading them.
     */
    private void listen(boolean limited) {
        commonKey.interestOps(limited ? 0 : SelectionKey.OP_READ);
    }

    /**
     * Ends the flood in two steps. The first call counts the kernel's drops at the per-source sockets, and the second
     * call closes those sockets. Counting is slow, and datagrams keep arriving meanwhile. The loop reads those
     * datagrams between the two calls, so that they are not lost when the sockets are closed.
     */
    private void endOnceCounted() throws IOException {
        if (areDropsCounted) {
            end();
        } else {
            sockets.countDrops();
            areDropsCounted = true;
        }
    }

    /**
     * Records which datagrams of a batch were acted on, if the batch was given to a handler.
     *
     * @return whether a flood began
     */
    boolean judged(DatagramBatch batch) throws IOException {
        int from = on ? unknownFrom : 0;
        int read = on ? unknown : batch.handled();
        int refused = 0;
        for (int i = from; i < from + read; i++) {
            if (!batch.isActedOn(i)) {
                refused++;
            }
        }
        boolean wasFlooded = control.isFlooded();
        if (on && read > 0) {
            long nowNanos = nanoClock.getAsLong();
            openSockets(batch, nowNanos);
            control.judged(read, refused, areAllRead, (nowNanos - begunNanos) * read / batch.size(), nowNanos);
        } else if (refused > 0 && sockets.areSupported()) {
            long nowNanos = nanoClock.getAsLong();
            if (nowNanos - idleUntilNanos >= 0) {
                control.judged(read, refused, true, 0, nowNanos);
            }
        }
        if (control.isFlooded() && !wasFlooded) {
            begin();
            return true;
        }
        return false;
    }

    private void begin() throws IOException {
        on = true;
        areDropsCounted = false;
        setBuffer(SHORT_BUFFER_BYTES);
    }

    private void openSockets(DatagramBatch batch, long nowNanos) throws IOException {
        Set<InetSocketAddress> sources = new HashSet<>();
        for (int i = unknownFrom; i < unknownFrom + unknown; i++) {
            if (batch.isActedOn(i) && batch.address(i) instanceof InetSocketAddress source) {
                sources.add(source);
            }
        }
        sockets.open(sources, nowNanos);
        socketsOpen = sockets.size();
    }

    /** Shortens a wait so that it ends when the node may again read datagrams from unknown sources. */
    long waitNanos(long nanosMax) {
        long nowNanos = nanoClock.getAsLong();
        boolean limited = control.isLimited(nowNanos);
        // The flood may have ended since the last read, and unknown sources must then end the wait again.
        listen(limited);
        return limited ? Math.min(nanosMax, control.nextReadNanos() - nowNanos) : nanosMax;
    }

    /** Turns the guard off for a while, because the operating system cannot give a source its own socket. */
    void giveUp() throws IOException {
        idleUntilNanos = nanoClock.getAsLong() + GIVEN_UP_NANOS;
        control.end();
        end();
    }

    private void end() throws IOException {
        on = false;
        listen(false);
        sockets.close();
        socketsOpen = 0;
        setBuffer(receiveBufferBytes);
    }

    private void setBuffer(int bytes) throws IOException {
        common.setOption(StandardSocketOptions.SO_RCVBUF, Math.min(bytes, receiveBufferBytes));
    }
}
