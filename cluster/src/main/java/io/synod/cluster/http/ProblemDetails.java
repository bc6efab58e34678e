package io.synod.cluster.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a service says when it refuses a call (RFC 9457).
 *
 * @param type the URI by which programs recognise the problem; null if the response has none
 * @param detail the explanation for people; null if the response has none
 */
public record ProblemDetails(@Nullable String type, @Nullable String detail) {

    /** Reads the body of a refusal. A proxy may send any text there, which then has neither a type nor a detail. */
    public static ProblemDetails parse(byte[] body) {
        try {
            JsonObject problem = JsonObject.parse(body);
            return new ProblemDetails(problem.find("type", String.class), problem.find("detail", String.class));
        } catch (IOException e) {
            return new ProblemDetails(null, null);
        }
    }
}
