package io.synod.node.reading;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.response.DeliveredValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Turns what a read of the log finds into {@link DeliveredValue}s. Not for several threads. */
public abstract class ValueMaker implements DeliveredLog.ValueConsumer {

    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private long millis;
    private long formattedMillis;
    private @Nullable String time;
    private @Nullable SessionId formattedSession;
    private String sessionText = "";

    /** Returns whether the next value is wanted. */
    protected boolean wants(long instance) {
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
        if (wants(instance)) {
            take(make(instance, index, session, number, value, Labels.NONE, false), false);
        }
    }

    @Override
    public final void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
        if (wants(instance)) {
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
        if (!session.equals(formattedSession)) {
            formattedSession = session;
            sessionText = session.toString();
        }
        String text;
        String encoding = null;
        try {
            // The decoder takes a read-only buffer byte by byte, which costs more than a copy.
            text = utf8.decode(ByteBuffer.wrap(value.toByteArray())).toString();
        } catch (CharacterCodingException e) {
            text = Base64.getEncoder().encodeToString(value.toByteArray());
            encoding = "base64";
        }
        return new DeliveredValue(instance, index, sessionText, number, text, encoding, logId(), time,
                labels.streams().isEmpty() ? null : labels.streams(),
                labels.headers().isEmpty() ? null : labels.headers(), isErased ? true : null, null);
    }
}
