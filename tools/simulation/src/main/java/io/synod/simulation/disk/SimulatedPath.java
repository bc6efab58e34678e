package io.synod.simulation.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import org.jspecify.annotations.Nullable;

/** A path of Jimfs, whose operations go through a {@link SimulatedFileSystem}. */
record SimulatedPath(SimulatedFileSystem system, Path cached) implements Path {

    /** Returns the path in Jimfs. */
    static Path unwrap(Path path) {
        return ((SimulatedPath) path).cached;
    }

    private @Nullable Path wrapIfAny(@Nullable Path path) {
        return path == null ? null : system.wrap(path);
    }

    @Override
    public FileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return cached.isAbsolute();
    }

    @Override
    public @Nullable Path getRoot() {
        return wrapIfAny(cached.getRoot());
    }

    @Override
    public @Nullable Path getFileName() {
        return wrapIfAny(cached.getFileName());
    }

    @Override
    public @Nullable Path getParent() {
        return wrapIfAny(cached.getParent());
    }

    @Override
    public int getNameCount() {
        return cached.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return system.wrap(cached.getName(index));
    }

    @Override
    public Path subpath(int beginIndex, int endIndex) {
        return system.wrap(cached.subpath(beginIndex, endIndex));
    }

    @Override
    public boolean startsWith(Path other) {
        return cached.startsWith(unwrap(other));
    }

    @Override
    public boolean endsWith(Path other) {
        return cached.endsWith(unwrap(other));
    }

    @Override
    public Path normalize() {
        return system.wrap(cached.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return system.wrap(cached.resolve(unwrap(other)));
    }

    @Override
    public Path relativize(Path other) {
        return system.wrap(cached.relativize(unwrap(other)));
    }

    @Override
    public Path toAbsolutePath() {
        return system.wrap(cached.toAbsolutePath());
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        return system.wrap(cached.toRealPath(options));
    }

    @Override
    public int compareTo(Path other) {
        return cached.compareTo(unwrap(other));
    }

    @Override
    public String toString() {
        return cached.toString();
    }

    @Override
    public URI toUri() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException();
    }
}
