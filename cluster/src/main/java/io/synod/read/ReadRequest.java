package io.synod.read;

import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values that a reader wants.
 *
 * @param log the id of the log that a position is of; null for whichever log the learner has
 * @param streams names of streams, and prefixes that end in an asterisk; none for all values
 * @param session the only session whose values are wanted; null for all
 * @param object the only replicated object whose values are wanted; null for none. A learner may send others too
 * @param epoch the read ends with this epoch of the consumer (rule W4); 0 if no consumer's owner reads
 */
public record ReadRequest(ReadStart from, @Nullable String log, List<String> streams, @Nullable SessionId session,
        @Nullable String object, String consumer, long epoch) {

    /** @param log may be unknown */
    public static ReadRequest of(ReadStart from, LogId log, List<String> streams) {
        return new ReadRequest(from, log.isKnown() ? log.toString() : null, streams, null, null, "", 0);
    }

    public ReadRequest withoutObject() {
        return new ReadRequest(from, log, streams, session, null, consumer, epoch);
    }
}
