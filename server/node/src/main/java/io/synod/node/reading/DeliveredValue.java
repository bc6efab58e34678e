package io.synod.node.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.synod.learner.log.DeliveredLog;
import io.synod.node.schema.JsonDoc;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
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
@JsonInclude(JsonInclude.Include.NON_NULL)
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
    DeliveredValue afterDrop() {
        return new DeliveredValue(instance, index, session, number, value, encoding, logId, time, streams, headers,
                erased, false);
    }

    /** Turns what a read of the log finds into such values. Not for several threads. */
    public abstract static class Maker implements DeliveredLog.ValueConsumer {

        private long millis;
        private long formattedMillis;
        private @Nullable String time;

        /** Returns whether the next value is wanted. */
        protected boolean wants(long instance, SessionId session) {
            return true;
        }

        /** Returns the log for a value outside a page; null on a page, which names it. */
        protected abstract @Nullable String logId();

        /** @param hasMore whether another value of the same append follows */
        protected abstract void take(DeliveredValue value, boolean hasMore);

        @Override
        public final void time(long ofInstance) {
            millis = LogEntry.Timestamp.millisOf(ofInstance);
        }

        @Override
        public final void accept(long instance, int index, SessionId session, long number, Bytes value) {
            if (wants(instance, session)) {
                take(make(instance, index, session, number, value, Labels.NONE, false), false);
            }
        }

        @Override
        public final void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            if (wants(instance, session)) {
                take(make(instance, index, session, number, value.value(), value.labels(), value.isErased()),
                        value.hasMore());
            }
        }

        private DeliveredValue make(long instance, int index, SessionId session, long number, Bytes value,
                Labels labels, boolean isErased) {
            if (millis != formattedMillis) {
                formattedMillis = millis;
                time = millis == 0 ? null : Instant.ofEpochMilli(millis).toString();
            }
            String text;
            String encoding = null;
            try {
                text = StandardCharsets.UTF_8.newDecoder().decode(value.buffer()).toString();
            } catch (CharacterCodingException e) {
                text = Base64.getEncoder().encodeToString(value.toByteArray());
                encoding = "base64";
            }
            return new DeliveredValue(instance, index, session.toString(), number, text, encoding, logId(), time,
                    labels.streams().isEmpty() ? null : labels.streams(),
                    labels.headers().isEmpty() ? null : labels.headers(), isErased ? true : null, null);
        }
    }
}
