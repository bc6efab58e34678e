package io.synod.simulation.store;

import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Meets each step and each block of a {@link ScriptedLife} with a fault. */
@Tag("slow")
public class StoreSweepTests {

    /** Returns whether a fault has ended the life. */
    private static boolean isEnded(ScriptedLife life) throws InterruptedException {
        try {
            life.live().close();
            return false;
        } catch (IOException | StoreUnusableException e) {
            return true;
        }
    }

    /** With {@code isKill}, the cache outlives the process, and the power fails only after the next one has voted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    public void thePowerIsCutAtEveryWriteAndSync(boolean isKill) throws IOException, InterruptedException {
        int steps = 0;
        for (boolean isEnded = true; isEnded; steps++) {
            for (boolean isDirect : List.of(true, false)) {
                ScriptedLife life = new ScriptedLife(isDirect);
                SeededRandom random = new SeededRandom(steps).fork(isDirect + " " + isKill);
                life.disk.failAfter(steps);
                isEnded = isEnded(life);
                life.disk.heal();
                if (!isKill) {
                    life.disk.cutPower(life.volume, random);
                }
                life.goOn();
                life.disk.cutPower(life.volume, random);
                life.startWhole().close();
            }
        }
        assertThat(steps).isGreaterThan(150);
    }

    /** A failed read counts as damage only for as long as it fails. */
    @ParameterizedTest
    @EnumSource
    public void everyOperationFailsOnce(Operation operation) throws IOException, InterruptedException {
        int ended = 0;
        for (int spared = 0, passed = 0; passed < 5; spared++) {
            ScriptedLife life = new ScriptedLife(spared % 2 == 0);
            SeededRandom random = new SeededRandom(spared);
            life.disk.fail(operation, spared, random);
            boolean isEnded = isEnded(life);
            ended += isEnded ? 1 : 0;
            passed = isEnded ? 0 : passed + 1;
            life.disk.heal();
            life.goOn();
            life.disk.cutPower(life.volume, random);
            life.startWhole().close();
        }
        assertThat(ended).isGreaterThan(20);
    }

    /** Without the mark, only the last commit is left out: a flip there is what a torn write looks like. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    public void aBitFlipsInEveryBlock(boolean isMarked) throws IOException, InterruptedException {
        int refused = 0;
        int harmless = 0;
        List<Path> files = lived(isMarked).logFiles();
        for (int index = 0; index < files.size(); index++) {
            for (int block = 0; block < Files.size(files.get(index)); block += BLOCK_BYTES) {
                for (int within : new int[] {block / BLOCK_BYTES * 7 % 64, 64 + block / BLOCK_BYTES * 37 % 200}) {
                    ScriptedLife life = lived(isMarked);
                    Path file = life.logFiles().get(index);
                    life.disk.flip(file, block + within, within % 8);
                    byte[] damaged = CheckedAcceptorStore.read(file);
                    try {
                        life.startWhole().close();
                        harmless++;
                    } catch (StoreUnusableException e) {
                        assertThat(e.damage()).contains(file.toString());
                        assertThat(CheckedAcceptorStore.read(file)).isEqualTo(damaged);
                        refused++;
                    }
                }
            }
        }
        assertThat(refused).isGreaterThan(30);
        assertThat(harmless).isPositive();
    }

    private static ScriptedLife lived(boolean isMarked) throws IOException, InterruptedException {
        ScriptedLife life = new ScriptedLife(true);
        WriteAheadLog log = life.live();
        if (isMarked) {
            log.close();
        } else {
            log.copy(List.of());
        }
        return life;
    }

    @Test
    public void aCopyThatDoesNotReadBackIsNotSwitchedTo() throws IOException {
        ScriptedLife life = new ScriptedLife(true);
        life.afterCopy = () -> {
            try {
                life.disk.flip(StoreFiles.tree(life.volume.resolve("store/wal.forming")).stream()
                        .filter(file -> file.toString().endsWith(".wal")).toList().getLast(), 70, 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        assertThatThrownBy(life::start).hasMessageContaining("cannot be converted, and is unchanged");

        assertThat(life.isOpenToEarlierVersions()).isTrue();
        life.goOn();
    }
}
