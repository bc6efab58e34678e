package io.synod.node.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.synod.response.Conflict;
import io.synod.response.DeliveredValue;
import io.synod.response.JsonDoc;
import io.synod.response.OmitsNull;
import io.synod.response.Problem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes, for {@code openapi.json}, the JSON that no record stands behind: the code writes that JSON by hand for
 * speed, or reads it by hand to explain mistakes. {@code OpenApiIT} holds real messages against these records.
 */
public final class JsonSchemas {

    private static final String POSITION = "'pattern':'^[0-9]+(:[0-9]+)?$'";
    private static final String BASE64 = "'enum':['base64']";
    private static final String CLOSED = "'additionalProperties':false";
    private static final String NUMBER = "Of the first value, or of the append";
    private static final String DECIDED_IN = "The log that the instance and the index are of";

    private JsonSchemas() {}

    /** The place of a decided value. */
    @JsonDoc(name = "Place")
    public record Placed(long instance, @Nullable Integer index, @JsonDoc(DECIDED_IN) String logId) {}

    /** The body of {@link SubmitApi#APPEND}. */
    @JsonDoc(name = "Append", keywords = CLOSED)
    @OmitsNull
    public record Append(
            @JsonDoc(value = "They get consecutive indexes in one instance",
                    keywords = "'maxItems':1000") @Nullable List<NewValue> values,
            @JsonDoc(value = "Conditions. A stream need not be one that the append writes",
                    keywords = "'maxItems':100") @JsonProperty("if") @Nullable List<Condition> conditions,
            @JsonDoc(value = "Moves of consumers", keywords = "'maxItems':16") @Nullable List<Move> moves,
            @JsonDoc(value = "The logId that the positions are of; by default the present log",
                    keywords = "'pattern':'^[0-9a-f]{16}$'") @Nullable String log,
            @JsonDoc(value = "That of the page on which the append rests; only with a condition, and without moves."
                    + " Above 0, all conditions fail if an erasure has been acknowledged since. 0 asks for a mark",
                    keywords = "'minimum':0") @Nullable Long erasureMark) {}

    /** A value of an append. */
    @JsonDoc(keywords = CLOSED)
    @OmitsNull
    public record NewValue(String value,
            @JsonDoc(value = "There if value is base64", keywords = BASE64) @Nullable String encoding,
            @JsonDoc(value = DeliveredValue.STREAMS,
                    keywords = DeliveredValue.STREAM_BOUNDS) @Nullable List<String> streams,
            @JsonDoc(DeliveredValue.HEADERS) @Nullable Map<String, String> headers) {}

    /** A condition of an append. */
    @JsonDoc(keywords = CLOSED)
    public record Condition(String stream,
            @JsonDoc(value = "The stream must have no value at or after this position, which is the next of the page"
                    + " that was read", keywords = POSITION) String unchangedSince) {}

    /** A move of a consumer. */
    @JsonDoc(keywords = CLOSED)
    public record Move(@JsonDoc("1 to 255 bytes of UTF-8, without control characters") String consumer,
            @JsonDoc(value = "Where the consumer must be; null if it must not exist",
                    keywords = POSITION) @Nullable String from,
            @JsonDoc(value = "Where it reads on; null deletes it", keywords = POSITION) @Nullable String to,
            @JsonDoc("The epoch of the mover's claim; needed while the consumer has an"
                    + " owner") @OmitsNull @Nullable Long epoch) {}

    /** A line of {@link ReadApi#VALUES}. */
    @JsonDoc(name = "StreamLine", value = "A line that is not empty", oneOf = {DeliveredValue.class, LastLine.class})
    public interface StreamLine {}

    /** Ends the lines of a response that breaks off. */
    @JsonDoc("The last line of a stream that breaks off")
    public record LastLine(Problem problem) {}

    /** A text frame of {@link ReadApi#WEB_SOCKET}. */
    @JsonDoc(name = "ValuesFrame", oneOf = {DeliveredValue.class, Progress.class})
    public interface ValuesFrame {}

    /** Says how far the log was searched. */
    @JsonDoc(name = "Progress")
    @OmitsNull
    public record Progress(@JsonDoc("Everything before this instance was sent") long next, String logId,
            @JsonDoc(DeliveredValue.COMPLETE) @Nullable Boolean complete) {}

    /** A text frame that {@link SubmitApi#WEB_SOCKET} takes. */
    @JsonDoc(name = "SubmitFrame", oneOf = {ValuesToSubmit.class, AppendToSubmit.class})
    public interface SubmitFrame {}

    /** Submits values under consecutive numbers. */
    @JsonDoc(keywords = CLOSED)
    @OmitsNull
    public record ValuesToSubmit(@JsonDoc(value = NUMBER, keywords = "'minimum':0") long number,
            @JsonDoc(keywords = "'maxItems':65536") List<String> values,
            @JsonDoc(value = "There if the values are base64", keywords = BASE64) @Nullable String encoding,
            @JsonDoc(value = DeliveredValue.STREAMS,
                    keywords = DeliveredValue.STREAM_BOUNDS) @Nullable List<String> streams,
            @JsonDoc(DeliveredValue.HEADERS) @Nullable Map<String, String> headers) {}

    /** Submits an append under one number. */
    @JsonDoc(keywords = CLOSED)
    @OmitsNull
    public record AppendToSubmit(@JsonDoc(value = NUMBER, keywords = "'minimum':0") long number, Append append,
            @JsonDoc("The append's Idempotency-Key, in place of KEYS:NUMBER") @Nullable String key) {}

    /** A text frame that {@link SubmitApi#WEB_SOCKET} sends. */
    @JsonDoc(name = "OutcomesFrame")
    public record OutcomesFrame(List<Outcome> outcomes) {}

    /** The outcome of a run of values. */
    @JsonDoc(oneOf = {Decided.class, Undecided.class})
    public interface Outcome {}

    /** The values are in the log. */
    public record Decided(long number, int count, long instance, @Nullable Integer index,
            @JsonDoc(DECIDED_IN) String logId) {}

    /** The values are not in the log, or nobody knows whether they are. */
    @OmitsNull
    public record Undecided(long number, int count,
            @JsonDoc("The end of the type of a problem, such as overloaded or conflict") String problem,
            @Nullable String detail, @Nullable String logId, @Nullable List<Conflict> conflicts) {}

}
