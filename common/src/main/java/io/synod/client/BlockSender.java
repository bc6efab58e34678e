package io.synod.client;

import io.synod.protocol.SessionId;
import io.synod.role.Effects;
import java.util.random.RandomGenerator;

/** Sends the blocks of a lane while its session is open, and resends them after a refusal, a loss or a timeout. */
final class BlockSender {

    /**
     * The most bytes that are resent at one timeout. The rest is resent at a later timeout, or when these bytes have
     * arrived.
     */
    private static final long RESEND_BURST_BYTES = 256 << 10;

    private final ClientSettings settings;
    private final ResendTimeout resendTimeout;
    private final Attempts attempts;
    private final OutstandingValues outstanding;
    private final ResendTimer timer;
    private final SendWindow window;

    /** Whether a block waits because its last send was refused. */
    private boolean refusedWait;
    /** Whether a block may have been overtaken since the last check. */
    private boolean lossSuspected;
    /**
     * Whether any send of the session was refused for its contents. Only then are the blocks searched for a rejected
     * one.
     */
    private boolean contentsRefused;

    BlockSender(
            ClientSettings settings,
            ResendTimeout resendTimeout,
            Attempts attempts,
            OutstandingValues outstanding,
            ResendTimer timer,
            RandomGenerator random) {
        this.settings = settings;
        this.resendTimeout = resendTimeout;
        this.attempts = attempts;
        this.outstanding = outstanding;
        this.timer = timer;
        this.window = new SendWindow(settings.window(), random);
    }

    /** The session has ended, and its blocks are forgotten. */
    void reset() {
        refusedWait = false;
        lossSuspected = false;
        contentsRefused = false;
    }

    void onDelivered(int count) {
        window.onDelivered(count);
        Block head = outstanding.blocks().peekFirst();
        lossSuspected |= head != null && outstanding.isOvertaken(head);
    }

    /** Records that blocks were decided out of order, which suggests that earlier blocks were lost. */
    void onBuffered() {
        lossSuspected = true;
    }

    /** A send of this block was refused. */
    void onRefused(Block block, long attempt, RefusalReason reason, long nowNanos) {
        block.refusal = reason;
        contentsRefused |= reason.isOfContents();
        if (block.lastAttempt != attempt || block.buffered) {
            return;
        }
        block.waiting = true;
        refusedWait = true;
        if (!block.isRejected()) {
            holdOff(reason, nowNanos);
        }
    }

    /**
     * Pauses sending after a refusal, and shrinks the window if the proposers are overloaded. Returns when sending may
     * continue.
     */
    long holdOff(RefusalReason reason, long nowNanos) {
        window.onRefused(nowNanos, resendTimeout.srttNanos(), reason == RefusalReason.OVERLOADED);
        return window.closedUntilNanos();
    }

    /** Ends the pause because another proposer was chosen, so that the refused blocks go to that proposer at once. */
    void reopen() {
        window.reopen();
    }

    /** Whether the oldest block was refused for its contents, so that the session cannot continue. */
    boolean isHeadRejected() {
        Block head = outstanding.blocks().peekFirst();
        return head != null && head.isRejected();
    }

    /**
     * Resends blocks that should have been delivered by now.
     *
     * @param everything whether to resend a burst of blocks, and not only the oldest
     */
    void resend(boolean everything, long nowNanos, Effects effects) {
        long bytesMax = everything ? RESEND_BURST_BYTES : 1;
        long bytes = 0;
        for (Block block : outstanding.blocks()) {
            if (!block.buffered && !block.waiting && bytes < bytesMax) {
                bytes += block.entries.length();
                send(block, nowNanos, effects);
            }
        }
    }

    /** Resends the blocks that later sends have overtaken. */
    void resendOvertaken(long nowNanos, Effects effects) {
        if (!lossSuspected) {
            return;
        }
        lossSuspected = false;
        for (Block block : outstanding.blocks()) {
            if (outstanding.isOvertaken(block)) {
                send(block, nowNanos, effects);
            }
        }
    }

    /** Resends the refused blocks and then sends waiting values, as far as the windows allow. */
    void send(SessionId session, int sessionWindow, int blockBytesMax, long nowNanos, Effects effects) {
        if (!window.isOpen(nowNanos)) {
            return;
        }
        int onTheWay = refusedWait ? resendRefused(nowNanos, effects) : outstanding.sealedValues();
        // Send no new block after one whose contents were refused, because the new block could never be delivered.
        if (!refusedWait && !(contentsRefused && outstanding.isAnyRejected())) {
            sendNew(session, sessionWindow, onTheWay, blockBytesMax, nowNanos, effects);
        }
    }

    /** Resends the refused blocks, as far as the send window allows. Returns how many values are then on their way. */
    private int resendRefused(long nowNanos, Effects effects) {
        int onTheWay = 0;
        for (Block block : outstanding.blocks()) {
            // Buffered blocks do not count against the window. They have arrived and are waiting for the refused
            // blocks, so they must not hold those back.
            onTheWay += block.waiting || block.buffered ? 0 : block.count - block.delivered;
        }
        refusedWait = false;
        // A send whose answer cannot come before the deadline would turn a certain refusal into an unknown outcome.
        boolean tooLate = isTooLate(nowNanos);
        for (Block block : outstanding.blocks()) {
            if (block.waiting && !block.isRejected()) {
                // The oldest block is sent even if the window is full, because later blocks may have arrived, in part
                // or whole, and be waiting for it.
                boolean oldest = block == outstanding.blocks().peekFirst();
                boolean narrow = !oldest && onTheWay > 0 && onTheWay + block.count > window.values();
                if (narrow || tooLate && block.isCertainlyNotSubmitted()) {
                    refusedWait = true;
                    break;
                }
                onTheWay += block.count;
                send(block, nowNanos, effects);
            }
        }
        return onTheWay;
    }

    private boolean isTooLate(long nowNanos) {
        return settings.deadlineNanos() != Long.MAX_VALUE
                && nowNanos - outstanding.oldestNanos() > settings.deadlineNanos() - resendTimeout.nanosAfter(0);
    }

    private void sendNew(SessionId session, int sessionWindow, int onTheWay, int blockBytesMax, long nowNanos,
            Effects effects) {
        int valuesRoom = Math.min(window.values() - onTheWay, sessionWindow - outstanding.sealedValues());
        while (valuesRoom > 0 && outstanding.waitingValues() > 0) {
            long bytesRoom = settings.windowBytes() - outstanding.sealedBytes();
            if (bytesRoom <= 0) {
                return;
            }
            Block block = outstanding.seal(session, valuesRoom, Math.min(bytesRoom, blockBytesMax));
            valuesRoom -= block.count;
            send(block, nowNanos, effects);
        }
    }

    private void send(Block block, long nowNanos, Effects effects) {
        attempts.send(block, nowNanos, effects);
        timer.sent(nowNanos);
    }

    /** When the send window opens, if something waits for it; {@link Long#MAX_VALUE} otherwise. */
    long nextDeadlineNanos(long lastRoundNanos) {
        boolean waits = refusedWait || outstanding.waitingValues() > 0;
        return waits && window.closedUntilNanos() > lastRoundNanos ? window.closedUntilNanos() : Long.MAX_VALUE;
    }

    /** How many values may be on their way. */
    int windowValues() {
        return window.values();
    }
}
