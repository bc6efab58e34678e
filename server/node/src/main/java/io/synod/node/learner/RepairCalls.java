package io.synod.node.learner;

import io.synod.answer.HistoryStatus;
import io.synod.answer.ProblemType;
import io.synod.answer.RepairStep;
import io.synod.answer.ScrubBegun;
import io.synod.backup.StoreListing;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreCopy;
import io.synod.node.policy.repair.Scrub;
import io.synod.node.problem.ProblemException;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Shows a learner's scrub and healing to operators, and takes their requests for both. Thread-safe. */
public final class RepairCalls {

    private static final Duration FILL_STEP = Duration.ofSeconds(10);

    private final LearnerRepairs repairs;
    private final LearnerStore store;
    private final StoreCopies copies;
    // Only the thread that has acquired the offered copy uses the following fields.
    private String repair = "";
    private @Nullable Path inPlace;

    RepairCalls(LearnerRepairs repairs, LearnerStore store, StoreCopies copies) {
        this.repairs = repairs;
        this.store = store;
        this.copies = copies;
    }

    /** Returns the present state. It waits neither for the loop nor for the disk. */
    public HistoryStatus status() {
        Scrubber scrubber = repairs.scrubber();
        // The scrub is looked at first, so that a pass that has ended is shown with all its holes.
        HistoryStatus.ScrubStatus scrub = scrubber == null ? null : statusOf(scrubber);
        Holding own = repairs.holdings().own();
        MissingInstances instances = repairs.instances();
        return new HistoryStatus(HoldingLines.of(own), own.holes().toString(),
                instances == null ? 0 : instances.healedInstances(), instances == null ? 0 : instances.fetchedBytes(),
                scrub);
    }

    private HistoryStatus.ScrubStatus statusOf(Scrubber scrubber) {
        Scrub.Progress now = scrubber.progress();
        long first = repairs.holdings().own().first();
        // The last percent stands for the snapshots and checkpoints.
        int percent = Math.clamp(100 * (now.next() - first) / Math.max(1, now.through() + 1 - first), 0, 99);
        Instant ended = Instant.ofEpochMilli(now.endedMillis()).truncatedTo(ChronoUnit.SECONDS);
        return new HistoryStatus.ScrubStatus(now.passes(), now.passes() == 0 ? null : ended.toString(),
                now.isRunning() ? percent : null, scrubber.readBytes(), repairs.found().toString(),
                scrubber.damagedFiles());
    }

    /** Begins a pass of the scrub. */
    public ScrubBegun scrub() {
        Scrubber scrubber = onDisk(repairs.scrubber());
        if (store.failure() != null) {
            throw ProblemException.conflict(ProblemType.STOPPED, "this learner's store failed: " + store.failure());
        }
        repairs.forgetHealed();
        repairs.hurryHealing();
        return new ScrubBegun(scrubber.request());
    }

    /**
     * Begins a repair from an operator's copy, in place of any other. The learner reads the copy where it lies if it
     * sees the same files there.
     *
     * @param path where the command sees the copy's store
     * @param fingerprint that of the command's {@link StoreListing}
     * @return whether the files must be sent
     */
    public boolean begin(String name, String path, String fingerprint, long bytes)
            throws IOException, InterruptedException {
        try (StoreCopy copy = offered()) {
            boolean needsFiles = !sees(path, fingerprint);
            copy.begin(() -> needsFiles ? repairs.walk().log().erasedThrough() : Long.MAX_VALUE);
            repair = name;
            inPlace = needsFiles ? null : Path.of(path);
            if (needsFiles) {
                copy.requireRoom(bytes);
            }
            return needsFiles;
        }
    }

    private static boolean sees(String store, String fingerprint) {
        try {
            return StoreListing.of(Path.of(store)).fingerprint().equals(fingerprint);
        } catch (IOException | InvalidPathException ofAnotherHost) {
            return false;
        }
    }

    private StoreCopy offered() throws InterruptedException {
        var unused = onDisk(repairs.instances());
        return copies.acquire(StoreCopy.Kind.OFFERED, "");
    }

    /** Acquires the copy of a repair that has begun, to which its files are sent. */
    public StoreCopy copyOf(String name) throws InterruptedException {
        StoreCopy copy = offered();
        if (!copy.exists() || !name.equals(repair)) {
            copy.close();
            throw ProblemException.conflict(ProblemType.NO_STORE, "this repair has ended, since another has begun, the"
                    + " learner was restarted, or the command was silent for too long: run the command again");
        }
        return copy;
    }

    /** Ends a repair, unless another has taken its place. */
    public void end(String name) throws IOException, InterruptedException {
        try (StoreCopy copy = offered()) {
            if (name.equals(repair)) {
                copy.delete();
            }
        }
    }

    /** Takes what the learner lacks from the offered copy, for some seconds. */
    public RepairStep fill(String name) throws InterruptedException {
        try (StoreCopy copy = copyOf(name)) {
            MissingInstances.Filled filled =
                    onDisk(repairs.instances()).fillFrom(inPlace == null ? copy.path() : inPlace, FILL_STEP);
            return new RepairStep(false, filled.offered().toString(), filled.gained().toString(), filled.hasMore());
        } catch (IOException | StoreUnusableException e) {
            throw ProblemException.conflict(ProblemType.NO_STORE, String.valueOf(e.getMessage()));
        }
    }

    private static <T> T onDisk(@Nullable T part) {
        if (part == null) {
            throw ProblemException.conflict(ProblemType.NO_STORE,
                    "this learner keeps its log in memory (paxos.learner.storage)");
        }
        return part;
    }
}
