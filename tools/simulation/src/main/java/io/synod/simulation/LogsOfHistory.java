package io.synod.simulation;

import io.synod.model.History;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.simulation.world.ClusterListener;
import org.jspecify.annotations.Nullable;

/** Tells the history of a run when logs begin and end. */
final class LogsOfHistory implements ClusterListener {

    private final History history;
    private boolean presentLogKnown;

    LogsOfHistory(History history) {
        this.history = history;
    }

    /** Whether the history knows the present log. It does not while acceptors have yet to form that log. */
    boolean isPresentLogKnown() {
        return presentLogKnown;
    }

    @Override
    public void logEnded(Continuation next) {
        history.recovering();
        presentLogKnown = false;
    }

    @Override
    public void logBegan(LogId log, @Nullable Continuation continued) {
        if (continued == null) {
            history.firstLog(log.toString());
        } else {
            history.recovered(log.toString(), continued.log().toString(), continued.instance());
        }
        presentLogKnown = true;
    }
}
