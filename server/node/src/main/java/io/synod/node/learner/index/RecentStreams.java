package io.synod.node.learner.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.StreamFilter;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Indexes the newest instances in memory, also those that the table lacks so far. A ring has an entry for each stream
 * of each instance, and the entries of a hash bucket form a chain from the newest to the oldest. Names with equal
 * hashes only make a reader look at an instance in vain. Thread-safe.
 */
final class RecentStreams {

    private static final int ENTRIES_MIN = 16;
    private static final int ENTRIES_MAX = 1 << 18;

    /** The ring has one entry for so many bytes that the log may hold in memory. */
    private static final int LOG_BYTES_AN_ENTRY = 256;

    /** A search follows a chain this far, and leaves the older instances to the table. */
    private static final int STEPS_MAX = 256;

    /** A reader indexes at most so many instances and bytes, and leaves a longer lag to the index's thread. */
    private static final int LAG_INSTANCES_MAX = 4_096;
    private static final long LAG_BYTES_MAX = 4 << 20;

    private final DeliveredLog log;

    /** The number of the newest entry of each bucket. Entries are numbered from 1. */
    @GuardedBy("this")
    private final long[] heads;
    @GuardedBy("this")
    private final long[] instances;
    @GuardedBy("this")
    private final int[] hashes;

    /** How far before each entry the next entry of its chain lies. */
    @GuardedBy("this")
    private final int[] distances;
    @GuardedBy("this")
    private long newest;

    /** The ring has all entries of the instances from this one on and before {@link #end}. */
    @GuardedBy("this")
    private long first;
    private volatile long end;

    /** @param next the instance that is added first */
    RecentStreams(DeliveredLog log, long next) {
        int entries = Integer.highestOneBit(
                Math.clamp(log.memoryBytes() / LOG_BYTES_AN_ENTRY, ENTRIES_MIN, ENTRIES_MAX));
        this.log = log;
        heads = new long[entries / 2];
        instances = new long[entries];
        hashes = new int[entries];
        distances = new int[entries];
        first = next;
        end = next;
    }

    /** Adds the streams of an instance, unless another thread has added them. */
    synchronized void add(long instance, Collection<Bytes> streams) {
        if (instance < end) {
            return;
        }
        if (instance > end) {
            // The instances between could not be read, and may have any stream.
            forgetBefore(instance);
        }
        for (Bytes stream : streams) {
            addEntry(instance, stream.hashCode());
        }
        end = instance + 1;
    }

    @GuardedBy("this")
    private void addEntry(long instance, int hash) {
        int slot = slotOf(++newest);
        int bucket = hash & (heads.length - 1);
        forgetBefore(instances[slot] + 1);
        instances[slot] = instance;
        hashes[slot] = hash;
        distances[slot] = (int) Math.min(newest - heads[bucket], instances.length);
        heads[bucket] = newest;
    }

    @GuardedBy("this")
    private void forgetBefore(long instance) {
        first = Math.max(first, instance);
    }

    @GuardedBy("this")
    private int slotOf(long entry) {
        return (int) (entry & (instances.length - 1));
    }

    /** Adds the instances that were delivered since, so that only one reader has to look at each of them. */
    void catchUp() {
        long last = log.last();
        long bytes = 0;
        try {
            for (long next = end; next <= last && last - next < LAG_INSTANCES_MAX
                    && bytes < LAG_BYTES_MAX; next = end) {
                Delivered delivered = log.unmasked(next);
                if (delivered == null) {
                    return;
                }
                add(next, StreamEnd.allIn(delivered).keySet());
                bytes += delivered.batch().length();
            }
        } catch (RecordDamagedException ignored) {
            // The ring ends before the instance, so each reader that comes so far meets the damage itself.
        }
    }

    /** Returns the candidates for a filter without prefixes. They may begin later than the given instance. */
    synchronized IndexTable.Candidates candidates(StreamFilter filter, long from) {
        NavigableMap<Long, ValuePlaces> found = new TreeMap<>();
        long complete = Math.max(from, first);
        for (StreamFilter.Pattern pattern : filter.patterns()) {
            complete = gather(pattern.name().hashCode(), complete, found);
        }
        return new IndexTable.Candidates(complete, end, found);
    }

    /** Adds the instances of a hash from one on, and returns the instance from which none is missing. */
    @GuardedBy("this")
    private long gather(int hash, long from, Map<Long, ValuePlaces> found) {
        long overwritten = Math.max(0, newest - instances.length);
        long entry = heads[hash & (heads.length - 1)];
        for (int steps = 0; entry > overwritten && instances[slotOf(entry)] >= from; steps++) {
            int slot = slotOf(entry);
            if (steps == STEPS_MAX) {
                return instances[slot] + 1;
            }
            if (hashes[slot] == hash) {
                found.put(instances[slot], ValuePlaces.ANYWHERE);
            }
            entry -= distances[slot];
        }
        return from;
    }
}
