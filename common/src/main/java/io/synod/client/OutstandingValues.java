package io.synod.client;

import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.client.pacing.ResendTimeout;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.role.Effects;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one producer that have no outcome yet. A value first waits in a queue. It is then <i>sealed</i>, which
 * means that it is encoded into a block.
 *
 * <p>Values are counted in two ways. A value's <i>number</i> is assigned when it is sealed, and numbers restart at 1 in
 * each session. Its <i>serial</i> is its position among all values of the producer, across sessions. Outcomes are given
 * in the order of the serials, so the values without an outcome are always the producer's newest values.
 */
final class OutstandingValues {

    private static final int BYTES_EXPECTED = 1 << 16;

    /**
     * The position of a run, which is a group of consecutive values that are delivered together.
     *
     * @param session the run's session
     * @param instance the instance in which the run became deliverable. A run is deliverable once its values and the
     *     session's earlier values are all decided
     * @param firstIndex the index of the run's first value; below 0 if the index is not known
     * @param question the client's question to the cluster's learners about the run; null if there was nothing to ask
     */
    record Place(LogId log, SessionId session, long instance, int firstIndex, Locator.@Nullable Question question) {}

    private final int producer;
    private final ClientRules rules;
    private final ClientCounters counters;
    private final LossDetector lossDetector;
    private final EntryWriter writer = new EntryWriter(BYTES_EXPECTED);
    /** The submit calls in which at least one value has no outcome yet, oldest first. */
    private final ArrayDeque<Submission> submissions = new ArrayDeque<>();
    /** The submit calls with a value that is not in a block yet, oldest first. */
    private final ArrayDeque<Submission> waiting = new ArrayDeque<>();
    /**
     * The undelivered blocks, in the order of their values' numbers. A block stays here even after its outcome was
     * reported as unknown, because later blocks cannot be delivered without it.
     */
    private final ArrayDeque<Block> blocks = new ArrayDeque<>();

    private final Outcomes outcomes;

    private long nextSerial = 1;
    private long nextNumber = 1;
    private int level = Levels.OLDEST;
    private int waitingValues;
    private long waitingBytes;
    private int sealedValues;
    private long sealedBytes;

    OutstandingValues(int producer, ClientRules rules, ClientCounters counters, ResendTimeout resendTimeout) {
        this.producer = producer;
        this.rules = rules;
        this.counters = counters;
        this.lossDetector = new LossDetector(resendTimeout);
        this.outcomes = new Outcomes(rules, counters);
    }

    /** Takes the values of a submit call and returns the serial of the first value. */
    long take(List<Bytes> values, @Nullable ValueKey key, long bytes, long nowNanos) {
        Submission submission = new Submission(nextSerial, values, key, nowNanos);
        submissions.addLast(submission);
        waiting.addLast(submission);
        waitingValues += values.size();
        waitingBytes += bytes;
        nextSerial += values.size();
        return submission.firstSerial;
    }

    Outcomes outcomes() {
        return outcomes;
    }

    boolean isEmpty() {
        return submissions.isEmpty() && blocks.isEmpty();
    }

    /** Whether the first waiting value has a key; a value must be waiting. */
    boolean isKeyedNext() {
        return waiting.getFirst().key != null;
    }

    /** Sets the protocol level of the members that decide the log's next instance. */
    void useLevel(int newLevel) {
        level = newLevel;
    }

    /** Whether a value waits, and may be put into a block now. */
    boolean maySeal() {
        return waitingValues > 0 && !rules.holds(waiting.getFirst().next(), level);
    }

    long nextNumber() {
        return nextNumber;
    }

    int waitingValues() {
        return waitingValues;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** How many values are in blocks and not delivered. */
    int sealedValues() {
        return sealedValues;
    }

    long sealedBytes() {
        return sealedBytes;
    }

    ArrayDeque<Block> blocks() {
        return blocks;
    }

    /** Whether any block was refused as too large or malformed, so that resending that block is useless. */
    boolean isAnyRejected() {
        return blocks.stream().anyMatch(Block::isRejected);
    }

    /** When the oldest value without an outcome was submitted; {@link Long#MAX_VALUE} if there is none. */
    long oldestNanos() {
        Submission oldest = submissions.peekFirst();
        return oldest == null ? Long.MAX_VALUE : oldest.submittedNanos;
    }

    /**
     * Encodes waiting values into a block; at least one value must be waiting. The block has between one and
     * {@code valuesMax} values, and fits into {@code bytesMax} unless it has a single value. A value with a key always
     * gets a block of its own.
     */
    Block seal(SessionId session, int valuesMax, long bytesMax) {
        Submission submission = waiting.getFirst();
        if (submission.key != null) {
            return sealKeyed(session, submission, submission.key);
        }
        long firstSerial = submission.firstSerial + submission.sealed;
        int count = 0;
        long valueBytes = 0;
        writer.beginValues(session, nextNumber);
        while (submission != null && submission.key == null && count < valuesMax) {
            Bytes value = submission.next();
            if (count > 0 && writer.length() + EntryWriter.VALUE_OVERHEAD_BYTES + value.length() > bytesMax
                    || rules.holds(value, level)) {
                break;
            }
            writer.value(value);
            submission.sealNext();
            valueBytes += value.length();
            count++;
            if (submission.isSealed()) {
                waiting.removeFirst();
                submission = waiting.peekFirst();
            }
        }
        return sealed(new Block(producer, firstSerial, nextNumber, count, null, writer.endValues().take()), valueBytes);
    }

    private Block sealKeyed(SessionId session, Submission submission, ValueKey key) {
        Bytes value = submission.next();
        writer.keyedValue(session, nextNumber, key.key(), value);
        submission.sealNext();
        waiting.removeFirst();
        return sealed(new Block(producer, submission.firstSerial, nextNumber, 1, key, writer.take()), value.length());
    }

    private Block sealed(Block block, long valueBytes) {
        blocks.addLast(block);
        nextNumber += block.count;
        waitingValues -= block.count;
        waitingBytes -= valueBytes;
        sealedValues += block.count;
        sealedBytes += block.entries.length();
        return block;
    }

    /** Whether a value in a block has no outcome yet. */
    boolean isAwaited() {
        Block last = blocks.peekLast();
        return last != null && oldestSerial() < last.firstSerial + last.count;
    }

    /**
     * Gives delivered values their outcomes. Returns false if the values are not the next values in this producer's
     * blocks. In that case either the log has more values of the session than the client sent, or a value was delivered
     * twice.
     */
    boolean deliver(long firstNumber, int count, Place place, long nowNanos, Effects effects) {
        int done = 0;
        while (done < count) {
            Block block = blocks.peekFirst();
            long next = block == null ? nextNumber : block.firstNumber + block.delivered;
            if (block == null || firstNumber + done != next) {
                counters.repeated += Math.clamp(next - firstNumber - done, 0, count - done);
                return false;
            }
            int most = Math.min(count - done, block.count - block.delivered);
            int step = complete(block, most, place, done, nowNanos, effects);
            block.delivered += step;
            sealedValues -= step;
            done += step;
            if (block.delivered == block.count) {
                blocks.removeFirst();
                sealedBytes -= block.entries.length();
                if (!block.buffered) {
                    lossDetector.onDecided(block, nowNanos);
                }
                block.release();
            }
        }
        return true;
    }

    /**
     * Records that values were decided out of order. Learners buffer such values until the session's earlier values are
     * decided too.
     *
     * @return whether the values include a block that was not yet known to be decided
     */
    boolean buffer(long firstNumber, int count, long nowNanos) {
        boolean any = false;
        for (Block block : blocks) {
            if (block.firstNumber >= firstNumber && block.endNumber() <= firstNumber + count && !block.buffered) {
                block.buffered = true;
                block.waiting = false;
                lossDetector.onDecided(block, nowNanos);
                any = true;
            }
        }
        return any;
    }

    /** Whether a block counts as lost, because a block that was sent later is already decided. */
    boolean isOvertaken(Block block) {
        return lossDetector.isOvertaken(block);
    }

    /**
     * Reports a single outcome for the next delivered values. The outcome covers up to {@code most} values, all from
     * the same submit call. Returns how many values were handled.
     */
    private int complete(Block block, int most, Place place, int offset, long nowNanos, Effects effects) {
        Submission submission = submissions.peekFirst();
        long serial = block.firstSerial + block.delivered;
        long oldest = oldestSerial();
        if (submission == null || serial < oldest) {
            int late = (int) Math.min(most, oldest - serial);
            counters.late += late;
            return late;
        }
        int count = Math.min(most, submission.count - submission.completed);
        long latencyNanos = nowNanos - submission.submittedNanos;
        int index = place.firstIndex < 0 ? place.firstIndex : place.firstIndex + offset;
        ClientOutput.Decided decided =
                new ClientOutput.Decided(producer, serial, count, place.log, place.instance, index, latencyNanos);
        if (place.question == null) {
            outcomes.give(decided, effects);
        } else if (block.key != null) {
            ClientOutput.Unknown unknown =
                    new ClientOutput.Unknown(producer, serial, 1, place.session, block.firstNumber);
            outcomes.giveKeyed(decided, unknown, block.key, place.question, effects);
        } else {
            outcomes.giveLocated(decided, place.question, offset, effects);
        }
        advance(count);
        return count;
    }

    /** Stops waiting for the values that were submitted at or before {@code beforeNanos}, and reports outcomes. */
    void expire(long beforeNanos, SessionId session, Effects effects) {
        if (oldestNanos() > beforeNanos) {
            return;
        }
        if (isAllCertainlyNotSubmitted()) {
            withdraw(session, effects);
        }
        long endSerial = 0;
        for (Submission submission : submissions) {
            if (submission.submittedNanos > beforeNanos) {
                break;
            }
            endSerial = submission.firstSerial + submission.count;
        }
        for (Block block : blocks) {
            settle(block, endSerial, block.isRejected() ? block.refusal : null, session, effects);
        }
        refuseWaiting(endSerial, effects);
    }

    private boolean isAllCertainlyNotSubmitted() {
        for (Block block : blocks) {
            if (!block.isCertainlyNotSubmitted()) {
                return false;
            }
        }
        return !blocks.isEmpty();
    }

    /**
     * Refuses all values that are in blocks, even those whose deadline has not passed. The numbers of the refused
     * values are reused for later values, so the caller must be certain that no block has reached the log.
     */
    private void withdraw(SessionId session, Effects effects) {
        nextNumber = blocks.getFirst().firstNumber;
        for (Block block : blocks) {
            RefusalReason reason = block.refusal;
            settle(block, Long.MAX_VALUE, reason == null ? RefusalReason.NOT_SENT : reason, session, effects);
        }
        clearBlocks();
    }

    /**
     * Gives the values of all blocks their outcomes, because the session has ended. If {@code certain} is true, nothing
     * more can be delivered, and the values are refused. Otherwise a value that may have reached the log gets the
     * outcome "unknown".
     */
    void endSession(SessionId session, boolean certain, Effects effects) {
        for (Block block : blocks) {
            @Nullable RefusalReason reason = null;
            if (block.isRejected()) {
                reason = block.refusal;
            } else if (certain || block.isCertainlyNotSubmitted()) {
                reason = RefusalReason.SESSION_ENDED;
            }
            settle(block, Long.MAX_VALUE, reason, session, effects);
        }
        clearBlocks();
        nextNumber = 1;
    }

    private void clearBlocks() {
        blocks.forEach(Block::release);
        blocks.clear();
        sealedValues = 0;
        sealedBytes = 0;
    }

    /**
     * Reports a block's values as refused for the given {@code reason}, or as unknown if {@code reason} is null. Only
     * values that have a serial below {@code endSerial} and no outcome yet are reported.
     */
    private void settle(
            Block block, long endSerial, @Nullable RefusalReason reason, SessionId session, Effects effects) {
        long first = Math.max(block.firstSerial + block.delivered, oldestSerial());
        long end = Math.min(block.firstSerial + block.count, endSerial);
        if (first >= end) {
            return;
        }
        int count = (int) (end - first);
        long number = block.firstNumber + (first - block.firstSerial);
        RefusalReason refusal = rules.refusal(reason);
        if (refusal == null) {
            outcomes.give(new ClientOutput.Unknown(producer, first, count, session, number), effects);
        } else {
            outcomes.give(new ClientOutput.Refused(producer, first, count, refusal), effects);
        }
        advance(count);
    }

    /**
     * Refuses the values that are not in a block yet and have serials below {@code endSerial}. The caller must pass an
     * {@code endSerial} that does not split a submit call.
     */
    private void refuseWaiting(long endSerial, Effects effects) {
        Submission submission = waiting.peekFirst();
        while (submission != null && submission.firstSerial < endSerial) {
            int count = submission.count - submission.sealed;
            waitingValues -= count;
            waitingBytes -= submission.bytesUnsealed();
            long first = submission.firstSerial + submission.sealed;
            waiting.removeFirst();
            outcomes.give(new ClientOutput.Refused(producer, first, count, RefusalReason.NOT_SENT), effects);
            advance(count);
            submission = waiting.peekFirst();
        }
    }

    /**
     * Refuses the atomic appends that wait to be sent, because the client has changed to another log. An append may
     * name positions of the former log (rule T11). Outcomes must keep their order, so all waiting values before the
     * last append are refused too.
     *
     * @param withObjects whether the values of replicated objects are treated like appends (rule O4)
     */
    void refuseForOtherLog(boolean withObjects, Effects effects) {
        long endSerial = 0;
        for (Submission submission : waiting) {
            if (submission.key != null && AtomicAppend.read(submission.next()) != null
                    || withObjects && submission.hasUnsealedObjectValue()) {
                endSerial = submission.firstSerial + submission.count;
            }
        }
        refuseWaiting(endSerial, effects);
    }

    boolean hasWaitingObjectValue() {
        return waiting.stream().anyMatch(Submission::hasUnsealedObjectValue);
    }

    private long oldestSerial() {
        Submission oldest = submissions.peekFirst();
        return oldest == null ? nextSerial : oldest.firstSerial + oldest.completed;
    }

    /** Records that the oldest {@code count} values without an outcome have been given their outcomes. */
    private void advance(int count) {
        int left = count;
        while (left > 0) {
            Submission submission = submissions.getFirst();
            int step = Math.min(left, submission.count - submission.completed);
            submission.completed += step;
            left -= step;
            if (submission.completed == submission.count) {
                submissions.removeFirst();
            }
        }
    }
}
