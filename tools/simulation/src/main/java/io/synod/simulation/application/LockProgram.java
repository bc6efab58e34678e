package io.synod.simulation.application;

import io.synod.internal.Failure;
import io.synod.model.LockCall;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Contends for locks. It holds a lease for a while, with or without renewals, and then releases or abandons it. */
final class LockProgram extends Program {

    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final long LEASE_MILLIS_MIN = 200;
    private static final long LEASE_MILLIS_MAX = 6_000;
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final double ABANDONED = 0.3;

    /**
     * A lease that some process of the run was given.
     *
     * @param jumps how often the log's time had jumped ahead when the process asked for the lock
     */
    record Grant(LockCall recorded, SimulatedLocks.Held lease, int jumps) {}

    private final List<Grant> grants;

    /** @param grants the leases that are not over; all programs of the run share this list */
    LockProgram(int number, ClientHost host, SeededRandom random, Applications.Shared shared, ObjectCheck check,
            List<Grant> grants) {
        super(number, host, random, shared, check);
        this.grants = grants;
    }

    @Override
    Main newMain(SimulatedProcess started) {
        return new Contender(started);
    }

    @Override
    boolean mayStop(Failure why) {
        return false;
    }

    /** The processes that have ended while they waited cost the others one lease together, and a shorter grace. */
    @Override
    long leftoverNanos() {
        return 2 * TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS_MAX);
    }

    /**
     * Two holders overlap from the moment of a grant on, so every lease is asked then. A lock may be taken early if the
     * acceptors' clocks have jumped ahead.
     */
    private void askAllLeases() {
        grants.removeIf(grant -> grant.lease.isOver() || grant.jumps != check().jumps());
        grants.forEach(grant -> grant.recorded.confirm(grant.lease::isHeld));
    }

    private final class Contender implements Main {
        private final SimulatedProcess process;
        private final SeededRandom random;
        private final SimulatedLocks locks;
        private final List<SimulatedLocks.Held> leases = new ArrayList<>();
        private final Set<String> awaited = new TreeSet<>();

        Contender(SimulatedProcess process) {
            this.process = process;
            this.random = process.random();
            this.locks = new SimulatedLocks(process, check(), LockProgram.this::stopped);
        }

        @Override
        public void work() {
            KEYS.forEach(this::contend);
        }

        private void contend(String key) {
            if (!isActive()) {
                return;
            }
            long leaseMillis = random.between(LEASE_MILLIS_MIN, LEASE_MILLIS_MAX);
            Runnable next = () -> process.after(random.exponential(4 * process.shared().options().callNanosMean()),
                    () -> contend(key));
            acquire(key, random.nextBoolean() ? 0 : random.between(1, WAIT_NANOS_MAX), leaseMillis,
                    lease -> hold(lease, leaseMillis, next), next);
        }

        private void acquire(String key, long waitNanos, long leaseMillis, Consumer<SimulatedLocks.Held> granted,
                Runnable failed) {
            LockCall recorded = process.host().history().acquire(process.toString(), key);
            int jumps = check().jumps();
            awaited.add(key);
            locks.tryAcquire(key, waitNanos, leaseMillis, result -> {
                awaited.remove(key);
                result.ifPresentOrElse(lease -> {
                    process.note("holds " + key + " with the fencing number " + lease.fence());
                    recorded.granted(lease.fence());
                    askAllLeases();
                    grants.add(new Grant(recorded, lease, jumps));
                    leases.add(lease);
                    granted.accept(lease);
                }, failed);
            });
        }

        private void hold(SimulatedLocks.Held lease, long leaseMillis, Runnable next) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(random.between(1, 2 * leaseMillis));
            boolean isRenewed = random.nextBoolean();
            if (isRenewed) {
                lease.keepRenewed();
            }
            if (random.nextBoolean()) {
                process.after(random.between(0, nanos),
                        () -> lease.renew(random.between(LEASE_MILLIS_MIN, LEASE_MILLIS_MAX)));
            }
            process.after(nanos, () -> {
                if (isRenewed || !random.chance(ABANDONED)) {
                    lease.close();
                }
                next.run();
            });
        }

        @Override
        public @Nullable String openCall() {
            return awaited.isEmpty() ? null : "the locks " + awaited;
        }

        /** The holders have ended, so their leases run out. */
        @Override
        public void examine(Runnable passed) {
            acquire(KEYS.getFirst(), WAIT_NANOS_MAX, LEASE_MILLIS_MAX, _ -> passed.run(),
                    () -> process.after(AGAIN_NANOS, () -> examine(passed)));
        }

        @Override
        public void close(Runnable closed) {
            leases.forEach(SimulatedLocks.Held::close);
            locks.close(closed);
        }
    }
}
