package io.synod.client;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.stream.LabeledValue;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules that determine the outcomes of a client's values. Each rule is a separate method, so that a test can
 * override it and break the rule on purpose.
 */
class ClientRules {

    /**
     * Returns whether a value must wait until the leader has raised the log's protocol level (rule T12). Level 2 reads
     * an append as a plain value, and level 3 takes a repeat with another trace for another value.
     */
    boolean holds(Bytes value, int level) {
        return level < Levels.BOUND && LabeledValue.isMarked(value);
    }

    /**
     * Returns the reason for refusing undelivered values, or null to report their outcome as unknown. Values are
     * refused only if they will certainly never be delivered. Any other value may still be decided (rule S8).
     *
     * @param certain why the values will certainly never be delivered; null if they may still be delivered
     */
    @Nullable
    RefusalReason refusal(@Nullable RefusalReason certain) {
        return certain;
    }

    /**
     * Returns the instance to report for a value with an idempotency key. For a duplicate, this is the instance of the
     * original delivery, which may be much earlier than {@code turn} (rule S9).
     *
     * @param turn the instance in which the newly submitted value would be delivered if its key were new
     */
    long instanceOfKey(long deliveredAt, long turn) {
        return deliveredAt;
    }

    /**
     * Removes and returns the announcement for a turn; null if none has come. Announcements may be lost or overtake
     * each other, so their order says nothing (rule T14).
     *
     * @param early the announcements that wait for their turns, by their numbers and in the order of their arrival
     */
    @Nullable
    KeyLocated takeAnnounced(SequencedMap<Long, KeyLocated> early, long instance, long number) {
        KeyLocated answer = early.remove(number);
        return answer != null && answer.instance() == instance ? answer : null;
    }
}
