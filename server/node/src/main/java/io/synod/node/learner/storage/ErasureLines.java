package io.synod.node.learner.storage;

import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the spans of a record of erasures as lines of ASCII, for a file or for another learner. A line has the words
 * {@code AFTER INSTANCE TIME}, and a word {@code STREAM@BEFORE} for each erasure, with the stream URL-encoded.
 */
public final class ErasureLines {

    private static final int NUMBERS = 3;

    private ErasureLines() {}

    public static String of(ErasureSpan span) {
        return span.after() + " " + span.instance() + " " + span.timeMillis()
                + span.erasures().stream().map(erasure -> " " + of(erasure)).collect(Collectors.joining());
    }

    static String of(LogEntry.Erasure erasure) {
        // This character set keeps each byte as it is.
        String name = new String(erasure.stream().toByteArray(), StandardCharsets.ISO_8859_1);
        return URLEncoder.encode(name, StandardCharsets.ISO_8859_1) + "@" + erasure.before();
    }

    /** @throws IllegalArgumentException if the line describes no span */
    public static ErasureSpan span(String line) {
        String[] words = line.split(" ", -1);
        if (words.length < NUMBERS) {
            throw new IllegalArgumentException("'" + line + "' describes no erasures");
        }
        List<LogEntry.Erasure> erasures = Stream.of(words).skip(NUMBERS).map(ErasureLines::erasure).toList();
        return new ErasureSpan(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), erasures);
    }

    /** @throws IllegalArgumentException if the word describes no erasure */
    static LogEntry.Erasure erasure(String word) {
        String[] parts = word.split("[@:]", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("'" + word + "' describes no erasure");
        }
        byte[] name = URLDecoder.decode(parts[0], StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1);
        return new LogEntry.Erasure(Bytes.wrap(name),
                new LogPosition(Long.parseLong(parts[1]), Integer.parseInt(parts[2])));
    }
}
