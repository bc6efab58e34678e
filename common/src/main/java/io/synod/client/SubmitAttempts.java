package io.synod.client;

import io.synod.protocol.Bytes;
import io.synod.role.Effects;
import io.synod.role.ProposerChoice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sends {@code Submit} messages to the chosen proposer, and numbers each send. A proposer's refusal names the number of
 * the refused send. This class remembers which blocks each recent send carried, so it can find them. If the
 * send is too old to be remembered, the refusal is ignored, and the outcome of the block stays uncertain.
 */
final class SubmitAttempts {

    private static final int REMEMBERED = 1 << 13;

    private final ProposerChoice proposers;
    private final ClientCounters counters;
    private final List<List<Block>> carried = new ArrayList<>(Collections.nCopies(REMEMBERED, List.of()));
    /** The sends before this one are forgotten. */
    private long oldest = 1;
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
            counters.resent += block.count;
        }
        send(List.of(block), block.entries, effects);
        onSent(block, nowNanos);
    }

    /** Sends blocks for the first time, in one message. */
    void sendNew(List<Block> blocks, int bytes, long nowNanos, Effects effects) {
        if (blocks.size() == 1) {
            send(blocks.getFirst(), nowNanos, effects);
            return;
        }
        ByteBuffer entries = ByteBuffer.allocate(bytes);
        blocks.forEach(block -> block.entries.writeTo(entries));
        send(List.copyOf(blocks), Bytes.wrap(entries.array()), effects);
        blocks.forEach(block -> onSent(block, nowNanos));
    }

    private void onSent(Block block, long nowNanos) {
        block.timedFromNanos = timedFromNanos(block, nowNanos);
        block.onSent(last, nowNanos);
        block.proposer = proposers.current();
        block.moves = proposers.moves();
    }

    /**
     * Returns the time from which to measure the round trip of a block that is about to be sent. A link seldom
     * loses a message, so the first copy that the proposer did not refuse counts. If decisions take longer than the
     * timeout, every block is resent, and without these samples the timeout would never grow.
     */
    private long timedFromNanos(Block block, long nowNanos) {
        return block.sends == 0 || block.waiting || block.moves != proposers.moves() ? nowNanos : block.timedFromNanos;
    }

    /** Sends entries that have no values, such as the opening of a session. */
    void send(Bytes entries, Effects effects) {
        send(List.of(), entries, effects);
    }

    private void send(List<Block> blocks, Bytes entries, Effects effects) {
        // Finished sends are forgotten early, since each may keep hundreds of blocks in memory.
        while (oldest <= last && (last - oldest + 1 == REMEMBERED || isOver(carried.get(slot(oldest))))) {
            carried.set(slot(oldest++), List.of());
        }
        last++;
        carried.set(slot(last), blocks);
        proposers.submit(last, entries, effects);
    }

    /**
     * Counts the refusal of a send, and returns the blocks that the send carried. Returns none if the send carried no
     * block, is no longer remembered, or was already refused.
     */
    List<Block> refuse(long attempt) {
        if (attempt < oldest || attempt > last) {
            return List.of();
        }
        List<Block> blocks = carried.set(slot(attempt), List.of());
        blocks.forEach(block -> block.attemptsOpen--);
        return blocks;
    }

    /** Blocks are released in their order, so the last one speaks for all. */
    private static boolean isOver(List<Block> blocks) {
        return blocks.isEmpty() || blocks.getLast().entries.isEmpty();
    }

    private static int slot(long attempt) {
        return (int) (attempt & (REMEMBERED - 1));
    }
}
