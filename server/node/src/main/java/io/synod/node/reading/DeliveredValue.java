package io.synod.node.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.synod.learner.log.DeliveredLog;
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
 * @param session the session that it was submitted in, as instance and ordinal of its opening
 * @param number its number in the session, from 1; the values of one append share a number
 * @param value its bytes: as text where they are UTF-8, otherwise in base64
 * @param encoding {@code base64} if that is how the bytes are written; absent where they are text
 * @param logId the log that the position is one of; absent where the page around the value says it
 * @param time the log's time at its instance; absent if the instance has none
 * @param streams absent if it belongs to none
 * @param headers absent if it has none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveredValue(long instance, int index, String session, long number, String value,
        @Nullable String encoding,
        @Nullable String logId, @Nullable String time, @Nullable List<String> streams,
        @Nullable Map<String, String> headers) {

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
                take(make(instance, index, session, number, value, Labels.NONE), false);
            }
        }

        @Override
        public final void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            if (wants(instance, session)) {
                take(make(instance, index, session, number, value.value(), value.labels()), value.hasMore());
            }
        }

        private DeliveredValue make(long instance, int index, SessionId session, long number, Bytes value,
                Labels labels) {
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
                    labels.headers().isEmpty() ? null : labels.headers());
        }
    }
}
