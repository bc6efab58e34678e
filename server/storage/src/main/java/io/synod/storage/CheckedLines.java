package io.synod.storage;

import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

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
        String text = Files.notExists(file) ? "" : StoreFiles.read(file);
        List<String> all = text.lines().toList();
        List<String> sound = new ArrayList<>();
        for (String line : all) {
            String content = line.substring(line.indexOf(' ') + 1);
            if (line.equals(checked(content))) {
                sound.add(content);
            }
        }
        return new CheckedLines(sound, sound.size() < all.size() || !(text.isEmpty() || text.endsWith("\n")));
    }

    /** Writes a file whole or not at all. The file is durable on return. */
    public static void write(Path file, List<String> lines) throws IOException {
        StoreFiles.write(file, lines.stream().map(CheckedLines::checked).toList());
    }

    /** Appends to a file that exists. The lines are durable on return. */
    public static void append(Path file, List<String> lines) throws IOException {
        Files.writeString(file, lines.stream().map(line -> checked(line) + "\n").collect(Collectors.joining()),
                StandardOpenOption.APPEND);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    private static String checked(String line) {
        return HexFormat.of().toHexDigits(Bytes.ofUtf8(line).checksum()) + " " + line;
    }
}
