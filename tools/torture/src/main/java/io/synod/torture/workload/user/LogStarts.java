package io.synod.torture.workload.user;

import io.synod.torture.application.Mark;
import io.synod.torture.cluster.Endpoints;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where the log of each learner begins once the learner has caught up. A learner that has lost its store may
 * skip instances only while it catches up, and may have another log only until it has found the present log.
 * Thread-safe.
 */
public final class LogStarts {

    /** A time in which no learner loses its store and no log begins or ends. */
    public record Epoch(int era, int losses) {}

    /** In an epoch, a learner has stored the present log from an instance on, up to an instance of that epoch. */
    public record Beginning(Epoch epoch, String log, long firstInstance) {}

    private final Endpoints endpoints;
    private final WorkloadContext.Referee referee;
    private final Map<String, Beginning> byLearner = new ConcurrentHashMap<>();

    LogStarts(Endpoints endpoints, WorkloadContext.Referee referee) {
        this.endpoints = endpoints;
        this.referee = referee;
    }

    public Epoch epoch() {
        return new Epoch(referee.era(), endpoints.losses());
    }

    /** Takes note that a learner has caught up, which means nothing during a recovery. */
    public void caughtUp(String learner, Beginning beginning) {
        if (beginning.epoch.era % 2 == 0 && !endpoints.mayDrop(learner)) {
            byLearner.put(learner, beginning);
        }
    }

    /** Returns where a learner's log begins; null unless the learner has caught up in the present epoch. */
    public @Nullable Beginning of(String learner) {
        Beginning known = byLearner.get(learner);
        return known != null && known.epoch.equals(epoch()) ? known : null;
    }

    /**
     * Returns whether a learner may rightly answer that a place is gone, or that the place is of another log.
     *
     * @param before what {@link #of} returned before the call
     * @param named the place that the call named; null if it named none
     */
    public boolean mayRefuse(String learner, @Nullable Beginning before, @Nullable Mark named, boolean isOfOtherLog) {
        if (isOfOtherLog ? referee.era() == 0 : !endpoints.mayLackBeginning(learner)) {
            return false;
        }
        if (named == null || before == null || !before.epoch.equals(epoch())) {
            return true;
        }
        // A read that goes backwards from the first instance needs the instance before the first.
        return isOfOtherLog ? !named.log().equals(before.log) : named.place().instance() <= before.firstInstance;
    }
}
