package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** What may end a {@link Scene}. After all but a power cut, the next start still sees the system's cache. */
public enum Fault {
    POWER_CUT, KILL, FAILED_WRITE, FAILED_SYNC, FAILED_READ;

    /** No start takes more steps than this. */
    private static final int START_STEPS = 30;

    /**
     * Meets steps of a scene with the fault, each in a life of its own, and returns how many steps it has met.
     *
     * @param stride 1 for every step, 2 for every other step, and so on
     * @param seed chooses the first step, and what the disk keeps
     */
    public int sweep(Scene scene, int stride, int seed) throws IOException, InterruptedException {
        int met = 0;
        for (int step = seed % stride; meet(scene, step, seed); step += stride) {
            met++;
        }
        return met;
    }

    /** Returns false if the scene has ended before the step. */
    private boolean meet(Scene scene, int step, int seed) throws IOException, InterruptedException {
        SimulatedFileSystem disk = new SimulatedFileSystem();
        SeededRandom random = new SeededRandom(seed).fork(this + " " + scene + " " + step);
        ModelledLog log = new ModelledLog(disk.getPath("/volume"), Scene.SEGMENT_BYTES);
        for (Scene earlier : Stream.of(Scene.values()).takeWhile(one -> one != scene).toList()) {
            earlier.play(log);
        }
        switch (this) {
            case POWER_CUT, KILL -> disk.failAfter(step);
            case FAILED_WRITE -> disk.fail(Operation.WRITE, step, random);
            case FAILED_SYNC -> disk.fail(Operation.SYNC, step, random);
            case FAILED_READ -> disk.fail(Operation.READ, step, random);
        }
        boolean hasMet = isEnded(scene, log) || this != POWER_CUT && this != KILL && isSpent(disk, step);
        disk.heal();
        try {
            recover(disk, log, random);
        } catch (IOException | AssertionError e) {
            throw new AssertionError(this + " at step " + step + " of " + scene + ", seed " + seed + ": " + e, e);
        }
        return hasMet;
    }

    private static boolean isEnded(Scene scene, ModelledLog log) throws InterruptedException {
        try {
            scene.play(log);
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns whether the fault has come, though the log has got over it. */
    private static boolean isSpent(SimulatedFileSystem disk, int step) {
        Path probe = disk.getPath("/probe");
        try (FileChannel file = FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            for (int turn = 0; turn <= step; turn++) {
                file.write(ByteBuffer.allocate(1), 0);
                file.force(false);
                file.read(ByteBuffer.allocate(1), 0);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void recover(SimulatedFileSystem disk, ModelledLog log, SeededRandom random)
            throws IOException, InterruptedException {
        if (log.isCommitting) {
            assertThatThrownBy(() -> log.table.commit(List.of()), "S2: a commit after a failed one")
                    .hasMessageContaining("takes no more changes");
        }
        if (this == POWER_CUT) {
            disk.cutPower(log.volume, random);
        }
        if (random.chance(0.3)) {
            disk.failAfter(random.between(0, START_STEPS));
            try {
                log.open();
            } catch (IOException e) {
                // The power fails during the start too.
            }
            disk.cutPower(log.volume, random);
        }
        log.open();
        log.requireWhole();
        boolean purges = random.nextBoolean();
        if (purges) {
            log.purge();
        }
        if (random.nextBoolean()) {
            log.append(1);
        }
        disk.cutPower(log.volume, random);
        if (purges) {
            log.requirePurged();
        }
        log.open();
        log.requireWhole();
    }
}
