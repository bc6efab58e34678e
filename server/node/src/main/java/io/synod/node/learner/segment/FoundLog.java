package io.synod.node.learner.segment;

import io.synod.storage.CommitTag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the files in a log's directory say, before any of them is changed.
 *
 * @param segments the segments that are in use, which the caller closes
 * @param marked the instance up to which the state and its mark say that the log was durable
 * @param last the last instance of the log
 * @param end the scan of the newest segment; null if there is no segment
 */
record FoundLog(StoreState state, Segments segments, long marked, long last, @Nullable SegmentScan end) {

    /** Reads the newest segment, and no other that the state knows. */
    static FoundLog in(Path directory, StoreState state, long marked) throws IOException {
        Segments segments = new Segments(directory, state.identity.tag());
        Predicate<SegmentName> used = state.used();
        // Of two segments with the same first instance, the later one has replaced the other.
        for (SegmentName name : SegmentName.allIn(directory)) {
            if (!name.isSnapshot() && (used.test(name) || isNew(directory, name, state))) {
                segments.add(segments.of(name));
            }
        }
        try {
            Segment newest = segments.at(Long.MAX_VALUE);
            if (newest == null) {
                return new FoundLog(state, segments, marked, marked, null);
            }
            SegmentScan end = newest.scan();
            long last = mayGrow(newest, state) ? lastIn(end, Math.max(marked, newest.first() - 1)) : marked;
            return new FoundLog(state, segments, marked, last, end);
        } catch (IOException e) {
            segments.close();
            throw e;
        }
    }

    private static boolean isNew(Path directory, SegmentName name, StoreState state) throws IOException {
        if (name.serial() <= state.highest || !name.log().equals(state.log)) {
            return false;
        }
        CommitTag named = SegmentFormat.tagIn(directory, name);
        return named == null || named.equals(state.identity.tag());
    }

    /** Returns whether commits may have appended to a segment since a state was written. */
    static boolean mayGrow(Segment segment, StoreState state) {
        return segment.name().serial() == state.growing || segment.name().serial() > state.highest;
    }

    /** A bad record that nothing proves to have been durable is a torn write, and ends the log (rule G6). */
    private static long lastIn(SegmentScan newest, long durable) {
        long last = Math.max(durable, newest.durableThrough());
        while (newest.places().of(last + 1) != null) {
            last++;
        }
        return last;
    }
}
