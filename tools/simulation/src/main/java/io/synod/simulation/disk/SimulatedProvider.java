package io.synod.simulation.disk;

import static io.synod.simulation.disk.SimulatedPath.unwrap;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Hands the reads of a {@link SimulatedFileSystem} to Jimfs, and its changes and syncs to a {@link Medium}. */
final class SimulatedProvider extends FileSystemProvider {

    private record Listing(List<Path> entries) implements DirectoryStream<Path> {

        @Override
        public Iterator<Path> iterator() {
            return entries.iterator();
        }

        @Override
        public void close() {}
    }

    private final SimulatedFileSystem system;
    private final Medium medium;
    private final AtomicInteger openChannels = new AtomicInteger();

    SimulatedProvider(SimulatedFileSystem system, Medium medium) {
        this.system = system;
        this.medium = medium;
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        Path cached = unwrap(path);
        if (!system.takesDirect() && options.stream().anyMatch(SimulatedProvider::isDirect)) {
            throw new IOException("Invalid argument");
        }
        FileChannel channel;
        if (options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND)) {
            channel = medium.write(cached, () -> FileChannel.open(cached, options, attributes));
        } else if (Files.isDirectory(cached)) {
            // Jimfs opens no directory, so an empty file outside all volumes stands in for it.
            channel = FileChannel.open(cached.resolve("/directory"), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        } else {
            channel = FileChannel.open(cached, options, attributes);
        }
        Medium.Handle file = handle(cached, options);
        openChannels.incrementAndGet();
        return new SimulatedChannel(channel, file, options, openChannels::decrementAndGet);
    }

    int openChannels() {
        return openChannels.get();
    }

    static boolean isDirect(OpenOption option) {
        return option.toString().equals("DIRECT");
    }

    private Medium.Handle handle(Path cached, Set<? extends OpenOption> options) {
        Medium.Handle file = medium.handle(cached);
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            file.truncate(0);
        }
        return file;
    }

    @Override
    public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options,
            FileAttribute<?>... attributes) throws IOException {
        return options.isEmpty() ? Files.newByteChannel(unwrap(path)) : newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> cached =
                Files.newDirectoryStream(unwrap(directory), entry -> filter.accept(system.wrap(entry)))) {
            cached.forEach(entry -> entries.add(system.wrap(entry)));
        }
        return new Listing(entries);
    }

    @Override
    public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
        return Files.newInputStream(unwrap(path), options);
    }

    @Override
    public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        // Unlike a channel, a stream of Jimfs also serves a thread that was interrupted, as the system's does.
        OutputStream cached = medium.write(unwrap(path), () -> Files.newOutputStream(unwrap(path), options));
        Set<OpenOption> chosen = options.length == 0 ? Set.of(StandardOpenOption.TRUNCATE_EXISTING) : Set.of(options);
        Medium.Handle file = handle(unwrap(path), chosen);
        return new FilterOutputStream(cached) {
            private long position = chosen.contains(StandardOpenOption.APPEND) ? file.size() : 0;

            @Override
            public void write(int oneByte) throws IOException {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                file.write(position, Arrays.copyOfRange(bytes, from, from + count), () -> {
                    cached.write(bytes, from, count);
                    return cached;
                });
                position += count;
            }
        };
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        medium.write(unwrap(directory), () -> Files.createDirectory(unwrap(directory), attributes));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        medium.write(unwrap(target), () -> Files.copy(unwrap(source), unwrap(target), options));
        if (!Files.isDirectory(target)) {
            try (InputStream in = newInputStream(target)) {
                handle(unwrap(target), Set.of(StandardOpenOption.TRUNCATE_EXISTING))
                        .write(0, in.readAllBytes(), () -> target);
            }
        }
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        medium.link(unwrap(link), unwrap(existing));
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        medium.move(unwrap(source), unwrap(target), options);
    }

    @Override
    public void delete(Path path) throws IOException {
        medium.delete(unwrap(path));
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        return Files.isSameFile(unwrap(path), unwrap(other));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
        return Files.isHidden(unwrap(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        checkAccess(path);
        return new SimulatedStore(system.showsFull() ? 0 : SimulatedStore.TOTAL_BYTES);
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        unwrap(path).getFileSystem().provider().checkAccess(unwrap(path), modes);
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return Files.getFileAttributeView(unwrap(path), type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        return Files.readAttributes(unwrap(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) throws IOException {
        return Files.readAttributes(unwrap(path), attributes, options);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String getScheme() {
        return "simulated";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
        throw new UnsupportedOperationException();
    }
}
