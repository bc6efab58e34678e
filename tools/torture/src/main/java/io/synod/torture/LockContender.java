package io.synod.torture;

import io.synod.LogGoneException;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An application that takes one lock again and again, by the library and a connection of its own. Thread-safe. */
final class LockContender implements AutoCloseable {

    /** A lease is shorter than most faults, so that holders lose the lock. */
    private static final Duration LEASE = Duration.ofMillis(600);
    private static final Duration WAIT = Duration.ofSeconds(2);
    private static final long HOLD_MILLIS = 20;
    private static final long RETRY_MILLIS = 200;
    private static final int ABANDON_EVERY = 40;

    private final Synod synod;
    private final LockHistory history;
    private final Findings findings;
    private final long attemptsACopy;
    private final Thread thread;
    private volatile long lastNumber;
    private volatile @Nullable SynodException failure;
    private volatile boolean ended;

    /** @param attemptsACopy after so many it begins with a new copy of the locks, as a restarted application does */
    LockContender(Path clusterFile, LockHistory history, Findings findings, long attemptsACopy) {
        this.synod = Synod.connect(clusterFile);
        this.history = history;
        this.findings = findings;
        this.attemptsACopy = attemptsACopy;
        this.thread = Thread.ofPlatform().daemon().name("torture-lock").start(this::run);
    }

    private void run() {
        try {
            while (!ended) {
                try (Locks locks = new Locks(synod, "torture")) {
                    for (long attempt = 1; attempt <= attemptsACopy && !ended; attempt++) {
                        contend(locks, attempt % ABANDON_EVERY == 0);
                    }
                } catch (SynodException e) {
                    // A copy that has stopped gives a cause; a lease that was too short for a slow cluster has none.
                    if (e.getCause() != null && !(e.getCause() instanceof LogGoneException) && !isOfSilence(e)) {
                        findings.crash("a copy of the locks failed: " + e.getMessage());
                    }
                    failed(e);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether a failure was caused by learners that did not answer. */
    private static boolean isOfSilence(@Nullable Throwable failure) {
        return failure != null && (failure instanceof IOException || isOfSilence(failure.getCause()));
    }

    /** @param abandons whether the lease is neither renewed nor released, as by a process that dies */
    private void contend(Locks locks, boolean abandons) throws InterruptedException {
        long highestBefore = history.highest();
        Lease lease;
        try {
            lease = locks.tryAcquire("all", WAIT, LEASE, !abandons);
        } catch (RefusedException | UnknownOutcomeException e) {
            failed(e);
            return;
        }
        failure = null;
        if (lease == null) {
            return;
        }
        history.acquired(lease.fencingNumber(), highestBefore, lease::isHeld);
        lastNumber = lease.fencingNumber();
        TimeUnit.MILLISECONDS.sleep(HOLD_MILLIS);
        if (!abandons) {
            lease.close();
        }
    }

    private void failed(SynodException why) throws InterruptedException {
        failure = why;
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }

    /** Returns the fencing number under which this contender last held the lock; 0 for none. */
    long lastNumber() {
        return lastNumber;
    }

    /**
     * Returns whether this contender's copy of the locks has stopped because no learner has the log that the copy
     * needs.
     */
    boolean lacksLog() {
        SynodException last = failure;
        return last != null && last.getCause() instanceof LogGoneException;
    }

    /** Describes the state of this contender in a line. */
    String state() {
        SynodException last = failure;
        return "last held under " + lastNumber + (last == null ? "" : ", then: " + last.getMessage());
    }

    @Override
    public void close() {
        ended = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        synod.close();
    }
}
