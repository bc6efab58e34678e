package io.synod.runtime.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A description of a store.
 *
 * @param engine {@code wal} for an acceptor, {@code rocksdb} for a learner, or {@code memory}
 * @param directory the store's directory; null for a store in memory
 * @param usedBytes the size of its files; 0 for a store in memory
 * @param freeBytes the free space on the disk of its directory; {@link Long#MAX_VALUE} for a store in memory
 */
public record StorageState(String engine, @Nullable Path directory, long usedBytes, long freeBytes) {

    /** The state of a store in memory, where the role itself holds all data. */
    public static final StorageState MEMORY = new StorageState("memory", null, 0, Long.MAX_VALUE);
}
