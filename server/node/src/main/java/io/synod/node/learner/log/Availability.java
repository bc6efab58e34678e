package io.synod.node.learner.log;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Says whether a learner delivers, and why not. Each change wakes the waiting readers. Thread-safe. */
public final class Availability {

    enum Cause {
        STOPPED, SUSPECT, LEFT_OUT, NO_MEMBER, NO_ROOM, CUT_OFF, CLOSING
    }

    private final Waiters waiters;
    /** Has each present cause with its words. A change replaces the whole map. */
    private final AtomicReference<Map<Cause, String>> causes = new AtomicReference<>(new EnumMap<>(Cause.class));

    Availability(Waiters waiters) {
        this.waiters = waiters;
    }

    Map<Cause, String> causes() {
        return Objects.requireNonNull(causes.get());
    }

    private void set(Cause cause, @Nullable String why) {
        causes.updateAndGet(before -> {
            Map<Cause, String> after = new EnumMap<>(before);
            after.compute(cause, (same, former) -> why);
            return after;
        });
        waiters.wake();
    }

    /** Says that nothing more will be delivered, and whether the delivered values may be wrong. */
    public void stop(String why, boolean isSuspect) {
        set(Cause.SUSPECT, isSuspect ? why : null);
        set(Cause.STOPPED, why);
    }

    /** Says that the cluster goes on in another log, without this learner. */
    public void leaveOut(String why) {
        set(Cause.LEFT_OUT, why);
    }

    /** Returns why the learner's log is not the cluster's any more; null if nobody has said so. */
    public @Nullable String leftOut() {
        return causes().get(Cause.LEFT_OUT);
    }

    /** Says why the learner is no member, or with null that it is one. Readers see no member as stopped. */
    public void noMember(@Nullable String why) {
        set(Cause.NO_MEMBER, why);
    }

    /** Pauses deliveries for lack of room on the disk, or resumes them with null. */
    public void pause(@Nullable String why) {
        set(Cause.NO_ROOM, why);
    }

    /** Says why the log may be out of date here, which readers see as a pause; null if it follows the cluster. */
    public void cutOff(@Nullable String why) {
        set(Cause.CUT_OFF, why);
    }

    /** Ends all waits because the service is about to end. This does not mean that the learner has failed. */
    public void close() {
        set(Cause.CLOSING, "");
    }

    /** Returns why deliveries have stopped; null while more deliveries may follow. */
    public @Nullable String stopped() {
        return either(Cause.STOPPED, Cause.NO_MEMBER);
    }

    /** Returns why deliveries are paused; null while they go on. */
    public @Nullable String paused() {
        return either(Cause.NO_ROOM, Cause.CUT_OFF);
    }

    /** Returns why deliveries have stopped or are paused; null while they go on. */
    public @Nullable String halted() {
        String stopped = stopped();
        return stopped == null ? paused() : stopped;
    }

    private @Nullable String either(Cause first, Cause second) {
        Map<Cause, String> now = causes();
        return now.get(now.containsKey(first) ? first : second);
    }

    /** Returns whether the learner belongs to the cluster, as far as the learner knows. */
    public boolean isMember() {
        return !causes().containsKey(Cause.NO_MEMBER);
    }

    /** Returns whether deliveries are paused for lack of room on the disk. */
    public boolean lacksRoom() {
        return causes().containsKey(Cause.NO_ROOM);
    }

    /** Returns whether the delivered values may be wrong, in which case no peer should take them over. */
    public boolean isSuspect() {
        return causes().containsKey(Cause.SUSPECT);
    }

    boolean isClosing() {
        return causes().containsKey(Cause.CLOSING);
    }
}
