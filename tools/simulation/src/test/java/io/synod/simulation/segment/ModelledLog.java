package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.store.MarkedBatches;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;

/** Changes a log and its {@link Content model} together, and stands in for the store around the log. */
final class ModelledLog implements LogOwner {

    static final StoreIdentity IDENTITY =
            new StoreIdentity("test", RoleType.LEARNER, 0, new StorageId(1, 5), new CommitTag(11, 12));

    /** A sweep meets thousands of damaged files. The field keeps the logger, and so its level, alive. */
    private static final Logger WARNINGS = Logger.getLogger(SegmentedLog.class.getName());

    /** The changes of one commit. */
    final class Changes {
        private final List<LogChange> changes = new ArrayList<>();
        private final List<RecordWindow> windows = new ArrayList<>();
        private long last = model.last();

        Changes append(int count) {
            RecordWindow window = new RecordWindow(last + 1, count, 1 << 20);
            windows.add(window);
            for (Delivered delivered : fresh(last + 1, last + count)) {
                window.append(delivered, 0);
                changes.add(new LogChange.Appended(window, ++last, logId));
            }
            return this;
        }

        Changes inLog(long id) {
            logId = new LogId(id);
            return this;
        }

        Changes snapshot() {
            return and(new LogChange.SnapshotTaken(freshSnapshot(last), new Mark(ids, last)));
        }

        /** Notes an erasure in an instance. */
        Changes note(long instance) {
            return and(new LogChange.ErasureBegun(instance, Bytes.ofUtf8("erasure " + instance)));
        }

        Changes skipTo(long instance) {
            last = instance;
            return and(new LogChange.Replaced(freshSnapshot(last), new Mark(ids, last)));
        }

        Changes truncate(long instance) {
            last = instance;
            return and(new LogChange.Truncated(last));
        }

        Changes prepend(long first) {
            return and(new LogChange.Prepended(first, model.first(), new Mark(ids, first)));
        }

        Changes and(LogChange change) {
            changes.add(change);
            return this;
        }

        void commit() throws IOException {
            try {
                List<Content> outcomes = model.outcomesOf(changes);
                possible = outcomes.stream().map(outcome -> outcome.with(prepended)).toList();
                isCommitting = true;
                table.commit(changes);
                isCommitting = false;
                prepended = List.of();
                settle(possible.getLast());
            } finally {
                windows.forEach(window -> window.release(Long.MAX_VALUE));
            }
        }
    }

    final Path volume;
    final Path directory;
    final List<Path> remnants = new ArrayList<>();
    private final int segmentBytes;
    LogTable table;

    /** What the log has reported as durable. */
    Content model = Content.empty();

    /** What the log has called unreadable. */
    InstanceRanges lost = InstanceRanges.NONE;
    boolean isCommitting;

    /** What a start may find now. */
    private List<Content> possible = List.of(model);
    private List<Delivered> prepended = List.of();
    private LogId logId = new LogId(7);
    private int ids;
    private int copies;

    ModelledLog(Path volume, int segmentBytes) throws IOException {
        WARNINGS.setLevel(Level.OFF);
        this.volume = StoreFiles.createDirectories(volume);
        this.directory = volume.resolve("log");
        this.segmentBytes = segmentBytes;
        SegmentedLog.create(directory, IDENTITY);
        StoreFiles.syncDirectory(volume);
        table = SegmentedLog.open(directory, IDENTITY, this, segmentBytes);
    }

    /** Starts as after a kill, unless the table was closed. */
    void open() throws IOException {
        table = SegmentedLog.open(directory, IDENTITY, this, segmentBytes);
    }

    void settle(Content content) {
        model = content;
        possible = List.of(content);
        logId = content.log().equals(LogId.UNKNOWN) ? logId : content.log();
        prepended = List.of();
    }

    Changes changes() {
        return new Changes();
    }

    void append(int count) throws IOException {
        changes().append(count).commit();
    }

    List<Delivered> fresh(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(at -> Content.instance(at, ++ids)).toList();
    }

    LearnerSnapshot freshSnapshot(long instance) {
        return new LearnerSnapshot(instance, logId, MarkedBatches.of(++ids, Content.SNAPSHOT_BYTES));
    }

    /** Gives some instances other records, as an erasure does. */
    void rewrite(long... instances) throws IOException, InterruptedException {
        List<Delivered> records = LongStream.of(instances).mapToObj(at -> Content.instance(at, ++ids)).toList();
        expectNewestFirst(records);
        table.rewrite(records);
        settle(model.with(records));
    }

    void rewriteSnapshot(long instance) throws IOException, InterruptedException {
        LearnerSnapshot snapshot = freshSnapshot(instance);
        possible = List.of(model, model.with(snapshot));
        table.rewrite(snapshot);
        settle(model.with(snapshot));
    }

    /** The records of cut instances count from the next commit on, which must prepend them. */
    void insert(long first, long last) throws IOException, InterruptedException {
        List<Delivered> records = fresh(first, last);
        expectNewestFirst(records);
        table.insert(records);
        settle(model.with(records));
        prepended = last < model.first() ? records : List.of();
    }

    private void expectNewestFirst(List<Delivered> records) {
        possible = new ArrayList<>();
        for (int from = 0; from <= records.size(); from++) {
            possible.add(model.with(records.subList(from, records.size())));
        }
    }

    void purge() throws IOException, InterruptedException {
        table.purge();
        requirePurged();
    }

    void requirePurged() throws IOException {
        assertThat(MarkedBatches.below(directory)).as("E3: the batches in the files").isEqualTo(model.ids());
    }

    /** Returns a new directory with a copy of the log. */
    Path copy(long from) throws IOException {
        Path copy = StoreFiles.createUnsyncedDirectory(volume.resolve("copy-" + ++copies));
        table.copyTo(copy, from);
        return copy;
    }

    static Content contentOf(Path copy) throws IOException {
        try (SegmentedCopy reader = SegmentedCopy.open(copy)) {
            return Content.of(reader);
        }
    }

    /** Requires all that was reported, with at most a part of the change that was under way, and no damage. */
    void requireWhole() throws IOException, InterruptedException {
        Content found = Content.of(table);
        assertThat(found).as("G3: what the log has").isIn(possible);
        settle(found);
        List<String> damage = new ArrayList<>();
        assertThat(scrub(damage)).isEqualTo(found.holes());
        assertThat(damage).as("G6: what is called damage").allMatch(what -> what.startsWith("no file in "));
        assertThat(lost).as("G6: what is called damaged").isEqualTo(InstanceRanges.NONE);
    }

    /** Checks all segments, notes their errors, and returns the instances that cannot be read. */
    InstanceRanges scrub(List<String> damage) throws IOException, InterruptedException {
        InstanceRanges unreadable = InstanceRanges.NONE;
        for (long at = model.first(); at <= model.last();) {
            LogTable.Checked checked = table.check(at);
            assertThat(checked.covered().contains(at)).isTrue();
            assertThat(checked.unreadable().isEmpty() || !checked.what().isEmpty()).as("a loss has a cause").isTrue();
            if (!checked.what().isEmpty()) {
                damage.add(checked.what());
            }
            unreadable = unreadable.union(checked.unreadable());
            at = checked.covered().last() + 1;
        }
        return unreadable;
    }

    /** Returns the files with an ending, in the order of their instances. */
    List<Path> files(String ending) throws IOException {
        return StoreFiles.list(directory).stream().filter(file -> file.toString().endsWith(ending)).toList();
    }

    List<Path> segments() throws IOException {
        return files(".segment");
    }

    @Override
    public void onUnreadable(InstanceRanges instances, String what) {
        assertThat(what).contains(directory.toString());
        lost = lost.union(instances);
    }

    @Override
    public void keepRemnant(LogContent content) throws IOException {
        Path remnant = StoreFiles.createUnsyncedDirectory(volume.resolve("remnant-" + ++copies));
        content.writeTo(remnant);
        remnants.add(remnant);
    }
}
