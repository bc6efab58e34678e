package io.synod.client;

import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.client.pacing.ResendTimeout;
import io.synod.client.pacing.ResendTimer;
import io.synod.client.view.ClientView;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LocateKey;
import io.synod.role.Effects;
import io.synod.role.LinkWait;
import io.synod.role.ProposerChoice;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An ordered sequence of a client's values. A producer uses one session at a time. {@link OutstandingValues} keeps the
 * values, and {@link BlockSender} sends them.
 *
 * <pre>
 *   IDLE --begin--> OPENING --opened--> OPEN --oldest block rejected-----> CLOSING
 *     ^                                  |                                    |
 *     +---------- ended or lost ---------+------------------------------------+
 * </pre>
 */
final class DatagramProducer {

    /** The state of the producer's session. */
    enum State {
        /** The producer has no session, and has not asked for a session. */
        IDLE,
        /** The producer has sent the log entry that opens a session. */
        OPENING,
        OPEN,
        /**
         * The session cannot continue. Its oldest block was refused as too large or malformed, and the producer has
         * sent the log entry that closes the session. Once that entry is delivered, the client knows for certain which
         * values of the session were delivered.
         */
        CLOSING
    }

    private static final SessionId NO_SESSION = new SessionId(0, 0);
    private static final int RENEWALS = 5;
    private final int index;
    private final ClientSettings settings;
    private final ClientRules rules;
    private final ClientCounters counters;
    private final ProposerChoice proposers;
    private final ResendTimeout resendTimeout;
    private final SubmitAttempts attempts;
    private final Locator locator;
    private final RandomGenerator random;
    private final OutstandingValues outstanding;
    private final ResendTimer timer;
    private final BlockSender sender;

    private final LinkWait linkWait = new LinkWait();

    private State state = State.IDLE;
    private SessionId session = NO_SESSION;
    private KeyWatch watch;
    private long nonceHigh;
    private long nonceLow;
    private int window;
    private int renewalsLeft;
    private long movesSeen;
    private long lastRoundNanos = Long.MIN_VALUE;

    DatagramProducer(
            int index,
            ClientSettings settings,
            ClientRules rules,
            ClientCounters counters,
            ProposerChoice proposers,
            ResendTimeout resendTimeout,
            SubmitAttempts attempts,
            Locator locator,
            RandomGenerator random) {
        this.index = index;
        this.settings = settings;
        this.rules = rules;
        this.watch = new KeyWatch(NO_SESSION, rules);
        this.counters = counters;
        this.proposers = proposers;
        this.resendTimeout = resendTimeout;
        this.attempts = attempts;
        this.locator = locator;
        this.random = random;
        this.outstanding = new OutstandingValues(index, rules, counters, resendTimeout);
        this.timer = new ResendTimer(resendTimeout);
        this.sender = new BlockSender(settings, resendTimeout, attempts, outstanding, locator, timer, random);
    }

    State state() {
        return state;
    }

    boolean hasNonce(long high, long low) {
        return state == State.OPENING && nonceHigh == high && nonceLow == low;
    }

    long nonceHigh() {
        return nonceHigh;
    }

    long nonceLow() {
        return nonceLow;
    }

    /** Returns how many more values the producer's queue can take now. */
    private int room() {
        return outstanding.waitingBytes() >= settings.queueBytesMax()
                ? 0
                : Math.max(0, settings.queueValuesMax() - outstanding.waitingValues());
    }

    Admission submit(List<Bytes> values, @Nullable ValueKey key, long nowNanos) {
        long bytes = 0;
        for (int i = 0; i < values.size(); i++) {
            int length = values.get(i).length();
            if (length > settings.valueBytesMax()) {
                return new Admission(RefusalReason.TOO_LARGE, 0);
            }
            bytes += length;
        }
        boolean fits = outstanding.waitingBytes() + bytes <= settings.queueBytesMax()
                || outstanding.waitingValues() == 0 && values.size() == 1;
        if (values.size() > room() || !fits) {
            return new Admission(RefusalReason.QUEUE_FULL, 0);
        }
        counters.submitted += values.size();
        return new Admission(null, outstanding.take(values, key, bytes, nowNanos));
    }

    /**
     * Begins to open a session. This method only picks the session's random nonce; the next {@link #onRound} sends the
     * log entry that opens the session.
     */
    void begin(long nowNanos) {
        requireState(State.IDLE, State.OPENING);
        state = State.OPENING;
        nonceHigh = random.nextLong();
        nonceLow = random.nextLong();
        timer.sendFirst(nowNanos);
    }

    void onOpened(SessionId opened, int windowGranted, long nowNanos, Effects effects) {
        requireState(State.OPENING, State.OPEN);
        state = State.OPEN;
        session = opened;
        watch = new KeyWatch(opened, rules);
        window = Math.min(windowGranted, SessionLimits.FLOOR.windowMax());
        timer.progress(false, nowNanos);
        effects.output(new ClientOutput.SessionOpened(index, session));
    }

    /**
     * Handles the end of the session. Each value that was sent and still has no outcome gets its outcome now.
     *
     * @param certain true if no more values of the session can be delivered
     */
    void onEnded(boolean certain, Effects effects) {
        boolean hadSession = state == State.OPEN || state == State.CLOSING;
        outstanding.endSession(session, certain, effects);
        if (hadSession) {
            counters.sessionsLost++;
            effects.output(new ClientOutput.SessionLost(index, session));
        }
        reset();
    }

    /**
     * Refuses the atomic appends that wait to be sent, because the client's learner has restarted in another log. No
     * session is open at that point, so every value without an outcome is still waiting to be sent.
     *
     * @param withObjects whether the values of replicated objects are refused too
     */
    void onOtherLog(boolean withObjects, Effects effects) {
        if (outstanding.blocks().isEmpty()) {
            outstanding.refuseForOtherLog(withObjects, effects);
        }
    }

    boolean hasWaitingObjectValue() {
        return outstanding.hasWaitingObjectValue();
    }

    private void reset() {
        state = State.IDLE;
        session = NO_SESSION;
        renewalsLeft = 0;
        timer.stop();
        sender.reset();
    }

    /**
     * Gives delivered values their outcomes. Returns false if they are not the values that the producer expected next.
     */
    boolean onDelivered(ValueRun run, long instance, LogId logId, long nowNanos, Effects effects) {
        Locator.Question question = ask(run, instance, logId, nowNanos, effects);
        OutstandingValues.Place place =
                new OutstandingValues.Place(logId, session, instance, run.firstIndex(), question);
        if (!outstanding.deliver(run.firstNumber(), run.count(), place, nowNanos, effects)) {
            return false;
        }
        proposers.onAnswer(nowNanos);
        sender.onDelivered(run.count());
        renewalsLeft = 0;
        timer.progress(state != State.OPEN || !outstanding.blocks().isEmpty(), nowNanos);
        return true;
    }

    /**
     * Asks one of the cluster's learners for any facts that the producer still needs to report the outcome of a run
     * (consecutive values that were delivered together). For a value with an idempotency key, the producer asks which
     * value was delivered under that key. For other values, it asks for the index of the run's first value, if that
     * index is unknown. Returns null if nothing is missing.
     */
    private Locator.@Nullable Question ask(ValueRun run, long instance, LogId logId, long nowNanos, Effects effects) {
        Block block = outstanding.blocks().peekFirst();
        Locator.Question known = block == null ? null : locator.fromPlaces(logId, instance, run, block);
        if (known != null) {
            var unused = watch.onTurn(instance, run.firstNumber());
            return known;
        }
        ValueKey key = block == null ? null : block.key;
        if (key != null) {
            NodeId learner = locator.learner();
            if (learner != null) {
                watch.renew(logId, learner, outstanding.nextNumber(), effects);
            }
            return locator.askKey(new LocateKey(logId, instance, session, run.firstNumber(), key.digest()), watch,
                    nowNanos, giveUpNanos(nowNanos));
        }
        return run.firstIndex() == ValueRun.INDEX_UNKNOWN
                ? locator.ask(logId, instance, session, run.firstNumber(), nowNanos)
                : null;
    }

    /**
     * Returns the time at which to stop waiting for a learner's answer about a key. That time is the value's deadline,
     * or {@link Locator#GIVE_UP_NANOS} from now, whichever is later.
     */
    private long giveUpNanos(long nowNanos) {
        return settings.deadlineNanos() == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : Math.max(
                        nowNanos + Locator.GIVE_UP_NANOS,
                        Math.min(nowNanos, outstanding.oldestNanos()) + settings.deadlineNanos());
    }

    /**
     * Records that values were decided out of order. Learners buffer such values until the session's earlier values are
     * decided too.
     */
    void onBuffered(long firstNumber, int count, long nowNanos) {
        if (outstanding.buffer(firstNumber, count, nowNanos)) {
            sender.onBuffered();
        }
    }

    /** See {@link KeyWatch#onUnasked}. */
    void onUnasked(KeyLocated answer) {
        watch.onUnasked(answer);
    }

    void onNeedsRenewal(long nowNanos) {
        if (state == State.OPEN && outstanding.blocks().isEmpty()) {
            renewalsLeft = RENEWALS;
            timer.sendFirst(nowNanos);
        }
    }

    /** Records that a proposer refused a send of a block. */
    void onRefused(Block block, long attempt, RefusalReason reason, long nowNanos) {
        sender.onRefused(block, attempt, reason, nowNanos);
    }

    /** Records that a proposer refused a send without values, such as the opening or closing of a session. */
    void onControlRefused(RefusalReason reason, long nowNanos) {
        if (state == State.OPENING || state == State.CLOSING) {
            timer.dueBy(sender.holdOff(reason, nowNanos));
        }
    }

    /** Whether a value that was sent has no outcome yet. */
    boolean isAwaited() {
        return outstanding.isAwaited();
    }

    /** Gives outcomes to the values whose deadline has passed. */
    void expire(long nowNanos, Effects effects) {
        if (settings.deadlineNanos() != Long.MAX_VALUE) {
            outstanding.expire(nowNanos - settings.deadlineNanos(), session, effects);
        }
    }

    /** When the deadline of the oldest value passes; {@link Long#MAX_VALUE} for never. */
    long expiryNanos() {
        return settings.deadlineNanos() == Long.MAX_VALUE || outstanding.oldestNanos() == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : outstanding.oldestNanos() + settings.deadlineNanos();
    }

    /** @param level the protocol level of the members that decide the log's next instance */
    void onRound(int level, long nowNanos, Effects effects) {
        outstanding.useLevel(level);
        lastRoundNanos = nowNanos;
        expire(nowNanos, effects);
        if (state == State.IDLE) {
            return;
        }
        closeIfHeadIsRejected(nowNanos);
        proposers.onRound(nowNanos);
        waitForLink(nowNanos);
        boolean timedOut = timer.isDue(nowNanos);
        if (timedOut) {
            proposers.onTimeout(nowNanos, resendTimeout.nanosAfter(0));
        }
        boolean moved = takeMove();
        if (timedOut || moved) {
            onTimeout(timedOut, moved, nowNanos, effects);
        }
        sender.resendOvertaken(nowNanos, effects);
        if (state == State.OPEN) {
            sender.send(session, window, proposers.blockBytes(settings.blockBytesMax()), nowNanos, effects);
        }
    }

    /**
     * Postpones the resend timer if the oldest block was delayed in the link to the proposer. The block's timeout
     * begins only when the block has reached the proposer.
     */
    private void waitForLink(long nowNanos) {
        Block head = outstanding.blocks().peekFirst();
        if (state == State.OPEN && head != null && !head.waiting && timer.isDue(nowNanos)) {
            timer.postponeTo(proposers.heldUntilNanos(linkWait, head, resendTimeout.nanosAfter(0),
                    outstanding.sealedBytes(), nowNanos));
        }
    }

    private boolean takeMove() {
        boolean moved = movesSeen != proposers.moves();
        movesSeen = proposers.moves();
        if (moved) {
            sender.reopen();
        }
        return moved;
    }

    private void closeIfHeadIsRejected(long nowNanos) {
        if (state == State.OPEN && sender.isHeadRejected()) {
            state = State.CLOSING;
            timer.sendFirst(nowNanos);
        }
    }

    /**
     * Resends the blocks that should have been delivered by now. Usually only the oldest block is resent, because its
     * delivery reveals whether other blocks were lost too. If the proposer has changed, or if
     * {@link ResendTimer#isTimeForAll} returns true, all blocks are resent, up to a limit in bytes. A change without a
     * timeout spares the blocks that the new proposer was already given.
     */
    private void onTimeout(boolean timedOut, boolean moved, long nowNanos, Effects effects) {
        if (!timedOut) {
            timer.startOver();
        } else if (timer.timedOut()) {
            counters.timeouts++;
        }
        sendControl(effects);
        if (state == State.OPEN && timedOut) {
            sender.resend(moved || timer.isTimeForAll(), nowNanos, effects);
        } else if (state == State.OPEN) {
            sender.resendAfterMove(proposers, nowNanos, effects);
        }
        timer.restart(state != State.OPEN || !outstanding.blocks().isEmpty() || renewalsLeft > 0, nowNanos);
    }

    private void sendControl(Effects effects) {
        EntryWriter writer = new EntryWriter(64);
        switch (state) {
            case OPENING -> writer.open(new LogEntry.OpenSession(nonceHigh, nonceLow, settings.window()));
            case CLOSING -> writer.close(session);
            case OPEN -> {
                if (renewalsLeft == 0) {
                    return;
                }
                renewalsLeft--;
                writer.renew(session);
            }
            case IDLE -> {
                return;
            }
        }
        attempts.send(writer.take(), effects);
    }

    long nextDeadlineNanos() {
        long deadline = Math.min(timer.dueNanos(), expiryNanos());
        if (state == State.OPEN) {
            deadline = Math.min(deadline, sender.nextDeadlineNanos(lastRoundNanos));
        }
        return deadline;
    }

    /** Outputs the outcomes whose wait for a learner's answer is over. */
    void releaseOutcomes(Effects effects) {
        outstanding.outcomes().release(effects);
    }

    ClientView.ProducerView view() {
        return new ClientView.ProducerView(
                state.name(),
                session.equals(NO_SESSION) ? null : session,
                outstanding.waitingValues(),
                outstanding.sealedValues(),
                sender.windowValues());
    }

    /**
     * Stops the producer. If no values are outstanding, the producer closes its session instead of leaving it to
     * expire.
     */
    void onStop(Effects effects) {
        outstanding.outcomes().releaseAll(effects);
        if (state == State.OPEN && outstanding.isEmpty()) {
            attempts.send(new EntryWriter(64).close(session).take(), effects);
        }
    }

    /** Whether the session is open and nothing waits for an outcome. */
    boolean isIdle() {
        return state == State.OPEN && outstanding.isEmpty() && outstanding.outcomes().isEmpty();
    }

    /**
     * Closes the session because the client is idle. The producer opens a new session when the next value is submitted
     * to the client.
     */
    void leave(Effects effects) {
        onStop(effects);
        outstanding.endSession(session, true, effects);
        reset();
    }

    private void requireState(State expected, State next) {
        if (state != expected) {
            throw new IllegalStateException("producer " + index + " cannot go from " + state + " to " + next);
        }
    }
}
