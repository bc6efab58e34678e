package io.synod.node.oldstore;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads what a learner's store holds. Numbers are big-endian, and sizes are in bytes.
 *
 * <table>
 * <caption>State records</caption>
 * <tr><th>key</th><th>value</th></tr>
 * <tr><td>{@code first}</td><td>the first instance that is kept, 8</td></tr>
 * <tr><td>{@code sorted}</td><td>an instance that the log has reached, 8. Releases up to 0.5.0 may leave it behind
 *     the last one</td></tr>
 * <tr><td>{@code log}</td><td>the log, 8</td></tr>
 * <tr><td>{@code mark/} and an instance, 8</td><td>time in milliseconds since 1970, 8; bytes handed over up to it,
 *     8</td></tr>
 * <tr><td>{@code erasure/} and an instance, 8</td><td>the batch of an erasure that is not purged yet; empty if the
 *     store skipped to a peer's snapshot at that instance</td></tr>
 * </table>
 */
final class OldContents implements AutoCloseable {

    /** The length of a record whose read fails. {@link RocksDB#NOT_FOUND} is that of a record that does not exist. */
    private static final int UNREADABLE = -2;

    private final OldEngine engine;
    private final boolean toleratesOnlyWrongBytes;
    private final RecordReader instances;
    private final RecordReader snapshots;
    private final NavigableMap<Long, Mark> marks = new TreeMap<>();
    private String damage = "";

    /** @param toleratesOnlyWrongBytes whether a missing file, or a read that the disk fails, fails the whole reading */
    OldContents(OldEngine engine, boolean toleratesOnlyWrongBytes) {
        this.engine = engine;
        this.toleratesOnlyWrongBytes = toleratesOnlyWrongBytes;
        instances = new RecordReader(engine, OldLearnerStore.LOG);
        snapshots = new RecordReader(engine, OldLearnerStore.SNAPSHOTS);
    }

    OldLog.Contents read() throws IOException, RocksDBException {
        long first = 1;
        long durable = 0;
        LogId log = LogId.UNKNOWN;
        NavigableMap<Long, Bytes> erasures = new TreeMap<>();
        for (Map.Entry<Bytes, Bytes> record : engine.state().entrySet()) {
            Bytes key = record.getKey();
            ByteBuffer value = ByteBuffer.wrap(record.getValue().toByteArray());
            int nameBytes = key.length() > Long.BYTES ? key.length() - Long.BYTES : key.length();
            ByteBuffer instance = ByteBuffer.wrap(key.toByteArray()).position(nameBytes);
            switch (key.slice(0, nameBytes).utf8()) {
                case "first" -> first = value.getLong();
                case "sorted" -> durable = value.getLong();
                case "log" -> log = new LogId(value.getLong());
                case "mark/" -> marks.put(instance.getLong(), new Mark(value.getLong(), value.getLong()));
                case "erasure/" -> erasures.put(instance.getLong(), record.getValue());
                default -> throw new IOException("it holds a record of unknown name '" + key.utf8() + "'");
            }
        }
        long last = last(first, durable);
        if (last < durable) {
            // A repair keeps the end, so the MANIFEST must have forgotten a file.
            throw new IOException("its log ends with instance " + last + ", and was durable up to " + durable);
        }
        NavigableMap<Long, Integer> lengths = snapshotLengths();
        return new OldLog.Contents(log, first, last, marks, lengths, erasures, damage);
    }

    private void tolerate(RocksDBException failure) throws RocksDBException {
        if (toleratesOnlyWrongBytes) {
            RecordReader.requireWrongBytes(failure);
        } else if (!RecordReader.isDamage(failure)) {
            throw failure;
        }
        damage = damage.isEmpty() ? String.valueOf(failure.getMessage()) : damage;
    }

    private long last(long first, long durable) throws RocksDBException {
        try (RocksIterator iterator = instances.iterator()) {
            iterator.seekToLast();
            iterator.status();
            // Cut instances stay in the engine until a whole file of them can be deleted.
            return iterator.isValid() ? Math.max(RecordReader.number(iterator.key()), first - 1) : first - 1;
        } catch (RocksDBException e) {
            tolerate(e);
            return lastDespiteDamage(Math.max(Math.max(first - 1, durable), marks.isEmpty() ? 0 : marks.lastKey()));
        }
    }

    /** Releases up to 0.5.0 do not note the end with each commit, so the ranges of the files must tell. */
    private long lastDespiteDamage(long noted) throws RocksDBException {
        long last = noted;
        // If the file with a truncation is lost, the reads of all later instances fail, whether or not they exist.
        boolean failuresCount = length(instances, Long.MAX_VALUE - 1) != UNREADABLE;
        long failuresEnd = 0;
        for (RecordReader.ListedFile file : instances.files()) {
            // A peer's snapshot deletes the range from 0, and the file's range then ends one after that snapshot.
            long end = file.first() == 0 && marks.containsKey(file.last() - 1) ? file.last() - 1 : file.last();
            failuresEnd = failuresCount ? Math.max(failuresEnd, end) : 0;
            if (end > last && end < Long.MAX_VALUE && exists(end, failuresEnd)) {
                last = end;
            }
        }
        while (exists(last + 1, failuresEnd)) {
            last++;
        }
        return last;
    }

    private boolean exists(long instance, long failuresEnd) throws RocksDBException {
        int length = length(instances, instance);
        return length >= 0 || length == UNREADABLE && instance <= failuresEnd;
    }

    private NavigableMap<Long, Integer> snapshotLengths() throws RocksDBException {
        NavigableMap<Long, Integer> lengths = new TreeMap<>();
        try (RocksIterator iterator = snapshots.iterator()) {
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                lengths.put(RecordReader.number(iterator.key()), iterator.value().length);
            }
            iterator.status();
        } catch (RocksDBException e) {
            tolerate(e);
            // Each snapshot that the log can be replayed from has a mark.
            for (long instance : marks.keySet()) {
                int length = length(snapshots, instance);
                if (length >= 0) {
                    lengths.put(instance, length);
                }
            }
        }
        return lengths;
    }

    private int length(RecordReader reader, long instance) throws RocksDBException {
        try {
            byte[] record = reader.read(instance);
            return record == null ? RocksDB.NOT_FOUND : record.length;
        } catch (RocksDBException e) {
            tolerate(e);
            return UNREADABLE;
        }
    }

    @Override
    public void close() {
        instances.close();
        snapshots.close();
    }
}
