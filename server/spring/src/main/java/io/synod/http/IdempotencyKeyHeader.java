package io.synod.http;

import io.synod.node.problem.ProblemType;
import io.synod.protocol.Bytes;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.QuotedKey;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/** The header {@code Idempotency-Key} of a submission, alike wherever it is submitted. */
public final class IdempotencyKeyHeader {

    public static final String NAME = "Idempotency-Key";

    private static final int SHOWN_CHARS_MAX = 100;

    private IdempotencyKeyHeader() {}

    /** Whether a request has no key, or one that is allowed. */
    public static boolean isAllowed(HttpServletRequest request) {
        List<String> keys = Collections.list(request.getHeaders(NAME));
        return keys.isEmpty() || keys.size() == 1 && isKey(keys.getFirst());
    }

    private static boolean isKey(String header) {
        String key = isQuoted(header) ? unquoted(header) : header;
        return !key.isEmpty()
                && key.length() <= ProtocolLimits.KEY_BYTES_MAX
                && key.chars().allMatch(c -> c > ' ' && c <= '~');
    }

    /** The draft of the header field has its value in quotes, which belong to the field and not to the key. */
    private static boolean isQuoted(String header) {
        return header.length() > 2 && header.startsWith("\"") && header.endsWith("\"");
    }

    private static String unquoted(String header) {
        return header.substring(1, header.length() - 1);
    }

    private static String shown(String key) {
        return key.length() <= SHOWN_CHARS_MAX ? key : key.substring(0, SHOWN_CHARS_MAX) + "...";
    }

    /** Returns the header of a request, to be handed on; null if it has none. */
    public static @Nullable String of(HttpServletRequest request) {
        return request.getHeader(NAME);
    }

    /** Returns the key of a request as an entry of the log names it; null if it has none. */
    public static @Nullable Bytes key(HttpServletRequest request) {
        String header = of(request);
        if (header == null || !isQuoted(header)) {
            return header == null ? null : Bytes.ofUtf8(header);
        }
        Bytes key = Bytes.ofUtf8(unquoted(header));
        // No log holds a longer one with its quotes.
        return header.length() <= ProtocolLimits.KEY_BYTES_MAX ? QuotedKey.mark(key) : key;
    }

    /** What answers a request whose key is not allowed. */
    public static ProblemDetail problem(HttpServletRequest request) {
        List<String> keys = Collections.list(request.getHeaders(NAME));
        String wrong = keys.size() == 1 ? "is '" + shown(keys.getFirst()) + "'" : "is given " + keys.size() + " times";
        return Problems.of(
                HttpStatus.BAD_REQUEST,
                ProblemType.BAD_IDEMPOTENCY_KEY,
                NAME + " " + wrong + "; must be one header of 1 to " + ProtocolLimits.KEY_BYTES_MAX
                        + " characters of printable ASCII, without spaces");
    }
}
