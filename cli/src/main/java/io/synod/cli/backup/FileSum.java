package io.synod.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The length and the checksum of a file.
 *
 * @param bytes the file's length
 * @param sha256 the SHA-256 of the file's content, in hexadecimal digits
 */
record FileSum(long bytes, String sha256) {

    /** Reads a whole file, and returns its length and checksum. */
    static FileSum of(Path file) throws IOException {
        MessageDigest digest = digest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            long bytes = in.transferTo(OutputStream.nullOutputStream());
            return new FileSum(bytes, HexFormat.of().formatHex(digest.digest()));
        }
    }

    static FileSum of(byte[] content) {
        return new FileSum(content.length, HexFormat.of().formatHex(digest().digest(content)));
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Describes how a file differs from this sum, in words that follow the file's name; empty if the file matches. */
    String difference(Path file) {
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
