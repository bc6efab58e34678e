package io.synod;

import java.util.AbstractList;
import java.util.List;

/**
 * The streams of an {@link AggregateEvent} that is not in the log yet. A record has no field beside its components, so
 * this list marks the event, and notes whether the fold has asked for its position. The note holds even if the fold
 * catches the refusal.
 */
final class UnwrittenStreams extends AbstractList<String> {

    private final List<String> streams;
    private volatile boolean isPositionAsked;

    UnwrittenStreams(List<String> streams) {
        this.streams = streams;
    }

    IllegalStateException refusePosition() {
        isPositionAsked = true;
        return new IllegalStateException("the event has no position yet, and is folded again once it is in the log");
    }

    boolean isPositionAsked() {
        return isPositionAsked;
    }

    @Override
    public String get(int index) {
        return streams.get(index);
    }

    @Override
    public int size() {
        return streams.size();
    }
}
