package io.synod.simulation.application;

import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.learner.Pages;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Checks that all copies of one object have the same state after the same entry, and follows the object's time. */
final class ObjectCheck {

    /** The log's time moves by more than this only if the clocks of a majority of the acceptors are wrong. */
    static final long JUMP_MILLIS = TimeUnit.DAYS.toMillis(1);

    private record Position(LogId log, long instance, int index) {}

    private record State(SimulatedProcess first, int generation, long outcomes, long fingerprint) {}

    private final String object;
    private final Checks checks;
    private final SnapshotCheck snapshots;
    private final Map<Position, State> states = new HashMap<>();
    private final Map<LogId, Long> highest = new HashMap<>();
    private long millis;
    private boolean hasTime;
    private int jumps;

    ObjectCheck(String object, Applications.Shared shared) {
        this.object = object;
        this.checks = shared.checks();
        this.snapshots = new SnapshotCheck(object, shared);
    }

    /** Returns the object's name. */
    String object() {
        return object;
    }

    SnapshotCheck snapshots() {
        return snapshots;
    }

    /** Says that a copy was given a value of the log. */
    void applied(SimulatedProcess process, LogId log, Pages.Value value, ObjectMachine<?> copy) {
        if (!object.equals(ObjectLayout.objectOf(value.bytes()))) {
            return;
        }
        if (value.instance() > highest.getOrDefault(log, 0L)) {
            highest.put(log, value.instance());
            followTime(process, LogEntry.Timestamp.millisOf(value.stamp()));
        }
        if (copy.generation() >= 0) {
            State own = new State(process, copy.generation(), copy.outcomes(), copy.fingerprint());
            State other = states.computeIfAbsent(new Position(log, value.instance(), value.index()), _ -> own);
            checks.that(
                    own.generation == other.generation && own.outcomes == other.outcomes
                            && own.fingerprint == other.fingerprint,
                    "objects", "%s and %s differ after the entry at %d:%d", process, other.first, value.instance(),
                    value.index());
        }
    }

    private void followTime(SimulatedProcess process, long next) {
        if (millis != 0 && !hasTime && next != LogEntry.Timestamp.NONE) {
            process.note("finds that the log has a time again");
        }
        hasTime = next != LogEntry.Timestamp.NONE;
        if (hasTime) {
            jumps += millis != 0 && next - millis > JUMP_MILLIS ? 1 : 0;
            millis = next;
        }
    }

    /** Returns whether the newest entry that any copy has read has a time. */
    boolean hasTime() {
        return hasTime;
    }

    /** Returns how often the log's time has jumped ahead between two entries of the object. */
    int jumps() {
        return jumps;
    }
}
