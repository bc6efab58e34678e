package io.synod.acceptor.state;

import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import java.util.ArrayDeque;
import java.util.TreeMap;

/**
 * Keeps an acceptor's newest batches in memory, and reads older batches back from its durable store. A batch stays in
 * memory at least until it is durable. Each round of the event loop may read only a limited number of bytes, because a
 * read blocks the loop.
 */
final class BatchMemory {

    /**
     * How many bytes are read at once. A node that asks for an instance usually asks for the following instances too.
     */
    private static final int READ_BYTES = 64 << 10;

    /**
     * The maximum number of bytes that are read in one round of the event loop. A slow disk reads this much in about 20
     * ms, which is well below the leader timeout of 300 ms.
     */
    private static final long ROUND_BYTES_MAX = 2 << 20;

    /** How many bytes beyond {@link #bytesMax} may stay in memory while batches wait to become durable. */
    private static final long WAITING_BYTES_MAX = 64 << 20;

    private final StoredBatches store;
    private final AcceptedPages pages;
    private final long bytesMax;

    /** The batches in memory, in the order in which they were written. */
    private final ArrayDeque<Accepted> newest = new ArrayDeque<>();

    private long bytes;

    /** How many batches have been removed from {@link #newest}. */
    private long gone;

    /** Caches the batches that were most recently read from the store, except those that were already in memory. */
    private final TreeMap<Long, Accepted> readLast = new TreeMap<>();

    private long roundBytesLeft = ROUND_BYTES_MAX;

    BatchMemory(StoredBatches store, AcceptedPages pages, long bytesMax) {
        this.store = store;
        this.pages = pages;
        this.bytesMax = bytesMax;
    }

    /** Adds a batch that was just accepted, and that is written to the store in this round. */
    void add(Accepted accepted) {
        readLast.remove(accepted.instance());
        newest.addLast(accepted);
        bytes += cost(accepted);
        makeRoom();
    }

    private void makeRoom() {
        long durable = bytes > bytesMax ? store.durable() : 0;
        while (bytes > bytesMax && gone < durable) {
            pages.forget(removeOldest());
        }
    }

    private Accepted removeOldest() {
        Accepted oldest = newest.removeFirst();
        bytes -= cost(oldest);
        gone++;
        return oldest;
    }

    private static long cost(Accepted accepted) {
        return AcceptedBatches.batchOf(accepted).length() + (long) AcceptedPages.INSTANCE_OVERHEAD_BYTES;
    }

    /** How many bytes of batches are in memory. */
    long bytes() {
        return bytes;
    }

    /** Whether there is room for another batch. There is none while too many batches wait to become durable. */
    boolean hasRoom() {
        return bytes <= bytesMax + WAITING_BYTES_MAX;
    }

    boolean isStoreFull() {
        return store.isFull();
    }

    /** Frees the memory of the batches up to and including instance {@code to}. */
    void trim(long to) {
        readLast.clear();
        while (!newest.isEmpty() && newest.getFirst().instance() <= to) {
            removeOldest();
        }
    }

    void onRound() {
        roundBytesLeft = ROUND_BYTES_MAX;
        makeRoom();
    }

    /** Whether the read budget of this round still allows reading an instance that is not in memory. */
    boolean mayRead(long instance) {
        return roundBytesLeft > 0 || readLast.containsKey(instance);
    }

    /** Reads an instance that is stored and not in memory. */
    Accepted read(long instance) {
        if (!readLast.containsKey(instance)) {
            readFrom(instance);
        }
        Accepted found = readLast.get(instance);
        if (found == null || AcceptedBatches.batchOf(found).length() != pages.batchBytes(instance)) {
            throw new UnreadableBatchException("it has " + (found == null ? "nothing" : "another batch")
                    + " in instance " + instance + ", where a batch of " + pages.batchBytes(instance)
                    + " bytes was accepted");
        }
        return found;
    }

    private void readFrom(long instance) {
        readLast.clear();
        for (AcceptedEntry entry : store.read(instance, READ_BYTES)) {
            roundBytesLeft -= pages.cost(entry.value().length());
            if (pages.inMemory(entry.instance()) == null) {
                readLast.put(entry.instance(), AcceptedBatches.accepted(entry));
            }
        }
    }
}
