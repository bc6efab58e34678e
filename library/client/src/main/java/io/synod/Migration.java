package io.synod;

/** Lets a replicated object change its state when a higher {@link Version} is activated. */
public interface Migration {

    /**
     * Changes the state for a new version. Every copy runs this method at the same position of the log, after new
     * fields have received their initial values. The method must follow the rules of a {@link Command}.
     *
     * <p>The process that activates the version first runs the method as a trial, and then undoes the trial's changes.
     * If the trial throws, the version is not activated. The method does not run for a new object, even if that object
     * begins with a version above 1.
     *
     * @param from the number of the version that was active
     * @param to the number of the version that is being activated. When a process replays an old activation from the
     *     log, this number can be lower than the {@link Version} of the object's class
     */
    void migrate(int from, int to);
}
