package io.synod.node.learner.call;

import io.synod.answer.ConsumerOwnership;
import io.synod.answer.ProblemType;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.session.StreamTable;
import io.synod.learner.state.LogState;
import io.synod.node.problem.ProblemException;
import io.synod.ownership.ConsumerCall;
import io.synod.ownership.OperatorCalls;
import io.synod.ownership.OwnerCalls;
import io.synod.ownership.Refusal;
import io.synod.protocol.Levels;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.runtime.thread.Scheduler;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Takes the steps that a {@link ConsumerCall} decides, on the caller's thread. Thread-safe. */
public final class ConsumerCalls {

    /** An owner must have time left to renew its lease at another learner. */
    private static final long CALL_MILLIS = 3_000;
    private static final Duration GRACE_POLL = Duration.ofMillis(50);

    private final Consumers consumers;
    private final OwnAppends appends;
    private final ReadIndexes readIndexes;
    private final Scheduler scheduler;

    public ConsumerCalls(Consumers consumers, OwnAppends appends, ReadIndexes readIndexes, Scheduler scheduler) {
        this.consumers = consumers;
        this.appends = appends;
        this.readIndexes = readIndexes;
        this.scheduler = scheduler;
    }

    /** Runs {@link OwnerCalls#claim}. */
    public ConsumerOwnership claim(String consumer, String owner, int leaseMillis) throws InterruptedException {
        return run(consumer, OwnerCalls.claim(owner, leaseMillis, consumers.drawClaimNumber()));
    }

    /**
     * Ends the epochs of stuck owners that are all that stands against the moves of a failed append (rule W9). Anyone
     * may ask about an append, so only a move that the log has refused counts.
     */
    public void makeWay(List<AtomicAppend.Move> moves) throws InterruptedException {
        if (moves.stream().allMatch(move -> move.hasEpoch() || !move.from().isBefore(move.to()))) {
            return;
        }
        for (long begunNanos = scheduler.nanoTime();; scheduler.sleep(GRACE_POLL)) {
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
        }
    }

    private static long graceNanos(AtomicAppend.Move move, LogState log) {
        ConsumerState state = log.consumer(move.consumer());
        if (state.fence() == move.fromEpoch() && state.position().equals(move.from())) {
            return 0;
        }
        return hasRefused(move, log) ? OperatorCalls.graceNanos(move, state) : Long.MAX_VALUE;
    }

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
        long endNanos = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CALL_MILLIS);
        var unused = readIndexes.await(CALL_MILLIS);
        for (boolean hasWritten = false;;) {
            ConsumerCall.Seen seen = consumers.see(consumer);
            switch (call.next(seen, hasWritten)) {
                case ConsumerCall.Done() -> {
                    return consumers.ownershipOf(seen);
                }
                case ConsumerCall.Refuse(Refusal type, String detail) -> throw problemOf(type, detail);
                case ConsumerCall.Submit(AtomicAppend append) -> hasWritten |= submit(append, endNanos);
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

    private boolean submit(AtomicAppend append, long endNanos) throws InterruptedException {
        int level = consumers.ask(state -> state.position() == 0 ? 0 : state.nextLevel());
        if (level == 0) {
            throw ProblemException.unavailable(ProblemType.UNAVAILABLE,
                    "the log has not begun yet: no proposer has led");
        }
        if (level < Levels.OWNERSHIP) {
            throw ProblemException.conflict(ProblemType.NOT_UPGRADED, "the log is at protocol level " + level
                    + ", and consumers have owners from level " + Levels.OWNERSHIP + " on; run 'synod upgrade'");
        }
        return switch (scheduler.nanoTime() - endNanos < 0 ? appends.submit(append, endNanos)
                : OwnAppends.Verdict.UNKNOWN) {
            case HOLDS -> true;
            case FAILS -> false;
            case TOO_LARGE -> throw ProblemException.unavailable(ProblemType.UNAVAILABLE, "the change has "
                    + append.toBytes().length() + " bytes, which is more than the cluster allows a value");
            case UNKNOWN -> throw new ProblemException(HttpURLConnection.HTTP_GATEWAY_TIMEOUT, ProblemType.UNKNOWN,
                    "this learner has not delivered the change within " + CALL_MILLIS
                            + " ms. It may be decided, or may yet be; repeat the call.");
        };
    }
}
