package io.synod.simulation.node;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.protocol.StorageId;
import io.synod.role.Write;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Draws what crashes, failures and damage do to the store of an acceptor, and when that store is maintained. */
public final class AcceptorDisk {

    /** A commit takes two steps, and about ten if it has to make a segment. */
    private static final int STEPS_MAX = 12;

    private final SeededRandom random;
    private final CheckedAcceptorStore store;
    private final SimulatedFileSystem disk;
    private boolean isOpen;
    private boolean hasFailed;

    public AcceptorDisk(StorageId storageId, SeededRandom random, Checks checks) {
        this.random = random;
        store = new CheckedAcceptorStore(storageId, random, checks);
        disk = store.disk();
    }

    public CheckedAcceptorStore store() {
        return store;
    }

    /** Starts a process. The one before has closed the store, was killed, or has lost its power. */
    public AcceptorRecovery start() {
        if (isOpen && random.chance(0.3)) {
            store.table().close();
        }
        maybeCutPower();
        if (random.chance(0.2)) {
            arm(true);
            store.attemptStart();
            disk.heal();
            maybeCutPower();
        }
        isOpen = true;
        hasFailed = false;
        return store.start();
    }

    private void maybeCutPower() {
        try {
            if (random.nextBoolean()) {
                disk.cutPower(store.directory(), random);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void arm(boolean mayCrash) {
        if (mayCrash && random.chance(0.7)) {
            disk.failAfter(random.chance(0.6) ? random.between(0, 1) : random.between(0, STEPS_MAX));
        } else {
            disk.fail(random.pick(Operation.WRITE, Operation.SYNC), random.pick(0, 0, 1, 2), random);
        }
    }

    /** Commits on a sound disk. The maintenance may lag, so that a commit has to make its own segment. */
    public void commit(List<Write> writes) {
        try {
            store.commit(writes);
            if (random.chance(store.table().isMaintenanceDue() ? 0.3 : 0.02)) {
                store.table().maintain();
            }
        } catch (IOException e) {
            throw RunFailure.crash("the store of an acceptor on a sound disk", e);
        }
    }

    /**
     * Commits while the disk fails or the process ends. The store takes no further commit before the next start.
     *
     * @param isCrash whether the process ends; otherwise it goes on reading
     * @return the writes that the store has afterwards
     */
    public List<Write> breakOff(List<Write> writes, boolean isCrash) {
        hasFailed = true;
        arm(isCrash);
        try {
            store.commit(writes);
            disk.heal();
            return writes;
        } catch (IOException e) {
            disk.heal();
        }
        if (isCrash) {
            isOpen = false;
            maybeCutPower();
        }
        return List.copyOf(store.resolve());
    }

    /** Purges, unless a commit has failed. */
    public void purge(AcceptorTable.Pause pause) throws IOException, InterruptedException {
        AcceptorTable.Pause unlessFailed = () -> {
            pause.take();
            if (hasFailed) {
                throw new IOException("a commit has failed");
            }
        };
        unlessFailed.take();
        store.purge(unlessFailed);
    }

    public List<AcceptorWrite.BatchAccepted> inFiles() {
        return store.inFiles();
    }

    /** Damages the store, which is of no use afterwards, and checks that no start forgets a vote in silence. */
    public void ruin() {
        try {
            var _ = start();
            // Damage to the last commit shows only by the mark, or by a commit after it.
            if (random.nextBoolean()) {
                store.table().close();
                damageOneOf(store.files(), Integer.MAX_VALUE);
            } else {
                store.table().copy(List.of());
                damageOneOf(store.files(), 1);
            }
            var _ = store.refusesOrIsWhole();
        } catch (IOException e) {
            throw RunFailure.crash("the start of a damaged store", e);
        }
    }

    /** @param staleBlocksMax how many blocks may go stale together */
    private void damageOneOf(List<Path> files, int staleBlocksMax) throws IOException {
        Path file = random.oneOf(files);
        int size = (int) Files.size(file);
        int block = random.between(0, size / BLOCK_BYTES - 1) * BLOCK_BYTES;
        switch (random.between(0, 4)) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(CheckedAcceptorStore.read(file),
                    block + random.pick(0, 1, 100)));
            case 2 -> disk.revert(file, block,
                    BLOCK_BYTES * random.between(1, Math.min(staleBlocksMax, (size - block) / BLOCK_BYTES)));
            case 3 -> disk.fail(Operation.READ, random.between(1, 2 * files.size() + 2), random);
            default -> disk.flip(file, block + (int) random.logBetween(1, BLOCK_BYTES) - 1, random.between(0, 7));
        }
    }
}
