package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.read.ErasureClient;
import io.synod.internal.read.learner.ErasureState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * An erasure that is in the log, and how far the members had got with it when a learner was asked. {@link Log#erase}
 * creates one. The erasure is <i>complete</i> when every member has removed the values from its memory and its files.
 * Immutable and thread-safe.
 */
public final class Erasure {

    private final ErasureClient calls;
    private final ErasureState state;

    Erasure(ErasureClient calls, ErasureState state) {
        this.calls = calls;
        this.state = state;
    }

    /** Returns the {@linkplain Position#instance instance} of the log that holds the erasure. */
    public long instance() {
        return state.instance();
    }

    /** Returns whether every member had finished this erasure and all earlier ones. */
    public boolean isComplete() {
        return state.isComplete();
    }

    /** Returns the members that had not finished, such as {@code acceptor 2} and {@code learner 2}. */
    public List<String> missing() {
        return state.missing();
    }

    /**
     * Asks again, and returns the erasure as it stands now.
     *
     * @throws LogGoneException if a restore or a recovery has begun another log, which may lack the erasure
     * @throws SynodException if no learner answers, or the thread is interrupted
     */
    public Erasure refresh() {
        return new Erasure(calls,
                SynodException.translating("asking about an erasure", () -> calls.ask(state.log(), state.instance())));
    }

    /**
     * Waits until the erasure is complete. A member that is down finishes when it returns, and the erasure goes on
     * whether or not anybody waits.
     *
     * @param timeout how long to wait. Learners that do not answer may prolong the wait by some seconds
     * @throws TimeoutException if members are still missing then. The message names them
     * @throws LogGoneException if a restore or a recovery has begun another log, which may lack the erasure
     * @throws SynodException if the token is refused, or no learner answers at the end of the wait
     */
    public void awaitCompletion(Duration timeout) throws InterruptedException, TimeoutException {
        try {
            ErasureState last = calls.await(state, timeout, news -> {});
            if (!last.isComplete()) {
                throw new TimeoutException(last.toString());
            }
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /** Returns one line for people to read. */
    @Override
    public String toString() {
        return state.toString();
    }
}
