package io.synod.storage;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads {@link CheckedLines} one at a time, so that a file may be larger than the heap. Not thread-safe. */
public final class CheckedLineReader implements Closeable {

    /** Only damage makes a longer line, such as a stretch of zeros. */
    private static final int LINE_BYTES_MAX = 4 << 20;

    private final @Nullable FileChannel channel;
    private final long end;
    private final byte[] bytes = new byte[16 << 10];
    private final ByteBuffer buffer = ByteBuffer.wrap(bytes).limit(0);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long position;
    private boolean isDamaged;

    /** Opens the bytes from one offset up to another. A file that does not exist has no lines. */
    public CheckedLineReader(Path file, long start, long end) throws IOException {
        this.channel = Files.notExists(file) ? null : FileChannel.open(file);
        this.position = start;
        this.end = end;
    }

    /** Returns the next line that matches its checksum, without that checksum; null at the end. */
    public @Nullable String next() throws IOException {
        while (hasBytes()) {
            String text = readLine();
            String content = text.substring(text.indexOf(' ') + 1);
            if (text.equals(CheckedLines.checked(content))) {
                return content;
            }
            isDamaged = true;
        }
        return null;
    }

    private String readLine() throws IOException {
        line.reset();
        boolean hasEnded = false;
        while (!hasEnded && hasBytes()) {
            int from = buffer.position();
            while (!hasEnded && buffer.hasRemaining()) {
                hasEnded = buffer.get() == '\n';
            }
            int length = buffer.position() - from;
            position += length;
            line.write(bytes, from, Math.min(hasEnded ? length - 1 : length, LINE_BYTES_MAX - line.size()));
        }
        isDamaged |= !hasEnded;
        return line.toString(StandardCharsets.UTF_8);
    }

    private boolean hasBytes() throws IOException {
        if (!buffer.hasRemaining() && channel != null && position < end) {
            channel.read(buffer.clear().limit((int) Math.min(buffer.capacity(), end - position)), position);
            buffer.flip();
        }
        return buffer.hasRemaining();
    }

    /** Returns the offset after the last line that was read. */
    public long position() {
        return position;
    }

    /** Returns whether a damaged or unfinished line was met so far. */
    public boolean isDamaged() {
        return isDamaged;
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
