package io.synod.node.policy.repair;

import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the work on a learner's stored past. A lane runs one job at a time, in the order of the requests. Each method
 * returns the jobs that begin now. Not thread-safe.
 */
@Deterministic
public final class MaintenanceQueue<J> {

    /** The keepers change no stored instance, and a cut that frees the disk must not wait for a long erasure. */
    public enum Lane {
        /** Erasing, checking and filling. A fill during an erasure could put back what that erasure has passed. */
        STORE,
        /** Keeping the values of objects before a cut (rule O1), which may wait for a peer. */
        OBJECTS,
        /** Keeping the origins of streams before a cut (rule T10), for which the store's thread waits. */
        ORIGINS
    }

    private final Map<J, Lane> waiting = new LinkedHashMap<>();
    private final Map<J, Lane> running = new LinkedHashMap<>();
    private final Set<J> resting = new LinkedHashSet<>();

    /** Has a job run once more after this call. Requests that come before that run share it. */
    public List<J> onRequested(J job, Lane lane) {
        waiting.putIfAbsent(job, lane);
        return begin();
    }

    /** Frees a job's lane. The job itself does not run again before {@link #onRested}. */
    public List<J> onEnded(J job) {
        if (running.remove(job) == null) {
            throw new IllegalStateException(job + " has ended, but was not running");
        }
        resting.add(job);
        return begin();
    }

    public List<J> onRested(J job) {
        resting.remove(job);
        return begin();
    }

    private List<J> begin() {
        List<J> begun = new ArrayList<>();
        waiting.forEach((job, lane) -> {
            if (!running.containsValue(lane) && !resting.contains(job)) {
                running.put(job, lane);
                begun.add(job);
            }
        });
        begun.forEach(waiting::remove);
        return begun;
    }
}
