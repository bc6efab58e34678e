package io.synod.learner;

/**
 * The learner has stopped delivering for good, because continuing would hide a gap (rule S12) or spread a wrong log.
 *
 * @param reason why
 * @param delivered the last instance that was delivered
 * @param detail the reason in one sentence, with the numbers
 */
public record LearnerStopped(Reason reason, long delivered, String detail) implements LearnerOutput {

    /** Why a learner stops. */
    public enum Reason {
        /**
         * So many acceptors have trimmed the next instance that no quorum can show it. The learner would have to catch
         * up from a peer.
         */
        BELOW_TRIM,
        /** Its rolling hash differs from that of a majority of learners, or there is no majority (rule S13). */
        HASH_DIFFERS,
        /** An instance has two different batches where only one is possible (rule S5). */
        TWO_VALUES,
        /** The acceptors have another log than the one delivered so far. */
        OTHER_LOG,
        /** Its store failed: what it would deliver from now on could not be stored. */
        STORE_FAILED;

        /** Whether this reason means that the delivered log may be wrong. */
        public boolean isOfContent() {
            return this == HASH_DIFFERS || this == TWO_VALUES;
        }
    }
}
