package io.synod.client;

import io.synod.protocol.Bytes;
import io.synod.role.Effects;
import io.synod.role.ProposerChoice;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@code Submit} messages to the chosen proposer, and numbers each send. A proposer's refusal names the number of
 * the refused send. This class remembers which block each recent send carried, so it can find the refused block. If the
 * send is too old to be remembered, the refusal is ignored, and the outcome of the block stays uncertain.
 */
final class SubmitAttempts {

    private static final int REMEMBERED = 1 << 13;

    private final ProposerChoice proposers;
    private final ClientCounters counters;
    private final @Nullable Block[] blocks = new Block[REMEMBERED];
    private long last;

    SubmitAttempts(ProposerChoice proposers, ClientCounters counters) {
        this.proposers = proposers;
        this.counters = counters;
    }

    /** Sends a block, for the first time or again. */
    void send(Block block, long nowNanos, Effects effects) {
        if (block.sends > 0 && !block.waiting && proposers.isOnItsWay(block, nowNanos)) {
            // Skip the resend: the block is still in the link to the proposer, and the link would drop a second copy.
            // Counting the dropped copy as a send would do harm. The client knows that a block was refused only when
            // every send has been refused, and the proposer cannot refuse a copy that it never sees.
            return;
        }
        if (block.sends > 0) {
            counters.resent(block.count);
        }
        block.timedFromNanos = timedFromNanos(block, nowNanos);
        send(block, block.entries, effects);
        block.onSent(last, nowNanos);
        block.proposer = proposers.current();
        block.moves = proposers.moves();
    }

    /**
     * Returns the time from which to measure the round trip of a block that is about to be sent. Without links, nobody
     * can tell which copy of a block was decided. A link seldom loses a message, so the first copy that the proposer
     * did not refuse counts. If decisions take longer than the timeout, every block is resent, and without these
     * samples the timeout would never grow.
     */
    private long timedFromNanos(Block block, long nowNanos) {
        if (block.sends == 0) {
            return nowNanos;
        }
        if (!proposers.usesLinks()) {
            return Block.NOT_TIMED;
        }
        return block.waiting || block.moves != proposers.moves() ? nowNanos : block.timedFromNanos;
    }

    /** Sends entries that have no values, such as the opening of a session. */
    void send(Bytes entries, Effects effects) {
        send(null, entries, effects);
    }

    private void send(@Nullable Block block, Bytes entries, Effects effects) {
        last++;
        blocks[slot(last)] = block;
        proposers.submit(last, entries, effects);
    }

    /**
     * Counts the refusal of a send, and returns the block that the send carried. Returns null if the send carried no
     * block, is no longer remembered, or was already refused.
     */
    @Nullable
    Block refuse(long attempt) {
        if (attempt <= last - REMEMBERED || attempt > last || attempt < 1) {
            return null;
        }
        Block block = blocks[slot(attempt)];
        blocks[slot(attempt)] = null;
        if (block != null) {
            block.attemptsOpen--;
        }
        return block;
    }

    private static int slot(long attempt) {
        return (int) (attempt & (REMEMBERED - 1));
    }
}
