package io.synod.node.proposer;

import io.synod.node.part.NodeCore;
import io.synod.node.problem.ProblemException;
import io.synod.proposer.HandOverEnded;
import io.synod.proposer.Proposer;
import io.synod.response.JsonDoc;
import io.synod.response.ProblemType;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the leader to hand over to the proposer that an operator names. Any thread but the loop's may call. */
public final class LeaderCalls implements OutputSink {

    private static final int HAND_OVER_TIMEOUTS_MAX = 4;

    /** The answer to a hand-over that has succeeded. */
    @JsonDoc(name = "Leader")
    public record Leader(@JsonDoc("The id of the proposer that leads now") int leader) {}

    private final NodeCore core;
    private final Proposer proposer;
    private final long endNanosMax;
    /** Where a caller awaits the end of the hand-over under way. Only the loop's thread uses this field. */
    private @Nullable BlockingQueue<HandOverEnded> waiting;

    LeaderCalls(NodeCore core, Proposer proposer) {
        this.core = core;
        this.proposer = proposer;
        this.endNanosMax = HAND_OVER_TIMEOUTS_MAX * core.description().timing().leaderTimeout().toNanos()
                + NodeCore.ANSWER_NANOS_MAX;
    }

    /**
     * Hands the leadership over, and returns when the successor leads.
     *
     * @param id the successor's id
     * @param audit receives the request in words
     * @throws ProblemException if the id is missing, if the successor does not take over, or if the loop does not
     *     answer
     */
    public Leader moveTo(@Nullable Integer id, Consumer<String> audit) throws InterruptedException {
        if (id == null || id < 0) {
            throw ProblemException.badRequest("leader must be the id of a proposer, a whole number from 0");
        }
        audit.accept("leader=" + id);
        BlockingQueue<HandOverEnded> answer = new ArrayBlockingQueue<>(1);
        HandOverEnded ended = core.call((nowNanos, effects) -> begin(id, answer, nowNanos));
        ended = ended != null ? ended : answer.poll(endNanosMax, TimeUnit.NANOSECONDS);
        if (ended == null || ended.result() == HandOverEnded.Result.NOT_ELECTED) {
            throw ProblemException
                    .unknown(ended == null ? "the node has stopped or hangs during the hand-over" : ended.inWords());
        }
        if (ended.result() != HandOverEnded.Result.LEADS) {
            throw ProblemException.conflict(ProblemType.NOT_HANDED_OVER, ended.inWords());
        }
        return new Leader(ended.proposerId());
    }

    private @Nullable HandOverEnded begin(int id, BlockingQueue<HandOverEnded> answer, long nowNanos) {
        HandOverEnded ended = proposer.handOver(id, nowNanos);
        if (ended == null) {
            waiting = answer;
        }
        return ended;
    }

    @Override
    public void accept(Output output) {
        if (output instanceof HandOverEnded ended && waiting != null) {
            waiting.add(ended);
            waiting = null;
        }
    }
}
