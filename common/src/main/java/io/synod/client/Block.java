package io.synod.client;

import io.synod.protocol.Bytes;
import org.jspecify.annotations.Nullable;

/** Values of consecutive numbers, encoded once; sent, and sent again, as the same bytes. */
final class Block {

    final int lane;
    final long firstSerial;
    final long firstNumber;
    final int count;

    /** The idempotency key of a block of one value; null if it has none. */
    final @Nullable ValueKey key;

    /** The whole entry, as it stands in a submit; empty once it is not needed any more. */
    Bytes entries;

    /** How many of the values were delivered. */
    int delivered;

    /** How often it was sent. */
    int sends;

    /** How many of the sends may have reached the log: those that were not refused. */
    int attemptsOpen;

    long firstAttempt;
    long lastAttempt;
    long lastSentNanos;

    /** The id of the proposer that it was sent to last. */
    int proposer;

    /** Whether the last send was refused, so that the block waits to be sent again. */
    boolean waiting;

    /** Whether it was decided already, and learners buffer it until the numbers before it are. */
    boolean buffered;

    /** Why the last refused send was refused. */
    @Nullable
    RefusalReason refusal;

    Block(int lane, long firstSerial, long firstNumber, int count, @Nullable ValueKey key, Bytes entries) {
        this.lane = lane;
        this.firstSerial = firstSerial;
        this.firstNumber = firstNumber;
        this.count = count;
        this.key = key;
        this.entries = entries;
    }

    /** It was sent, for the first time or again. */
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

    /** Forgets the bytes: the block is not sent any more, though its sends are remembered for a while. */
    void release() {
        entries = Bytes.EMPTY;
    }

    long endNumber() {
        return firstNumber + count;
    }

    /** Whether it is certain that it is not in the log, and never will be. */
    boolean isCertainlyNotSubmitted() {
        return attemptsOpen == 0 && !buffered && delivered == 0;
    }

    /** Whether sending it again is of no use: its own contents were refused, by every proposer that answered. */
    boolean isRejected() {
        return refusal != null && refusal.isOfContents() && isCertainlyNotSubmitted();
    }
}
