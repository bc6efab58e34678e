package io.synod.embedded.internal.http;

import io.synod.node.problem.ProblemException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The body of an operator's call: an object of JSON with plain values. */
record JsonBody(JsonNode object) {

    private static final int BYTES_MAX = 64 << 10;

    /** @throws ProblemException if the body is no such object */
    static JsonBody of(Exchange exchange) throws IOException {
        byte[] bytes = exchange.requestBody().readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw ProblemException.badRequest("the body must have at most " + BYTES_MAX + " bytes");
        }
        try {
            JsonNode read = JsonMapper.shared().readTree(bytes);
            if (!read.isObject()) {
                throw ProblemException.badRequest("the body must be a JSON object");
            }
            return new JsonBody(read);
        } catch (JacksonException e) {
            throw ProblemException.badRequest("the body cannot be read as JSON: " + e.getOriginalMessage());
        }
    }

    /** Returns a member as text; null if there is none. */
    @Nullable
    String text(String name) {
        JsonNode value = object.path(name);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (!value.isValueNode()) {
            throw ProblemException.badRequest(name + " must be a text or a number");
        }
        return value.asString();
    }

    /** Returns a member as a whole number; null if there is none. */
    @Nullable
    Integer number(String name) {
        String text = text(name);
        try {
            return text == null ? null : Integer.valueOf(text);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest(name + " is '" + text + "'; must be a whole number");
        }
    }
}
