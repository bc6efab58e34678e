package io.synod.simulation.disk;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.jspecify.annotations.Nullable;

/** Says how much room a {@link SimulatedFileSystem} shows. */
final class SimulatedStore extends FileStore {

    static final long TOTAL_BYTES = 1L << 40;

    private final long usableBytes;

    SimulatedStore(long usableBytes) {
        this.usableBytes = usableBytes;
    }

    @Override
    public String name() {
        return "simulated";
    }

    @Override
    public String type() {
        return "simulated";
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public long getTotalSpace() {
        return TOTAL_BYTES;
    }

    @Override
    public long getUsableSpace() {
        return usableBytes;
    }

    @Override
    public long getUnallocatedSpace() {
        return usableBytes;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return false;
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        return null;
    }

    @Override
    public Object getAttribute(String attribute) {
        throw new UnsupportedOperationException();
    }
}
