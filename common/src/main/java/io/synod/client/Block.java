package io.synod.client;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.role.ProposerChoice;
import org.jspecify.annotations.Nullable;

/** A block of values with consecutive numbers. It is encoded once, and every send uses the same bytes. */
final class Block extends ProposerChoice.Sent {

    final int producer;
    final long firstSerial;
    final long firstNumber;
    final int count;

    /** The idempotency key of the block's value; null if there is no key. A block with a key has only one value. */
    final @Nullable ValueKey key;

    /** The encoded entry, as a {@code Submit} message carries it; empty after {@link #release}. */
    Bytes entries;

    /** How many of the values were delivered. */
    int delivered;

    /** How often the block was sent. */
    int sends;

    /** The number of sends minus the number of refusals. Each of the remaining sends may have reached the log. */
    int attemptsOpen;

    long firstAttempt;
    long lastAttempt;

    /** The time of the send that the block's decision is taken to answer. */
    long timedFromNanos;

    /** Whether the block is waiting to be resent because its last send was refused. */
    boolean waiting;

    /**
     * Whether the block was decided out of order. Learners buffer such a block until the session's earlier values are
     * decided too.
     */
    boolean buffered;

    /** The reason of the latest refusal. */
    @Nullable
    RefusalReason refusal;

    Block(int producer, long firstSerial, long firstNumber, int count, @Nullable ValueKey key, Bytes entries) {
        this.producer = producer;
        this.firstSerial = firstSerial;
        this.firstNumber = firstNumber;
        this.count = count;
        this.key = key;
        this.entries = entries;
    }

    /** Records that this block was sent, for the first time or again. */
    void onSent(long attempt, long nowNanos) {
        if (sends == 0) {
            firstAttempt = attempt;
        }
        sends++;
        attemptsOpen++;
        lastAttempt = attempt;
        lastSentNanos = nowNanos;
        waiting = false;
    }

    /**
     * Drops the encoded bytes. The block is not sent again, but {@link SubmitAttempts} may still refer to it for a
     * while.
     */
    void release() {
        entries = Bytes.EMPTY;
    }

    /** Whether the block is an append that delivers values unless it is refused: it has values, and no real key. */
    boolean deliversUnlessRefused() {
        if (key == null || !key.isStandIn()
                || !(new EntryReader(entries, Levels.OLDEST).next() instanceof LogEntry.KeyedValue keyed)) {
            return false;
        }
        AtomicAppend append = AtomicAppend.read(ValueBlocks.valuesIn(keyed.value().body()).iterator().next());
        return append != null && !append.values().isEmpty();
    }

    long endNumber() {
        return firstNumber + count;
    }

    /** Whether the block is certainly absent from the log, so that only a new send could put it there. */
    boolean isCertainlyNotSubmitted() {
        return attemptsOpen == 0 && !buffered && delivered == 0;
    }

    /**
     * Whether sending the block again is useless. That is the case if every send was refused, and the latest refusal
     * said that the block is too large or malformed.
     */
    boolean isRejected() {
        return refusal != null && refusal.isOfContents() && isCertainlyNotSubmitted();
    }
}
