package io.synod.lock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table itself. Every copy is the same, but for who is told of a lock that passes on. */
final class LocksInMemory implements LockTable {

    /** Is told in which turn a lock was granted to one that waited. Called where commands run, so it must not wait. */
    @FunctionalInterface
    interface Listener {
        void granted(Holder holder);
    }

    private record Waiting(long process, long number, long leaseMillis) {}

    private static final class Lock {
        private @Nullable Holder holder;
        private final Deque<Waiting> waiting = new ArrayDeque<>();
    }

    private final transient Listener listener;
    private final Map<String, Lock> locks = new HashMap<>();
    private long fences;

    LocksInMemory(Listener listener) {
        this.listener = listener;
    }

    @Override
    public long acquire(String key, long process, long number, long leaseMillis, boolean waits) {
        Lock lock = locks.computeIfAbsent(key, absent -> new Lock());
        if (lock.holder != null) {
            if (waits) {
                lock.waiting.addLast(new Waiting(process, number, leaseMillis));
            }
            return 0;
        }
        return grant(lock, new Waiting(process, number, leaseMillis)).fence();
    }

    private Holder grant(Lock lock, Waiting to) {
        Holder holder = new Holder(to.process, to.number, ++fences, 0, to.leaseMillis);
        lock.holder = holder;
        return holder;
    }

    private @Nullable Lock heldUnder(String key, long fence) {
        Lock lock = locks.get(key);
        return lock != null && lock.holder != null && lock.holder.fence() == fence ? lock : null;
    }

    @Override
    public boolean renew(String key, long fence, long leaseMillis) {
        Lock lock = heldUnder(key, fence);
        if (lock == null || lock.holder == null) {
            return false;
        }
        Holder before = lock.holder;
        lock.holder = new Holder(before.process(), before.number(), fence, before.renewals() + 1, leaseMillis);
        return true;
    }

    @Override
    public boolean release(String key, long fence) {
        Lock lock = heldUnder(key, fence);
        if (lock == null) {
            return false;
        }
        Waiting next = lock.waiting.pollFirst();
        if (next == null) {
            locks.remove(key);
        } else {
            listener.granted(grant(lock, next));
        }
        return true;
    }

    @Override
    public long leave(String key, long process, long number) {
        Lock lock = locks.get(key);
        if (lock == null) {
            return 0;
        }
        lock.waiting.removeIf(waiting -> waiting.process == process && waiting.number == number);
        Holder holder = lock.holder;
        return holder != null && holder.process() == process && holder.number() == number ? holder.fence() : 0;
    }

    @Override
    public boolean expire(String key, long fence, long renewals) {
        Lock lock = heldUnder(key, fence);
        return lock != null && lock.holder != null && lock.holder.renewals() == renewals && release(key, fence);
    }

    @Override
    public boolean isWaiting(String key, long process, long number) {
        Lock lock = locks.get(key);
        return lock != null
                && lock.waiting.stream().anyMatch(waiting -> waiting.process == process && waiting.number == number);
    }

    @Override
    public @Nullable Holder holder(String key) {
        Lock lock = locks.get(key);
        return lock == null ? null : lock.holder;
    }
}
