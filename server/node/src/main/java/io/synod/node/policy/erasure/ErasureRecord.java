package io.synod.node.policy.erasure;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a learner knows of the erasures of its log, also after retention has dropped their instances (rule E10). The
 * record consists of {@linkplain ErasureSpan spans}. Each span is a fact about the log, so spans may come from any
 * source, in any order, and more than once. The instances that no span covers are the record's <i>gaps</i>.
 *
 * <p>This object knows what all spans cover, but <i>holds</i> only those that are not stored elsewhere.
 *
 * <p>The record also has the <i>inherited</i> erasures: those that a former log made after the part that this log took
 * over, and that this log has yet to repeat (rule E11).
 */
@Deterministic
public final class ErasureRecord {

    /** The instances after one and up to another, which may have erasures that the record lacks. */
    public record Gap(long after, long through) {}

    private final NavigableMap<Long, ErasureSpan> held = new TreeMap<>();

    /** The stretches that the spans cover together, as their last instance by the instance before their first. */
    private final NavigableMap<Long, Long> covered = new TreeMap<>();

    private final Map<Bytes, LogPosition> inherited = new LinkedHashMap<>();

    private int heldErasures;
    private long forgotten;

    /** Adds a span, and holds it if it says anything new. */
    public void add(ErasureSpan span) {
        if (span.instance() > forgotten && note(span)) {
            ErasureSpan shorter = held.put(span.instance(), span);
            heldErasures += span.erasures().size() - (shorter == null ? 0 : shorter.erasures().size());
        }
    }

    /** Adds a span that is stored elsewhere, and returns whether it says anything new. */
    public boolean note(ErasureSpan span) {
        dropInheritedIn(span);
        Map.Entry<Long, Long> known = covered.floorEntry(span.after());
        if (known != null && known.getValue() >= span.instance()) {
            return false;
        }
        cover(span.after(), span.instance());
        return true;
    }

    /** Stops holding a span, because it is stored now. */
    public void release(ErasureSpan span) {
        if (held.remove(span.instance(), span)) {
            heldErasures -= span.erasures().size();
        }
    }

    /** Makes a gap of all that neither another record nor a held span covers. */
    public void coverOnly(ErasureRecord stored) {
        covered.clear();
        covered.putAll(stored.covered);
        held.values().forEach(span -> cover(span.after(), span.instance()));
    }

    /** Drops the oldest spans until at most so many erasures are held. Their instances are a gap for good. */
    public void keepNewest(int erasures) {
        while (heldErasures > erasures) {
            ErasureSpan oldest = held.firstEntry().getValue();
            release(oldest);
            forgotten = oldest.instance();
            Map<Long, Long> begun = covered.headMap(forgotten, false);
            long end = begun.values().stream().reduce(forgotten, Math::max);
            begun.clear();
            if (end > forgotten) {
                covered.put(forgotten, end);
            }
        }
    }

    /** Returns the last instance that {@link #keepNewest} has dropped; 0 for none. */
    public long forgotten() {
        return forgotten;
    }

    private void cover(long after, long through) {
        Map.Entry<Long, Long> before = covered.floorEntry(after);
        long start = before != null && before.getValue() >= after ? before.getKey() : after;
        Map<Long, Long> joined = covered.subMap(start, true, through, true);
        long end = joined.values().stream().reduce(through, Math::max);
        joined.clear();
        covered.put(start, end);
    }

    private void dropInheritedIn(ErasureSpan span) {
        for (LogEntry.Erasure made : span.erasures()) {
            inherited.computeIfPresent(made.stream(),
                    (stream, before) -> made.before().isBefore(before) ? before : null);
        }
    }

    /**
     * Adds erasures of a former log. A span that is added afterwards ends those that it repeats.
     *
     * @param last the last instance that both logs have. This log has other values after it, which must stay
     */
    public void inherit(List<LogEntry.Erasure> erasures, long last) {
        for (LogEntry.Erasure erasure : erasures) {
            inherited.merge(erasure.stream(), ErasureSpan.limited(erasure, last + 1).before(),
                    (one, other) -> one.isBefore(other) ? other : one);
        }
    }

    /** Returns the inherited erasures, at most one for each stream. */
    public List<LogEntry.Erasure> inherited() {
        return inherited(Integer.MAX_VALUE);
    }

    /** Returns the first inherited erasures. */
    public List<LogEntry.Erasure> inherited(int limit) {
        return inherited.entrySet().stream().limit(limit)
                .map(one -> new LogEntry.Erasure(one.getKey(), one.getValue())).toList();
    }

    /** Returns whether the record has neither spans nor inherited erasures. */
    public boolean isEmpty() {
        return covered.isEmpty() && inherited.isEmpty();
    }

    public int inheritedCount() {
        return inherited.size();
    }

    /** Returns the held spans, in the order of their instances. */
    public List<ErasureSpan> held() {
        return List.copyOf(held.values());
    }

    public int heldErasures() {
        return heldErasures;
    }

    /** Offers the held spans to a page. */
    public void offerTo(SpanPage page) {
        for (ErasureSpan span : held.tailMap(page.after(), false).values()) {
            if (page.endsBefore(span.instance())) {
                break;
            }
            page.offer(span);
        }
    }

    /** Returns the gaps among the instances after one and up to another, in ascending order. */
    public List<Gap> gaps(long after, long through) {
        List<Gap> gaps = new ArrayList<>();
        long known = after;
        for (Map.Entry<Long, Long> stretch : covered.headMap(through, false).entrySet()) {
            if (stretch.getKey() > known) {
                gaps.add(new Gap(known, stretch.getKey()));
            }
            known = Math.max(known, stretch.getValue());
        }
        if (known < through) {
            gaps.add(new Gap(known, through));
        }
        return gaps;
    }
}
