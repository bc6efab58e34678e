package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.disk.SimulatedFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A killed log with two full segments, a growing one that only the mark covers, and two snapshots. */
final class DamagedLog {

    static final int SEGMENT_BYTES = 4_500;

    final SimulatedFileSystem disk = new SimulatedFileSystem();
    final ModelledLog log = new ModelledLog(disk.getPath("/volume"), SEGMENT_BYTES);
    final List<StoredFile> files = new ArrayList<>();

    /** The instances whose bytes are as they were, but cannot be read. */
    final List<Long> unreadable = new ArrayList<>();

    DamagedLog() throws IOException {
        log.changes().append(3).snapshot().append(4).note(8).append(1).snapshot().commit();
        log.append(4);
        log.append(2);
        for (Path file : log.files("")) {
            files.add(new StoredFile(file));
        }
    }

    StoredFile segment(int index) {
        return files.stream().filter(file -> file.path.toString().endsWith(".segment")).toList().get(index);
    }

    /** Starts, and requires that just the touched records are lost, that the log says so, and that it can be healed. */
    void requireOnlyTouchedLost() throws IOException, InterruptedException {
        List<Range> touched = new ArrayList<>(unreadable.stream().map(at -> new Range(at, at)).toList());
        TreeSet<Long> touchedSnapshots = new TreeSet<>();
        boolean hasLastCopy = !unreadable.isEmpty();
        for (StoredFile file : files) {
            if (file.isSnapshot()) {
                touchedSnapshots.addAll(file.touched());
            } else {
                file.touched().forEach(at -> touched.add(new Range(at, at)));
                hasLastCopy |= Files.exists(file.path) && !file.touched().isEmpty();
            }
        }
        InstanceRanges lost = new InstanceRanges(touched);
        log.open();
        assertThat(log.table.load().last()).as("G6: the end").isEqualTo(log.model.last());
        for (long instance = 1; instance <= log.model.last(); instance++) {
            requireRead(instance, lost.contains(instance));
        }
        assertThat(log.scrub(new ArrayList<>())).as("G1: what is lost").isEqualTo(lost);
        assertThat(log.table.checkOtherFiles().lostSnapshots()).containsExactlyElementsOf(touchedSnapshots);
        log.table.rewriteDamaged(new Range(1, log.model.last()));
        assertThat(log.lost.minus(lost)).isEqualTo(InstanceRanges.NONE);
        if (hasLastCopy && !log.lost.isEmpty()) {
            assertThat(log.remnants).as("K13: the remnants").isNotEmpty();
        }
        heal(lost, touchedSnapshots);
    }

    private void requireRead(long instance, boolean isLost) throws IOException {
        byte[] record = LogRecords.record(log.model.kept(instance));
        byte[] end = Arrays.copyOfRange(record, record.length - 20, record.length);
        if (!isLost) {
            assertThat(log.table.read(instance)).as("G1: instance %d", instance).isEqualTo(record);
            assertThat(log.table.readPart(instance, 20, 20)).isEqualTo(end);
            return;
        }
        assertThat(orNothing(() -> log.table.readPart(instance, 20, 20))).as("G2: a part").isIn(end, new byte[0]);
        assertThat(orNothing(() -> log.table.read(instance))).as("G2: instance %d", instance).isEmpty();
    }

    @FunctionalInterface
    private interface Read {
        byte[] get() throws IOException;
    }

    private byte[] orNothing(Read read) {
        try {
            return read.get();
        } catch (IOException e) {
            assertThat(e).hasMessageContaining(log.directory.toString());
            return new byte[0];
        }
    }

    private void heal(InstanceRanges lost, Set<Long> lostSnapshots) throws IOException, InterruptedException {
        for (Range range : lost.ranges()) {
            log.insert(range.first(), range.last());
        }
        for (long instance : lostSnapshots) {
            log.changes().and(new LogChange.SnapshotDropped(instance)).commit();
        }
        log.lost = InstanceRanges.NONE;
        log.append(1);
        log.open();
        log.requireWhole();
    }
}
