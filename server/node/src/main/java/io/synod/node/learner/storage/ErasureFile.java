package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.learner.state.LogState;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.CheckedLineReader;
import io.synod.storage.CheckedLines;
import io.synod.storage.HostErrors;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code erasures} in a learner's store, which holds its {@link ErasureRecord}. The first line names the log.
 * The inherited erasures follow, and then the spans in any order ({@link ErasureLines}). A damaged line is left out, so
 * a damaged span becomes a gap. The file may be larger than the heap.
 *
 * <p>Version 0.4.0 may have taken the store into another log without this file. So the record counts only as
 * far as the store's present log shares the instances of the named log.
 *
 * @param log the log that the file names; unknown if there is no file
 * @param shared the last instance that the present log shares with the named log; 0 if nothing in the file counts
 */
public record ErasureFile(Path path, LogId log, long shared) {

    /** Stands for the last shared instance if both logs are the same. */
    static final long ALL = Long.MAX_VALUE - 1;

    private static final Logger logger = Logger.of(ErasureFile.class);

    private static final String LOG = "log ";
    private static final String INHERITED = "inherited ";
    private static final String SPAN = "span ";

    /**
     * Returns the file as it applies to a log.
     *
     * @param directory a learner's data directory, or a backup of it
     * @param continuation what that log takes over from former logs; null for nothing
     */
    static ErasureFile of(Path directory, LogId present, @Nullable Continuation continuation) throws IOException {
        Path path = directory.resolve(BackupLayout.STORE).resolve("erasures");
        LogId log;
        try (CheckedLineReader lines = new CheckedLineReader(path, 0, Long.MAX_VALUE)) {
            String first = lines.next();
            log = first != null && first.startsWith(LOG) ? LogId.parse(first.substring(LOG.length())) : LogId.UNKNOWN;
        }
        // The file may name the new log already, while the store has not committed any instance of that log.
        if (continuation != null && (continuation.ends(log) || continuation.ends(present))) {
            return new ErasureFile(path, log,
                    continuation.ends(log) ? continuation.lastOf(log) : continuation.instance());
        }
        return new ErasureFile(path, log, log.equals(present) ? ALL : 0);
    }

    /** Returns the file without the spans that end after an instance. */
    ErasureFile upTo(long instance) {
        return new ErasureFile(path, log, Math.min(shared, instance));
    }

    /** Returns the span of a line; null if the line has none that counts. */
    @Nullable
    ErasureSpan spanOf(String line) {
        ErasureSpan span = anySpanOf(line);
        return span != null && span.instance() <= shared ? span : null;
    }

    private @Nullable ErasureSpan anySpanOf(String line) {
        return line.startsWith(SPAN) && log.isKnown() ? ErasureLines.span(line.substring(SPAN.length())) : null;
    }

    static String lineOf(ErasureSpan span) {
        return SPAN + ErasureLines.of(span);
    }

    /** Lets a record inherit what the named log had inherited, and what it erased after the shared instances. */
    void bequeath(ErasureRecord heir) throws IOException {
        try (CheckedLineReader lines = new CheckedLineReader(path, 0, shared > 0 ? Long.MAX_VALUE : 0)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                ErasureSpan span = anySpanOf(line);
                if (line.startsWith(INHERITED)) {
                    heir.inherit(List.of(ErasureLines.erasure(line.substring(INHERITED.length()))), shared);
                } else if (span != null && span.instance() > shared) {
                    heir.inherit(span.erasures(), shared);
                } else if (span != null && shared == ALL) {
                    return;
                }
            }
        }
    }

    private void noteSpansIn(ErasureRecord record) throws IOException {
        if (copySpans(record, Writer.nullWriter())) {
            warnOfDamage();
        }
    }

    /** Writes the spans that are new to a record, and returns whether the file is damaged. */
    private boolean copySpans(ErasureRecord copied, Writer out) throws IOException {
        try (CheckedLineReader lines = new CheckedLineReader(path, 0, Long.MAX_VALUE)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                ErasureSpan span = spanOf(line);
                if (span != null && copied.note(span)) {
                    writeLine(line, out);
                }
            }
            return lines.isDamaged();
        }
    }

    private static void writeLine(String line, Writer out) throws IOException {
        out.write(CheckedLines.checked(line) + "\n");
    }

    void warnOfDamage() {
        logger.warn("{} has damaged or unfinished lines. The learner looks for their erasures in its log, and asks"
                + " the other learners. If the log was restored just before, compare 'synod erasures' with the"
                + " erasures that you have made", path);
    }

    /** Replaces the file by one with the spans that count in it and in other files, and with some more spans. */
    void rewrite(LogId named, List<LogEntry.Erasure> inherited, List<ErasureSpan> more, ErasureFile... others)
            throws IOException {
        StoreFiles.write(path, bytes -> {
            Writer out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
            writeLine(LOG + named, out);
            for (LogEntry.Erasure erasure : inherited) {
                writeLine(INHERITED + ErasureLines.of(erasure), out);
            }
            ErasureRecord copied = new ErasureRecord();
            copySpans(copied, out);
            for (ErasureFile other : others) {
                other.copySpans(copied, out);
            }
            for (ErasureSpan span : more) {
                writeLine(lineOf(span), out);
            }
            out.flush();
        });
    }

    /**
     * Carries a learner's erasures over into the backup that is about to replace its store (rule E11). They reach only
     * the instances that the learner's log and the new log have in common.
     *
     * @param own what the learner's log has taken over; null for nothing
     * @param next what the new log takes over
     */
    public static void carryOver(Path directory, @Nullable Continuation own, Path backup, Continuation next)
            throws IOException {
        ErasureFile found = of(directory, next.log(), next);
        ErasureFile replaced = new ErasureFile(found.path, found.log, next.sharedWith(found.log, own));
        if (replaced.shared > 0) {
            ErasureFile staged = of(backup, next.log(), next);
            ErasureRecord record = new ErasureRecord();
            staged.bequeath(record);
            replaced.bequeath(record);
            staged.noteSpansIn(record);
            replaced.noteSpansIn(record);
            staged.rewrite(next.log(), record.inherited(), List.of(), replaced);
        } else if (!replaced.log.isKnown()) {
            // If damage has taken the name of the log, the operator must hear that nothing is carried over.
            replaced.noteSpansIn(new ErasureRecord());
        }
    }

    /**
     * Returns a store's record as it applies to a new log, which inherits the erasures in the instances that it does
     * not take over. The file may lack those erasures, so they are read from the store's log.
     */
    static ErasureRecord continued(Path directory, LogReader table, LogReader.Loaded loaded, Continuation next)
            throws IOException {
        long last = next.lastOf(loaded.logId());
        ErasureRecord record = new ErasureRecord();
        try {
            ErasureSpan.search(new ErasureRecord.Gap(last, Math.max(last, loaded.last())),
                    instance -> loaded.snapshots().containsKey(instance) ? lastErasure(table, instance) : instance,
                    instance -> batch(table, instance), span -> record.inherit(span.erasures(), last));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        ErasureFile file = of(directory, next.log(), next);
        file.bequeath(record);
        file.noteSpansIn(record);
        return record;
    }

    private static long lastErasure(LogReader table, long snapshot) {
        try {
            return LogState.of(LogRecords.snapshot(snapshot, table.readSnapshot(snapshot))).lastErasure();
        } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
            return snapshot;
        }
    }

    /** Damage in the part that is left out must not stop a restore, since it may be the reason for leaving it out. */
    private static Bytes batch(LogReader table, long instance) {
        try {
            return LogRecords.read(instance, table.read(instance)).batch();
        } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
            if (e instanceof IOException failure && HostErrors.isOfTheHost(e)) {
                throw new UncheckedIOException(failure);
            }
            logger.warn("Instance {}, which the new log leaves out, cannot be read, so an erasure in it may be"
                    + " undone: {}", instance, e.getMessage());
            return Bytes.EMPTY;
        }
    }
}
