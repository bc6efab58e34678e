package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages each file of a {@link DamagedLog} in each way. */
public class LogDamageTests {

    private static final int SECTOR_BYTES = 512;

    @FunctionalInterface
    private interface Places {
        boolean include(StoredFile file, int at);
    }

    @FunctionalInterface
    private interface Damage {
        void apply(DamagedLog damaged, StoredFile file, int at) throws IOException;
    }

    /** Damages every so many of some places, each in a log of its own, and returns how many those were. */
    private static int sweep(Places places, int stride, Damage damage) throws IOException, InterruptedException {
        List<StoredFile> files = new DamagedLog().files;
        int count = 0;
        for (int index = 0; index < files.size(); index++) {
            for (int at = 0; at < files.get(index).bytes.length; at++) {
                if (places.include(files.get(index), at) && count++ % stride == 0) {
                    DamagedLog damaged = new DamagedLog();
                    damage.apply(damaged, damaged.files.get(index), at);
                    requireOnlyTouchedLost(damaged, files.get(index).path + " at " + at);
                }
            }
        }
        return count / stride;
    }

    private static void requireOnlyTouchedLost(DamagedLog damaged, String what) throws InterruptedException {
        try {
            damaged.requireOnlyTouchedLost();
        } catch (IOException | AssertionError e) {
            throw new AssertionError(what + ": " + e, e);
        }
    }

    private static int flip(int stride) throws IOException, InterruptedException {
        return sweep((file, at) -> file.isStructure(at) || at % SECTOR_BYTES == 0, stride,
                (_, file, at) -> file.flip(at));
    }

    @Test
    public void aBitFlipsInSomePlaces() throws IOException, InterruptedException {
        assertThat(flip(37)).isGreaterThan(30);
    }

    @Tag("slow")
    @Test
    void aBitFlipsInEverySectorAndInEveryByteOfTheStructure() throws IOException, InterruptedException {
        assertThat(flip(1)).isGreaterThan(1_200);
    }

    @Test
    public void eachFileIsMissing() throws IOException, InterruptedException {
        assertThat(sweep((_, at) -> at == 0, 1, (_, file, _) -> Files.delete(file.path))).isEqualTo(8);
    }

    @Test
    public void eachFileIsCutShort() throws IOException, InterruptedException {
        assertThat(sweep((file, at) -> at == 0 || at == 20 || at == file.bytes.length - 1
                || !file.records.isEmpty() && List.of(file.records.getLast().start(), file.records.getLast().end())
                        .contains(at),
                1, (_, file, at) -> file.cutTo(at))).isGreaterThan(30);
    }

    @Tag("slow")
    @Test
    void eachSectorIsStale() throws IOException, InterruptedException {
        assertThat(sweep((_, at) -> at % SECTOR_BYTES == 0, 1,
                (damaged, file, at) -> damaged.disk.revert(file.path, at, SECTOR_BYTES))).isGreaterThan(50);
    }

    @Test
    public void aChunkLandsInAnotherRecord() throws IOException, InterruptedException {
        DamagedLog damaged = new DamagedLog();
        StoredFile file = damaged.segment(0);
        byte[] bytes = file.bytes.clone();
        System.arraycopy(bytes, file.records.get(1).start() + StoredFile.HEAD_BYTES, bytes,
                file.records.get(3).start() + StoredFile.HEAD_BYTES, StoredFile.CHUNK_BYTES + Integer.BYTES);
        Files.write(file.path, bytes);

        damaged.requireOnlyTouchedLost();
    }

    /** The bytes come from the store's own files, so they have checksums that were right in their own place. */
    @Test
    public void piecesOfFilesLandInOtherPlaces() throws IOException, InterruptedException {
        for (int seed = 0; seed < Integer.getInteger("synod.store.seeds", 40); seed++) {
            SeededRandom random = new SeededRandom(seed);
            DamagedLog damaged = new DamagedLog();
            List<StoredFile> files = damaged.files.stream().filter(file -> !file.records.isEmpty()).toList();
            for (int count = random.between(1, 3); count > 0; count--) {
                StoredFile source = random.oneOf(files);
                StoredFile target = random.oneOf(files);
                int into = random.pick(0, 0, StoredFile.HEAD_BYTES, random.between(0, 40));
                int from = random.oneOf(source.records).start() + into;
                int to = random.pick(random.oneOf(target.records).start() + into, target.bytes.length);
                int length = Math.min(source.bytes.length - from, random.pick(16, 1_028, 9_000));
                byte[] bytes = Arrays.copyOf(target.bytes, Math.max(target.bytes.length, to + length));
                System.arraycopy(source.bytes, from, bytes, to, length);
                Files.write(target.path, bytes);
            }
            requireOnlyTouchedLost(damaged, "seed " + seed);
        }
    }
}
