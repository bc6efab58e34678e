package io.synod.service.client.socket;

import io.synod.answer.ProblemType;
import io.synod.boot.http.Handshakes;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Resource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the request for a WebSocket that submits values. The parameter {@code keys} makes {@code KEYS:NUMBER} the
 * idempotency key of each value.
 */
final class SubmitHandshake implements Handshakes.Admission {

    /** The attribute that holds the beginning of the keys, if there are any. */
    static final String KEYS = "synod.keys";

    /** With a colon and any number it is no longer than a key may be. */
    private static final int KEYS_CHARS_MAX = 44;

    private final Submitters submitters;

    SubmitHandshake(Submitters submitters) {
        this.submitters = submitters;
    }

    @Override
    public Map<String, Object> admit(Request request) {
        request.query().forEach((name, values) -> {
            String wrong = wrong(name, values);
            if (wrong != null) {
                throw ProblemException.badRequest(wrong);
            }
        });
        if (submitters.count() >= Submitters.MAX) {
            throw ProblemException.unavailable(ProblemType.OVERLOADED,
                    "there are " + Submitters.MAX + " WebSockets that submit, and no more are taken");
        }
        request.take(Resource.SUBMIT_SOCKETS, 1);
        String[] keys = request.query().get("keys");
        return keys == null ? Map.of() : Map.of(KEYS, keys[0]);
    }

    private static @Nullable String wrong(String name, String[] values) {
        if (values.length != 1) {
            return name + " is given " + values.length + " times; once is enough";
        }
        return switch (name) {
            case "ticket" -> null;
            case "keys" -> values[0].matches("[!-~]{1," + KEYS_CHARS_MAX + "}")
                    ? null
                    : "keys must be 1 to " + KEYS_CHARS_MAX + " characters of printable ASCII, without spaces";
            default -> "the parameter '" + name + "' is not known; there are keys and ticket";
        };
    }

}
