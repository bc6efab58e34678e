package io.synod.node.oldstore;

import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * A learner's store of format 1 or 2. One column family has a record for each instance, one has the snapshots, and one
 * has the rest ({@link OldContents}). Thread-safe until it is closed.
 */
public final class OldLearnerStore implements OldLog {

    /** The indexes of the column families. */
    static final int LOG = 1;
    static final int SNAPSHOTS = 2;

    private static final List<String> FAMILIES = List.of("log", "snapshots");
    /** So many single reads take some seconds. */
    private static final long SINGLE_READS_MAX = 1_000_000;

    private final OldFiles files;
    private final OldEngine engine;
    private final Contents contents;

    private OldLearnerStore(OldFiles files, OldEngine engine, boolean isWhole) throws IOException {
        this.files = files;
        this.engine = engine;
        try (OldContents reading = new OldContents(engine, isWhole)) {
            if (isWhole) {
                engine.requireAllCommits();
            }
            contents = reading.read();
        } catch (RocksDBException e) {
            engine.close();
            throw OldEngine.failed("cannot be read", e);
        } catch (BufferUnderflowException e) {
            engine.close();
            throw new IOException("one of its state records is too short", e);
        } catch (IOException e) {
            engine.close();
            throw e;
        }
    }

    /**
     * Opens a store that has all its files and commits. Single records may be damaged.
     *
     * <p>A note of a failed commit is no obstacle. Whatever RocksDB shows of that commit was decided, and a conversion
     * writes it anew.
     *
     * @param store the folder {@code store}, which nobody uses
     */
    public static OldLog open(Path store) throws IOException {
        OldFiles files = new OldFiles(store);
        files.requireNoNoteOfDamage();
        return new OldLearnerStore(files, OldEngine.open(files.engine(), identityOf(store), FAMILIES), true);
    }

    /** Opens a store to take from it what can be read. It may lack files, and its last commits. */
    public static OldLog openDespiteDamage(Path store) throws IOException {
        OldFiles files = new OldFiles(store);
        files.requireNoNoteOfDamage();
        return new OldLearnerStore(files, OldEngine.openDespiteDamage(files.engine(), identityOf(store), FAMILIES),
                false);
    }

    private static StoreIdentity identityOf(Path store) throws IOException {
        return StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY));
    }

    @Override
    public Contents contents() {
        return contents;
    }

    @Override
    public long bytes() throws IOException {
        return StoreFiles.bytesBelow(files.engine().toRealPath());
    }

    @Override
    public Scanned scan(InstanceRanges noted, Visitor visitor) throws IOException {
        try (RecordReader reader = new RecordReader(engine, LOG)) {
            Scan scan = new Scan(reader, noted, visitor);
            scan.run();
            return new Scanned(new InstanceRanges(scan.holes), scan.damage);
        } catch (RocksDBException e) {
            throw OldEngine.failed("cannot be read", e);
        }
    }

    /** An iterator passes a large hole at once, and single reads get around the damage at which it fails. */
    private final class Scan {

        private final RecordReader reader;
        private final InstanceRanges noted;
        private final Visitor visitor;
        private final List<Range> holes = new ArrayList<>();
        private String damage = "";
        private long visited = contents.first() - 1;
        private long next = contents.first();

        Scan(RecordReader reader, InstanceRanges noted, Visitor visitor) {
            this.noted = noted;
            this.reader = reader;
            this.visitor = visitor;
        }

        void run() throws IOException, RocksDBException {
            while (!iterateToTheEnd()) {
                if (!readNext()) {
                    boolean isInHugeHole = noted.contains(next) && noted.around(next).count() > SINGLE_READS_MAX;
                    next = (isInHugeHole ? noted.around(next).last() : next) + 1;
                }
            }
            holes.addAll(InstanceRanges.of(visited + 1, contents.last()).ranges());
        }

        private boolean iterateToTheEnd() throws IOException, RocksDBException {
            try (RocksIterator iterator = reader.iterator()) {
                for (iterator.seek(RecordReader.key(next)); iterator.isValid(); iterator.next()) {
                    long instance = RecordReader.number(iterator.key());
                    if (instance <= contents.last()) {
                        take(instance, iterator.value());
                    }
                }
                iterator.status();
                return true;
            } catch (RocksDBException e) {
                RecordReader.requireWrongBytes(e);
                return next > contents.last();
            }
        }

        private boolean readNext() throws IOException, RocksDBException {
            try {
                byte[] record = reader.read(next);
                if (record != null) {
                    take(next, record);
                }
                return record != null;
            } catch (RocksDBException e) {
                RecordReader.requireWrongBytes(e);
                damage = damage.isEmpty() ? String.valueOf(e.getMessage()) : damage;
                return false;
            }
        }

        /** An empty record stands for a hole that the log ends with, or once ended with. */
        private void take(long instance, byte[] record) throws IOException {
            next = instance + 1;
            if (record.length > 0) {
                if (instance > visited + 1) {
                    holes.add(new Range(visited + 1, instance - 1));
                }
                visited = instance;
                visitor.visit(instance, record);
            }
        }
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return read(LOG, instance);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return read(SNAPSHOTS, instance);
    }

    private byte[] read(int family, long instance) throws IOException {
        try (RecordReader reader = new RecordReader(engine, family)) {
            return Objects.requireNonNullElse(reader.read(instance), new byte[0]);
        } catch (RocksDBException e) {
            throw OldEngine.failed("cannot be read", e);
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}
