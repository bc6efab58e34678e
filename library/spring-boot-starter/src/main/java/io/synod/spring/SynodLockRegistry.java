package io.synod.spring;

import io.synod.lock.Locks;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * A Spring Integration lock registry whose locks work across processes. It can be used wherever Spring Integration
 * takes a registry, for example in the leader initiator. A lock is renewed automatically while this process runs,
 * unless it was acquired with a time to live. Thread-safe.
 */
public final class SynodLockRegistry implements RenewableLockRegistry<SynodLock>, AutoCloseable {

    private final Locks locks;
    private final Duration lease;
    private final Map<String, WeakReference<SynodLock>> known = new ConcurrentHashMap<>();
    /**
     * Strong references to the locks that are held. They keep those locks from being garbage-collected, so that
     * {@link #obtain} returns the same object when the holder looks up its lock again to unlock it.
     */
    private final Set<SynodLock> held = ConcurrentHashMap.newKeySet();

    /**
     * Creates a registry.
     *
     * @param locks the underlying locks, which are closed when this registry is closed
     * @param lease how long a process keeps a lock after its last renewal
     */
    public SynodLockRegistry(Locks locks, Duration lease) {
        this.locks = locks;
        this.lease = lease;
    }

    /**
     * Returns the lock for a key. Keys are compared by their {@code toString()}.
     *
     * @throws IllegalArgumentException if that text is only the object's identity, as that of an array is
     */
    @Override
    public SynodLock obtain(Object key) {
        String name = Keys.textOf(key, "the key of a lock");
        known.values().removeIf(reference -> reference.refersTo(null));
        while (true) {
            SynodLock lock = known.computeIfAbsent(name,
                    absent -> new WeakReference<>(new SynodLock(locks, name, lease, held))).get();
            if (lock != null) {
                return lock;
            }
            // The lock was garbage-collected just now, so remove its entry and try again.
            known.values().removeIf(reference -> reference.refersTo(null));
        }
    }

    /**
     * Renews the lock for a key. The lock then lasts for this registry's full lease time, counted from now. The calling
     * thread must hold the lock.
     */
    @Override
    public void renewLock(Object key) {
        renewLock(key, lease);
    }

    @Override
    public void renewLock(Object key, Duration timeToLive) {
        obtain(key).renew(timeToLive);
    }

    @Override
    public void close() {
        locks.close();
    }
}
