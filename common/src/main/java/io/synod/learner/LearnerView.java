package io.synod.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a learner knows at one time.
 *
 * @param state what it does
 * @param detail why it stopped, or waits; or null
 * @param damage which part of its store is unreadable; or null
 * @param logId the log
 * @param storageId the learner's storage id
 * @param delivered the last instance delivered
 * @param values how many values the log has delivered up to that instance, including those before this learner started
 * @param held the instance up to which its log is durable; without a store, the last instance delivered
 * @param known the highest instance known to be decided
 * @param valueSource the id of the acceptor that is asked for batches
 * @param sessions how many sessions are open
 * @param keys how many idempotency keys are remembered
 * @param windowBytes how many bytes of undelivered batches wait
 * @param patienceMicros how long a gap is left to close by itself before it is asked for
 * @param acceptors the acceptors by id
 * @param counters how often things happened
 */
public record LearnerView(
        State state,
        @Nullable String detail,
        @Nullable String damage,
        LogId logId,
        StorageId storageId,
        long delivered,
        long values,
        long held,
        long known,
        int valueSource,
        int sessions,
        int keys,
        long windowBytes,
        long patienceMicros,
        List<AcceptorView> acceptors,
        LearnerStats counters) {

    /** What a learner does. */
    public enum State {
        /** It does not know yet where to begin. */
        STARTING,
        /** It has delivered every instance that it knows to be decided. */
        CURRENT,
        /** It knows of decided instances that it has not delivered. */
        BEHIND,
        /** It takes the log from another learner, or waits for one that has it: acceptors have trimmed what it needs. */
        CATCHING_UP,
        /** It was removed, or is not added yet, so its log is incomplete. It still serves other learners. */
        NO_MEMBER,
        /** It stopped: the next instance is trimmed. */
        BELOW_TRIM,
        /** It stopped: its log differs from other learners'. */
        HASH_DIFFERS,
        /** It stopped: an instance has two batches. */
        TWO_VALUES,
        /** It stopped: the acceptors have another log. */
        OTHER_LOG,
        /** It stopped: its store failed. */
        STORE_FAILED;

        static State of(LearnerStopped.Reason reason) {
            return switch (reason) {
                case BELOW_TRIM -> BELOW_TRIM;
                case HASH_DIFFERS -> HASH_DIFFERS;
                case TWO_VALUES -> TWO_VALUES;
                case OTHER_LOG -> OTHER_LOG;
                case STORE_FAILED -> STORE_FAILED;
            };
        }
    }

    /**
     * An acceptor as the learner sees it.
     *
     * @param id its id
     * @param registered whether this learner is registered at it
     * @param speaks whether it sent something lately, and votes in this learner's log
     * @param trimPoint how far it has trimmed
     */
    public record AcceptorView(int id, boolean registered, boolean speaks, long trimPoint) {}

    public LearnerView {
        acceptors = List.copyOf(acceptors);
    }

    /** How many instances are known to be decided and not delivered. */
    public long gapInstances() {
        return Math.max(0, known - delivered);
    }
}
