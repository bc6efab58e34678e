package io.synod.link;

import io.synod.protocol.Bytes;
import io.synod.protocol.codec.Acknowledgement;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.EncodedMessage;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.LinkFrames;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.message.Message;
import io.synod.role.LinkState;
import org.jspecify.annotations.Nullable;

/**
 * Both directions between a node and one peer, from protocol level 3 on. A link carries the messages that have values, and
 * measures the round trip. It hands a message to the peer at most once, and in the order in which it was given.
 * {@code docs/protocol.md}, "Links", specifies it. Times are nanoseconds of the node's clock. Not thread-safe.
 */
public final class Link implements LinkState {

    /** Puts fragments into datagrams for the peer. */
    @FunctionalInterface
    public interface Output {
        /** Called for each sending of a fragment, in order. */
        void fragment(LinkFragment fragment, EncodedMessage message);
    }

    /** A sender that is silent for longer than its longest wait between probes has stopped. */
    private static final long RECEIVING_NANOS = 250_000_000;

    /** On a shorter path fragments come in bursts, and a rest would be much of the time that a message takes. */
    private static final long REST_ROUND_TRIP_NANOS_MIN = 1_000_000;

    private static final long REST_NANOS = 500_000;

    /** So many fragments take about one rest at 100 Mbit/s. */
    private static final int REST_FRAGMENTS_MIN = 5;

    private final LinkPool pool;
    private final boolean toClient;
    private final RoundTrip roundTrip = new RoundTrip();
    private final LinkSender sender;
    private LinkReceiver receiver;

    /** @param toClient whether the peer is a client, of which there may be many that share their bounds */
    public Link(LinkPool pool, boolean toClient) {
        this.pool = pool;
        this.toClient = toClient;
        this.sender = new LinkSender(pool, roundTrip, toClient);
        this.receiver = new LinkReceiver(pool, toClient);
    }

    /**
     * Queues a message if it is one that links carry. It is dropped if the same is still on its way, or too much waits.
     *
     * @return false for any other message, which the caller sends at once
     */
    public boolean offer(Message message, long nowNanos) {
        MessageKey key = MessageKey.of(message);
        if (key != null) {
            sender.add(key, message, nowNanos);
        }
        return key != null;
    }

    /** Sends the fragments that are due and may leave now. */
    public void transmit(Output out, long nowNanos) {
        sender.transmit(out, nowNanos);
    }

    /** Adds this node's time and an echo of the peer's to a datagram that is about to leave. */
    public void stamp(DatagramWriter datagram, long nowNanos) {
        roundTrip.stamp(datagram, nowNanos);
    }

    /**
     * Returns the acknowledgement that the peer is owed, which is to be written at once; null if none is owed.
     *
     * @param bufferBytes how many bytes of datagrams can wait for this node
     */
    public @Nullable Acknowledgement takeAcknowledgement(int bufferBytes) {
        return receiver.takeAcknowledgement(bufferBytes);
    }

    /** When an acknowledgement must leave, also in a datagram of its own; {@link Long#MAX_VALUE} if none is owed. */
    public long acknowledgeNanos() {
        return receiver.acknowledgeNanos();
    }

    /** When {@link #transmit} is due again if nothing comes or is offered; {@link Long#MAX_VALUE} for never. */
    public long transmitNanos() {
        return sender.deadlineNanos();
    }

    /** Takes the times and the acknowledgement of a datagram from the peer. */
    public void onFeedback(LinkFrames frames, long nowNanos) {
        if (frames.hasTimes()) {
            roundTrip.onTimes(frames.stampMicros(), frames.echoMicros(), nowNanos);
        }
        Acknowledgement acknowledgement = frames.acknowledgement();
        if (acknowledgement != null) {
            sender.onAcknowledgement(acknowledgement, nowNanos);
        }
    }

    /**
     * Takes one of the fragments of a datagram from the peer. {@link #poll} has the messages that it completes.
     *
     * @return null if it is taken, now or before; otherwise why not
     */
    public @Nullable RejectReason onFragment(LinkFrames frames, int position, long nowNanos) {
        return receiver.take(frames, position, nowNanos);
    }

    /**
     * Returns how long the node may leave the peer's next fragments waiting, because they complete no message. A slow line
     * brings fragments one by one, and to be woken for each costs more than all else that a node does with it.
     */
    public long restNanos() {
        return receiver.fragmentsAwaited() >= REST_FRAGMENTS_MIN
                && roundTrip.minNanos() >= REST_ROUND_TRIP_NANOS_MIN ? REST_NANOS : 0;
    }

    /** Returns the peer's next message, its type first; null if none is ready. */
    public @Nullable Bytes poll() {
        return receiver.poll();
    }

    /** The peer has challenged this node, so it has dropped the fragments that are on their way: they are sent again. */
    public void onChallenged() {
        sender.onDropped();
    }

    /** The peer has restarted. What was meant for its former incarnation, or came from that one, is dropped. */
    public void onRestart() {
        roundTrip.onRestart();
        sender.clear();
        receiver.dropHeld();
        receiver = new LinkReceiver(pool, toClient);
    }

    /** Gives up all messages that have not arrived. */
    public void giveUp() {
        sender.clear();
    }

    @Override
    public long timeoutNanos() {
        return roundTrip.timeoutNanos();
    }

    @Override
    public int batchBytes() {
        return sender.control().batchBytes();
    }

    /** How many bytes may be on their way to the peer. */
    int windowBytes() {
        return sender.control().windowBytes();
    }

    @Override
    public long nanosFor(long bytes, long nowNanos) {
        return sender.isStalled(nowNanos) ? 0 : sender.control().nanosFor(bytes);
    }

    @Override
    public boolean carries(long sentNanos, long nowNanos) {
        return sender.carries(sentNanos, nowNanos);
    }

    @Override
    public boolean isReceiving(long nowNanos) {
        return receiver.holdsAny() && nowNanos - receiver.touchedNanos() < RECEIVING_NANOS + 2 * timeoutNanos();
    }
}
