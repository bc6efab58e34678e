package io.synod.lock.internal;

import io.synod.CommandContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * This process's copy of the {@link LockTable}. All copies have the same state, except for the transient fields. Those
 * fields hold this process's listener and clocks, and the times at which this process saw grants and renewals.
 */
public final class LocksInMemory implements LockTable {

    /**
     * A listener that is called when a lock passes to a waiting request. The listener runs on the thread that runs
     * commands, so it must not block.
     */
    @FunctionalInterface
    public interface Listener {
        void granted(Holder holder);
    }

    private record Waiting(long process, long number, long leaseMillis) {}

    private static final class Lock {
        private @Nullable Holder holder;
        private final Deque<Waiting> waiting = new ArrayDeque<>();
    }

    /** Supplies the times, and says whether a command is being replayed. Tests have their own implementation. */
    public interface Clocks {

        /** Returns the last time that the table has seen, in milliseconds since 1970; 0 if it has seen none. */
        default long logMillis() {
            return CommandContext.lastTime().toEpochMilli();
        }

        /** Returns a time by which every command that may have had no timestamp had been decided. */
        default long untimedUntilMillis() {
            return CommandContext.untimedUntil().toEpochMilli();
        }

        /** Returns the time of this process's monotonic clock. */
        default long nanoTime() {
            return System.nanoTime();
        }

        default boolean isReplay() {
            return CommandContext.isReplay();
        }
    }

    /** A holder, and the {@link Clocks#nanoTime} at which this process saw the holder's grant or last renewal. */
    private record Heard(Holder holder, long nanos) {}

    /**
     * How far two leaders may disagree about the log's time. This margin is subtracted from intervals that are measured
     * in the log's time.
     */
    private static final long TIME_ERROR_MILLIS = 1_000;

    private final transient Map<String, Heard> heard = new HashMap<>();
    private final transient Listener listener;
    private final transient Clocks clocks;
    private final Map<String, Lock> locks = new HashMap<>();

    /**
     * Holds the object's time at each holder's grant or last renewal. That time is too early if the command had no
     * timestamp. {@link #silentMillis} allows for this, because the state must stay the same as at older copies.
     */
    private final Map<String, Long> renewedMillis = new HashMap<>();

    private long fences;

    public LocksInMemory(Listener listener, Clocks clocks) {
        this.clocks = clocks;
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
        return grant(key, lock, new Waiting(process, number, leaseMillis)).fence();
    }

    private Holder grant(String key, Lock lock, Waiting to) {
        Holder holder = new Holder(to.process, to.number, ++fences, 0, to.leaseMillis);
        hold(key, lock, holder);
        return holder;
    }

    private void hold(String key, Lock lock, Holder holder) {
        lock.holder = holder;
        renewedMillis.put(key, clocks.logMillis());
        if (!clocks.isReplay()) {
            heard.put(key, new Heard(holder, clocks.nanoTime()));
        }
    }

    /**
     * Measures the time since the holder's grant or last renewal. It uses this process's own clock if this copy saw the
     * event happen, and the log's time if the event came from a replay or a snapshot.
     */
    @Override
    public long silentMillis(String key, long fence, long renewals) {
        Holder holder = holder(key);
        if (holder == null || holder.fence() != fence || holder.renewals() != renewals) {
            return 0;
        }
        Heard last = heard.get(key);
        if (last != null && last.holder.equals(holder)) {
            return TimeUnit.NANOSECONDS.toMillis(clocks.nanoTime() - last.nanos);
        }
        long renewed = renewedMillis.getOrDefault(key, 0L);
        long renewedAtTheLatest = Math.max(renewed, clocks.untimedUntilMillis());
        long silent = clocks.logMillis() - renewedAtTheLatest;
        return renewed == 0 || silent < TIME_ERROR_MILLIS ? 0 : silent - TIME_ERROR_MILLIS;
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
        hold(key, lock, new Holder(before.process(), before.number(), fence, before.renewals() + 1, leaseMillis));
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
            heard.remove(key);
            renewedMillis.remove(key);
        } else {
            listener.granted(grant(key, lock, next));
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
    public boolean mayKeepPlace(String key, long process, long number) {
        Lock lock = locks.get(key);
        return lock != null && lock.waiting.reversed().stream().takeWhile(waiting -> waiting.number < 0)
                .anyMatch(waiting -> waiting.process == process && waiting.number == number);
    }

    @Override
    public List<Waiter> ahead(String key, long process, long number) {
        Lock lock = locks.get(key);
        return lock == null ? List.of()
                : lock.waiting.stream().takeWhile(waiting -> waiting.process != process || waiting.number != number)
                        .map(waiting -> new Waiter(waiting.process, waiting.number)).toList();
    }

    @Override
    public List<Listed> list(@Nullable String key) {
        Map<Long, String> names = new HashMap<>();
        forEachName((own, holder) -> names.put(holder.process(), ProcessNames.nameIn(own)));
        List<Listed> listed = new ArrayList<>();
        for (String one : key == null ? new TreeSet<>(locks.keySet()) : Set.of(key)) {
            Lock lock = locks.get(one);
            if (lock != null && lock.holder != null && !ProcessNames.isKey(one)) {
                listed.add(new Listed(one, names.computeIfAbsent(lock.holder.process(), ProcessNames::unnamed),
                        lock.holder.fence(), lock.waiting.stream()
                                .map(waiting -> names.computeIfAbsent(waiting.process, ProcessNames::unnamed))
                                .toList()));
            }
        }
        return listed;
    }

    @Override
    public List<Lapsed> lapsedNames() {
        List<Lapsed> lapsed = new ArrayList<>();
        forEachName((key, holder) -> {
            if (silentMillis(key, holder.fence(), holder.renewals()) >= holder.leaseMillis()) {
                lapsed.add(new Lapsed(key, holder.fence(), holder.renewals()));
            }
        });
        return lapsed;
    }

    private void forEachName(BiConsumer<String, Holder> consumer) {
        locks.forEach((key, lock) -> {
            if (lock.holder != null && ProcessNames.isKey(key)) {
                consumer.accept(key, lock.holder);
            }
        });
    }

    @Override
    public @Nullable Holder holder(String key) {
        Lock lock = locks.get(key);
        return lock == null ? null : lock.holder;
    }
}
