package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Meets the steps of each {@link Scene} with each {@link Fault}. */
class LogSweepTests {

    /** Other seeds let the disk keep other parts of what was not synced. */
    private static final int SEEDS = Integer.getInteger("synod.store.seeds", 1);

    @Test
    void aLifeWithoutAFaultHasItsContentAfterEachScene() throws IOException, InterruptedException {
        SimulatedFileSystem disk = new SimulatedFileSystem();
        ModelledLog log = new ModelledLog(disk.getPath("/volume"), Scene.SEGMENT_BYTES);
        for (Scene scene : Scene.values()) {
            scene.play(log);
            log.requireWhole();
        }
        assertThat(log.remnants).isEmpty();
    }

    @Test
    void eachSceneIsDurableWhenItEnds() throws IOException, InterruptedException {
        SimulatedFileSystem disk = new SimulatedFileSystem();
        ModelledLog log = new ModelledLog(disk.getPath("/volume"), Scene.SEGMENT_BYTES);
        for (Scene scene : Scene.values()) {
            scene.play(log);
            disk.cutPower(log.volume, new SeededRandom(scene.name().hashCode()));
            log.open();
            log.requireWhole();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"APPENDS", "NOTE", "REWRITE", "REWRITE_OF_SNAPSHOT", "TRUNCATION", "TRUNCATION_AMID_APPENDS",
            "SKIP"})
    void someStepsMeetAFault(Scene scene) throws IOException, InterruptedException {
        assertThat(Fault.POWER_CUT.sweep(scene, 4, 1)).isPositive();
        assertThat(Fault.FAILED_SYNC.sweep(scene, 2, 0)).isPositive();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void everyStepMeetsAFault(Fault fault) throws IOException, InterruptedException {
        int met = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (Scene scene : Scene.values()) {
                met += fault.sweep(scene, 1, seed);
            }
        }
        assertThat(met).isGreaterThan(fault == Fault.FAILED_READ ? 50 : 80);
    }
}
