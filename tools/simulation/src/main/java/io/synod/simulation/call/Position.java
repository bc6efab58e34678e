package io.synod.simulation.call;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;

/** A place in a certain log, as a reader remembers it. */
public record Position(LogId log, LogPosition position) {

    /** Returns where a reader continues after the value at this place. */
    public Position next() {
        return new Position(log, new LogPosition(position.instance(), position.index() + 1));
    }

    /** Returns a place as the history knows it. */
    public static io.synod.model.Place inHistory(LogPosition position) {
        return new io.synod.model.Place(position.instance(), position.index());
    }
}
