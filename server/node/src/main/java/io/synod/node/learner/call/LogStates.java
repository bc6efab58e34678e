package io.synod.node.learner.call;

import io.synod.learner.Learner;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.ObjectHistory;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.problem.ProblemException;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells what the log amounts to at the last delivered instance. With it the library follows the log by itself, and
 * starts a replicated object without reading what cannot concern that object. Thread-safe.
 */
public final class LogStates {

    private static final long WAIT_MILLIS = 2_000;

    private final Learner role;
    private final Loop loop;
    private final DeliveredLog log;
    private final PositionStates states;
    private final Semaphore building = new Semaphore(1);

    public LogStates(Learner role, Loop loop, DeliveredLog log, LearnerStore store, Checkpoints checkpoints) {
        this.role = role;
        this.loop = loop;
        this.log = log;
        this.states = new PositionStates(log, store, checkpoints);
    }

    /**
     * Returns the log's id and the instance, 64 bits each, and then the state.
     *
     * @throws ProblemException if this learner cannot give the state now
     */
    public byte[] newest() throws IOException, InterruptedException {
        if (log.availability().isSuspect() || !log.logId().isKnown()) {
            throw ProblemException.unavailable("this learner delivers no log that can be followed");
        }
        LearnerSnapshot state = build();
        ByteBuffer answer = ByteBuffer.allocate(2 * Long.BYTES + state.state().length());
        state.state().writeTo(answer.putLong(state.logId().value()).putLong(state.instance()));
        return answer.array();
    }

    /**
     * Returns what the log's state knows about a replicated object; null below protocol level 4.
     *
     * @throws ProblemException if this learner cannot tell now
     */
    public @Nullable ObjectHistory historyOf(String object) {
        if (log.availability().isSuspect() || !log.logId().isKnown() || log.hasFormerName()) {
            throw ProblemException.unavailable("this learner delivers no log that can be followed");
        }
        try {
            return loop.<@Nullable ObjectHistory>call((now, effects) -> role.logState().historyOf(object, role.logId()),
                    TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS));
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
    }

    private LearnerSnapshot build() throws IOException, InterruptedException {
        if (!building.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw ProblemException.overloaded("other requests for the state are being served");
        }
        try {
            return states.forClientsAt(log.last());
        } catch (PositionGoneException e) {
            throw ProblemException.unavailable("the state cannot be built now: " + e.getMessage());
        } finally {
            building.release();
        }
    }
}
