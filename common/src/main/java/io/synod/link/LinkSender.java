package io.synod.link;

import io.synod.protocol.codec.Acknowledgement;
import io.synod.protocol.codec.EncodedMessage;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.LinkFrames;
import io.synod.protocol.message.Message;
import io.synod.role.LinkState;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of a link. It sends fragments as {@link CongestionControl} allows, and retransmits lost fragments. As
 * in RFC 9002, section 6, a fragment counts as lost when a later transmission has arrived and a little more than a
 * round trip has passed. When nothing is acknowledged, a single fragment is retransmitted as a probe. Not thread-safe.
 */
final class LinkSender {

    private static final long FIRST_PROBE_NANOS = 50_000_000;

    /**
     * The cap on the exponential backoff between probes. A probe is the retransmission of one fragment when nothing is
     * acknowledged. The wait doubles from the third probe on. If the timeout computed from the round trip is longer
     * than this cap, that timeout is used.
     */
    private static final long PROBE_NANOS_MAX = 200_000_000;

    private static final int UNDOUBLED_PROBES = 2;
    private static final int DOUBLINGS_MAX = 10;

    /**
     * The minimum delay of the loss detection timer. Without this limit, a path that reorders datagrams would wake the
     * node once for each overtaken fragment.
     */
    private static final long LOSS_TIMER_NANOS_MIN = 500_000;

    /**
     * After this long without progress, all queued messages are dropped. The roles know which messages are still
     * needed, and send those messages again.
     */
    private static final long GIVE_UP_NANOS = 2_000_000_000L;

    /**
     * For this long after a loss, the last fragment of each burst asks for an acknowledgement, so that the sender
     * notices soon if that fragment is lost.
     */
    private static final long LOSSY_NANOS = 5_000_000_000L;

    /**
     * The link counts as stalled if the peer has acknowledged nothing for this long plus a few round trips. The peer
     * may then be gone.
     */
    private static final long STALLED_NANOS = 100_000_000;

    /** A fragment that was sent. It is kept until the peer has acknowledged it and all earlier fragments. */
    private static final class Sent {
        final SendQueue.Queued of;
        final long number;
        int bytes;
        int sending;
        long sentNanos;
        boolean inFlight;
        boolean arrived;

        Sent(SendQueue.Queued of, long number) {
            this.of = of;
            this.number = number;
        }
    }

    private final LinkPool pool;
    private final RoundTrip roundTrip;
    private final PathMtu path;
    private final CongestionControl control;
    private final SendQueue queue;

    /** The fragments from {@link #oldest} (inclusive) to {@link #next} (exclusive), ordered by number. */
    private final ArrayDeque<Sent> open = new ArrayDeque<>(4);

    /**
     * {@code flight} holds the fragments in flight, in the order of their last transmission, and {@code lost} holds the
     * fragments to retransmit. In both queues, an acknowledged fragment is removed only when it reaches the head.
     */
    private final ArrayDeque<Sent> flight = new ArrayDeque<>(4);

    private final ArrayDeque<Sent> lost = new ArrayDeque<>(4);

    /** The length of a full fragment of the messages that are queued from now on. */
    private int chunkBytes;

    private long oldest;
    private long next;
    private int sendings;
    private int arrivedSending;
    private long bytesInFlight;
    private long bytesSinceUrgent;
    private int probes;

    /** Whether several probes in a row have had no answer. Only an acknowledgement clears the flag. */
    private boolean silent;

    private long sentNanos;

    /**
     * The time of the latest progress: either the peer acknowledged a new fragment, or a message was added while the
     * queue was empty.
     */
    private long progressNanos;

    private long lossyUntilNanos = Long.MIN_VALUE;
    private long deadlineNanos = Long.MAX_VALUE;

    LinkSender(LinkPool pool, RoundTrip roundTrip, PathMtu path, boolean forClient) {
        this.pool = pool;
        this.roundTrip = roundTrip;
        this.path = path;
        this.chunkBytes = LinkFrames.chunkBytes(path.bytes());
        this.control = new CongestionControl(roundTrip, chunkBytes);
        this.queue = new SendQueue(pool, forClient);
        this.oldest = queue.end();
        this.next = oldest;
        // Transmissions are numbered separately from fragments. Like fragment numbers, transmission numbers start above
        // those of any former link to the same peer.
        this.sendings = (int) oldest;
        this.arrivedSending = sendings;
    }

    CongestionControl control() {
        return control;
    }

    /** See {@link LinkState#backlogBytes}. The rate that was measured before the peer fell silent does not count. */
    int backlogBytes() {
        return silent ? chunkBytes : control.backlogBytes();
    }

    void add(MessageKey key, Message message, long nowNanos) {
        followPath(nowNanos);
        if (queue.isEmpty()) {
            progressNanos = nowNanos;
        }
        queue.add(key, message, chunkBytes, control.lagBytes(), nowNanos);
    }

    /** Adapts the length of fragments to the present size of datagrams. */
    void followPath(long nowNanos) {
        int before = chunkBytes;
        chunkBytes = LinkFrames.chunkBytes(path.bytes());
        control.useChunkBytes(chunkBytes);
        if (chunkBytes < before) {
            forgetSent();
            queue.cutAgain(chunkBytes);
            // The peer has just answered probes, and the losses so far were no sign of congestion.
            control.restart();
            silent = false;
            progressNanos = nowNanos;
            deadlineNanos = nowNanos;
        }
    }

    void onAcknowledgement(Acknowledgement answer, long nowNanos) {
        if (answer.next() < oldest || answer.next() > next) {
            return; // The acknowledgement is late, or is meant for a former incarnation.
        }
        long bytesBefore = bytesInFlight;
        int fragments = 0;
        for (; oldest < answer.next(); oldest++) {
            fragments += arrive(open.removeFirst(), nowNanos);
        }
        queue.removeBelow(oldest);
        if (!answer.later().isEmpty()) {
            fragments += arriveLater(answer.later(), nowNanos);
        }
        if (answer.sending() - arrivedSending > 0 && sendings - answer.sending() >= 0) {
            arrivedSending = answer.sending();
        }
        if (answer.lossy()) {
            lossyUntilNanos = nowNanos + LOSSY_NANOS;
        }
        if (fragments > 0) {
            probes = 0;
            silent = false;
            progressNanos = nowNanos;
            control.onAcknowledged(fragments, bytesBefore - bytesInFlight, answer.bufferBytes(), nowNanos);
        }
    }

    private int arriveLater(BitSet later, long nowNanos) {
        int fragments = 0;
        int end = later.length();
        Iterator<Sent> each = open.iterator();
        for (int i = 0; i < end && each.hasNext(); i++) {
            Sent fragment = each.next();
            fragments += later.get(i) ? arrive(fragment, nowNanos) : 0;
        }
        return fragments;
    }

    /** Marks a fragment as arrived. Returns 1 if that was not known before, and otherwise 0. */
    private int arrive(Sent fragment, long nowNanos) {
        int news = fragment.arrived ? 0 : 1;
        if (!fragment.arrived && fragment.bytes == LinkFrames.chunkBytes(path.bytes())) {
            path.onFullFragmentArrived(nowNanos);
        }
        fragment.arrived = true;
        land(fragment);
        return news;
    }

    private void land(Sent fragment) {
        bytesInFlight -= fragment.inFlight ? fragment.bytes : 0;
        fragment.inFlight = false;
    }

    /**
     * Marks all fragments in flight as lost. The peer has dropped them, because this node had not answered the peer's
     * challenge (its check of this node's identity) yet.
     */
    void onDropped() {
        for (Sent fragment = flight.poll(); fragment != null; fragment = flight.poll()) {
            land(fragment);
            lost.add(fragment);
        }
    }

    /** Drops all queued messages. The next fragment tells the peer not to wait for them. */
    void clear() {
        queue.clear();
        forgetSent();
    }

    private void forgetSent() {
        open.clear();
        flight.clear();
        lost.clear();
        oldest = queue.end();
        next = oldest;
        bytesInFlight = 0;
        probes = 0;
        deadlineNanos = Long.MAX_VALUE;
    }

    /** Sends the fragments that are due, as far as congestion control allows. */
    void transmit(Link.Output out, long nowNanos) {
        long giveUpNanos = progressNanos + GIVE_UP_NANOS + 8 * roundTrip.timeoutNanos();
        if (!queue.isEmpty() && nowNanos >= giveUpNanos) {
            clear();
            control.restart();
        }
        long lossNanos = detectLoss(nowNanos);
        long paceNanos = sendWithinWindow(out, nowNanos);
        Sent first = first(flight);
        if (first != null && nowNanos >= probeNanos(nowNanos)) {
            probes++;
            silent |= probes > UNDOUBLED_PROBES;
            land(flight.removeFirst());
            send(first, true, out, nowNanos);
        }
        deadlineNanos = queue.isEmpty() ? Long.MAX_VALUE
                : Math.min(Math.min(giveUpNanos, first == null ? Long.MAX_VALUE : probeNanos(nowNanos)),
                        Math.min(lossNanos, paceNanos));
    }

    /**
     * Queues lost fragments for retransmission. Returns the time at which to check again, or {@link Long#MAX_VALUE} if
     * no fragment in flight has been overtaken by a later transmission.
     */
    private long detectLoss(long nowNanos) {
        for (Sent first = first(flight); first != null && arrivedSending - first.sending > 0; first = first(flight)) {
            long lossNanos = first.sentNanos + roundTrip.lossDelayNanos();
            if (nowNanos < lossNanos) {
                return Math.max(lossNanos, nowNanos + LOSS_TIMER_NANOS_MIN);
            }
            land(flight.removeFirst());
            lost.add(first);
            control.onLost(first.sentNanos, nowNanos);
        }
        return Long.MAX_VALUE;
    }

    /**
     * Sends fragments while the window and pacing allow it. If pacing stopped the sending, returns the time at which
     * pacing allows the next fragment. Otherwise returns {@link Long#MAX_VALUE}.
     */
    private long sendWithinWindow(Link.Output out, long nowNanos) {
        while (hasWaiting()) {
            boolean windowIsFull = bytesInFlight >= control.windowBytes();
            if (windowIsFull || !control.isPaceOpen(nowNanos)) {
                control.onLimited(bytesInFlight, nowNanos);
                return windowIsFull ? Long.MAX_VALUE : control.paceOpensNanos();
            }
            Sent fragment = lost.poll();
            boolean repeat = fragment != null;
            if (fragment == null) {
                fragment = new Sent(queue.send(next), next);
                open.add(fragment);
                next++;
            }
            send(fragment, repeat, out, nowNanos);
        }
        return Long.MAX_VALUE;
    }

    private boolean hasWaiting() {
        return first(lost) != null || next < queue.end() && next - oldest < LinkFragment.SPAN_MAX;
    }

    /** Removes acknowledged fragments from the head of a queue, and returns the first remaining fragment, or null. */
    private static @Nullable Sent first(ArrayDeque<Sent> fragments) {
        while (!fragments.isEmpty() && fragments.getFirst().arrived) {
            fragments.removeFirst();
        }
        return fragments.peekFirst();
    }

    private void send(Sent fragment, boolean repeat, Link.Output out, long nowNanos) {
        EncodedMessage message = fragment.of.message();
        int index = (int) (fragment.number - fragment.of.first());
        int fullBytes = fragment.of.chunkBytes();
        fragment.bytes = Math.min(fullBytes, message.length() - index * fullBytes);
        fragment.sending = ++sendings;
        fragment.sentNanos = nowNanos;
        fragment.inFlight = true;
        flight.add(fragment);
        sentNanos = nowNanos;
        bytesInFlight += fragment.bytes;
        bytesSinceUrgent += fragment.bytes;
        boolean urgent = repeat || isUrgent(nowNanos);
        bytesSinceUrgent = urgent ? 0 : bytesSinceUrgent;
        if (urgent && !repeat && !control.paces()) {
            // Let the window grow, although it may not be full. With a larger window, fewer fragments ask for an
            // immediate acknowledgement, so the peer can piggyback more acknowledgements on its other datagrams.
            control.onLimited(bytesInFlight, nowNanos);
        }
        control.onSent(fragment.bytes);
        pool.counters.fragmentSent(fragment.bytes, repeat);
        if (repeat) {
            path.onFragmentRepeated();
        }
        out.fragment(new LinkFragment(fragment.number, oldest, fragment.sending, urgent, message.length(),
                fullBytes, index), message);
    }

    /**
     * Returns whether a fragment asks for an immediate acknowledgement. Each separate acknowledgement wakes this node,
     * so a fragment asks only if a quick answer is needed to open the window or to detect a loss.
     */
    private boolean isUrgent(long nowNanos) {
        // Ask each time a quarter of the window has been sent. If the round trip is too short for pacing, the
        // acknowledgement comes so quickly that the request can wait until half of the window is in use.
        boolean needsRoom = bytesSinceUrgent >= control.windowBytes() / 4
                && (control.paces() || bytesInFlight >= control.windowBytes() / 2);
        return needsRoom || bytesInFlight >= control.windowBytes()
                || next - oldest >= LinkFragment.SPAN_MAX / 2 || nowNanos <= lossyUntilNanos && !hasWaiting();
    }

    private long probeNanos(long nowNanos) {
        long waitNanos = roundTrip.isMeasured() ? roundTrip.timeoutNanos() : FIRST_PROBE_NANOS;
        if (probes == 0 && nowNanos > lossyUntilNanos) {
            // The peer may delay its acknowledgement, so the first probe also waits for that delay. The timeout is
            // doubled because the peer's timer may fire late.
            waitNanos = 2 * waitNanos + LinkReceiver.ACKNOWLEDGE_NANOS_MAX;
        }
        long doubled = waitNanos << Math.clamp(probes - UNDOUBLED_PROBES + 1L, 0, DOUBLINGS_MAX);
        return Math.max(sentNanos, progressNanos) + Math.max(waitNanos, Math.min(doubled, PROBE_NANOS_MAX));
    }

    /**
     * Returns the time at which {@link #transmit} is next due, or {@link Long#MAX_VALUE} if no message is queued. The
     * result was computed by the last call of {@code transmit}.
     */
    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * Returns whether a message that was queued at the given time may still be on its way. The result is false if the
     * peer has stopped acknowledging (see {@link LinkState#carries}).
     */
    boolean carries(long queuedNanos, long nowNanos) {
        return queue.hasAnyOf(queuedNanos) && !isStalled(nowNanos);
    }

    /** Returns whether messages are queued for the peer, but the peer has acknowledged nothing for some time. */
    boolean isStalled(long nowNanos) {
        return !queue.isEmpty() && nowNanos - progressNanos >= STALLED_NANOS + 4 * roundTrip.timeoutNanos();
    }
}
