package io.synod.internal.read;

import io.synod.protocol.LogId;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a learner says about the erasures up to an instance.
 *
 * @param missing the members that have not finished, such as {@code acceptor 2}
 * @param found whether the learner retained a value of the stream; null if that is unknown or was not asked
 */
public record ErasureState(LogId log, long instance, boolean isComplete, List<String> missing,
        @Nullable Boolean found) {

    private static final Pattern INSTANCE = field("instance", "(\\d{1,18})");
    private static final Pattern LOG = field("logId", "\"([0-9a-f]{16})\"");
    private static final Pattern COMPLETE = field("complete", "(true|false)");
    private static final Pattern MISSING = field("missing", "\\[([^\\]]*)]");
    private static final Pattern FOUND = field("found", "(true|false)");
    private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");

    private static Pattern field(String name, String value) {
        return Pattern.compile("\"" + name + "\"\\s*:\\s*" + value);
    }

    /**
     * Reads an answer of {@code /api/erasures}. The answer has no text of a user, so patterns are enough.
     *
     * @throws IOException if the answer is something else
     */
    static ErasureState parse(String json) throws IOException {
        Matcher found = FOUND.matcher(json);
        return new ErasureState(LogId.parse(find(LOG, json)), Long.parseLong(find(INSTANCE, json)),
                Boolean.parseBoolean(find(COMPLETE, json)),
                TEXT.matcher(find(MISSING, json)).results().map(member -> member.group(1)).toList(),
                found.find() ? Boolean.valueOf(found.group(1)) : null);
    }

    private static String find(Pattern field, String json) throws IOException {
        Matcher matcher = field.matcher(json);
        if (!matcher.find()) {
            throw new IOException("its answer is not an erasure");
        }
        return matcher.group(1);
    }

    /** Returns a sentence without a full stop. */
    @Override
    public String toString() {
        return instance == 0 ? "the log has no erasure"
                : "the erasure at instance " + instance
                        + (isComplete ? " is complete" : " waits for " + String.join(", ", missing));
    }
}
