package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.retention.Retention.Mark;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

/** A learner's table on real files, which tests damage. */
final class TableRig implements LogOwner, AutoCloseable {

    static final StoreIdentity IDENTITY = StoreRig.identity("test", 0);
    static final Mark MARK = new Mark(1, 2);
    static final int BLOCK = 5_000;

    final Path directory;
    LogTable table;
    LogReader.Loaded loaded;
    volatile InstanceRanges dropped = InstanceRanges.NONE;
    final List<Path> remnants = new CopyOnWriteArrayList<>();
    long last;
    /** The records that are made from now on have this word and this size. */
    String word = "value";
    int bytes = BLOCK;

    TableRig(Path store) throws IOException {
        directory = Files.createDirectories(store).resolve("log");
        if (Files.notExists(directory)) {
            SegmentedLog.create(directory, IDENTITY);
        }
        open();
    }

    void restart() throws IOException {
        table.close();
        open();
    }

    private void open() throws IOException {
        table = LogTable.Opener.SEGMENTS.open(directory, IDENTITY, this);
        loaded = table.load();
        last = loaded.last();
    }

    String marker(long instance) {
        return "<" + word + " " + instance + ">";
    }

    List<Delivered> instances(long first, long through) {
        return LongStream.rangeClosed(first, through)
                .mapToObj(at -> new Delivered(at, Bytes.wrap(FileSearch.filled(marker(at), bytes)), List.of()))
                .toList();
    }

    static LearnerSnapshot snapshot(long instance) {
        return new LearnerSnapshot(instance, StoreRig.LOG,
                Bytes.wrap(FileSearch.filled("<snapshot " + instance + ">", BLOCK)));
    }

    void commit(LogChange... changes) throws IOException {
        table.commit(List.of(changes));
    }

    void append(int count) throws IOException {
        RecordWindow window = new RecordWindow(last + 1, 1, 1);
        List<LogChange> changes = new ArrayList<>();
        for (Delivered delivered : instances(last + 1, last + count)) {
            window.append(delivered, 0);
            changes.add(new LogChange.Appended(window, delivered.instance(), StoreRig.LOG));
        }
        table.commit(changes);
        last += count;
    }

    /** Appends instances, and returns the new file that has them. */
    Path appendFile(int count) throws IOException {
        append(count);
        // A copy ends the segment.
        Path copy = Files.createTempDirectory(directory.getParent(), "copy");
        table.copyTo(copy, 1);
        StoreFiles.deleteTree(copy);
        return fileWith(marker(last));
    }

    void truncate(long instance) throws IOException {
        commit(new LogChange.Truncated(instance));
        last = instance;
    }

    void skipTo(long instance) throws IOException {
        commit(new LogChange.Replaced(snapshot(instance), MARK));
        last = instance;
    }

    /** Returns the newest file that has a text. */
    Path fileWith(String text) throws IOException {
        return FileSearch.holding(directory, text).stream()
                .max(Comparator.naturalOrder()).orElseThrow();
    }

    static int offsetOf(Path file, String text) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text);
    }

    Path flip(String text) throws IOException {
        Path file = fileWith(text);
        flip(file, offsetOf(file, text), 0);
        return file;
    }

    /** Changes the file in place, since the table may be reading it. */
    static void flip(Path file, long offset, int bit) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            int value = open.read();
            open.seek(offset);
            open.write(value ^ (1 << bit));
        }
    }

    /** Checks the log from an instance on, and returns what cannot be read. */
    InstanceRanges scrub(long first) throws IOException, InterruptedException {
        InstanceRanges unreadable = InstanceRanges.NONE;
        for (long at = first; at <= last;) {
            LogTable.Checked checked = table.check(at);
            assertThat(checked.covered().contains(at)).isTrue();
            unreadable = unreadable.union(checked.unreadable());
            at = checked.covered().last() + 1;
        }
        return unreadable;
    }

    void requireRecords(long first, long through) throws IOException {
        for (Delivered delivered : instances(first, through)) {
            assertThat(table.read(delivered.instance())).isEqualTo(LogRecords.record(delivered));
        }
    }

    @Override
    public void onUnreadable(InstanceRanges instances, String what) {
        dropped = dropped.union(instances);
    }

    @Override
    public void keepRemnant(LogContent content) throws IOException {
        remnants.add(Files.createTempDirectory(directory.getParent(), "remnant"));
        content.writeTo(remnants.getLast());
    }

    @Override
    public void close() {
        table.close();
    }
}
