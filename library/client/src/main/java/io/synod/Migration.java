package io.synod;

/** For a replicated object whose state must change when a higher {@link Version} is activated. */
public interface Migration {

    /**
     * Changes the state, at the same position of the log at every copy, after new fields have got their initial values. The rules of a
     * {@link Command} hold. The process that activates the version also runs it once as a trial, and takes that back; if the trial
     * throws, the version is not activated. It does not run for an object that begins with a higher version.
     *
     * @param from the number of the version that was active
     * @param to the number of the version that is activated. It is below this class's own where a process replays an old activation
     */
    void migrate(int from, int to);
}
