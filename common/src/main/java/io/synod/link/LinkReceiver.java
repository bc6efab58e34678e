package io.synod.link;

import io.synod.protocol.Bytes;
import io.synod.protocol.codec.Acknowledgement;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.LinkFrames;
import io.synod.protocol.codec.RejectReason;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of a link. It reassembles fragments into messages, hands each message out once and in order, and
 * acknowledges the fragments. The link recovers even if the receiver loses its state: a new receiver begins at the
 * oldest fragment that the sender still has, and skips a message whose beginning it missed. Not thread-safe.
 */
final class LinkReceiver {

    /** How long an acknowledgement may be delayed, so that it can be piggybacked on another datagram to the peer. */
    static final long ACKNOWLEDGE_NANOS_MAX = 20_000_000;

    /** The bytes of bookkeeping for each stored message. They count towards the memory limit. */
    private static final int OVERHEAD_BYTES = 128;

    /** An incomplete message, or a complete message that waits behind an earlier one. */
    private static final class Held {
        final long first;
        final long end;
        final int chunkBytes;
        final byte[] bytes;
        int missing;

        Held(LinkFragment fragment) {
            first = fragment.first();
            chunkBytes = fragment.chunkBytes();
            bytes = new byte[fragment.messageBytes()];
            missing = LinkFragment.count(bytes.length, chunkBytes);
            end = first + missing;
        }
    }

    private final LinkPool pool;
    private final boolean ofClient;
    private final TreeMap<Long, Held> held = new TreeMap<>();
    private final ArrayDeque<Bytes> ready = new ArrayDeque<>();

    /**
     * The message that the last received fragment belongs to. It is cached because the next fragment usually belongs to
     * the same message.
     */
    private @Nullable Held current;

    /** The lowest fragment number that is missing; 0 before the first fragment. */
    private long next;

    /**
     * One bit for each fragment number from {@link #next} on. A bit is 1 if its fragment has arrived. The whole set is
     * replaced when {@code next} advances.
     */
    private BitSet later = new BitSet(0);

    private int newestSending;
    private boolean lossy;
    private long touchedNanos;
    private boolean owesAcknowledgement;
    private long acknowledgeNanos;

    LinkReceiver(LinkPool pool, boolean ofClient) {
        this.pool = pool;
        this.ofClient = ofClient;
    }

    /**
     * Processes one of the message fragments in a datagram.
     *
     * @return null if the fragment was accepted, now or earlier; otherwise the reason for rejecting it. The sender
     *     repeats a rejected fragment
     */
    @Nullable
    RejectReason take(LinkFrames frames, int position, long nowNanos) {
        LinkFragment fragment = frames.fragments().get(position);
        touchedNanos = nowNanos;
        if (fragment.oldest() > next) {
            if (next == 0 || fragment.oldest() - next >= LinkFragment.SPAN_MAX) {
                newestSending = fragment.sending() - 1;
            }
            moveTo(fragment.oldest());
        }
        boolean inOrder = fragment.number() == next && later.isEmpty();
        if (fragment.number() >= next && !later.get((int) (fragment.number() - next))) {
            RejectReason rejected = keep(frames, position, nowNanos);
            if (rejected != null) {
                return rejected;
            }
            if (inOrder) {
                moveTo(next + 1);
            } else {
                later.set((int) (fragment.number() - next));
                moveTo(next);
            }
        }
        noteSending(fragment.sending());
        owe(inOrder && !fragment.urgent() ? nowNanos + ACKNOWLEDGE_NANOS_MAX : nowNanos);
        return null;
    }

    private void noteSending(int sending) {
        int ahead = sending - newestSending;
        lossy |= ahead != 1;
        if (ahead > 0) {
            newestSending = sending;
        }
    }

    private void owe(long byNanos) {
        acknowledgeNanos = owesAcknowledgement ? Math.min(acknowledgeNanos, byNanos) : byNanos;
        owesAcknowledgement = true;
    }

    private @Nullable RejectReason keep(LinkFrames frames, int position, long nowNanos) {
        LinkFragment fragment = frames.fragments().get(position);
        if (fragment.number() == next && fragment.length() == fragment.messageBytes()) {
            byte[] whole = new byte[fragment.length()];
            frames.copy(position, whole);
            ready.add(Bytes.wrap(whole));
            return null;
        }
        Held message = current != null && current.first == fragment.first() ? current : held.get(fragment.first());
        if (message == null) {
            if (fragment.first() < next) {
                // The beginning of this message will never arrive. Acknowledge its other fragments anyway, so that
                // later messages can follow.
                return null;
            }
            if (!pool.hold(this, fragment.messageBytes() + (long) OVERHEAD_BYTES, fragment.first() == next, nowNanos)) {
                return RejectReason.FRAGMENT_ROOM;
            }
            message = new Held(fragment);
            held.put(message.first, message);
        }
        if (message.bytes.length != fragment.messageBytes() || message.chunkBytes != fragment.chunkBytes()) {
            return RejectReason.FRAGMENT;
        }
        current = message;
        frames.copy(position, message.bytes);
        message.missing--;
        return null;
    }

    /** Stops waiting for fragments below {@code number}. Hands out the complete messages that precede the next gap. */
    private void moveTo(long number) {
        int step = (int) Math.min(number - next, LinkFragment.SPAN_MAX);
        next = number;
        if (!later.isEmpty()) {
            int gap = later.nextClearBit(step);
            next += gap - step;
            later = gap == 0 ? later : later.get(gap, Math.max(gap, later.length()));
        }
        while (!held.isEmpty() && held.firstEntry().getValue().end <= next) {
            Held message = release();
            if (message.missing == 0) {
                ready.add(Bytes.wrap(message.bytes));
            } else {
                pool.counters.reassembliesDropped(1);
            }
        }
    }

    private Held release() {
        Held message = held.pollFirstEntry().getValue();
        current = null;
        pool.release(this, message.bytes.length + (long) OVERHEAD_BYTES);
        return message;
    }

    /** Drops the incomplete messages, and the complete messages that wait behind an earlier one. */
    void dropHeld() {
        pool.counters.reassembliesDropped(held.size());
        while (!held.isEmpty()) {
            release();
        }
    }

    /** Returns the bytes of the next message, which begin with the message's type; null if no message is ready. */
    @Nullable
    Bytes poll() {
        return ready.poll();
    }

    /**
     * Returns the time by which the pending acknowledgement must be sent; {@link Long#MAX_VALUE} if none is pending.
     */
    long acknowledgeNanos() {
        return owesAcknowledgement ? acknowledgeNanos : Long.MAX_VALUE;
    }

    /**
     * Returns the pending acknowledgement, or null if there is none. The caller must write the acknowledgement into a
     * datagram at once.
     */
    @Nullable
    Acknowledgement takeAcknowledgement(int bufferBytes) {
        if (!owesAcknowledgement) {
            return null;
        }
        Acknowledgement acknowledgement = new Acknowledgement(next, later, newestSending, lossy, bufferBytes);
        owesAcknowledgement = false;
        lossy = false;
        return acknowledgement;
    }

    /** Returns how many fragments are still missing from the message that is currently arriving. */
    int fragmentsAwaited() {
        return current == null ? 0 : current.missing;
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    boolean isOfClient() {
        return ofClient;
    }

    /** The time at which the latest fragment arrived. */
    long touchedNanos() {
        return touchedNanos;
    }
}
