package io.synod.learner.setup;

import io.synod.learner.output.LearnerStopped;

/**
 * The reason why a learner's delivered log may be wrong. The learner's store remembers this reason, so that the learner
 * delivers nothing more after a restart.
 *
 * @param reason why the learner stopped; {@link LearnerStopped.Reason#isOfContent} must be true of it
 * @param detail the reason in one sentence, with details such as the instance
 */
public record SuspectLog(LearnerStopped.Reason reason, String detail) {

    public SuspectLog {
        if (!reason.isOfContent()) {
            throw new IllegalArgumentException(reason + " does not mean that what was delivered may be wrong");
        }
    }

    /**
     * Returns the message that is shown when the learner is started on this store again. The message gives the reason
     * and the remedy.
     */
    public String text() {
        return "its log is in doubt since an earlier run; keep its directory, and start it on an empty directory, so"
                + " that it takes the log from another learner: " + detail;
    }
}
