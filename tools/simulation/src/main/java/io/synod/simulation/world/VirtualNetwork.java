package io.synod.simulation.world;

import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.random.SeededRandom;
import java.util.function.Consumer;

/**
 * A network that loses, doubles, delays, reorders, garbles and replays datagrams, and whose links can be cut or clogged
 * one way. The line to each host may have a rate and a queue, and a path may drop datagrams above a size. Not
 * thread-safe.
 */
public final class VirtualNetwork {

    private static final long STRAGGLE_NANOS_MAX = 400_000_000L;
    private static final long REPLAY_NANOS_MIN = 1_000_000_000L;
    private static final int GARBLED_BYTES_MAX = 4;
    private static final long SECOND = 1_000_000_000L;

    /** Those of IPv4 and UDP. */
    private static final int HEADER_BYTES = 28;

    private final EventQueue events;
    private final NetworkOptions options;
    private final SeededRandom random;
    private final Consumer<Packet> receiver;
    private final FaultCounters counts;
    private final int hosts;
    private final long[] cutUntilNanos;
    private final long[] cloggedUntilNanos;

    /** By line: when it has passed on all that waits. The lines to the hosts come first, then those from them. */
    private final long[] freeNanos;

    /** By line: its rate; 0 for no bound. */
    private final long[] bytesPerSecond;

    /** By link: the longest datagram that passes, and until when that holds. */
    private final int[] pathBytes;

    private final long[] pathUntilNanos;
    private final SeededRandom paths;

    private boolean healed;

    /**
     * Creates a network.
     *
     * @param hosts how many hosts it joins, numbered from 0
     * @param receiver takes each datagram when it arrives
     */
    public VirtualNetwork(
            EventQueue events,
            NetworkOptions options,
            SeededRandom random,
            int hosts,
            FaultCounters counts,
            Consumer<Packet> receiver) {
        this.events = events;
        this.options = options;
        this.random = random;
        this.hosts = hosts;
        this.counts = counts;
        this.receiver = receiver;
        this.cutUntilNanos = new long[hosts * hosts];
        this.cloggedUntilNanos = new long[hosts * hosts];
        this.freeNanos = new long[2 * hosts];
        this.bytesPerSecond = new long[2 * hosts];
        java.util.Arrays.fill(bytesPerSecond, 0, hosts, options.bytesPerSecond());
        this.pathBytes = new int[hosts * hosts];
        this.pathUntilNanos = new long[hosts * hosts];
        this.paths = random.fork("paths");
        java.util.Arrays.fill(pathBytes, Integer.MAX_VALUE);
    }

    /** Takes a datagram from a host. */
    public void send(Packet packet) {
        int from = packet.source().host();
        int link = from * hosts + packet.to();
        if (cutUntilNanos[link] > events.nowNanos()) {
            counts.cut++;
            return;
        }
        if (packet.bytes().length > pathBytes(link)) {
            counts.tooLong++;
            return;
        }
        if (!healed && random.chance(options.loss())) {
            counts.lost++;
            return;
        }
        long sentNanos = lineNanos(hosts + from, packet);
        long lineNanos = sentNanos < 0 ? -1 : lineNanos(packet.to(), packet);
        if (lineNanos < 0) {
            counts.overflowed++;
            return;
        }
        Packet sent = packet;
        if (!healed && random.chance(options.corruption())) {
            counts.garbled++;
            sent = packet.garbled(garble(packet.bytes()));
        }
        deliver(sent, link, sentNanos + lineNanos + latencyNanos());
        if (random.chance(options.duplication())) {
            counts.doubled++;
            deliver(sent.copy(), link, sentNanos + lineNanos + latencyNanos());
        }
        if (random.chance(options.replay())) {
            counts.replayed++;
            deliver(sent.copy(), link, random.logBetween(REPLAY_NANOS_MIN, options.replayNanosMax()));
        }
    }

    /** Cuts the link from one host to another for a while: what is sent is lost. */
    public void cut(int from, int to, long untilNanos) {
        int link = from * hosts + to;
        cutUntilNanos[link] = Math.max(cutUntilNanos[link], untilNanos);
    }

    /** Clogs the link from one host to another for a while: what is sent arrives afterwards, all at once. */
    public void clog(int from, int to, long untilNanos) {
        int link = from * hosts + to;
        cloggedUntilNanos[link] = Math.max(cloggedUntilNanos[link], untilNanos);
    }

    /** Whether the link from one host to another is neither cut nor clogged. */
    public boolean isOpen(int from, int to) {
        int link = from * hosts + to;
        return Math.max(cutUntilNanos[link], cloggedUntilNanos[link]) <= events.nowNanos();
    }

    /** Gives the lines to and from one host rates of their own; 0 for no bound. */
    public void limit(int host, long inBytesPerSecond, long outBytesPerSecond) {
        bytesPerSecond[host] = inBytesPerSecond;
        bytesPerSecond[hosts + host] = outBytesPerSecond;
    }

    /** Makes the path from one host to another drop datagrams of more than so many bytes from now on. */
    public void narrow(int from, int to, int datagramBytesMax) {
        pathBytes[from * hosts + to] = datagramBytesMax;
        pathUntilNanos[from * hosts + to] = Long.MAX_VALUE;
    }

    private int pathBytes(int link) {
        if (!healed && events.nowNanos() >= pathUntilNanos[link]) {
            pathUntilNanos[link] = events.nowNanos() + paths.logBetween(2 * SECOND, 60 * SECOND);
            // These sizes pass the least MTU of IPv4, that of IPv6, a tunnel, Ethernet, and any path between.
            pathBytes[link] = paths.chance(options.narrow())
                    ? paths.pick(548, 1_232, 1_372, 1_472, paths.between(548, 9_000))
                    : Integer.MAX_VALUE;
        }
        return pathBytes[link];
    }

    /** Ends all cuts and clogs; from now on nothing is lost or garbled, unless it is too long for its path. */
    public void heal() {
        healed = true;
        java.util.Arrays.fill(cutUntilNanos, 0);
        java.util.Arrays.fill(cloggedUntilNanos, 0);
    }

    /** Returns how long a datagram waits for its line and takes on it; -1 if the queue has no room for it. */
    private long lineNanos(int line, Packet packet) {
        long rate = bytesPerSecond[line];
        if (rate == 0) {
            return 0;
        }
        long waitNanos = Math.max(0, freeNanos[line] - events.nowNanos());
        if (waitNanos > options.queueBytes() * SECOND / rate) {
            return -1;
        }
        long nanos = waitNanos + (packet.bytes().length + HEADER_BYTES) * SECOND / rate;
        freeNanos[line] = events.nowNanos() + nanos;
        return nanos;
    }

    private long latencyNanos() {
        long nanos = options.latencyNanosMin() + random.exponential(options.latencyNanosMean());
        if (random.chance(options.straggle())) {
            counts.straggled++;
            nanos += random.between(0, STRAGGLE_NANOS_MAX);
        }
        return nanos;
    }

    private void deliver(Packet packet, int link, long delayNanos) {
        long atNanos = events.nowNanos() + delayNanos;
        if (atNanos < cloggedUntilNanos[link]) {
            counts.deferred++;
            atNanos = cloggedUntilNanos[link];
        }
        events.at(atNanos, () -> receiver.accept(packet));
    }

    private byte[] garble(byte[] bytes) {
        byte[] garbled = bytes.clone();
        if (random.chance(0.3)) {
            return java.util.Arrays.copyOf(garbled, random.between(0, garbled.length - 1));
        }
        int at = random.between(0, garbled.length - 1);
        int end = Math.min(garbled.length, at + random.between(1, GARBLED_BYTES_MAX));
        for (int i = at; i < end; i++) {
            garbled[i] ^= (byte) random.between(1, 255);
        }
        return garbled;
    }
}
