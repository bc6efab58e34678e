package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The lines of a text file in which each line begins with its checksum. Damage, or a crash during an append, costs only
 * the lines that it touches.
 *
 * @param sound the lines that match their checksums, without those
 * @param isDamaged whether the file has anything else. Nothing may be appended to such a file
 */
public record CheckedLines(List<String> sound, boolean isDamaged) {

    /** Reads a file. A file that does not exist has no lines. */
    public static CheckedLines read(Path file) throws IOException {
        try (CheckedLineReader lines = new CheckedLineReader(file, 0, Long.MAX_VALUE)) {
            List<String> sound = new ArrayList<>();
            for (String line = lines.next(); line != null; line = lines.next()) {
                sound.add(line);
            }
            return new CheckedLines(sound, lines.isDamaged());
        }
    }

    /** Writes a file whole or not at all. The file is durable on return. */
    public static void write(Path file, List<String> lines) throws IOException {
        StoreFiles.write(file, lines.stream().map(CheckedLines::checked).toList());
    }

    /** Appends to a file that exists. The lines are durable on return. */
    public static void append(Path file, List<String> lines) throws IOException {
        StoreFiles.append(file, lines.stream().map(CheckedLines::checked).toList());
    }

    /** Returns a line as a file has it, without its end. */
    public static String checked(String line) {
        return HexFormat.of().toHexDigits(Bytes.ofUtf8(line).checksum()) + " " + line;
    }
}
