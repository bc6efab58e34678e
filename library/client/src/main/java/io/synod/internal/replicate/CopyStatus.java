package io.synod.internal.replicate;

import io.synod.internal.Failure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Says whether a copy answers, and what is wrong with it. Each problem is logged when it begins. Thread-safe. */
final class CopyStatus {

    private static final System.Logger log = System.getLogger(CopyStatus.class.getName());

    /** What can be wrong with a copy that has not stopped for good. */
    enum Concern {
        /** An entry has been running for long. The copy answers nothing. */
        STUCK,
        /** The copy differed from the others, and loads their state. It answers nothing. */
        DIFFERS,
        /** No learner has given the copy its state yet. */
        START,
        /** The state cannot be stored. */
        STATE,
        /** Learners do not take snapshots. */
        SNAPSHOTS,
        /** This process's version cannot be activated. */
        ACTIVATION,
        /** A command has thrown an {@link Error}. */
        ERROR,
        /** Commands use an old time, because their entries have no timestamps. */
        TIME,
        /** Listeners have missed events. */
        EVENTS
    }

    private final String name;
    private final Map<Concern, String> concerns = new ConcurrentSkipListMap<>();
    private volatile @Nullable RuntimeException failure;
    private volatile @Nullable String unavailable;
    private volatile boolean closed;
    private long stateWarnings;

    CopyStatus(String name) {
        this.name = name;
    }

    /** Notes a problem, and returns whether there was none of its kind. */
    synchronized boolean warn(Concern concern, String text) {
        String line = "this copy of '" + name + "' " + text;
        String before = concerns.put(concern, line);
        refresh();
        if (!line.equals(before) && !closed) {
            boolean isGrave = concern == Concern.STUCK || concern == Concern.DIFFERS || concern == Concern.STATE
                    || concern == Concern.ERROR;
            log.log(isGrave ? System.Logger.Level.ERROR : System.Logger.Level.WARNING, () -> "T" + line.substring(1));
        }
        return before == null;
    }

    /** Notes that the state cannot be stored, and returns whether that is news. */
    synchronized boolean warnOfState(RuntimeException why) {
        stateWarnings++;
        return warn(Concern.STATE, "takes no snapshots, because its state cannot be stored: "
                + (why instanceof IllegalArgumentException ? why.getMessage() : why));
    }

    /**
     * Returns an action to run once the present state has proved storable. The action ends the warning that the state cannot be
     * stored, unless that warning was given again in the meantime, for a later state.
     */
    synchronized Runnable onceStorable() {
        long warningsSoFar = stateWarnings;
        return () -> clearState(warningsSoFar);
    }

    private synchronized void clearState(long warningsSoFar) {
        if (stateWarnings == warningsSoFar) {
            clear(Concern.STATE);
        }
    }

    void clear(Concern concern) {
        if (concerns.containsKey(concern)) {
            synchronized (this) {
                concerns.remove(concern);
                refresh();
            }
        }
    }

    private void refresh() {
        unavailable = concerns.getOrDefault(Concern.STUCK, concerns.get(Concern.DIFFERS));
    }

    boolean has(Concern concern) {
        return concerns.containsKey(concern);
    }

    /** Notes that the copy has stopped for good. */
    void stop(RuntimeException why) {
        failure = why;
        if (!closed) {
            log.log(System.Logger.Level.ERROR,
                    () -> "This copy of '" + name + "' has stopped, and answers no call: " + why.getMessage());
        }
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns why this copy has stopped for good, in one line; null while it runs. */
    @Nullable
    String whyStopped() {
        RuntimeException why = failure;
        return why == null ? null : "this copy of '" + name + "' has stopped: " + why.getMessage();
    }

    /** Returns why this copy answers nothing, for now or for good; null if it answers. */
    @Nullable
    String whyUnavailable() {
        return failure == null ? unavailable : whyStopped();
    }

    /** Throws why this copy has stopped, if it has. */
    void requireRunning() {
        String why = whyStopped();
        if (why != null) {
            throw new Failure(why, failure);
        }
    }

    /** Throws why this copy answers nothing, if that is so. */
    void requireAvailable() {
        String why = whyUnavailable();
        if (why != null) {
            throw new Failure(why, failure);
        }
    }

    /** Returns a line for each problem with which the copy goes on answering. */
    List<String> warnings() {
        return closed || failure != null ? List.of() : concerns.entrySet().stream()
                .filter(concern -> concern.getKey() != Concern.STUCK && concern.getKey() != Concern.DIFFERS)
                .map(Map.Entry::getValue).toList();
    }
}
