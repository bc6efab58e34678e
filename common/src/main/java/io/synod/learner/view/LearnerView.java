package io.synod.learner.view;

import io.synod.learner.output.LearnerStopped;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.PrefixHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a learner knows at one time.
 *
 * @param state what the learner is doing
 * @param detail why the learner has stopped or is waiting; null if it is doing neither
 * @param damage which part of the learner's store is unreadable; null if the store is not damaged
 * @param logId the log
 * @param storageId the learner's storage id
 * @param delivered the last instance delivered
 * @param values how many values the log has delivered up to that instance, including values from before this learner
 *     started
 * @param held the instance up to which the learner's log is durable; without a store, the last instance delivered
 * @param level the protocol level at which the learner will read its next instance
 * @param known the highest instance known to be decided
 * @param valueSource the id of the acceptor that is asked for batches
 * @param sessions how many sessions are open
 * @param keys how many idempotency keys are remembered
 * @param windowBytes how many bytes of undelivered batches the learner holds
 * @param patienceMicros how long the learner waits for a missing instance to arrive before requesting it
 * @param acceptors the acceptors by id
 * @param erasure the log's last erasure, and the members that have not confirmed it
 * @param hashes the recent rolling hashes, by rising instance; none for a client's learner, and before 0.7.0
 * @param counters the learner's counters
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
        int level,
        long known,
        int valueSource,
        int sessions,
        int keys,
        long windowBytes,
        long patienceMicros,
        List<AcceptorView> acceptors,
        ErasureProgress erasure,
        List<PrefixHash> hashes,
        LearnerStats counters) {

    /** What a learner is doing. */
    public enum State {
        /** The learner does not know yet at which instance to begin. */
        STARTING,
        /** The learner has delivered every instance that it knows to be decided. */
        CURRENT,
        /** The learner knows of decided instances that it has not delivered. */
        BEHIND,
        /**
         * Acceptors have trimmed the instance that the learner needs next. The learner is taking the log from another
         * learner, or is waiting for another learner that has the instance.
         */
        CATCHING_UP,
        /** The learner was removed, or is not added yet, so its log is incomplete. It still serves other learners. */
        NO_MEMBER,
        /** The learner has stopped because the next instance is trimmed. */
        BELOW_TRIM,
        /** The learner has stopped because its log differs from the logs of other learners. */
        HASH_DIFFERS,
        /** The learner has stopped because an instance has two different batches. */
        TWO_VALUES,
        /** The learner has stopped because the acceptors belong to another log. */
        OTHER_LOG,
        /** The learner has stopped because its store failed. */
        STORE_FAILED;

        public static State of(LearnerStopped.Reason reason) {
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
     * @param id the acceptor's id
     * @param registered whether the acceptor has confirmed this learner's registration within the last lease
     * @param speaks whether the acceptor votes in this learner's log and was heard recently
     * @param trimPoint the instance up to which the acceptor has trimmed
     */
    public record AcceptorView(int id, boolean registered, boolean speaks, long trimPoint) {}

    public LearnerView {
        acceptors = List.copyOf(acceptors);
        hashes = List.copyOf(hashes);
    }

    /** Returns this view with another account of the damage. */
    public LearnerView withDamage(@Nullable String shown) {
        return new LearnerView(state, detail, shown, logId, storageId, delivered, values, held, level, known,
                valueSource, sessions, keys, windowBytes, patienceMicros, acceptors, erasure, hashes, counters);
    }

    /** How many instances are known to be decided and not delivered. */
    public long gapInstances() {
        return Math.max(0, known - delivered);
    }
}
