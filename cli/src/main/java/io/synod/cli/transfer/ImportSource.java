package io.synod.cli.transfer;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of an import, which can be read several times, since all lines are judged before one is written. What is
 * read from a pipe is kept in a temporary file. One thread uses it.
 */
final class ImportSource implements AutoCloseable {

    private final FileChannel file;
    private final Path path;
    private @Nullable InputStream pipe;
    private long position;

    private ImportSource(FileChannel file, Path path, @Nullable InputStream pipe) {
        this.file = file;
        this.path = path;
        this.pipe = pipe;
    }

    static ImportSource of(Path regular) throws IOException {
        return new ImportSource(FileChannel.open(regular), regular, null);
    }

    /** On Unix the temporary file loses its name at once, so no personal data stays behind if the process is killed. */
    static ImportSource keeping(InputStream pipe, Path folder) {
        try {
            Path path = Files.createTempFile(folder, "synod-import-", "");
            return new ImportSource(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE), folder, pipe);
        } catch (IOException e) {
            throw noRoom(folder, e);
        }
    }

    private static CommandFailure noRoom(Path folder, IOException cause) {
        return new CommandFailure(ExitStatus.FAILED, "cannot keep the input in " + folder + " until it is checked: "
                + CommandFailure.text(cause) + ". Import a file, or name another folder by TMPDIR\nnothing was written",
                cause);
    }

    /** Returns the bytes from the first on. A stream that an earlier call has returned must not be read again. */
    InputStream fromTheStart() {
        position = 0;
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return length == 0 ? 0 : readOn(into, offset, length);
            }
        };
    }

    private int readOn(byte[] into, int offset, int length) throws IOException {
        int count = file.read(ByteBuffer.wrap(into, offset, length), position);
        if (count < 0 && pipe != null) {
            count = pipe.read(into, offset, length);
            if (count < 0) {
                pipe = null;
            } else {
                keep(ByteBuffer.wrap(into, offset, count));
            }
        }
        position += Math.max(0, count);
        return count;
    }

    private void keep(ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                var _ = file.write(bytes);
            }
        } catch (IOException e) {
            throw noRoom(path, e);
        }
    }

    /** Returns which part of the bytes has been read, from 0 to 1; {@link ProgressBar#UNKNOWN} for an open pipe. */
    double part() throws IOException {
        return pipe == null ? (double) position / file.size() : ProgressBar.UNKNOWN;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
