package io.synod.node.learner;

import io.synod.backup.StoreListing;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.repair.MissingInstances;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreCopy;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.response.RepairStep;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Takes the steps of a repair from an operator's copy of a store. Thread-safe. */
public final class RepairCalls {

    private static final Duration FILL_STEP = Duration.ofSeconds(10);

    private final MissingInstances instances;
    private final DeliveredLog log;
    private final StoreCopies copies;
    // Only the thread that has acquired the offered copy uses the following fields.
    private String repair = "";
    private @Nullable Path inPlace;

    RepairCalls(MissingInstances instances, DeliveredLog log, StoreCopies copies) {
        this.instances = instances;
        this.log = log;
        this.copies = copies;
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
            copy.begin(() -> needsFiles ? log.erasedThrough() : Long.MAX_VALUE);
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
            MissingInstances.Repaired filled = instances.repairFrom(inPlace == null ? copy.path() : inPlace, FILL_STEP);
            return new RepairStep(false, filled.offered().toString(), filled.gained().toString(), filled.hasMore());
        } catch (IOException | StoreUnusableException e) {
            throw ProblemException.conflict(ProblemType.NO_STORE, String.valueOf(e.getMessage()));
        }
    }
}
