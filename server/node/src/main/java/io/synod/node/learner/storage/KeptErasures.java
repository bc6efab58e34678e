package io.synod.node.learner.storage;

import io.synod.erasure.ErasureRecord;
import io.synod.erasure.ErasureSpan;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a learner's {@link ErasureRecord} in step with its log, and in its {@link ErasureFile} (rule E10). Only
 * {@link #save} waits for the disk, and it holds up no other call. Thread-safe.
 */
public final class KeptErasures {

    /**
     * A part of the record.
     *
     * @param through the instance up to which the page reaches
     * @param last the log's last instance with an erasure; 0 if there is none
     * @param inherited how many erasures of former logs the log has yet to repeat
     */
    public record Page(List<ErasureSpan> spans, List<ErasureRecord.Gap> gaps, long through, long last, int inherited) {}

    private final @Nullable Path directory;
    private final ErasureRecord record;
    private final List<ErasureSpan> unsaved = new ArrayList<>();
    private final Object saving = new Object();
    private volatile Runnable onGap = () -> {};
    private volatile LogId log;

    /** No erasure lies after this instance, up to the last delivered one. */
    private long last;

    /** Whether the file has the record but for {@link #unsaved}. */
    private boolean isAppendable;

    /**
     * Reads the record of a learner whose store is open.
     *
     * @param directory the learner's data directory; null for a learner without a disk
     * @param continuation what the log takes over from former logs; null for nothing
     * @param stored the last instance in the store
     * @param lastErasure the last instance with an erasure up to there; 0 if there is none
     */
    public KeptErasures(@Nullable Path directory, LogId log, @Nullable Continuation continuation, long stored,
            long lastErasure) throws IOException {
        this.directory = directory;
        this.log = log;
        this.last = lastErasure;
        // The instances beyond the store are delivered again.
        this.record = directory == null ? new ErasureRecord()
                : ErasureFile.read(directory).recordOf(log, continuation).upTo(stored);
    }

    /** Sets the action that the loop's thread runs when the record may have got a gap. */
    public void whenGap(Runnable action) {
        onGap = action;
    }

    /** Takes the next instance of a log, before any reader gets it. Only the loop's thread calls it. */
    public void delivered(LogId of, long instance, Bytes batch) {
        name(of);
        if (!LogEntry.Erasure.allIn(batch).isEmpty()) {
            synchronized (this) {
                ErasureSpan span = ErasureSpan.of(last, instance, batch);
                last = instance;
                add(span);
            }
        }
    }

    /**
     * Notes that the learner continues after a snapshot. Only the loop's thread calls it.
     *
     * @param lastErasure the log's last erasure, which may lie among the instances that follow in the same round
     */
    public void skipped(LogId of, long snapshot, long lastErasure) {
        name(of);
        synchronized (this) {
            last = Math.min(snapshot, lastErasure);
        }
        onGap.run();
    }

    private void name(LogId of) {
        if (!of.equals(log)) {
            synchronized (this) {
                log = of;
                isAppendable = false;
            }
        }
    }

    /** Adds a span of this log, unless it lies ahead of what the learner has delivered. */
    public synchronized void add(ErasureSpan span) {
        if (span.instance() <= last && record.add(span) && directory != null) {
            unsaved.add(span);
        }
    }

    /** Returns all gaps, in ascending order. */
    public synchronized List<ErasureRecord.Gap> gaps() {
        return record.gaps(0, last);
    }

    /** See {@link ErasureRecord#spans(long, long, int)}. */
    public synchronized List<ErasureSpan> spans(long after, long through, int limit) {
        return record.spans(after, through, limit);
    }

    /** Returns the part after an instance, up to the instance at which it has so many erasures. */
    public synchronized Page page(long after, int limit) {
        List<ErasureSpan> spans = record.spans(after, last, limit);
        boolean isFull = spans.stream().mapToInt(span -> span.erasures().size()).sum() >= limit;
        long through = isFull ? spans.getLast().instance() : Math.max(after, last);
        return new Page(spans, record.gaps(after, through), through, last, record.inheritedCount());
    }

    /** Returns the first erasures of former logs that the log has yet to repeat. */
    public synchronized List<LogEntry.Erasure> inherited(int limit) {
        return record.inherited(limit);
    }

    /** Makes the record durable. A log without erasures gets no file. */
    public void save() throws IOException {
        synchronized (saving) {
            LogId named;
            boolean appends;
            List<ErasureSpan> spans;
            List<LogEntry.Erasure> inherited;
            synchronized (this) {
                named = log;
                appends = isAppendable;
                spans = appends ? List.copyOf(unsaved) : record.spans();
                inherited = appends ? List.of() : record.inherited();
                if (directory == null || (spans.isEmpty() && inherited.isEmpty())) {
                    return;
                }
                unsaved.clear();
                isAppendable = false;
            }
            if (appends) {
                ErasureFile.append(directory, spans);
            } else {
                ErasureFile.write(directory, named, inherited, spans);
            }
            synchronized (this) {
                isAppendable = named.equals(log);
            }
        }
    }
}
