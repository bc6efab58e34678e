package io.synod.node.learner.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.backup.BackupLayout;
import io.synod.checkpoint.Checkpoint;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.RetentionFiles;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.node.policy.repair.Scrub;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CheckedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a learner's {@link Scrub}, and keeps its progress in the file {@code scrub} of the store. Thread-safe. */
public final class Scrubber implements Need {

    private static final Logger logger = Logger.of(Scrubber.class);
    private static final long NOTE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final DurableLearnerStore store;
    private final RetentionFiles retention;
    private final CheckpointStore checkpoints;
    private final KeptErasures erasures;
    private final Maintenance maintenance;
    private final Repairer repairer;
    private final Scheduler scheduler;
    private final Path note;
    /** This object's monitor guards the machine. */
    @GuardedBy("this")
    private final Scrub scrub;
    @GuardedBy("this")
    private long bytes;
    // Only the attempt under way uses the following fields.
    /** The checkpoints that the pass has yet to read; null until it has read the store's other files. */
    private @Nullable Queue<Checkpoint> unread;
    private long notedNanos;

    /** @param directory the learner's data directory */
    public Scrubber(Scrub.Pace pace, Path directory, KeptRetention.Storage storage, CheckpointStore checkpoints,
            KeptErasures erasures, Maintenance maintenance, Repairer repairer, Scheduler scheduler) {
        this.store = storage.store();
        this.retention = storage.files();
        this.checkpoints = checkpoints;
        this.erasures = erasures;
        this.maintenance = maintenance;
        this.repairer = repairer;
        this.scheduler = scheduler;
        this.note = noteIn(directory);
        this.notedNanos = scheduler.nanoTime();
        this.scrub = new Scrub(pace, noted(note), notedNanos);
    }

    private static Path noteIn(Path directory) {
        return directory.resolve(BackupLayout.STORE).resolve("scrub");
    }

    private static Scrub.Progress noted(Path note) {
        try {
            if (!Files.notExists(note)) {
                Iterator<Long> in = CheckedLines.read(note).sound().stream().map(Long::valueOf).iterator();
                return new Scrub.Progress(in.next(), in.next(), in.next(), in.next());
            }
        } catch (IOException | NumberFormatException | NoSuchElementException e) {
            logger.warn("{} cannot be read, so the scrub begins anew: {}", note, e.toString());
        }
        return Scrub.Progress.NONE;
    }

    /** See {@link Scrub#request}. */
    public synchronized long request() {
        repairer.hurry(Subject.SCRUB);
        return scrub.request(scheduler.nanoTime());
    }

    /** See {@link Scrub#onDamage}. */
    public synchronized void onDamage() {
        scrub.onDamage(scheduler.nanoTime());
    }

    public synchronized Scrub.Progress progress() {
        return scrub.progress();
    }

    /** Returns how many bytes were read since the start. */
    public synchronized long readBytes() {
        return bytes;
    }

    /** Returns how many damaged snapshots and checkpoints were found since the start. */
    public long damagedFiles() {
        return store.repair().droppedSnapshots() + checkpoints.damagedFiles();
    }

    @Override
    public Subject subject() {
        return Subject.SCRUB;
    }

    @Override
    public synchronized List<String> sources(PeerAddresses peers) {
        return scrub.isDue(scheduler.nanoTime()) && store.failure() == null ? List.of(OWN) : List.of();
    }

    @Override
    public boolean take(String source) throws IOException, InterruptedException {
        long instance = begin();
        if (instance > 0) {
            unread = null;
            LogTable.Checked checked = maintenance.call(() -> store.repair().check(instance));
            onRead(checked.covered().last(), checked.bytes());
        } else if (unread == null) {
            onRead(0, checkOtherFiles() + erasures.check());
            unread = new ArrayDeque<>(checkpoints.all());
        } else if (!unread.isEmpty()) {
            onRead(0, checkpoints.check(unread.remove()));
        } else {
            unread = null;
            end();
        }
        Scrub.Progress now = progress();
        if (!now.isRunning() || scheduler.nanoTime() - notedNanos >= NOTE_NANOS) {
            notedNanos = scheduler.nanoTime();
            CheckedLines.write(note,
                    Stream.of(now.next(), now.through(), now.passes(), now.endedMillis()).map(String::valueOf)
                            .toList());
        }
        return true;
    }

    private long checkOtherFiles() throws IOException, InterruptedException {
        retention.rewriteIfDamaged();
        store.repairIdentity();
        return maintenance.call(store.repair()::checkOtherFiles);
    }

    private synchronized long begin() {
        return scrub.step(store.first(), store.stored());
    }

    private synchronized void onRead(long through, long read) {
        bytes += read;
        scrub.onRead(through, read, scheduler.nanoTime());
    }

    private synchronized void end() {
        scrub.onEnded(scheduler.nanoTime(), scheduler.currentTimeMillis());
    }
}
