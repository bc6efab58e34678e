package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file with the origins of streams, beside the engine of a learner's store. It has the id of the log (8), a
 * checksum (8), and the origins. What the file says stays true while the log grows,
 * since it names the instances that it covers.
 *
 * @param directory the learner's data directory
 */
public record OriginsFile(Path directory) {

    /** The origins of the streams of a log. */
    public record Content(LogId log, ByteBuffer origins) {}

    public Path path() {
        return directory.resolve(BackupLayout.STORE).resolve(StoreDirectory.ORIGINS);
    }

    /** Replaces the file, which is durable on return. */
    public void write(LogId log, byte[] origins) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(2 * Long.BYTES).putLong(log.value())
                .putLong(Bytes.wrap(origins).checksum() ^ log.value());
        StoreFiles.write(path(), head.array(), origins);
    }

    /**
     * Returns the file's content; null if there is no file.
     *
     * @throws IOException also if the file is damaged
     */
    public @Nullable Content read() throws IOException {
        if (Files.notExists(path())) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(path()));
        if (in.remaining() < 2 * Long.BYTES) {
            throw new IOException("it is cut short");
        }
        long log = in.getLong();
        if ((in.getLong() ^ log) != Bytes.wrap(in.array()).slice(in.position(), in.remaining()).checksum()) {
            throw new IOException("it does not match its checksum");
        }
        return new Content(new LogId(log), in);
    }
}
