package io.synod.node.learner;

import io.synod.answer.HistoryStatus;
import io.synod.answer.ProblemType;
import io.synod.answer.RepairStep;
import io.synod.answer.ScrubBegun;
import io.synod.node.learner.call.OfferedCopy;
import io.synod.node.learner.call.UploadedFiles;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.repair.Scrubber;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.policy.repair.Scrub;
import io.synod.node.problem.ProblemException;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Shows a learner's scrub and healing to operators, and takes their requests for both. Thread-safe. */
public final class RepairCalls {

    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);
    private static final Duration FILL_STEP = Duration.ofSeconds(10);

    private final LearnerRepairs repairs;
    private final LearnerStore store;
    private final @Nullable OfferedCopy offered;

    RepairCalls(LearnerRepairs repairs, LearnerStore store, LearnerServiceSettings settings, Scheduler scheduler)
            throws IOException {
        this.repairs = repairs;
        this.store = store;
        this.offered = !settings.isDurable() ? null
                : new OfferedCopy(new UploadedFiles(settings.directory().resolve("repairing"), settings.freeBytesMin()),
                        scheduler, SILENCE_MAX);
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

    /** Returns the copy from which {@link #fill} takes. */
    public OfferedCopy offered() {
        return onDisk(offered);
    }

    /** Takes what the learner lacks from the offered copy, for some seconds. */
    public RepairStep fill(String repair) throws InterruptedException {
        try {
            MissingInstances.Filled filled =
                    offered().read(repair, directory -> onDisk(repairs.instances()).fillFrom(directory, FILL_STEP));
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

    void close() {
        if (offered != null) {
            offered.close();
        }
    }
}
