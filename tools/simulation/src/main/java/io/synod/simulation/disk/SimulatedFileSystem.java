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
 * A file system in memory that loses at a power cut what was not synced. Jimfs stands for the system's cache, and
 * {@link Medium} for what lies below it. The product needs no hook, since this file system sees its real syncs.
 */
public final class SimulatedFileSystem extends FileSystem {

    private final FileSystem cache =
            Jimfs.newFileSystem(Configuration.unix().toBuilder().setBlockSize(1 << 10).build());
    private final Medium medium = new Medium();
    private final SimulatedProvider provider = new SimulatedProvider(this, medium);

    /** Lets so many more changes and syncs succeed. All later ones fail, until {@link #cutPower}. */
    public void failAfter(long steps) {
        medium.failAfter(steps);
    }

    /** Leaves in a directory what was synced, and a random part of the rest. The directory stands for a volume. */
    public void cutPower(Path volume, SeededRandom random) throws IOException {
        medium.cutPower(SimulatedPath.unwrap(volume), random);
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
