package io.synod.lock;

import java.util.List;

/**
 * A lock that is held, with the processes that wait for it. A process is given by the name that it has passed to
 * {@link Locks#Locks(io.synod.Synod, String, String)}. A process of version 0.7.0 has no name, and appears as {@code
 * process} and its random id. A holder that has died is listed until a waiting process takes the lock from it.
 *
 * @param key the lock's key
 * @param holder the name of the process that holds the lock
 * @param fencingNumber the {@linkplain Lease#fencingNumber fencing number} of the holder's lease
 * @param waiters the names of the waiting processes, one for each request, in the order in which they get the lock
 */
public record LockStatus(String key, String holder, long fencingNumber, List<String> waiters) {

    public LockStatus {
        waiters = List.copyOf(waiters);
    }
}
