package io.synod.proposer;

import io.synod.role.Output;

/**
 * Reports how an attempt to pass the leadership to another proposer has ended.
 *
 * @param result whether the leadership has passed, or else why not
 * @param proposerId the proposer that the result speaks of
 */
public record HandOverEnded(Result result, int proposerId) implements Output {

    /** The ways in which a hand-over ends. */
    public enum Result {
        LEADS("leads"),
        ANOTHER_LEADS("was elected instead"),
        NOT_LEADER("does not lead"),
        BUSY("is already handing over"),
        NO_MEMBER("is not a member"),
        SILENT("does not answer"),
        NOT_READY("is not ready: it hears no quorum of acceptors, or does not know the log's time yet"),
        STOPPING("is stopping or has stopped"),
        /** Only after this result may the proposer still become the leader because of the hand-over. */
        NOT_ELECTED("was told to lead, but was not elected in time");

        private final String words;

        Result(String words) {
            this.words = words;
        }
    }

    /** Returns the result as a sentence without a full stop, such as {@code proposer 1 does not answer}. */
    public String inWords() {
        return "proposer " + proposerId + " " + result.words;
    }
}
