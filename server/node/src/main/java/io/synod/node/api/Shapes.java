package io.synod.node.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.synod.acceptor.RejoinRemedy;
import io.synod.learner.TrimOutcome;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.node.reading.DeliveredValue;
import io.synod.node.schema.JsonDoc;
import io.synod.protocol.message.AcceptorBeacon;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes, for {@code openapi.json}, the JSON that no record stands behind: the code writes that JSON by hand for
 * speed, or reads it by hand to explain mistakes. {@code OpenApiIT} holds real messages against these records.
 */
public final class Shapes {

    private static final String POSITION = "'pattern':'^[0-9]+(:[0-9]+)?$'";
    private static final String BASE64 = "'enum':['base64']";
    private static final String CLOSED = "'additionalProperties':false";
    private static final String NUMBER = "Of the first value, or of the append";
    private static final String DECIDED_IN = "The log that the instance and the index are of";

    private Shapes() {}

    /** The place of a decided value. */
    @JsonDoc(name = "Place")
    public record Placed(long instance, @Nullable Integer index, @JsonDoc(DECIDED_IN) String logId) {}

    /** The body of {@link SubmitApi#APPEND}. */
    @JsonDoc(name = "Append", keywords = CLOSED)
    @JsonInclude(Include.NON_NULL)
    public record Append(
            @JsonDoc(value = "They get consecutive indexes in one instance",
                    keywords = "'maxItems':1000") @Nullable List<NewValue> values,
            @JsonDoc(value = "Conditions. A stream need not be one that the append writes",
                    keywords = "'maxItems':100") @JsonProperty("if") @Nullable List<Condition> conditions,
            @JsonDoc(value = "Moves of consumers", keywords = "'maxItems':16") @Nullable List<Move> moves,
            @JsonDoc(value = "The logId that the positions are of; by default the present log",
                    keywords = "'pattern':'^[0-9a-f]{16}$'") @Nullable String log) {}

    /** A value of an append. */
    @JsonDoc(keywords = CLOSED)
    @JsonInclude(Include.NON_NULL)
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
            @JsonDoc(value = "Where it reads on; null deletes it", keywords = POSITION) @Nullable String to) {}

    /**
     * Says why an append is not in the log. The two kinds share one shape, because generated clients ignore unknown
     * members, and so could not tell two shapes apart.
     */
    @JsonDoc(name = "Conflict", value = "A condition that failed: either of a stream, or of a consumer",
            keywords = "'dependentRequired':{'stream':['unchangedSince'],'unchangedSince':['stream'],"
                    + "'consumer':['from'],'from':['consumer']},'minProperties':3,'maxProperties':3")
    public record Conflict(
            @JsonDoc("The stream that has changed") @JsonInclude(Include.NON_NULL) @Nullable String stream,
            @JsonInclude(Include.NON_NULL) @Nullable String unchangedSince,
            @JsonDoc("The consumer that is elsewhere") @JsonInclude(Include.NON_NULL) @Nullable String consumer,
            @JsonDoc(value = "Where the consumer had to be; null if it was not to exist",
                    optional = true) @Nullable String from,
            @JsonDoc("The stream's first value at or after unchangedSince; or where the consumer is, null if it does"
                    + " not exist") @Nullable String actual) {}

    /** A line of {@link ReadApi#VALUES}. */
    @JsonDoc(name = "StreamLine", value = "A line that is not empty", oneOf = {DeliveredValue.class, LastLine.class})
    public interface StreamLine {}

    /** Ends the lines of an answer that breaks off. */
    @JsonDoc("The last line of a stream that breaks off")
    public record LastLine(Problem problem) {}

    /** A text frame of {@link ReadApi#WEB_SOCKET}. */
    @JsonDoc(name = "ValuesFrame", oneOf = {DeliveredValue.class, Progress.class})
    public interface ValuesFrame {}

    /** Says how far the log was searched. */
    @JsonDoc(name = "Progress")
    @JsonInclude(Include.NON_NULL)
    public record Progress(@JsonDoc("Everything before this instance was sent") long next, String logId,
            @JsonDoc(DeliveredValue.COMPLETE) @Nullable Boolean complete) {}

    /** A text frame that {@link SubmitApi#WEB_SOCKET} takes. */
    @JsonDoc(name = "SubmitFrame", oneOf = {ValuesToSubmit.class, AppendToSubmit.class})
    public interface SubmitFrame {}

    /** Submits values under consecutive numbers. */
    @JsonDoc(keywords = CLOSED)
    @JsonInclude(Include.NON_NULL)
    public record ValuesToSubmit(@JsonDoc(value = NUMBER, keywords = "'minimum':0") long number,
            @JsonDoc(keywords = "'maxItems':65536") List<String> values,
            @JsonDoc(value = "There if the values are base64", keywords = BASE64) @Nullable String encoding,
            @JsonDoc(value = DeliveredValue.STREAMS,
                    keywords = DeliveredValue.STREAM_BOUNDS) @Nullable List<String> streams,
            @JsonDoc(DeliveredValue.HEADERS) @Nullable Map<String, String> headers) {}

    /** Submits an append under one number. */
    @JsonDoc(keywords = CLOSED)
    public record AppendToSubmit(@JsonDoc(value = NUMBER, keywords = "'minimum':0") long number, Append append) {}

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
    @JsonInclude(Include.NON_NULL)
    public record Undecided(long number, int count,
            @JsonDoc("The end of the type of a problem, such as overloaded or conflict") String problem,
            @Nullable String detail, @Nullable String logId, @Nullable List<Conflict> conflicts) {}

    /** The members that a {@link ProblemException} may have. */
    @JsonDoc(name = "Problem",
            value = "The members after instance stand only in the types that their descriptions name")
    @JsonInclude(Include.NON_NULL)
    public record Problem(ProblemType type, String title, int status, @Nullable String detail,
            @Nullable String instance,
            @JsonDoc("not-submitted: why, such as NO_LEADER") @Nullable String reason,
            @JsonDoc(value = "unknown: the session of the value", optional = true) @Nullable String session,
            @JsonDoc(value = "unknown: its number there", optional = true) @Nullable Long number,
            @JsonDoc("conflict: the log that the positions are of") @Nullable String logId,
            @JsonDoc("conflict: every condition that failed") @Nullable List<Conflict> conflicts,
            @JsonDoc("gone: the first instance that is retained") @Nullable Long firstInstance,
            @JsonDoc(value = "gone: the instance of the newest checkpoint", optional = true) @Nullable Long checkpoint,
            @JsonDoc("damaged: the instance") @Nullable Long damagedInstance,
            @JsonDoc("cannot-rejoin: how the acceptor stands") AcceptorBeacon.@Nullable Status acceptorStatus,
            @JsonDoc("cannot-rejoin: what an operator must do") @Nullable RejoinRemedy remedy,
            @JsonDoc("trim-blocked: the learners that do not hold the instance") @Nullable List<Integer> blocking,
            @JsonDoc("trim-blocked, no-quorum: how far each acceptor has trimmed;"
                    + " -1 for no answer") @Nullable List<Long> acceptors,
            @JsonDoc("trim-blocked, no-quorum: what each learner holds") @Nullable List<Long> learners,
            @JsonDoc("trim-blocked, no-quorum: the learners that acceptors do not"
                    + " wait for") @Nullable List<Integer> excluded,
            @JsonDoc("trim-blocked, no-quorum: the learners that were to be excluded and have not been silent for long"
                    + " enough, with the acceptors that say so") @Nullable List<TrimOutcome.NotExcluded> notExcluded) {}
}
