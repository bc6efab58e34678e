package io.synod.model;

import org.jspecify.annotations.Nullable;

/**
 * One attempt to have a write taken. Its outcome is unknown until an answer is recorded. Record the answer after it has
 * arrived, and at most once: a second answer throws {@link IllegalStateException}. Thread-safe.
 */
public final class WriteCall extends Attempt {

    enum Answer {
        NONE,
        ACKNOWLEDGED,
        REFUSED,
        CONFLICT
    }

    final Write write;
    Answer answer = Answer.NONE;
    @Nullable
    String log;
    Place place = Place.FIRST;
    boolean mayRepeat;

    WriteCall(Clock clock, String caller, Write write) {
        super(clock, caller);
        this.write = write;
    }

    /**
     * The caller was told that the write is in the log.
     *
     * @param logId the log that the answer names; null if it names none
     * @param first the place of the write's first value
     */
    public void acknowledged(@Nullable String logId, Place first) {
        synchronized (clock) {
            answer(Answer.ACKNOWLEDGED);
            log = logId;
            place = first;
        }
    }

    /** The caller was told that this attempt wrote nothing, and never will. */
    public void refused() {
        answer(Answer.REFUSED);
    }

    /** The caller was told that this attempt wrote nothing, because one of its streams has changed. */
    public void conflicted() {
        answer(Answer.CONFLICT);
    }

    /**
     * The configured limits allow that the log has forgotten the write's key. This attempt may then be written although
     * an earlier one under the key was.
     */
    public void keyMayBeForgotten() {
        synchronized (clock) {
            mayRepeat = true;
        }
    }

    boolean mayHaveWritten() {
        return answer == Answer.NONE || answer == Answer.ACKNOWLEDGED;
    }

    private void answer(Answer given) {
        synchronized (clock) {
            answer();
            answer = given;
        }
    }

    @Override
    public String toString() {
        return "'" + write.name() + "' of " + caller;
    }
}
