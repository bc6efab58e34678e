package io.synod.internal.replicate;

import io.synod.internal.Failure;
import java.security.SecureRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/**
 * What the threads of one copy share.
 *
 * @param caller the number that this process's entries have in the log
 * @param lock queries hold its read lock, and whatever changes the state holds its write lock
 * @param calls the calls that wait for their results, by their numbers
 */
record CopyParts(String name, long caller, ReentrantReadWriteLock lock, ConcurrentHashMap<Long, Call> calls,
        CopyProgress progress,
        CopyStatus status, CallGate gate, Agreement agreement, Listeners listeners) {

    static CopyParts of(String name) {
        long caller = new SecureRandom().nextLong();
        CopyStatus status = new CopyStatus(name);
        return new CopyParts(name, caller, new ReentrantReadWriteLock(), new ConcurrentHashMap<>(), new CopyProgress(),
                status,
                new CallGate(), new Agreement(caller), new Listeners(name, status));
    }

    /** Changes the state. */
    void write(Runnable change) {
        lock.writeLock().lock();
        try {
            change.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Fails some of the calls that wait for their results. */
    void failCalls(Failure.OutcomeUnknown why, Predicate<Call> which) {
        calls.forEach((number, call) -> {
            if (which.test(call) && calls.remove(number, call)) {
                call.completeExceptionally(why);
            }
        });
    }
}
