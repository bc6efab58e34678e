package io.synod.node.learner.call;

import io.synod.learner.session.ConsumerState;
import io.synod.learner.session.StreamTable;
import io.synod.learner.state.LogState;
import io.synod.node.policy.ownership.ConsumerCall;
import io.synod.node.policy.ownership.LeaseReceipt;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.policy.ownership.Refusal;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Levels;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.response.ConsumerOwnership;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes the steps that a {@link ConsumerCall} decides, on the caller's thread. Thread-safe. */
public record ConsumerCalls(Consumers consumers, OwnAppends appends, QuietRenewals quiet, ReadIndexes readIndexes,
        Scheduler scheduler) {

    /** An owner must have time left to renew its lease at another learner. */
    private static final long CALL_MILLIS = 3_000;

    /** A renewal waits for others for this part of its lease. Clients ask a second learner after 200 ms. */
    private static final int HOLD_SHARE = 100;
    private static final long HOLD_MILLIS_MAX = 100;

    /** Runs {@link OwnerCalls#claim}. */
    public ConsumerOwnership claim(String consumer, String owner, int leaseMillis) throws InterruptedException {
        ConsumerCall claim = OwnerCalls.claim(owner, leaseMillis, consumers.claimNumbers().draw());
        long begunNanos = begin();
        LeaseReceipt.Learners among = quiet.learners();
        return leased(takeSteps(consumer, claim, begunNanos, 0), among, begunNanos);
    }

    /** Runs {@link OwnerCalls#renew}, unless the renewal has no news and all learners take it (rule W8). */
    public ConsumerOwnership renew(String consumer, long epoch, @Nullable ConsumerFault fault,
            QuietRenewals.Peers peers) throws InterruptedException {
        long begunNanos = begin();
        LeaseReceipt.Learners among = quiet.learners();
        ConsumerCall.Seen seen = consumers.see(consumer);
        ConsumerState.Owner owner = seen.state().owner();
        long holdNanos = 0;
        if (owner != null && OwnerCalls.isRoutine(seen, epoch, fault)) {
            if (quiet.renew(owner, peers)) {
                return leased(seen, among, begunNanos);
            }
            holdNanos = TimeUnit.MILLISECONDS.toNanos(Math.min(HOLD_MILLIS_MAX, owner.leaseMillis() / HOLD_SHARE));
        }
        return leased(takeSteps(consumer, OwnerCalls.renew(epoch, fault), begunNanos, holdNanos), among, begunNanos);
    }

    private ConsumerOwnership leased(ConsumerCall.Seen seen, LeaseReceipt.Learners among, long begunNanos) {
        quiet.onRenewed(Objects.requireNonNull(seen.state().owner()), among, begunNanos);
        return consumers.ownershipOf(seen);
    }

    /**
     * Ends the epochs of stuck owners that are all that stands against the moves of a failed append (rule W9). Anyone
     * may ask about an append, so only a move that the log has refused counts.
     */
    public void makeWay(List<AtomicAppend.Move> moves) throws InterruptedException {
        if (moves.stream().allMatch(move -> move.hasEpoch() || !move.from().isBefore(move.to()))) {
            return;
        }
        for (long begunNanos = scheduler.nanoTime();;) {
            CompletableFuture<Boolean> change = consumers.log().nextChange();
            long waitedNanos = scheduler.nanoTime() - begunNanos;
            long graceNanos = consumers
                    .ask(state -> moves.stream().mapToLong(move -> graceNanos(move, state)).max().orElseThrow());
            if (graceNanos == Long.MAX_VALUE) {
                return;
            }
            if (waitedNanos >= graceNanos) {
                for (AtomicAppend.Move move : moves) {
                    if (consumers.ask(state -> hasRefused(move, state))) {
                        var unused = run(move.consumer(), OperatorCalls.makeWay(move, waitedNanos));
                    }
                }
                return;
            }
            var unused = scheduler.awaitDone(change, graceNanos - waitedNanos);
        }
    }

    private static long graceNanos(AtomicAppend.Move move, LogState log) {
        ConsumerState state = log.consumer(move.consumer());
        if (state.fence() == move.fromEpoch() && state.position().equals(move.from())) {
            return 0;
        }
        return hasRefused(move, log) ? OperatorCalls.graceNanos(move, state) : Long.MAX_VALUE;
    }

    /** Returns whether the log has a failed append with a move, which shows that a writer has made that move. */
    public boolean wasAttempted(AtomicAppend.Move move) throws InterruptedException {
        return consumers.ask(state -> {
            StreamTable streams = state.sessions().streams();
            return streams != null && streams.ownerships().hasSeenFail(move) || hasRefused(move, state);
        });
    }

    /** Returns whether the log has refused a move for want of its consumer's epoch. */
    private static boolean hasRefused(AtomicAppend.Move move, LogState log) {
        StreamTable streams = log.sessions().streams();
        return streams != null && streams.ownerships().hasRefused(move);
    }

    /** Returns a consumer after all that was acknowledged before this call, at any protocol level. */
    public ConsumerOwnership read(String consumer) throws InterruptedException {
        return run(consumer, (seen, hasWritten) -> new ConsumerCall.Done());
    }

    /**
     * Runs a call to its end, which takes 3 s at most.
     *
     * @throws ProblemException if the call is refused, or its outcome is unknown
     */
    public ConsumerOwnership run(String consumer, ConsumerCall call) throws InterruptedException {
        return consumers.ownershipOf(takeSteps(consumer, call, begin(), 0));
    }

    /** Waits until this learner has all that was delivered anywhere, and returns when the wait began. */
    private long begin() throws InterruptedException {
        long begunNanos = scheduler.nanoTime();
        var unused = readIndexes.await(CALL_MILLIS);
        return begunNanos;
    }

    private ConsumerCall.Seen takeSteps(String consumer, ConsumerCall call, long begunNanos, long holdNanos)
            throws InterruptedException {
        long endNanos = begunNanos + TimeUnit.MILLISECONDS.toNanos(CALL_MILLIS);
        for (boolean hasWritten = false;;) {
            ConsumerCall.Seen seen = consumers.see(consumer);
            switch (call.next(seen, hasWritten)) {
                case ConsumerCall.Done() -> {
                    return seen;
                }
                case ConsumerCall.Refuse(Refusal type, String detail) -> throw problemOf(type, detail);
                case ConsumerCall.Submit(AtomicAppend append) -> hasWritten |= submit(append, holdNanos, endNanos);
            }
        }
    }

    private static ProblemException problemOf(Refusal refusal, String detail) {
        return switch (refusal) {
            case OWNED -> ProblemException.conflict(ProblemType.OWNED, detail);
            case FENCED -> ProblemException.conflict(ProblemType.FENCED, detail);
            case CONFLICT -> ProblemException.conflict(ProblemType.CONFLICT, detail);
            case NOT_FOUND -> ProblemException.notFound(ProblemType.NOT_FOUND, detail);
            case TOO_MANY_CONSUMERS -> ProblemException.conflict(ProblemType.TOO_MANY_CONSUMERS, detail);
        };
    }

    private boolean submit(AtomicAppend append, long holdNanos, long endNanos) throws InterruptedException {
        int level = consumers.ask(state -> state.position() == 0 ? 0 : state.nextLevel());
        if (level == 0) {
            throw ProblemException.unavailable("the log has not begun yet: no proposer has led");
        }
        if (level < Levels.OWNERSHIP) {
            throw ProblemException.notRaised("owners of consumers");
        }
        return switch (scheduler.nanoTime() - endNanos < 0 ? appends.submit(append, holdNanos, endNanos)
                : OwnAppends.Verdict.UNKNOWN) {
            case HOLDS -> true;
            case FAILS -> false;
            case TOO_LARGE -> throw ProblemException.unavailable("the change has "
                    + append.toBytes().length() + " bytes, which is more than the cluster allows a value");
            case UNKNOWN ->
                    throw ProblemException.unknown("this learner has not delivered the change within " + CALL_MILLIS
                            + " ms. It may be decided, or may yet be; repeat the call.");
        };
    }
}
