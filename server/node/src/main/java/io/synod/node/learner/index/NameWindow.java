package io.synod.node.learner.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the streams of a learner without a disk, which has no index. One search of the log in memory finds a bounded
 * number of consecutive names. The following pages come from those names and from the instances that are new, so most
 * pages do not search the log. Thread-safe.
 */
final class NameWindow {

    /** So many names take about 2 MB, or 6 MB if all have the greatest length. */
    static final int NAMES_MAX = 16_384;

    private final DeliveredLog log;

    /** All streams from {@link #start} on and before {@link #end} that have a value up to {@link #searched}. */
    @GuardedBy("this")
    private final NavigableMap<Bytes, StreamEnd> names = new TreeMap<>(NameRange.ORDER);

    @GuardedBy("this")
    private Bytes start = Bytes.EMPTY;
    /** Null if the window reaches beyond the last name. */
    @GuardedBy("this")
    private @Nullable Bytes end;
    @GuardedBy("this")
    private long searched;
    @GuardedBy("this")
    private LogId searchedLog = LogId.UNKNOWN;
    @GuardedBy("this")
    private long searches;

    NameWindow(DeliveredLog log) {
        this.log = log;
    }

    synchronized StreamList list(NameRange range, int limit) {
        if (searches > 0 && searchedLog.equals(log.logId()) && NameRange.ORDER.compare(start, range.start()) <= 0
                && isBeforeEnd(range.start())) {
            searchNewInstances();
            List<StreamEnd> found = find(range, limit);
            if (found.size() > limit || holdsTheRestOf(range)) {
                return StreamList.of(found, limit, searched);
            }
        }
        names.clear();
        start = range.start();
        end = null;
        searched = log.first() - 1;
        searchedLog = log.logId();
        searches++;
        searchNewInstances();
        List<StreamEnd> found = find(range, limit);
        // The page is short if retention has dropped most streams of the window during the search.
        return found.size() > limit || holdsTheRestOf(range) ? StreamList.of(found, limit, searched)
                : new StreamList(found, names.lastKey(), searched);
    }

    @GuardedBy("this")
    private boolean holdsTheRestOf(NameRange range) {
        return end == null || !range.reaches(end);
    }

    /** Returns how often the whole log was searched. */
    synchronized long searches() {
        return searches;
    }

    @GuardedBy("this")
    private List<StreamEnd> find(NameRange range, int limit) {
        long firstInstance = log.first();
        List<StreamEnd> found = new ArrayList<>();
        for (StreamEnd stream : names.tailMap(range.start()).values()) {
            if (found.size() > limit || !range.reaches(stream.name())) {
                break;
            }
            if (stream.instance() >= firstInstance) {
                found.add(stream);
            }
        }
        return found;
    }

    @GuardedBy("this")
    private void searchNewInstances() {
        for (long last = log.last(); searched < last;) {
            try {
                Delivered delivered = log.get(searched + 1);
                if (delivered != null) {
                    StreamEnd.allIn(delivered).values().forEach(this::add);
                }
                searched++;
            } catch (PositionGoneException e) {
                // The window may have older values of the streams that were missed, but those are dropped as well.
                searched = Math.max(searched + 1, e.firstInstance() - 1);
            }
        }
    }

    @GuardedBy("this")
    private void add(StreamEnd stream) {
        if (NameRange.ORDER.compare(stream.name(), start) < 0 || !isBeforeEnd(stream.name())
                || !NameRange.isName(stream.name())) {
            return;
        }
        // A copy of the name does not keep the whole batch in memory.
        Bytes name = Bytes.wrap(stream.name().toByteArray());
        names.remove(name);
        names.put(name, new StreamEnd(name, stream.instance(), stream.index(), stream.millis()));
        if (names.size() > NAMES_MAX) {
            end = names.lastKey();
            names.remove(end);
        }
    }

    @GuardedBy("this")
    private boolean isBeforeEnd(Bytes name) {
        return end == null || NameRange.ORDER.compare(name, end) < 0;
    }
}
