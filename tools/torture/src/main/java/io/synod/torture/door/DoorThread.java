package io.synod.torture.door;

import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import java.io.IOException;
import java.util.Arrays;

/** Takes the steps of one door, on a thread of its own. Thread-safe. */
final class DoorThread {

    private static final long RETRY_MILLIS = 300;
    private static final int FRAMES_SHOWN = 4;

    private final User user;
    private final Door door;
    private final Thread thread;
    /** The last step that did the door's job began at this time. */
    private volatile long doneNanos = System.nanoTime() - 1;
    private volatile boolean ended;

    DoorThread(User user, Door door) {
        this.user = user;
        this.door = door;
        this.thread = Thread.ofPlatform().daemon().name("torture-" + user.name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!ended) {
                User.pause(step());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            user.stage.referee.crash(user.name + " has failed: " + e + " at "
                    + Arrays.stream(e.getStackTrace()).limit(FRAMES_SHOWN).toList());
        } finally {
            door.close();
        }
    }

    /** Takes a step, and returns the pause after it. */
    private long step() throws InterruptedException {
        long beganNanos = System.nanoTime();
        try {
            if (door.step()) {
                doneNanos = beganNanos;
            }
            return door.pauseMillis();
        } catch (IOException e) {
            user.tally.add(Tally.Count.FAILED_CALLS, 1);
            user.failed(e instanceof CallFailure failure ? failure.kind() : Outcome.Kind.UNKNOWN, e.toString());
            return Math.max(RETRY_MILLIS, door.pauseMillis());
        }
    }

    /** Returns whether a step that began after a time, by {@link System#nanoTime}, has done the door's job. */
    boolean hasWorkedSince(long nanos) {
        return doneNanos - nanos > 0;
    }

    /** Lets the present step be the last. */
    void end() {
        ended = true;
    }

    boolean isRunning() {
        return thread.isAlive();
    }

    /** Ends the present step too. */
    void interrupt() {
        ended = true;
        thread.interrupt();
    }

    @Override
    public String toString() {
        return user.name + " (last failure: " + user.lastFailure() + ")";
    }
}
