package io.synod.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** A channel of Jimfs that reports its syncs. */
final class SimulatedChannel extends FileChannel {

    /** What a sync does. */
    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }

    private final FileChannel cached;
    private final Sync sync;

    SimulatedChannel(FileChannel cached, Sync sync) {
        this.cached = cached;
        this.sync = sync;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        cached.force(metaData);
        sync.run();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return cached.read(target);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return cached.read(target, position);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        return cached.read(targets, offset, length);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return cached.write(source);
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        return cached.write(source, position);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return cached.write(sources, offset, length);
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
        return this;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return cached.transferTo(position, count, target);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        return cached.transferFrom(source, position, count);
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
        cached.close();
    }
}
