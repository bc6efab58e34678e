package io.synod.client;

import io.synod.client.output.RefusalReason;
import io.synod.client.pacing.ResendTimeout;
import io.synod.client.pacing.ResendTimer;
import io.synod.client.pacing.SendWindow;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.role.Effects;
import io.synod.role.ProposerChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Sends the blocks of a producer while its session is open, and resends them after a refusal, a loss or a timeout. */
final class BlockSender {

    /**
     * The maximum number of bytes that are resent at one timeout. The remaining blocks are resent at a later timeout,
     * or when the resent blocks have been decided.
     */
    private static final long RESEND_BURST_BYTES = 256 << 10;

    /** The leader queues a message as a whole, so a message must stay small against the leader's queue. */
    private static final int BLOCKS_A_MESSAGE_MAX = 256;

    private final ClientSettings settings;
    private final ResendTimeout resendTimeout;
    private final SubmitAttempts attempts;
    private final OutstandingValues outstanding;
    private final Locator locator;
    private final ResendTimer timer;
    private final SendWindow window;
    /** The new blocks of the next message. Each value with a key is a block, and seldom fills a message. */
    private final List<Block> gathered = new ArrayList<>();
    private int gatheredBytes;

    /** Whether a block is waiting to be resent because its last send was refused. */
    private boolean refusedWait;
    /**
     * Whether a block may have been lost. The client suspects a loss when a block is decided ahead of a block that was
     * sent earlier. {@link #resendOvertaken} clears the flag.
     */
    private boolean lossSuspected;
    /**
     * Whether any send of the session was refused as too large or malformed. Only then is it worth searching for a
     * block that can never be delivered.
     */
    private boolean contentsRefused;

    BlockSender(
            ClientSettings settings,
            ResendTimeout resendTimeout,
            SubmitAttempts attempts,
            OutstandingValues outstanding,
            Locator locator,
            ResendTimer timer,
            RandomGenerator random) {
        this.settings = settings;
        this.resendTimeout = resendTimeout;
        this.attempts = attempts;
        this.outstanding = outstanding;
        this.locator = locator;
        this.timer = timer;
        this.window = new SendWindow(settings.window(), random);
    }

    /** Resets the sender, because the session has ended and its blocks are forgotten. */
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

    /** Records that a proposer refused a send of a block. */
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
     * Pauses sending after a refusal, and shrinks the window if the proposers are overloaded. Returns the time at which
     * sending may continue.
     */
    long holdOff(RefusalReason reason, long nowNanos) {
        window.onRefused(nowNanos, resendTimeout.srttNanos(), reason == RefusalReason.OVERLOADED);
        return window.closedUntilNanos();
    }

    /** Ends the pause because another proposer was chosen, so that the refused blocks go to that proposer at once. */
    void reopen() {
        window.reopen();
    }

    /** Whether the oldest block was refused as too large or malformed, so that the session cannot continue. */
    boolean isHeadRejected() {
        Block head = outstanding.blocks().peekFirst();
        return head != null && head.isRejected();
    }

    /**
     * Resends blocks that should have been delivered by now.
     *
     * @param everything true to resend as many blocks as {@link #RESEND_BURST_BYTES} allows; false to resend only the
     *     oldest block
     */
    void resend(boolean everything, long nowNanos, Effects effects) {
        resendExcept(block -> false, everything ? RESEND_BURST_BYTES : 1, nowNanos, effects);
    }

    /**
     * Sends the blocks to a newly chosen proposer, except those that it has. A client that has tried an unreachable
     * leader comes back to the proposer that forwards its blocks, and second copies would crowd that proposer's line.
     */
    void resendAfterMove(ProposerChoice proposers, long nowNanos, Effects effects) {
        resendExcept(proposers::wasGiven, RESEND_BURST_BYTES, nowNanos, effects);
    }

    private void resendExcept(Predicate<Block> skipped, long bytesMax, long nowNanos, Effects effects) {
        long bytes = 0;
        for (Block block : outstanding.blocks()) {
            if (!block.buffered && !block.waiting && bytes < bytesMax && !skipped.test(block)) {
                bytes += block.entries.length();
                send(block, nowNanos, effects);
            }
        }
    }

    /** Resends the lost blocks. A block counts as lost if a block that was sent later is already decided. */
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

    /**
     * Resends the refused blocks, and then sends waiting values. Two windows limit the values in flight: this
     * producer's {@link SendWindow}, and the session's window, which was fixed when the session opened.
     */
    void send(SessionId session, int sessionWindow, int blockBytesMax, long nowNanos, Effects effects) {
        if (!window.isOpen(nowNanos)) {
            return;
        }
        int onTheWay = refusedWait ? resendRefused(nowNanos, effects) : outstanding.sealedValues();
        // Send no new block after a block that was refused as too large or malformed. Values are delivered in order, so
        // the new block could never be delivered.
        if (!refusedWait && !(contentsRefused && outstanding.isAnyRejected())) {
            sendNew(session, sessionWindow, onTheWay, blockBytesMax, nowNanos, effects);
        }
    }

    /** Resends the refused blocks, as far as the send window allows. Returns how many values are then on their way. */
    private int resendRefused(long nowNanos, Effects effects) {
        int onTheWay = 0;
        for (Block block : outstanding.blocks()) {
            // Buffered blocks (decided out of order) do not count against the window. They cannot be delivered before
            // the refused blocks, so counting them could keep the window full forever.
            onTheWay += block.waiting || block.buffered ? 0 : block.count - block.delivered;
        }
        refusedWait = false;
        // Resend only if the answer can arrive before the value's deadline. A later resend would still be unanswered at
        // the deadline, so the outcome would be "unknown" instead of "refused".
        boolean tooLate = isTooLate(nowNanos);
        for (Block block : outstanding.blocks()) {
            if (block.waiting && !block.isRejected()) {
                // Send the oldest block even if the window is full. Later blocks may already be partly or wholly
                // decided, and they cannot be delivered without the oldest block.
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
        int entryBytesMax = Math.min(blockBytesMax, ValueBlocks.bytesMax(settings.valueBytesMax()));
        while (valuesRoom > 0 && outstanding.maySeal()) {
            long bytesRoom = settings.windowBytes() - outstanding.sealedBytes();
            if (bytesRoom <= 0 || outstanding.isKeyedNext() && outstanding.blocks().size() >= locator.room()) {
                break;
            }
            Block block = outstanding.seal(session, valuesRoom, Math.min(bytesRoom, entryBytesMax));
            valuesRoom -= block.count;
            if (gatheredBytes + block.entries.length() > blockBytesMax || gathered.size() == BLOCKS_A_MESSAGE_MAX) {
                sendGathered(nowNanos, effects);
            }
            gathered.add(block);
            gatheredBytes += block.entries.length();
        }
        sendGathered(nowNanos, effects);
    }

    private void sendGathered(long nowNanos, Effects effects) {
        if (!gathered.isEmpty()) {
            attempts.sendNew(gathered, gatheredBytes, nowNanos, effects);
            timer.sent(nowNanos);
            gathered.clear();
            gatheredBytes = 0;
        }
    }

    private void send(Block block, long nowNanos, Effects effects) {
        attempts.send(block, nowNanos, effects);
        timer.sent(nowNanos);
    }

    /**
     * Returns the time at which the pause after a refusal ends. Returns {@link Long#MAX_VALUE} if there is no pause, or
     * if no values wait to be sent.
     */
    long nextDeadlineNanos(long lastRoundNanos) {
        boolean waits = refusedWait || outstanding.waitingValues() > 0;
        return waits && window.closedUntilNanos() > lastRoundNanos ? window.closedUntilNanos() : Long.MAX_VALUE;
    }

    /** How many values may be in flight at once. */
    int windowValues() {
        return window.values();
    }
}
