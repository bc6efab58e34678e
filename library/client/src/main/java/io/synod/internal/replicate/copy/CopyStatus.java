package io.synod.internal.replicate.copy;

import io.synod.internal.Failure;
import io.synod.role.Deterministic;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a copy answers, and what is wrong with it. Each problem is logged when it begins. Any thread may call
 * the public methods.
 */
@Deterministic
public final class CopyStatus {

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
    private final Consumer<CopyEffect> out;
    private final Map<Concern, String> concerns = new EnumMap<>(Concern.class);
    private volatile @Nullable RuntimeException failure;
    private volatile @Nullable String unavailable;
    private volatile List<String> warnings = List.of();
    private volatile boolean closed;
    private long stateWarnings;

    CopyStatus(String name, Consumer<CopyEffect> out) {
        this.out = out;
        this.name = name;
    }

    /** Notes a problem, and returns whether there was none of its kind. */
    boolean warn(Concern concern, String text) {
        String line = "this copy of '" + name + "' " + text;
        String before = concerns.put(concern, line);
        refresh();
        if (!line.equals(before) && !closed) {
            boolean isGrave = concern == Concern.STUCK || concern == Concern.DIFFERS || concern == Concern.STATE
                    || concern == Concern.ERROR;
            out.accept(new CopyEffect.Log(isGrave ? CopyEffect.Severity.ERROR : CopyEffect.Severity.WARNING,
                    "T" + line.substring(1)));
        }
        return before == null;
    }

    /** Notes that the state cannot be stored, and returns whether that is news. */
    boolean warnOfState(RuntimeException why) {
        stateWarnings++;
        return warn(Concern.STATE, "takes no snapshots, because its state cannot be stored: "
                + (why instanceof IllegalArgumentException ? why.getMessage() : why));
    }

    /** Returns how often the state was found unstorable. */
    long stateWarnings() {
        return stateWarnings;
    }

    void clear(Concern concern) {
        if (concerns.remove(concern) != null) {
            refresh();
        }
    }

    private void refresh() {
        unavailable = concerns.getOrDefault(Concern.STUCK, concerns.get(Concern.DIFFERS));
        warnings = concerns.entrySet().stream()
                .filter(concern -> concern.getKey() != Concern.STUCK && concern.getKey() != Concern.DIFFERS)
                .map(Map.Entry::getValue).toList();
    }

    boolean has(Concern concern) {
        return concerns.containsKey(concern);
    }

    /** Notes that the copy has stopped for good. */
    void stop(RuntimeException why) {
        failure = why;
        if (!closed) {
            out.accept(new CopyEffect.Log(CopyEffect.Severity.ERROR,
                    "This copy of '" + name + "' has stopped, and answers no call: " + why.getMessage()));
        }
    }

    void close() {
        closed = true;
    }

    /** Returns whether the application has closed the copy. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns why this copy has stopped for good, in one line; null while it runs. */
    public @Nullable String whyStopped() {
        RuntimeException why = failure;
        return why == null ? null : "this copy of '" + name + "' has stopped: " + why.getMessage();
    }

    /** Returns why this copy answers nothing, for now or for good; null if it answers. */
    public @Nullable String whyUnavailable() {
        return failure == null ? unavailable : whyStopped();
    }

    /** Throws why this copy has stopped, if it has. */
    public void requireRunning() {
        String why = whyStopped();
        if (why != null) {
            throw refusal(why);
        }
    }

    /** Throws why this copy answers nothing, if that is so. */
    public void requireAvailable() {
        String why = whyUnavailable();
        if (why != null) {
            throw refusal(why);
        }
    }

    /** Returns the failure of a call that this copy does not answer. */
    Failure refusal(String why) {
        return failure instanceof Failure.Denied ? new Failure.Denied(why) : new Failure(why, failure);
    }

    /** Returns a line for each problem with which the copy goes on answering. */
    public List<String> warnings() {
        return closed || failure != null ? List.of() : warnings;
    }
}
