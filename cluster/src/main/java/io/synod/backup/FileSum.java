package io.synod.backup;

import io.synod.protocol.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * The length and the checksum of a file.
 *
 * @param bytes the file's length
 * @param sha256 the SHA-256 of the file's content, in hexadecimal digits
 */
public record FileSum(long bytes, String sha256) {

    private static final int BUFFER_BYTES = 64 << 10;

    /** Reads a whole file, and returns its length and checksum. */
    public static FileSum of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ofCopy(in, Long.MAX_VALUE, OutputStream.nullOutputStream());
        }
    }

    public static FileSum of(byte[] content) {
        return new FileSum(content.length, HexFormat.of().formatHex(Digest.sha256().digest(content)));
    }

    /** Copies a stream up to its end, but at most so many bytes, and returns the sum of what was copied. */
    public static FileSum ofCopy(InputStream in, long bytesMax, OutputStream out) throws IOException {
        MessageDigest digest = Digest.sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        int read = 1;
        while (bytes < bytesMax && read > 0) {
            read = in.readNBytes(buffer, 0, (int) Math.min(bytesMax - bytes, buffer.length));
            digest.update(buffer, 0, read);
            out.write(buffer, 0, read);
            bytes += read;
        }
        return new FileSum(bytes, HexFormat.of().formatHex(digest.digest()));
    }

    /** Writes a stream to a new file, and returns the sum of what was written. */
    public static FileSum ofCopy(InputStream in, Path target) throws IOException {
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            return ofCopy(in, Long.MAX_VALUE, out);
        }
    }

    /** Describes how a file differs from this sum, in words that follow the file's name; empty if the file matches. */
    public String difference(Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                return "is missing";
            }
            if (Files.size(file) != bytes) {
                return "has " + Files.size(file) + " bytes instead of " + bytes;
            }
            return of(file).equals(this) ? "" : "differs from its checksum";
        } catch (IOException e) {
            return "cannot be read (" + e + ")";
        }
    }
}
