package io.synod.storage;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.RocksDB;

/**
 * A version of RocksDB. An application has only one, and another library may choose it: Kafka Streams brings 7.9 or
 * 9.7. So the indexes write only what 7.9 reads.
 */
public record EngineVersion(int major, int minor) {

    private static final EngineVersion OLDEST = new EngineVersion(7, 9);
    /** The newest format of SST files that {@link #OLDEST} reads. */
    private static final int TABLE_FORMAT = 5;

    /** Returns the version of the native library, which must be loaded. */
    public static EngineVersion running() {
        RocksDB.Version version = RocksDB.rocksdbVersion();
        return new EngineVersion(version.getMajor(), version.getMinor());
    }

    /** Returns settings under which every supported version reads the SST files. */
    public static BlockBasedTableConfig portableTables() {
        BlockBasedTableConfig tables = new BlockBasedTableConfig().setFormatVersion(TABLE_FORMAT);
        try {
            // In every format, RocksDB 11.1 flags blocks of evenly spread keys by a bit that earlier versions misread.
            return tables.setUniformCvThreshold(-1);
        } catch (NoSuchMethodError e) {
            // A version without that setting sets no such flag.
            return tables;
        }
    }

    public boolean isBefore(EngineVersion other) {
        return major < other.major || major == other.major && minor < other.minor;
    }

    /** @throws StoreUnusableException if Synod does not run on this version */
    void requireSupported() {
        if (isBefore(OLDEST)) {
            throw new StoreUnusableException("this process has RocksDB " + this + ", and Synod needs " + OLDEST
                    + " or later" + OLDEST.asRemedy());
        }
    }

    /** Returns the advice to use this version or a later one, to be appended to the description of a failure. */
    public String asRemedy() {
        return "; keep the store, and give the application org.rocksdb:rocksdbjni " + this + " or later. Another of"
                + " its libraries, such as Kafka Streams, may have chosen the present version";
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
