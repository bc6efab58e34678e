package io.synod.boot.submit;

import io.synod.node.access.Rights;
import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.schema.JsonErrors;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.TraceContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A write of {@code POST /api/values} or {@code POST /api/appends} that the caller's rights allow. A learner that
 * relays a write reads it by this same code, so the learner judges exactly what the client-service will submit.
 */
public sealed interface PostedWrite {

    /** Returns the idempotency key that enters the log; null if the request has none. */
    @Nullable
    Bytes key();

    /** @param bytes the value with its labels attached */
    record Value(Bytes bytes, @Nullable Bytes key) implements PostedWrite {}

    /** @param log the log that the append's positions are of; unknown for the present one */
    record Append(AtomicAppend append, LogId log, @Nullable Bytes key) implements PostedWrite {}

    /**
     * Reads a write, and checks it.
     *
     * @param key the request's idempotency key; null if it has none
     * @throws ProblemException if the request is malformed, or goes beyond the caller's rights
     */
    static PostedWrite read(Request request, boolean isAppend, byte[] body, @Nullable Bytes key) {
        try {
            return isAppend ? append(request, body, key) : value(request, body, key);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(e.getMessage() + ". Nothing is submitted.");
        } catch (JacksonException e) {
            throw ProblemException.badRequest("The body cannot be read as JSON: " + JsonErrors.causeOf(e) + ".");
        }
    }

    /** Returns the trace in a request's own headers; null if it has none, or a malformed one. */
    static @Nullable TraceContext traceOf(Request request) {
        Exchange exchange = request.exchange();
        String parent = exchange.requestHeader(TraceContext.PARENT);
        return parent == null || exchange.requestHeaders(TraceContext.PARENT).size() > 1 ? null
                : TraceContext.of(parent, String.join(",", exchange.requestHeaders(TraceContext.STATE)));
    }

    /** Returns this write with a trace on each value that can take it, within so many bytes for the whole write. */
    default PostedWrite with(TraceContext trace, int bytesMax) {
        return switch (this) {
            case Value value -> new Value(trace.addTo(value.bytes, bytesMax), value.key);
            case Append append -> new Append(trace.addTo(append.append, bytesMax), append.log, append.key);
        };
    }

    private static Value value(Request request, byte[] body, @Nullable Bytes key) {
        Labels labels = labelsOf(request);
        Bytes labeled = labels.attachTo(Bytes.wrap(body));
        Rights rights = request.rights();
        rights.requireValue(labeled, key != null);
        request.share().admitValue(labeled, key != null);
        return new Value(labeled, key == null ? null : rights.keyFor(key, labeled));
    }

    private static Append append(Request request, byte[] body, @Nullable Bytes key) {
        String logInHeader = request.logInHeader();
        AppendRequest asked = AppendRequest.of(treeOf(body));
        LogId log = asked.log().isKnown() || logInHeader == null ? asked.log() : LogId.parse(logInHeader);
        AtomicAppend append = asked.toAppend(key != null);
        Rights rights = request.rights();
        rights.requireAppend(append);
        request.share().admitAppend(append);
        return new Append(append, log, key == null ? null : rights.keyFor(key, append));
    }

    private static Labels labelsOf(Request request) {
        if (request.rawQuery() == null) {
            return Labels.NONE;
        }
        Map<String, String[]> query = request.query();
        List<String> given = List.of(query.getOrDefault("header", new String[0]));
        if (given.stream().anyMatch(header -> !header.contains(":"))) {
            throw new IllegalArgumentException(
                    "the parameters are stream=NAME and header=NAME:TEXT, each as often as needed");
        }
        Map<String, String> headers = new LinkedHashMap<>();
        for (String header : given) {
            String name = header.substring(0, header.indexOf(':'));
            headers.put(name, JsonTrees.once(name, headers.get(name), header.substring(name.length() + 1)));
        }
        return new Labels(List.of(query.getOrDefault("stream", new String[0])), headers);
    }

    private static JsonNode treeOf(byte[] body) {
        try (JsonParser json = JsonMapper.shared().createParser(body)) {
            json.nextToken();
            JsonNode tree = JsonTrees.read(json);
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("the body must be one JSON object, with nothing after it");
            }
            return tree;
        }
    }
}
