package io.synod.service.client.socket;

import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Resource;
import io.synod.response.ProblemType;
import java.util.Map;

/**
 * Reads the request for a WebSocket that submits values. The parameter {@code keys} makes {@code KEYS:NUMBER} the
 * idempotency key of each value.
 */
record SubmitHandshake(Submitters submitters) {

    /** The attribute that holds the beginning of the keys, if there are any. */
    static final String KEYS = "synod.keys";

    /** With a colon and any number it is no longer than a key may be. */
    private static final int KEYS_CHARS_MAX = 44;

    Map<String, Object> admit(Request request) {
        request.query().forEach(SubmitHandshake::requireValid);
        if (submitters.count() >= Submitters.MAX) {
            throw ProblemException.unavailable(ProblemType.OVERLOADED,
                    "there are " + Submitters.MAX + " WebSockets that submit, and no more are taken");
        }
        request.take(Resource.SUBMIT_SOCKETS, 1);
        String[] keys = request.query().get("keys");
        return keys == null ? Map.of() : Map.of(KEYS, keys[0]);
    }

    private static void requireValid(String name, String[] values) {
        if (values.length != 1) {
            throw ProblemException.badRequest(name + " is given " + values.length + " times; once is enough");
        }
        if (!name.equals("keys") && !name.equals("ticket")) {
            throw ProblemException.badRequest("the parameter '" + name + "' is not known; there are keys and ticket");
        }
        if (name.equals("keys") && !values[0].matches("[!-~]{1," + KEYS_CHARS_MAX + "}")) {
            throw ProblemException.badRequest(
                    "keys must be 1 to " + KEYS_CHARS_MAX + " characters of printable ASCII, without spaces");
        }
    }
}
