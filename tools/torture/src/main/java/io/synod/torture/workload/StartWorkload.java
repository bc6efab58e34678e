package io.synod.torture.workload;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.torture.application.LocalApplication;
import io.synod.torture.workload.user.Tally.Count;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts a new application in each step, which knows nothing of the present faults, and uses its objects at once. */
final class StartWorkload implements Workload {

    private final User user;
    private final Supplier<Synod> connecting;
    private final Workload register;
    private final Workload lock;
    private @Nullable LocalApplication application;

    StartWorkload(User user, Supplier<Synod> connecting, AtomicReference<Runnable> askLastHolder) {
        this.user = user;
        this.connecting = connecting;
        ApplicationHost host = () -> Objects.requireNonNull(application);
        this.register = new RegisterWorkload(user, host, new Restarts(false));
        this.lock = new LockWorkload(user, host, new Restarts(false), askLastHolder);
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        user.tally.add(Count.STARTS, 1);
        try (LocalApplication started = new LocalApplication(connecting.get())) {
            application = started;
            // Whether timers fire is for the applications that last to show.
            var _ = register.step();
            return lock.step();
        } catch (SynodException e) {
            throw new IOException(e);
        }
    }

    @Override
    public long pauseMillis() {
        return 4_000;
    }
}
