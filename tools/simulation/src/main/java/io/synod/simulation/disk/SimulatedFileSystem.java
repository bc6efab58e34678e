package io.synod.simulation.disk;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;

/**
 * A file system in memory that loses and tears at a power cut what was not synced. On request it also fails, fills up
 * and damages what it has. Jimfs stands for the system's cache, and {@link Medium} for what lies below it. The product
 * needs no hook, since this file system sees its real writes and syncs.
 */
public final class SimulatedFileSystem extends FileSystem {

    /** What may fail. */
    public enum Operation {
        READ, WRITE, SYNC
    }

    /** The free bytes of a disk that never fills up. */
    public static final long UNLIMITED_BYTES = Long.MAX_VALUE / 2;

    private final FileSystem cache =
            Jimfs.newFileSystem(Configuration.unix().toBuilder().setBlockSize(1 << 10).build());
    private final Medium medium = new Medium();
    private final SimulatedProvider provider = new SimulatedProvider(this, medium);
    private boolean takesDirect = true;
    private boolean showsFull;

    /** Sets whether files can be opened for direct I/O, as they can at first. */
    public void setTakesDirect(boolean takes) {
        takesDirect = takes;
    }

    boolean takesDirect() {
        return takesDirect;
    }

    /** Lets so many more changes and syncs succeed. All later ones fail, until {@link #cutPower} or {@link #heal}. */
    public void failAfter(long steps) {
        medium.failAfter(steps);
    }

    /**
     * Lets one operation of a channel fail. A failed write is in the cache all the same. A failed sync stores a random
     * part of a file's writes, and no later sync stores the rest, which the cache still shows.
     *
     * @param spared how many operations of that kind succeed before
     */
    public void fail(Operation operation, int spared, SeededRandom random) {
        medium.fail(operation, spared, random);
    }

    /** Ends what {@link #failAfter} and {@link #fail} began. The cache stays as it is, as after a kill. */
    public void heal() {
        medium.heal();
    }

    /** Lets the files grow by so many bytes, and by what is deleted. */
    public void setFreeBytes(long bytes) {
        medium.setFreeBytes(bytes);
    }

    /** Sets whether the file system says that it has no room. Only {@link #setFreeBytes} makes writes fail. */
    public void setShowsFull(boolean full) {
        showsFull = full;
    }

    boolean showsFull() {
        return showsFull;
    }

    /** Runs code that only reads, and that neither meets nor uses up a fault. */
    void withoutFaults(Runnable reading) {
        medium.withoutFaults(reading);
    }

    /** Returns a number that rises with each change and each sync. */
    long changes() {
        return medium.steps();
    }

    /** Flips a bit, from 0 to 7, of a file. Its unsynced writes become durable first. */
    public void flip(Path file, int position, int bit) throws IOException {
        medium.damage(SimulatedPath.unwrap(file), sectors -> sectors.flip(position, bit));
    }

    /** Lets every read of a channel fail that covers one byte of a file, as a bad sector does. */
    public void makeUnreadable(Path file, int position) throws IOException {
        medium.makeUnreadable(SimulatedPath.unwrap(file), position);
    }

    /** Makes some whole sectors of a file stale: they are as before their last write. */
    public void revert(Path file, int position, int bytes) throws IOException {
        medium.damage(SimulatedPath.unwrap(file), sectors -> sectors.revert(position, bytes));
    }

    /** Leaves in a directory what was synced, and a random part of the rest. The directory stands for a volume. */
    public void cutPower(Path volume, SeededRandom random) throws IOException {
        medium.cutPower(SimulatedPath.unwrap(volume), random);
    }

    /** Returns how many reads the channels have made. */
    public long reads() {
        return medium.reads();
    }

    /** Returns how many bytes those reads have covered. */
    public long bytesRead() {
        return medium.bytesRead();
    }

    /** Returns how many channels were opened and not closed. */
    public int openChannels() {
        return provider.openChannels();
    }

    Path wrap(Path cached) {
        return new SimulatedPath(this, cached);
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        return wrap(cache.getPath(first, more));
    }

    @Override
    public void close() throws IOException {
        cache.close();
    }

    @Override
    public boolean isOpen() {
        return cache.isOpen();
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return cache.getSeparator();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return cache.getFileStores();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return cache.supportedFileAttributeViews();
    }

    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        return cache.getPathMatcher(syntaxAndPattern);
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
