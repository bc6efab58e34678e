package io.synod.node.api;

import io.synod.node.http.Exchange;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.QuotedKey;
import io.synod.response.ProblemType;
import java.net.HttpURLConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the header {@code Idempotency-Key} of a submission. */
public final class IdempotencyKeyHeader {

    public static final String NAME = "Idempotency-Key";

    private static final int SHOWN_CHARS_MAX = 100;

    private IdempotencyKeyHeader() {}

    /**
     * Returns the header of a request as it was sent; null if the request has none.
     *
     * @throws ProblemException if the key is not allowed
     */
    public static @Nullable String of(Exchange exchange) {
        if (exchange.requestHeader(NAME) == null) {
            return null;
        }
        List<String> keys = exchange.requestHeaders(NAME);
        if (keys.size() == 1 && isKey(keys.getFirst())) {
            return keys.getFirst();
        }
        String wrong = keys.size() == 1 ? "is '" + shown(keys.getFirst()) + "'" : "is given " + keys.size() + " times";
        throw refusal(NAME + " " + wrong + "; must be one header of");
    }

    private static ProblemException refusal(String beginning) {
        return new ProblemException(HttpURLConnection.HTTP_BAD_REQUEST, ProblemType.BAD_IDEMPOTENCY_KEY,
                beginning + " 1 to " + ProtocolLimits.KEY_BYTES_MAX + " characters of printable ASCII, without spaces");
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

    /**
     * Returns the key of a request as an entry of the log names it; null if the request has none.
     *
     * @throws ProblemException if the key is not allowed
     */
    public static @Nullable Bytes key(Exchange exchange) {
        String header = of(exchange);
        return header == null ? null : key(header);
    }

    /**
     * Returns the key that a header with this text would give, so that a frame and a request repeat each other.
     *
     * @throws ProblemException if the key is not allowed
     */
    public static Bytes key(String header) {
        if (!isKey(header)) {
            throw refusal("the key is '" + shown(header) + "'; must have");
        }
        if (!isQuoted(header)) {
            return Bytes.ofUtf8(header);
        }
        Bytes key = Bytes.ofUtf8(unquoted(header));
        // A key that is too long with its quotes can stand in no log with them, so it needs no mark.
        return header.length() <= ProtocolLimits.KEY_BYTES_MAX ? QuotedKey.mark(key) : key;
    }
}
