package io.synod.cli.shared;

import java.util.concurrent.TimeUnit;

/** Lets a command wait, and ends the command if the wait is interrupted. */
public final class Pause {

    private Pause() {}

    /** @throws CommandFailure if the thread is interrupted */
    public static void millis(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    /** Returns the failure that ends an interrupted wait, and sets the thread's interrupt flag again. */
    public static CommandFailure interrupted() {
        Thread.currentThread().interrupt();
        return new CommandFailure(ExitStatus.INTERRUPTED, "interrupted");
    }
}
