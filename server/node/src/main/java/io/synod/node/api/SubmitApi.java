package io.synod.node.api;

import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.HEADER;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.text;
import static io.synod.node.http.Parameter.texts;
import static io.synod.protocol.RoleType.CLIENT;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_IDEMPOTENCY_KEY;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.CONFLICT;
import static io.synod.response.ProblemType.FOREIGN_ORIGIN;
import static io.synod.response.ProblemType.GONE;
import static io.synod.response.ProblemType.KEY_OF_ANOTHER_VALUE;
import static io.synod.response.ProblemType.NOT_SUBMITTED;
import static io.synod.response.ProblemType.OTHER_LOG;
import static io.synod.response.ProblemType.OVERLOADED;
import static io.synod.response.ProblemType.TOO_LARGE;
import static io.synod.response.ProblemType.TOO_MANY_CONSUMERS;
import static io.synod.response.ProblemType.UNKNOWN;

import io.synod.cluster.key.HttpRole;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Parameter;
import io.synod.node.http.Request;
import java.util.List;
import java.util.Map;

/** The calls that submit values. A service binds them to its client, or a learner to a client-service. */
public final class SubmitApi {

    private static final String KEY_TAKEN = "This Idempotency-Key was used for another value, or by a different call;"
            + " this one is not delivered. A key names one value or one append, so a retry must use the same call as"
            + " the first attempt: /api/values or /api/appends.";

    private static final String TAKES_NO_VALUES = "its application submits values through its Synod object";

    private static final Parameter KEY = text(HEADER, "Idempotency-Key",
            "A header that names the value: 1 to 64 characters of printable"
                    + " ASCII, without spaces.")
            .with("pattern", "^[!-~]{1,64}$").example("order-4711");

    public static final Call VALUE = submission("/api/values", "submitValue", "Submit a value")
            .describedAs("The body is the value, whatever its content type. Answered when it is decided, or when it"
                    + " is certain that it will not be, or at the deadline. A learner hands it to the client-service"
                    + " that it is configured with. Under an Idempotency-Key the value is delivered once, at"
                    + " whatever client-service and however often it is submitted, and always answered by the one"
                    + " place; so a retry after 504 is safe. A value with streams or headers also gets the request's"
                    + " traceparent and tracestate.")
            .curl("curl -d 'a value' {client}/api/values",
                    "curl -d '{\"seat\":7}' '{client}/api/values?stream=booking-17&header=type:Booked'")
            .parameter(texts("stream",
                    "A stream that the value belongs to; up to 8 times. A name has 1 to 255 bytes of"
                            + " UTF-8, without control characters, and does not end in an asterisk.")
                    .with("maxItems", 8).example(List.of("booking-17")))
            .parameter(texts("header",
                    "A header of the value, as NAME:TEXT; as often as needed, with 4,096 bytes together."
                            + " Under an Idempotency-Key, streams and headers are part of the value. From protocol"
                            + " level 4 on, their order and the headers traceparent and tracestate are not.")
                    .with("items", Map.of("type", "string", "pattern", ":"))
                    .example(List.of("type:Booked")))
            .body(new Content("*/*", null, "'a value'"))
            .response(201, "Decided, and delivered at this place; the index is null if no learner told it in time",
                    json(JsonSchemas.Placed.class, "{'instance':42,'index':7,'logId':'0a0b0c0d0e0f1011'}"))
            .problem(400, "The Idempotency-Key is not allowed; or a stream or header exceeds a bound, or a parameter"
                    + " is misspelled or would be lost (bad-request)",
                    "Idempotency-Key is 'a b'; must be one header of 1 to 64 characters of printable ASCII, without"
                            + " spaces",
                    BAD_IDEMPOTENCY_KEY, BAD_REQUEST)
            .problem(413, "Larger than a value may be",
                    "The value has 2000000 bytes; it must have at most 1048576 bytes (paxos.limits.value-bytes-max).",
                    TOO_LARGE)
            .problem(422, "The Idempotency-Key stands for another value; this one is not delivered",
                    KEY_TAKEN, KEY_OF_ANOTHER_VALUE);

    public static final Call APPEND = submission("/api/appends", "append", "Append values atomically, on conditions")
            .describedAs("All values and moves of consumers take effect at one place of the log if every condition"
                    + " holds, and otherwise none does. A repeat under an Idempotency-Key of an append that held"
                    + " gets the first place, whatever its conditions say by then; a conflict does not use up the"
                    + " key. A learner hands the append to its client-service. The values get the request's"
                    + " traceparent and tracestate.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"values\":[{\"value\":\"cancelled\","
                    + "\"streams\":[\"booking-17\",\"show-3\"],\"headers\":{\"type\":\"Cancelled\"}}],"
                    + "\"if\":[{\"stream\":\"booking-17\",\"unchangedSince\":\"52:0\"}]}' {client}/api/appends")
            .parameter(text(HEADER, Request.LOG_HEADER,
                    "The id of the log that the positions are of. It stands for logId if the body has none."))
            .body(
                    json(JsonSchemas.Append.class,
                            "{'values':[{'value':'cancelled','streams':['booking-17','show-3'],"
                                    + "'headers':{'type':'Cancelled'}}],'if':[{'stream':'booking-17',"
                                    + "'unchangedSince':'52:0'}]}"))
            .response(201, "The place of the first value, or where it would have stood; the others follow it",
                    json(JsonSchemas.Placed.class, "{'instance':53,'index':0,'logId':'0a0b0c0d0e0f1011'}"))
            .problem(400,
                    "The body is no append, has a member that is not known, exceeds a bound, or has a position"
                            + " beyond the end of the log; or the Idempotency-Key is not allowed (bad-idempotency-key)",
                    "a value has 9 streams; must have at most 8. Nothing is submitted.", BAD_REQUEST,
                    BAD_IDEMPOTENCY_KEY)
            .problem(409,
                    "A condition does not hold; or the positions are of another log (other-log), or the log has 4,096"
                            + " consumers (too-many-consumers). Nothing of the append is in the log",
                    "The stream 'booking-17' has a value at 52:3. Nothing of the append is in the log; read again,"
                            + " and decide anew.",
                    CONFLICT, OTHER_LOG, TOO_MANY_CONSUMERS)
            .withMembers("{'logId':'0a0b0c0d0e0f1011','conflicts':[{'stream':'booking-17','unchangedSince':'52:0',"
                    + "'actual':'52:3'}]}")
            .problem(410, "A condition cannot be judged, since its position is not retained any more",
                    "whether the stream 'booking-17' has changed since 4:0 is not known, because the log is retained"
                            + " only from 5:0 on; read the stream again. It is certainly not submitted.",
                    GONE)
            .problem(413, "The append as the log stores it is larger than a value may be, or the body has more than"
                    + " twice as many bytes and 64 KiB",
                    "The value has 2000000 bytes; it must have at most 1048576 bytes (paxos.limits.value-bytes-max).",
                    TOO_LARGE)
            .problem(422, "The Idempotency-Key stands for other values or moves; nothing is delivered",
                    KEY_TAKEN, KEY_OF_ANOTHER_VALUE);

    public static final Call WEB_SOCKET = new Call("GET", "/ws/submit", "submitByWebSocket",
            "Submit many values by WebSocket")
            .at(CLIENT).takes(HttpRole.SUBMITTER).limitedBy(SubmitApi::requireWriter)
            .notEmbedded(TAKES_NO_VALUES)
            .describedAs("Takes numbered values, and sends outcomes as they come, in ranges. A text frame"
                    + " {\"number\":1,\"values\":[\"a\",\"b\"]} submits values 1 and 2; with \"encoding\":\"base64\""
                    + " the values are bytes. {\"outcomes\":[{\"number\":1,\"count\":2,\"instance\":42,"
                    + "\"index\":7,\"logId\":\"0a0b0c0d0e0f1011\"}]} says where they are; an index is null if no"
                    + " learner told it in time. Without an instance there is a problem: overloaded, not-submitted,"
                    + " too-large (with a detail) and key-of-another-value are not submitted by this attempt,"
                    + " unknown may be in the log. A text"
                    + " frame may also have streams and headers, for all its values. {\"number\":3,\"append\":{...}}"
                    + " submits what POST /api/appends takes, under one number, and with \"key\" under that"
                    + " Idempotency-Key; its outcome may be any problem of"
                    + " that call, with the detail and the conflicts. A binary frame is 1 (1 byte), the number of"
                    + " the first value (8, big-endian like all), and each value as length (4) and bytes. It is"
                    + " answered by 2 (1 byte) and runs of outcome (1), first number (8), count (4), instance (8)"
                    + " and index (4, -1 if not known). Outcomes are 0 decided, 1 unknown, 2 overloaded, 3"
                    + " not-submitted, 4 too-large, 5 key-of-another-value, 6 role-too-small. A frame that goes"
                    + " beyond the rights of a limited token is refused whole, as role-too-small."
                    + " Outcomes have the form of the newest"
                    + " frame. While 16,384 values have no outcome that was sent, nothing more is read, so read"
                    + " while you send. A frame has at most 65,536 values, and twice the bytes of the largest value"
                    + " and 64 KiB. Close codes, each with a reason: 1001 the service stops, 1007 a frame was not"
                    + " understood, 1009 one was too long, 1013 too many bytes wait, 4401 the token has ended,"
                    + " 4408 silent for 2 minutes.")
            .parameter(text(QUERY, "keys",
                    "Gives value 17 the Idempotency-Key KEYS:17, so that after a lost connection what has"
                            + " no outcome can be submitted again: 1 to 44 characters of printable ASCII,"
                            + " without spaces.")
                    .with("pattern", "^[!-~]{1,44}$").example("feed"))
            .parameter(NodeApi.TICKET)
            .webSocket(JsonSchemas.SubmitFrame.class, JsonSchemas.OutcomesFrame.class)
            .problem(400, "A parameter is wrong, or not known, or the request is for no WebSocket",
                    "keys must be 1 to 44 characters of printable ASCII, without spaces", BAD_REQUEST)
            .problem(503, "As many are connected as may be",
                    "there are 1024 WebSockets that submit, and no more are taken", OVERLOADED);

    static final List<Call> ALL = List.of(VALUE, APPEND, WEB_SOCKET);

    private SubmitApi() {}

    private static Call submission(String path, String id, String summary) {
        return new Call("POST", path, id, summary)
                .at(CLIENT, LEARNER).takes(HttpRole.SUBMITTER).limitedBy(SubmitApi::requireWriter)
                .notEmbedded(TAKES_NO_VALUES).unaudited().largeBody()
                .parameter(KEY)
                .problem(403, "A page of a foreign origin",
                        "pages of https://elsewhere.example may change nothing here; paxos.learner.allowed-origins"
                                + " allows them",
                        FOREIGN_ORIGIN)
                .problem(429, "Overloaded, and certainly not submitted",
                        "Too many values wait at this client. It is certainly not submitted; try again later.",
                        OVERLOADED)
                .problem(503, "Certainly not submitted",
                        "No proposer led until the deadline. It is certainly not submitted.", NOT_SUBMITTED)
                .withMembers("{'reason':'NO_LEADER'}")
                .problem(504, "Nobody knows: it may be decided",
                        "The deadline passed; the value may be decided, or may yet be.", UNKNOWN)
                .withMembers("{'session':'17/2','number':5}");
    }

    /** The handlers check the names in each body and each frame. */
    private static void requireWriter(Request request) {
        request.rights().requireWriter();
    }
}
