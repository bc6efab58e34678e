package io.synod.response;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One delivered value, as JSON has it.
 *
 * @param instance the instance at which it was delivered
 * @param index its index among the values delivered there, from 0
 */
@JsonDoc(name = "Value")
@OmitsNull
public record DeliveredValue(
        long instance,
        int index,
        @JsonDoc("Instance and ordinal of its opening") String session,
        @JsonDoc("Its number in the session, from 1; the values of one append share a number") long number,
        @JsonDoc("Text if the bytes are UTF-8, otherwise base64") String value,
        @JsonDoc(value = "There if value is base64", keywords = "'enum':['base64']") @Nullable String encoding,
        @JsonDoc("Only where a value stands outside a page") @Nullable String logId,
        @JsonDoc(value = "The log's time at its instance; absent if the instance has none",
                keywords = "'format':'date-time'") @Nullable String time,
        @JsonDoc(value = STREAMS, keywords = STREAM_BOUNDS) @Nullable List<String> streams,
        @JsonDoc(HEADERS) @Nullable Map<String, String> headers,
        @JsonDoc("Only as true: the value was erased, so it is empty and has no headers. A read of streams leaves"
                + " such a value out") @Nullable Boolean erased,
        @JsonDoc(COMPLETE) @Nullable Boolean complete) {

    /** Describes the mark on the first frame of a WebSocket in {@code openapi.json}. */
    public static final String COMPLETE = "Only in the first frame of a WebSocket, and only as false: the read was to"
            + " begin with values that retention has dropped";

    /** Describes the streams of a value in {@code openapi.json}. */
    public static final String STREAMS =
            "Names of 1 to 255 bytes of UTF-8, without control characters, that do not end in an asterisk";
    public static final String STREAM_BOUNDS = "'maxItems':8,'items':{'type':'string','minLength':1,'maxLength':255}";
    /** Describes the headers of a value in {@code openapi.json}. */
    public static final String HEADERS = "Names and texts have at most 4,096 bytes of UTF-8 together";

    /** Returns this value as the first after dropped ones. */
    public DeliveredValue afterDrop() {
        return new DeliveredValue(instance, index, session, number, value, encoding, logId, time, streams, headers,
                erased, false);
    }

    /** Returns whether two values were appended together. */
    public boolean isOfSameAppend(DeliveredValue other) {
        return number == other.number && session.equals(other.session);
    }
}
