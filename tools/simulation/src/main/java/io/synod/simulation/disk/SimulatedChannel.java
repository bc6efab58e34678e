package io.synod.simulation.disk;

import io.synod.storage.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.stream.Stream;

/** A channel of Jimfs that takes its reads, writes and syncs past a {@link Medium}. */
final class SimulatedChannel extends FileChannel {

    private final FileChannel cached;
    private final Medium.Handle file;
    private final Set<? extends OpenOption> options;
    private final Runnable onClose;

    SimulatedChannel(FileChannel cached, Medium.Handle file, Set<? extends OpenOption> options, Runnable onClose) {
        this.cached = cached;
        this.file = file;
        this.options = options;
        this.onClose = onClose;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        cached.force(metaData);
        file.sync();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        file.read(cached.position(), target.remaining());
        return cached.read(target);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requireAligned(target, position);
        file.read(position, target.remaining());
        return cached.read(target, position);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        file.read(cached.position(),
                Stream.of(targets).skip(offset).limit(length).mapToInt(ByteBuffer::remaining).sum());
        return cached.read(targets, offset, length);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        long position = options.contains(StandardOpenOption.APPEND) ? file.size() : cached.position();
        return write(source, position, () -> cached.write(source));
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        return write(source, position, () -> cached.write(source, position));
    }

    private int write(ByteBuffer source, long position, Medium.Opening<?> caching) throws IOException {
        requireAligned(source, position);
        byte[] bytes = new byte[source.remaining()];
        source.get(source.position(), bytes);
        file.write(position, bytes, caching);
        if (options.contains(StandardOpenOption.DSYNC)) {
            file.sync();
        }
        return bytes.length;
    }

    private void requireAligned(ByteBuffer buffer, long position) throws IOException {
        if (options.stream().anyMatch(SimulatedProvider::isDirect)
                && (position | buffer.remaining()) % BlockFile.BLOCK_BYTES != 0) {
            throw new IOException("Invalid argument");
        }
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long written = 0;
        for (int i = offset; i < offset + length; i++) {
            written += write(sources[i]);
        }
        return written;
    }

    @Override
    public long position() throws IOException {
        return cached.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        cached.position(position);
        return this;
    }

    @Override
    public long size() throws IOException {
        return cached.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        cached.truncate(size);
        file.truncate(size);
        return this;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return cached.transferTo(position, count, target);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        return cached.map(mode, position, size);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return cached.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return cached.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        onClose.run();
        cached.close();
    }
}
