package io.synod.torture.workload.user;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Keeps track of the tasks by which one workload must prove, in each round anew, that it works. Thread-safe. */
public final class Proofs {

    private final Set<String> tasks = new LinkedHashSet<>();
    private final Set<String> missing = new LinkedHashSet<>();
    private int round;

    /** Adds a task, which is named in findings. */
    public synchronized void require(String task) {
        tasks.add(task);
        missing.add(task);
    }

    /** Begins a new round, in which no task is done yet. */
    public synchronized void forget() {
        round++;
        missing.addAll(tasks);
    }

    public synchronized int round() {
        return round;
    }

    /** Says that a task is done. Work that began in an earlier round proves nothing. */
    public synchronized void done(String task, int beganInRound) {
        if (beganInRound == round) {
            missing.remove(task);
        }
    }

    public synchronized List<String> missing() {
        return List.copyOf(missing);
    }
}
