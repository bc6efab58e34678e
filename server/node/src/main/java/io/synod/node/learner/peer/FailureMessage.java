package io.synod.node.learner.peer;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The message of an error that a consumer's owner has reported. It never reaches a disk (rule W7).
 *
 * @param failure tells the failure from all others; it has no blank, and only characters of ASCII
 * @param instance the log's last instance at the report. Any later erasure voids the message
 */
public record FailureMessage(String failure, long instance, String text) {

    String toLine() {
        return failure + " " + instance + " " + URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if the line is malformed */
    static FailureMessage ofLine(String line) {
        String[] words = line.split(" ", -1);
        if (words.length < 3) {
            throw new IllegalArgumentException("a line has " + words.length + " words");
        }
        return new FailureMessage(words[0], Long.parseLong(words[1]),
                URLDecoder.decode(words[2], StandardCharsets.UTF_8));
    }
}
