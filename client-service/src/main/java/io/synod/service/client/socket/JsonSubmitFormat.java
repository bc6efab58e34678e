package io.synod.service.client.socket;

import io.synod.boot.submit.AppendRequest;
import io.synod.boot.submit.JsonTrees;
import io.synod.node.api.JsonSchemas;
import io.synod.node.problem.ProblemException;
import io.synod.node.schema.JsonErrors;
import io.synod.node.schema.RecordJson;
import io.synod.protocol.Bytes;
import io.synod.response.ProblemType;
import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Text frames of {@code /ws/submit}: {@code {"number":1,"values":["a","b"]}} from the client, with
 * {@code "encoding":"base64"} for bytes that are no text, and {@code
 * {"outcomes":[{"number":1,"count":2,"instance":42,"index":7,"logId":"0a0b0c0d0e0f1011"}]}} to it. A frame may also
 * have {@code streams} and {@code headers} for all its values, or an {@code append} in their place, which may
 * have a {@code key}.
 */
final class JsonSubmitFormat implements SubmitFormat {

    private static final String FORM = "a frame is {\"number\":1,\"values\":[\"a\",\"b\"]}";
    private static final String TOO_LARGE = "The write is larger than paxos.limits.value-bytes-max allows. All its"
            + " values, stream names and headers count.";

    /** Reads a frame. */
    static SubmitFrame read(String frame) throws BadFrameException {
        try (JsonParser json = JsonMapper.shared().createParser(frame)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new BadFrameException(FORM);
            }
            long number = -1;
            @Nullable List<String> values = null;
            boolean base64 = false;
            @Nullable String key = null;
            ObjectNode more = JsonMapper.shared().createObjectNode();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (name.equals("number") && value == JsonToken.VALUE_NUMBER_INT) {
                    number = JsonTrees.once(name, number < 0 ? null : number, json.getLongValue());
                } else if (name.equals("values") && value == JsonToken.START_ARRAY) {
                    values = JsonTrees.once(name, values, texts(json));
                } else if (name.equals("encoding") && json.getString().equals("base64")) {
                    base64 = true;
                } else if (name.equals("key") && value == JsonToken.VALUE_STRING) {
                    key = JsonTrees.once(name, key, json.getString());
                } else if (name.equals("streams") || name.equals("headers") || name.equals("append")) {
                    more.set(name, JsonTrees.once(name, more.get(name), JsonTrees.read(json)));
                } else {
                    throw new BadFrameException("'" + name + "' is not understood; " + FORM);
                }
            }
            if (values == null && !base64 && more.size() == 1 && more.has("append") && number >= 0
                    && json.nextToken() == null) {
                return new SubmitFrame.Append(number, AppendRequest.of(more.path("append")), key);
            }
            if (key != null && !more.has("append")) {
                throw new BadFrameException("only an append has a key; values get theirs by the parameter keys");
            }
            if (values == null || more.has("append") || number < 0 || json.nextToken() != null) {
                throw new BadFrameException(
                        "the number must be 0 or more, with either an array of values or an append; " + FORM);
            }
            return new SubmitFrame.Values(new ValueBatch(number, base64 ? decoded(values) : encoded(values)),
                    AppendRequest.labels(more));
        } catch (IllegalArgumentException e) {
            throw new BadFrameException(String.valueOf(e.getMessage()));
        } catch (JacksonException e) {
            throw new BadFrameException("the frame cannot be read as JSON: " + JsonErrors.causeOf(e));
        }
    }

    private static List<String> texts(JsonParser json) throws BadFrameException {
        List<String> texts = new ArrayList<>();
        for (JsonToken next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
            if (next != JsonToken.VALUE_STRING) {
                throw new BadFrameException("value " + texts.size() + " of the frame is no string");
            }
            ValueBatch.requireRoom(texts);
            texts.add(json.getString());
        }
        return texts;
    }

    private static List<Bytes> encoded(List<String> texts) throws BadFrameException {
        CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        List<Bytes> values = new ArrayList<>(texts.size());
        for (String text : texts) {
            // Half a surrogate pair would become another value.
            if (!encoder.canEncode(text)) {
                throw new BadFrameException("value " + values.size() + " of the frame is no Unicode text; use base64");
            }
            values.add(Bytes.ofUtf8(text));
        }
        return values;
    }

    private static List<Bytes> decoded(List<String> texts) throws BadFrameException {
        List<Bytes> values = new ArrayList<>(texts.size());
        for (String text : texts) {
            try {
                values.add(Bytes.wrap(Base64.getDecoder().decode(text)));
            } catch (IllegalArgumentException e) {
                throw new BadFrameException("value " + values.size() + " of the frame is no base64: " + e.getMessage());
            }
        }
        return values;
    }

    @Override
    public void send(List<OutcomeRun> runs, RemoteEndpoint.Basic remote) throws IOException {
        remote.sendText(RecordJson.text(Map.of("outcomes", runs.stream().map(JsonSubmitFormat::outcomeOf).toList())));
    }

    private static Object outcomeOf(OutcomeRun run) {
        if (run.status() == OutcomeRun.Status.DECIDED) {
            return new JsonSchemas.Decided(run.number(), run.count(), run.instance(),
                    run.index() < 0 ? null : run.index(), run.log().toString());
        }
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("number", run.number());
        members.put("count", run.count());
        ProblemException problem = run.problem();
        if (problem != null) {
            members.put("problem", problem.type().uri().toString().substring(ProblemType.PREFIX.length()));
            members.put("detail", problem.getMessage());
            members.putAll(problem.properties());
        } else {
            members.put("problem", run.status().word());
            if (run.status() == OutcomeRun.Status.TOO_LARGE) {
                members.put("detail", TOO_LARGE);
            } else if (run.status() == OutcomeRun.Status.KEY_OF_ANOTHER_VALUE) {
                members.put("detail", "This idempotency key was used for another value, or by a different call.");
            }
        }
        return members;
    }
}
