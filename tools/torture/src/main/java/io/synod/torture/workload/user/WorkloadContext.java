package io.synod.torture.workload.user;

import io.synod.cli.load.generator.DeliveryStats;
import io.synod.model.History;
import io.synod.torture.application.Mark;
import io.synod.torture.cluster.Endpoints;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What all workloads of a run share. Thread-safe. */
public final class WorkloadContext {

    /** Takes what the workloads find wrong by themselves, and tells them about recoveries. Any thread calls it. */
    public interface Referee {

        /** The product has given an answer that breaks a promise. */
        void safety(String what);

        /** A part of the product has failed in a way that no fault explains. */
        void crash(String what);

        /** Returns how often a recovery or a restore has begun or ended. The number is odd during a recovery. */
        int era();
    }

    public final Endpoints endpoints;
    public final History history;
    public final Referee referee;
    final DeliveryStats deliveries;
    public final LogStarts logStarts;
    public final ErasableValues erasable = new ErasableValues();
    private final Map<String, Runnable> awaited = new ConcurrentHashMap<>();
    private @Nullable Mark frontier;
    private volatile boolean hasForgotten;

    /** @param deliveries is told of each acknowledged write */
    public WorkloadContext(Endpoints endpoints, History history, Referee referee, DeliveryStats deliveries) {
        this.endpoints = endpoints;
        this.history = history;
        this.referee = referee;
        this.deliveries = deliveries;
        this.logStarts = new LogStarts(endpoints, referee);
    }

    /** Runs an action when a reader is first given the value with an id, on that reader's thread. */
    public void whenRead(String id, Runnable action) {
        awaited.put(id, action);
    }

    /** Says that a reader was given the value with an id. */
    void wasRead(String id) {
        Runnable action = awaited.remove(id);
        if (action != null) {
            action.run();
        }
    }

    /** Says that a reader of the whole log has got this far. */
    public synchronized void readUpTo(Mark next) {
        Mark known = frontier;
        if (known == null || !known.log().equals(next.log()) || known.place().compareTo(next.place()) < 0) {
            frontier = next;
        }
    }

    /** Returns how far the log has been read, which is the place that conditions name; null before the first read. */
    public synchronized @Nullable Mark frontier() {
        return frontier;
    }

    /** Returns whether any learner, even a former one, may rightly have lacked a part of the log. */
    public boolean hasForgotten() {
        if (endpoints.readers().stream().anyMatch(reader -> endpoints.mayLackBeginning(reader.name()))) {
            hasForgotten = true;
        }
        return hasForgotten;
    }
}
