package io.synod.spring;

import io.synod.lock.Locks;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Locks that hold across processes, for whatever takes Spring Integration's registries, its leader initiator among them. Locks are renewed by
 * themselves while this process lives, unless a call gives a time to live. Thread-safe.
 */
public final class SynodLockRegistry implements RenewableLockRegistry<SynodLock>, AutoCloseable {

    private final Locks locks;
    private final Duration lease;
    private final Map<String, WeakReference<SynodLock>> known = new ConcurrentHashMap<>();
    /** Those that are held, so that who unlocks finds the same lock again. */
    private final Set<SynodLock> held = ConcurrentHashMap.newKeySet();

    /**
     * Makes a registry.
     *
     * @param locks closed with this registry
     * @param lease how long a lock holds whose process is not heard of any more
     */
    public SynodLockRegistry(Locks locks, Duration lease) {
        this.locks = locks;
        this.lease = lease;
    }

    /** Returns the lock of a key, by its text. */
    @Override
    public SynodLock obtain(Object key) {
        String name = key.toString();
        known.values().removeIf(reference -> reference.refersTo(null));
        while (true) {
            SynodLock lock = known.computeIfAbsent(name,
                    absent -> new WeakReference<>(new SynodLock(locks, name, lease, held))).get();
            if (lock != null) {
                return lock;
            }
            // It was collected just now.
            known.values().removeIf(reference -> reference.refersTo(null));
        }
    }

    /** Renews the lock of a key, which this thread holds, for the registry's lease. */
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
