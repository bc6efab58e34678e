package io.synod.node.policy.erasure;

import io.synod.role.Deterministic;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Collects the first spans that cover any instance after one and up to another. Spans may be offered in any order and
 * more than once, and the page never holds more than it returns.
 */
@Deterministic
public final class SpanPage {

    private final long after;
    private final long through;
    private final int limit;
    private final NavigableMap<Long, ErasureSpan> spans = new TreeMap<>();
    private int erasures;

    /** @param limit the page ends with the span at which it has so many erasures; 1 or more */
    public SpanPage(long after, long through, int limit) {
        this.after = after;
        this.through = through;
        this.limit = limit;
    }

    long after() {
        return after;
    }

    /** Returns whether the page is about any instance after one and up to another. */
    public boolean concerns(long otherAfter, long otherThrough) {
        return otherThrough > after && otherAfter < through;
    }

    /** Returns whether the page is full of spans that end before an instance. */
    public boolean endsBefore(long instance) {
        return isFull() && spans.lastKey() < instance;
    }

    public boolean isFull() {
        return erasures >= limit;
    }

    public void offer(ErasureSpan span) {
        ErasureSpan known = spans.get(span.instance());
        if (concerns(span.after(), span.instance()) && (known == null || span.after() < known.after())) {
            spans.put(span.instance(), span);
            erasures += span.erasures().size() - (known == null ? 0 : known.erasures().size());
            while (erasures - spans.lastEntry().getValue().erasures().size() >= limit) {
                erasures -= spans.pollLastEntry().getValue().erasures().size();
            }
        }
    }

    /** Returns the spans in the order of their instances. */
    public List<ErasureSpan> spans() {
        return List.copyOf(spans.values());
    }
}
