package io.synod.simulation.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.learner.segment.LogCopy;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.learner.storage.Conversion;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.oldstore.OldFiles;
import io.synod.node.oldstore.OldLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule G8: meets each step of the conversion of a learner's store with a fault. */
class ConversionSweepTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.LEARNER, 0, new StorageId(1, 5), new CommitTag(11, 12));
    private static final List<String> OLD_FILES =
            List.of("engine/000007.sst", "engine/000009.log", "synced", "patch.forming");
    private static final List<Long> INSTANCES = List.of(3L, 4L, 5L, 8L, 9L);
    private static final InstanceRanges HOLES = InstanceRanges.of(6, 7);
    private static final OldLog.Contents CONTENTS = new OldLog.Contents(new LogId(7), 3, 9,
            new TreeMap<>(Map.of(8L, new Mark(1, 2))), new TreeMap<>(Map.of(8L, record(8).length)),
            new TreeMap<>(Map.of(9L, Bytes.ofUtf8("an erasure"))), "");
    /** A sweep converts hundreds of times. The field keeps the logger, and so its level, alive. */
    private static final Logger CONVERSIONS = Logger.getLogger(Conversion.class.getName());

    private static byte[] record(long instance) {
        return ByteBuffer.allocate(1_500).putLong(instance).putLong(1_400, -instance).array();
    }

    /** RocksDB cannot run on the simulated disk. Files of text stand in for its files, and its log is in memory. */
    private static final class OldStore implements OldLog {

        final SimulatedFileSystem disk = new SimulatedFileSystem();
        final Path volume = disk.getPath("/volume");
        final Path store = volume.resolve("store");
        boolean flipsTheCopy;

        OldStore() throws IOException {
            CONVERSIONS.setLevel(Level.OFF);
            StoreFiles.createDirectories(store.resolve("engine"));
            StoreFiles.write(store.resolve(StoreDirectory.IDENTITY), IDENTITY.toLines());
            new OldFiles(store).restoreFormat();
            for (String name : OLD_FILES) {
                StoreFiles.write(store.resolve(name), List.of(name));
            }
        }

        void convert() throws IOException {
            new Conversion(store, () -> {
                requireOldFiles();
                return this;
            }, 2_000).run(SimulatedFileSystem.UNLIMITED_BYTES);
        }

        boolean failsToConvert() {
            try {
                convert();
                return false;
            } catch (IOException | StoreUnusableException e) {
                return true;
            } finally {
                disk.heal();
            }
        }

        private void requireOldFiles() throws IOException {
            for (String name : OLD_FILES) {
                assertThat(StoreFiles.read(store.resolve(name))).isEqualTo(name + "\n");
            }
        }

        /** A store that an earlier version would open must be whole, and have no copy that its erasures miss. */
        boolean isOpenToEarlierVersions() throws IOException {
            boolean isOpen = new OldFiles(store).isNamedByIdentity();
            if (isOpen) {
                requireOldFiles();
                assertThat(StoreFiles.list(store)).map(Path::toString).noneMatch(name -> name.contains("/log"));
            }
            return isOpen;
        }

        /** Converts once more, cuts the power, and requires the whole log in segments and nothing else. */
        void requireFinished(SeededRandom random) throws IOException {
            var _ = isOpenToEarlierVersions();
            convert();
            disk.cutPower(volume, random);
            convert();
            assertThat(StoreFiles.list(store)).map(file -> String.valueOf(file.getFileName()))
                    .containsExactly("identity.properties", "log", "unreadable");
            assertThat(isOpenToEarlierVersions()).isFalse();
            assertThat(CopyCheck.holesIn(volume)).isEqualTo(HOLES);
            try (LogCopy copy = SegmentedCopy.open(store.resolve("log"))) {
                copy.requireWhole(HOLES, _ -> true);
                assertThat(copy.load().erasures()).isEqualTo(CONTENTS.erasures());
                assertThat(copy.readSnapshot(8)).isEqualTo(record(8));
                for (long instance : INSTANCES) {
                    assertThat(copy.read(instance)).isEqualTo(record(instance));
                }
            }
        }

        @Override
        public Contents contents() {
            return CONTENTS;
        }

        @Override
        public long bytes() {
            return 10_000;
        }

        @Override
        public Scanned scan(InstanceRanges noted, Visitor visitor) throws IOException {
            for (long instance : INSTANCES) {
                visitor.visit(instance, record(instance));
            }
            if (flipsTheCopy) {
                flipsTheCopy = false;
                disk.flip(StoreFiles.list(store.resolve("log.forming")).getFirst(), 100, 0);
            }
            return new Scanned(HOLES, "");
        }

        @Override
        public byte[] read(long instance) {
            return INSTANCES.contains(instance) ? record(instance) : new byte[0];
        }

        @Override
        public byte[] readSnapshot(long instance) {
            return record(instance);
        }

        @Override
        public void close() {}
    }

    /** With {@code isKill}, the cache outlives the process, and the power fails only after the next start. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePowerIsCutAtEveryWriteAndSync(boolean isKill) throws IOException {
        int steps = 0;
        for (boolean isEnded = true; isEnded; steps++) {
            for (int seed = 0; seed < 2; seed++) {
                OldStore old = new OldStore();
                SeededRandom random = new SeededRandom(steps).fork(seed + " " + isKill);
                old.disk.failAfter(steps);
                isEnded = old.failsToConvert();
                if (!isKill) {
                    old.disk.cutPower(old.volume, random);
                }
                old.requireFinished(random);
            }
        }
        assertThat(steps).isGreaterThan(30);
    }

    @ParameterizedTest
    @EnumSource
    void everyOperationFailsOnce(SimulatedFileSystem.Operation operation) throws IOException {
        int ended = 0;
        for (int spared = 0; spared < 40; spared++) {
            OldStore old = new OldStore();
            SeededRandom random = new SeededRandom(spared);
            old.disk.fail(operation, spared, random);
            ended += old.failsToConvert() ? 1 : 0;
            old.requireFinished(random);
        }
        assertThat(ended).isBetween(3, 39);
    }

    @Test
    void aCopyThatDoesNotReadBackIsNotSwitchedTo() throws IOException {
        OldStore old = new OldStore();
        old.flipsTheCopy = true;

        assertThatThrownBy(old::convert).hasMessageContaining("cannot be converted, and is unchanged");

        assertThat(old.isOpenToEarlierVersions()).isTrue();
        old.requireFinished(new SeededRandom(1));
    }
}
