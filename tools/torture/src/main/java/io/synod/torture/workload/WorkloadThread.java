package io.synod.torture.workload;

import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Tally;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;
import java.util.Arrays;

/** Takes the steps of one workload, on a thread of its own. Thread-safe. */
final class WorkloadThread {

    private static final long RETRY_MILLIS = 300;
    private static final int FRAMES_SHOWN = 4;
    private static final String STEP = "a whole step";

    private final User user;
    private final Workload workload;
    private final Thread thread;
    private volatile boolean ended;

    WorkloadThread(User user, Workload workload) {
        this.user = user;
        this.workload = workload;
        user.proofs.require(STEP);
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
            user.context.referee.crash(user.name + " has failed: " + e + " at "
                    + Arrays.stream(e.getStackTrace()).limit(FRAMES_SHOWN).toList());
        } finally {
            workload.close();
        }
    }

    /** Takes a step, and returns the pause after it. */
    private long step() throws InterruptedException {
        int round = user.proofs.round();
        try {
            if (workload.step()) {
                user.proofs.done(STEP, round);
            }
            return workload.pauseMillis();
        } catch (IOException e) {
            user.tally.add(Tally.Count.FAILED_CALLS, 1);
            user.failed(e instanceof CallFailure failure ? failure.kind() : Outcome.Kind.UNKNOWN, e.toString());
            return Math.max(RETRY_MILLIS, workload.pauseMillis());
        }
    }

    /** Lets only the work count that begins from now on. */
    void forgetWork() {
        user.proofs.forget();
    }

    /** Returns whether the workload has done all its tasks since {@link #forgetWork}. */
    boolean hasWorked() {
        return user.proofs.missing().isEmpty();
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
        return user.name + " (to do: " + user.proofs.missing() + ", last failure: " + user.lastFailure() + ")";
    }
}
