package io.synod.benchmarks.storage;

import io.synod.Append;
import io.synod.Log;
import io.synod.Position;
import io.synod.benchmarks.load.JsonEvents;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Fills a log from size to size with JSON events in streams of ten. Most streams lie in one append. Each size also has
 * its <i>probes</i>: streams with one event in each tenth of the log of that size. For one thread.
 */
final class GrowingLog {

    static final int EVENTS_A_STREAM = 10;
    static final int PROBES = 3_000;

    private static final int STREAMS_AN_APPEND = 10;
    private static final int OUTSTANDING = 100;
    /** The events recur only after 80 MB, which is more than a file of the store has, so no compression gains by it. */
    private static final int DISTINCT_EVENTS = 200_000;

    private final List<Long> sizes;
    private final int[] probeEvents;
    private final List<byte[]> events = Stream.generate(new JsonEvents(1)::next).limit(DISTINCT_EVENTS).toList();
    private final AtomicLong bytes = new AtomicLong();
    private long count;
    private long streams;

    /** @param sizes the bytes of events at each step, in rising order */
    GrowingLog(List<Long> sizes) {
        this.sizes = sizes;
        probeEvents = new int[sizes.size()];
    }

    /** Returns the name of a probe. */
    static String probe(int step, int number) {
        return name(-1 - ((long) step * PROBES + number));
    }

    /** Scatters the names as random ids are scattered. The factor is odd, so no two numbers get the same name. */
    private static String name(long number) {
        return "order-" + Long.toHexString(number * 0x9E3779B97F4A7C15L);
    }

    /** Returns the counter of the appended bytes of events, which any thread may read. */
    AtomicLong bytes() {
        return bytes;
    }

    /** Appends until the log has the size of a step, and returns when all is acknowledged. */
    void growTo(int step, Log<byte[]> log) {
        Queue<CompletableFuture<Position>> outstanding = new ArrayDeque<>();
        while (bytes.get() < sizes.get(step) || isProbeDue(step)) {
            outstanding.add(log.append(nextAppend()));
            if (outstanding.size() > OUTSTANDING) {
                outstanding.remove().join();
            }
        }
        outstanding.forEach(CompletableFuture::join);
    }

    private Append<byte[]> nextAppend() {
        Append<byte[]> append = Append.empty();
        for (int stream = 0; stream < STREAMS_AN_APPEND; stream++) {
            String name = name(streams++);
            for (int event = 0; event < EVENTS_A_STREAM; event++) {
                append = append.and(nextEvent()).to(name);
            }
        }
        for (int step = 0; step < sizes.size(); step++) {
            while (isProbeDue(step)) {
                append = append.and(nextEvent()).to(probe(step, probeEvents[step]++ % PROBES));
            }
        }
        return append;
    }

    private boolean isProbeDue(int step) {
        return probeEvents[step] < PROBES * EVENTS_A_STREAM * Math.min(1, (double) bytes.get() / sizes.get(step));
    }

    private byte[] nextEvent() {
        byte[] event = events.get((int) (count++ % events.size()));
        bytes.addAndGet(event.length);
        return event;
    }
}
