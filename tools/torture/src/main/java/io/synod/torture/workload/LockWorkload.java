package io.synod.torture.workload;

import io.synod.model.LockCall;
import io.synod.torture.application.Application;
import io.synod.torture.application.CallFailure;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/** One of the contenders for a lock. Now and then it abandons the lock, as a process does that dies. */
final class LockWorkload implements Workload {

    private static final int ABANDON_ONE_IN = 15;
    /** This many holders keep the lock for longer than a lease, so that they need renewals. */
    private static final int KEEP_ONE_IN = 15;
    private static final int LOOKS_OF_A_KEEPER = 30;
    private static final long LOOK_MILLIS = 50;

    private final User user;
    private final ApplicationHost host;
    private final Restarts restarts;
    private final AtomicReference<Runnable> askLastHolder;

    /** @param askLastHolder asks the last holder whether it still holds the lock; all contenders share it */
    LockWorkload(User user, ApplicationHost host, Restarts restarts, AtomicReference<Runnable> askLastHolder) {
        this.user = user;
        this.host = host;
        this.restarts = restarts;
        this.askLastHolder = askLastHolder;
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        Application application = host.application();
        boolean abandons = User.draw(ABANDON_ONE_IN) == 0;
        LockCall call = user.context.history.acquire(user.name, "the lock");
        long fence = application.acquire(!abandons);
        if (fence == 0) {
            return false;
        }
        call.granted(fence);
        user.tally.add(Count.HOLDERS, 1);
        Runnable ask = () -> call.confirm(() -> isHeld(application, fence));
        // The former holder is asked at the moment when an overlap is most likely. Its process may be halted.
        Thread.startVirtualThread(askLastHolder.getAndSet(ask));
        for (int left = User.draw(KEEP_ONE_IN) == 0 ? LOOKS_OF_A_KEEPER : 1; left > 0; left--) {
            ask.run();
            User.pause(LOOK_MILLIS);
        }
        if (!abandons) {
            application.release(fence);
        }
        if (restarts.takeTurn()) {
            application.closeLocks();
        }
        return true;
    }

    private boolean isHeld(Application application, long fence) {
        try {
            return application.isHeld(fence);
        } catch (CallFailure e) {
            user.failed(e.kind(), "asking whether the lock is held fails: " + e.getMessage());
            return false;
        } catch (IOException _) {
            // A process that has ended believes nothing.
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public long pauseMillis() {
        return 400;
    }
}
