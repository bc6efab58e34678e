package io.synod.acceptor.state;

import io.synod.protocol.message.Accepted;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records in which instances a batch was accepted and how large each batch is, and holds the batches that are in
 * memory. Instances are grouped into pages of arrays to save memory: a batch that is only in the store takes just four
 * bytes here. Not thread-safe.
 */
public final class AcceptedPages {

    /**
     * The bytes that each instance costs in addition to its batch: the objects that wrap the batch, and its slot in a
     * page.
     */
    static final int INSTANCE_OVERHEAD_BYTES = 128;

    private static final int PAGE_BITS = 10;
    private static final int PAGE_INSTANCES = 1 << PAGE_BITS;
    private static final @Nullable Accepted[] NO_BATCHES = {};

    private static final class Page {
        /** The length of each batch plus one; 0 where nothing was accepted. */
        private final int[] sizes = new int[PAGE_INSTANCES];
        private @Nullable Accepted[] batches = NO_BATCHES;
        private int inMemory;
        private int stored;
        private long bytes;
    }

    private final int blockBytes;
    private final TreeMap<Long, Page> pages = new TreeMap<>();
    /** The page that was looked up last. The next look-up is usually for the same page. */
    private @Nullable Page recent;
    private long recentNumber = -1;
    private long highest;
    private int stored;
    private long bytes;

    /** Creates the pages of an acceptor whose store adds no padding. */
    public AcceptedPages() {
        this(1);
    }

    /** @param blockBytes the store may pad each instance to a multiple of this power of two */
    public AcceptedPages(int blockBytes) {
        this.blockBytes = blockBytes;
    }

    /** Returns how many bytes an instance counts towards the acceptor's limit, with overhead and padding. */
    public long cost(int batchBytes) {
        return (batchBytes + (long) INSTANCE_OVERHEAD_BYTES + blockBytes - 1) & -blockBytes;
    }

    /** Adds a batch that is only in the store. The instance must not have a batch yet. */
    public void add(long instance, int batchBytes) {
        set(pageFor(instance), instance, batchBytes);
    }

    /** Adds a batch and keeps it in memory. The batch replaces any batch that was accepted in the instance before. */
    void put(Accepted accepted) {
        long instance = accepted.instance();
        Page page = pageFor(instance);
        set(page, instance, AcceptedBatches.batchOf(accepted).length());
        if (page.batches.length == 0) {
            page.batches = new @Nullable Accepted[PAGE_INSTANCES];
        }
        page.inMemory += page.batches[slot(instance)] == null ? 1 : 0;
        page.batches[slot(instance)] = accepted;
    }

    private void set(Page page, long instance, int batchBytes) {
        clear(page, slot(instance));
        long cost = cost(batchBytes);
        page.sizes[slot(instance)] = batchBytes + 1;
        page.stored++;
        page.bytes += cost;
        stored++;
        bytes += cost;
        highest = Math.max(highest, instance);
    }

    private void clear(Page page, int slot) {
        if (page.sizes[slot] > 0) {
            long cost = cost(page.sizes[slot] - 1);
            page.sizes[slot] = 0;
            page.stored--;
            page.bytes -= cost;
            stored--;
            bytes -= cost;
        }
    }

    /** Returns the length of an instance's batch in bytes; -1 if nothing was accepted in the instance. */
    int batchBytes(long instance) {
        Page page = page(instance);
        return page == null ? -1 : page.sizes[slot(instance)] - 1;
    }

    /**
     * Returns the vote and the batch of an instance; null if nothing was accepted, or the batch is only in the store.
     */
    @Nullable
    Accepted inMemory(long instance) {
        Page page = page(instance);
        return page == null || page.batches.length == 0 ? null : page.batches[slot(instance)];
    }

    /** Drops a batch from memory, unless another batch has replaced it. */
    @SuppressWarnings("ReferenceEquality") // the replacing batch may be equal to the old batch
    void forget(Accepted accepted) {
        Page page = page(accepted.instance());
        int slot = slot(accepted.instance());
        if (page != null && page.batches.length > 0 && page.batches[slot] == accepted) {
            page.batches[slot] = null;
            page.inMemory--;
            if (page.inMemory == 0) {
                page.batches = NO_BATCHES;
            }
        }
    }

    /** Drops everything at or below an instance. */
    void trim(long to) {
        Iterator<Map.Entry<Long, Page>> all = pages.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Long, Page> entry = all.next();
            long first = entry.getKey() << PAGE_BITS;
            Page page = entry.getValue();
            if (first > to) {
                break;
            } else if (first + PAGE_INSTANCES - 1 <= to) {
                stored -= page.stored;
                bytes -= page.bytes;
                all.remove();
            } else {
                trim(page, slot(to));
            }
        }
        recent = null;
        recentNumber = -1;
    }

    private void trim(Page page, int last) {
        for (int slot = 0; slot <= last; slot++) {
            clear(page, slot);
            if (page.batches.length > 0 && page.batches[slot] != null) {
                page.batches[slot] = null;
                page.inMemory--;
            }
        }
    }

    /**
     * Returns the lowest trim point that would leave at most {@code bytesMax} bytes stored. If no trim is needed for
     * that, the result lies below every stored instance.
     */
    long pointAbove(long bytesMax) {
        long left = bytes;
        for (Map.Entry<Long, Page> entry : pages.entrySet()) {
            if (left <= bytesMax) {
                return (entry.getKey() << PAGE_BITS) - 1;
            }
            Page page = entry.getValue();
            if (left - page.bytes > bytesMax) {
                left -= page.bytes;
                continue;
            }
            int slot = 0;
            for (; left > bytesMax; slot++) {
                left -= page.sizes[slot] == 0 ? 0 : cost(page.sizes[slot] - 1);
            }
            return (entry.getKey() << PAGE_BITS) + slot - 1;
        }
        return highest;
    }

    /** The highest instance in which a batch was accepted, even if that instance is now trimmed; 0 if there is none. */
    public long highest() {
        return highest;
    }

    /** The number of instances that have a stored batch. */
    public int stored() {
        return stored;
    }

    /** The sum of the {@linkplain #cost costs} of the stored instances. */
    long bytes() {
        return bytes;
    }

    private Page pageFor(long instance) {
        Page page = page(instance);
        if (page == null) {
            page = new Page();
            pages.put(instance >> PAGE_BITS, page);
            recent = page;
            recentNumber = instance >> PAGE_BITS;
        }
        return page;
    }

    private @Nullable Page page(long instance) {
        long number = instance >> PAGE_BITS;
        if (number != recentNumber) {
            recent = pages.get(number);
            recentNumber = number;
        }
        return recent;
    }

    private static int slot(long instance) {
        return (int) instance & (PAGE_INSTANCES - 1);
    }
}
