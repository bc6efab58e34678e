package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.logging.Logger;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.erasure.SpanPage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a learner's {@link ErasureRecord} in step with its log, and in its {@link ErasureFile} (rule E10). The heap
 * has only the spans that are not saved yet. A learner without a disk keeps the newest, and has a gap before them.
 *
 * <p>Only the methods that throw {@link IOException} wait for the disk, and they hold up no other. Thread-safe.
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

    /** How many erasures a learner without a disk keeps. */
    static final int IN_MEMORY_MAX = 100_000;

    private static final int UNSAVED_MAX = 10_000;
    private static final Logger logger = Logger.of(KeptErasures.class);

    private final boolean hasDisk;
    @GuardedBy("this")
    private final ErasureRecord record = new ErasureRecord();
    /** Guards the file and the fields about it. It is taken before this object's monitor, which guards the record. */
    private final Object disk = new Object();
    private volatile Runnable onGap = () -> {};
    private volatile LogId log;

    /** No erasure lies after this instance, up to the last delivered one. */
    @GuardedBy("this")
    private long last;

    @GuardedBy("disk")
    private @Nullable ErasureIndex index;

    /** Whether the file has damage, or lines that may not count any more. */
    @GuardedBy("disk")
    private boolean needsRewrite;

    /**
     * Makes the record of a learner in memory.
     *
     * @param lastErasure the last delivered instance with an erasure; 0 if there is none
     */
    public KeptErasures(LogId log, long lastErasure) {
        this.hasDisk = false;
        this.log = log;
        this.last = lastErasure;
    }

    /**
     * Reads the record of a learner whose store is open.
     *
     * @param directory the learner's data directory
     * @param continuation what the log takes over from former logs; null for nothing
     * @param stored the last instance in the store
     * @param lastErasure the last instance with an erasure up to there; 0 if there is none
     */
    public KeptErasures(Path directory, LogId log, @Nullable Continuation continuation, long stored,
            long lastErasure) throws IOException {
        this.hasDisk = true;
        this.log = log;
        this.last = lastErasure;
        ErasureFile file = ErasureFile.of(directory, log, continuation);
        file.bequeath(record);
        // The instances beyond the store are delivered again.
        index = new ErasureIndex(file.upTo(stored), record);
        needsRewrite = !index.isTidy();
    }

    /** Sets the action that any thread runs when the record may have got a gap. It must not wait. */
    public void whenGap(Runnable action) {
        onGap = action;
    }

    /** Takes the next instance of a log, before any reader gets it. Only the loop's thread calls it. */
    public void delivered(LogId of, long instance, Bytes batch) {
        log = of;
        if (!LogEntry.Erasure.allIn(batch).isEmpty()) {
            synchronized (this) {
                ErasureSpan span = ErasureSpan.of(last, instance, batch);
                last = instance;
                hold(span);
            }
        }
    }

    /**
     * Notes that the learner continues after a snapshot. Only the loop's thread calls it.
     *
     * @param lastErasure the log's last erasure, which may lie among the instances that follow in the same round
     */
    public void skipped(LogId of, long snapshot, long lastErasure) {
        log = of;
        synchronized (this) {
            last = Math.min(snapshot, lastErasure);
        }
        onGap.run();
    }

    /** Adds a span of this log, unless it lies ahead of what the learner has delivered. */
    public void add(ErasureSpan span) throws IOException {
        if (hold(span)) {
            save();
        }
    }

    /** Returns whether it is time to save. */
    private synchronized boolean hold(ErasureSpan span) {
        if (span.instance() <= last) {
            record.add(span);
        }
        if (!hasDisk) {
            record.keepNewest(IN_MEMORY_MAX);
        }
        return hasDisk && record.heldErasures() >= UNSAVED_MAX;
    }

    /** Returns the gaps to fill, in ascending order. Those are all, but for what a learner in memory has dropped. */
    public synchronized List<ErasureRecord.Gap> gaps() {
        return record.gaps(record.forgotten(), last);
    }

    /**
     * Returns the spans of a {@link SpanPage}. Any call may find damage and so make a gap. A caller that must know what
     * is missing therefore uses {@link #page}.
     *
     * @throws IOException also if the file has lost some of the spans, which are gaps from then on
     */
    public List<ErasureSpan> spans(long after, long through, int limit) throws IOException {
        return require(read(after, through, limit)).spans;
    }

    /**
     * Returns the part after an instance, up to the instance at which it has so many erasures. The page has every
     * erasure that its own gaps do not name.
     */
    public Page page(long after, int limit) throws IOException {
        Page page = read(after, Long.MAX_VALUE, limit);
        return page != null ? page : require(read(after, Long.MAX_VALUE, limit));
    }

    private static Page require(@Nullable Page page) throws IOException {
        if (page == null) {
            throw new IOException("the record of erasures is damaged, and is being filled again");
        }
        return page;
    }

    /** Returns null if it has found damage. */
    private @Nullable Page read(long after, long through, int limit) throws IOException {
        synchronized (disk) {
            SpanPage page;
            Page rest;
            synchronized (this) {
                page = new SpanPage(after, Math.min(through, last), limit);
                record.offerTo(page);
                rest = new Page(List.of(), record.gaps(after, last), Math.max(after, last), last,
                        record.inheritedCount());
            }
            if (index != null && !index.offerTo(page)) {
                onDamage(index.file());
                return null;
            }
            List<ErasureSpan> spans = page.spans();
            long end = page.isFull() ? spans.getLast().instance() : rest.through;
            return new Page(spans, rest.gaps.stream().filter(gap -> gap.after() < end).toList(), end, rest.last,
                    rest.inherited);
        }
    }

    /** Returns the first erasures of former logs that the log has yet to repeat. */
    public synchronized List<LogEntry.Erasure> inherited(int limit) {
        return record.inherited(limit);
    }

    /** Reads the whole file, makes gaps of what it has lost, and returns its length in bytes. */
    public long check() throws IOException {
        ErasureIndex checked;
        List<ErasureIndex.Block> blocks;
        synchronized (disk) {
            checked = index;
            if (checked == null) {
                return 0;
            }
            blocks = checked.blocks();
        }
        for (ErasureIndex.Block block : blocks) {
            synchronized (disk) {
                // Whoever has replaced the index meanwhile has read the whole file.
                if (checked.equals(index) && !checked.read(block, line -> {})) {
                    onDamage(checked.file());
                    save();
                }
            }
        }
        return blocks.isEmpty() ? 0 : blocks.getLast().end();
    }

    @GuardedBy("disk")
    private void onDamage(ErasureFile file) throws IOException {
        needsRewrite = true;
        load(file);
    }

    /** Indexes the file anew. What it has lost becomes a gap. */
    @GuardedBy("disk")
    private void load(ErasureFile file) throws IOException {
        ErasureRecord stored = new ErasureRecord();
        index = new ErasureIndex(file, stored);
        boolean hasLost;
        synchronized (this) {
            List<ErasureRecord.Gap> before = gaps();
            record.coverOnly(stored);
            hasLost = !gaps().equals(before);
        }
        if (hasLost) {
            logger.warn("{} has lost erasures. The learner takes them from its log or from other learners",
                    file.path());
            onGap.run();
        }
    }

    /** Makes the record durable. A log without erasures gets no file. */
    public void save() throws IOException {
        synchronized (disk) {
            if (index == null) {
                return;
            }
            LogId named;
            List<ErasureSpan> spans;
            List<LogEntry.Erasure> inherited;
            boolean appends = !needsRewrite && index.endsWithFile();
            synchronized (this) {
                named = log;
                appends &= named.equals(index.file().log());
                spans = record.held();
                inherited = appends ? List.of() : record.inherited();
                if (appends ? spans.isEmpty() : record.isEmpty()) {
                    return;
                }
            }
            needsRewrite = true;
            if (appends) {
                index.append(spans);
            } else {
                index.file().rewrite(named, inherited, spans);
                load(new ErasureFile(index.file().path(), named, ErasureFile.ALL));
            }
            needsRewrite = false;
            synchronized (this) {
                for (ErasureSpan span : spans) {
                    record.release(span);
                }
            }
        }
    }
}
