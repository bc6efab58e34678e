package io.synod.node.acceptor.wal;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the last accept of each instance above the trim point, in 8 bytes for each instance. Not thread-safe. */
final class AcceptIndex {

    private static final int PAGE_INSTANCES = 1 << 10;

    /** The {@linkplain Place#packed places} of consecutive instances, by the first of them; 0 stands for none. */
    private final TreeMap<Long, long[]> pages = new TreeMap<>();
    private long trimPoint;

    void put(long instance, Place place) {
        pages.computeIfAbsent(pageOf(instance), unused -> new long[PAGE_INSTANCES])[slotOf(instance)] = place.packed();
    }

    /** Returns the place of an instance above the trim point; null if nothing was accepted in it. */
    @Nullable
    Place find(long instance) {
        long[] page = pages.get(pageOf(instance));
        return page == null || page[slotOf(instance)] == 0 ? null : Place.unpack(page[slotOf(instance)]);
    }

    /** Returns the first instance after the given one that has an accept and is not trimmed; 0 if there is none. */
    long after(long instance) {
        long last = Math.max(instance, trimPoint);
        for (Map.Entry<Long, long[]> page : pages.tailMap(pageOf(last)).entrySet()) {
            for (int slot = page.getKey() <= last ? slotOf(last) + 1 : 0; slot < PAGE_INSTANCES; slot++) {
                if (page.getValue()[slot] != 0) {
                    return page.getKey() + slot;
                }
            }
        }
        return 0;
    }

    void trim(long to) {
        if (to > trimPoint) {
            trimPoint = to;
            pages.headMap(pageOf(to)).clear();
        }
    }

    private static long pageOf(long instance) {
        return instance & -PAGE_INSTANCES;
    }

    private static int slotOf(long instance) {
        return (int) instance & (PAGE_INSTANCES - 1);
    }
}
