package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a whole log into a directory that nobody reads before the end. One thread uses it. */
public final class LogImport implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final Segments segments;
    private final StoreState state;
    private final int segmentBytes;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final List<SegmentName> written = new ArrayList<>();
    private @Nullable SegmentWriter writer;

    /**
     * @param directory a directory that does not exist
     * @param contents what the log is to have. Its snapshots are those that are added
     * @param segmentBytes the size at which a segment is full
     */
    public LogImport(Path directory, StoreIdentity identity, LogReader.Loaded contents, int segmentBytes)
            throws IOException {
        this.segments = new Segments(StoreFiles.createUnsyncedDirectory(directory), identity.tag());
        this.segmentBytes = segmentBytes;
        state = new StoreState(identity);
        state.number = 1;
        state.log = contents.logId();
        state.first = contents.first();
        state.last = contents.last();
        state.marks.putAll(contents.marks());
        state.erasures.putAll(contents.erasures());
    }

    /** Adds the record of an instance after the last one. The instances in between are holes. */
    public void add(long instance, byte[] record) throws IOException {
        // A segment's table has an entry for each instance up to its last, and a hole may be of any size.
        if (writer != null && (writer.bytes() >= segmentBytes || instance > writer.places().last() + 1)) {
            finishSegment();
        }
        if (writer == null) {
            SegmentName name = new SegmentName(false, instance, written.size() + 1L, state.log);
            written.add(name);
            writer = SegmentWriter.create(name.in(segments.directory()), SegmentFormat.of(segments.tag(), name),
                    buffer);
        }
        writer.add(instance, true, List.of(ByteBuffer.wrap(record)));
    }

    public void add(LearnerSnapshot snapshot) throws IOException {
        finishSegment();
        state.snapshots.put(snapshot.instance(), new Snapshots(segments).write(snapshot, state.number, buffer));
    }

    private void finishSegment() throws IOException {
        if (writer != null) {
            writer.finish();
            writer.sync();
            close();
        }
    }

    /** Completes the log. Its files are durable on return, but not the name of its directory. */
    public void finish() throws IOException {
        finishSegment();
        state.use(written);
        new StateFiles(segments.directory()).write(state);
        StoreFiles.syncDirectory(segments.directory());
    }

    @Override
    public void close() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
    }
}
