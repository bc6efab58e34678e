package io.synod.benchmarks.parts;

import io.synod.benchmarks.load.JsonEvents;
import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.state.LogState;
import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSources;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.StoreReports;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Fills a learner's store with JSON events, and reads streams from it, in one process and without a network. */
public final class StoreReads implements StoreReports, LogSources, AutoCloseable {

    private static final int EVENTS = 10;
    private static final long PAGE_BYTES = 1 << 20;
    private static final long TURN_NANOS = 400_000_000;
    private static final SessionId SESSION = new SessionId(1, 1);
    private static final Retention ALL = new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    private final DurableLearnerStore store;
    private final DeliveredLog log;
    private final StreamIndex index;
    private final SplittableRandom random = new SplittableRandom(1);
    private long found;

    private StoreReads(Path directory) {
        store = new DurableLearnerStore(directory,
                new StoreIdentity("bench", RoleType.LEARNER, 0, new StorageId(1, 1), new CommitTag(0x1122334455L, -77)),
                () -> ALL, _ -> {}, null, LogTable.Opener.SEGMENTS, Scheduler.SYSTEM);
        var _ = store.recover();
        log = new DeliveredLog(1 << 18, 64 << 20, store, null, this, Erasures::new);
        log.nameLog(new LogId(1));
        index = new StreamIndex(log, directory.resolve(StreamIndex.DIRECTORY), IndexEngine.Opener.ROCKS,
                Scheduler.SYSTEM);
    }

    @Override
    public Selection select(StreamFilter filter) {
        return index.select(filter);
    }

    /** Takes a directory, the number of streams, the events in a batch, and the bytes of an event. */
    public static void main(String[] args) throws InterruptedException {
        Path directory = Path.of(args[0]);
        int streams = Integer.parseInt(args[1]);
        long begunNanos = System.nanoTime();
        try (StoreReads reads = new StoreReads(directory)) {
            print("open the store, ms", (System.nanoTime() - begunNanos) / 1e6);
            reads.store.attach(reads);
            if (reads.log.last() == 0) {
                reads.fill(streams, Integer.parseInt(args[2]), Integer.parseInt(args[3]));
                print("bytes stored for an event",
                        (double) StoreFiles.bytesBelow(directory.resolve("store")) / streams / EVENTS);
            }
            reads.awaitIndex();
            reads.measure(streams);
        }
        print("bytes of the index for an event",
                (double) StoreFiles.bytesBelow(directory.resolve(StreamIndex.DIRECTORY)) / streams / EVENTS);
    }

    private void fill(int streams, int batchEvents, int bytes) throws InterruptedException {
        LogState state = LogState.empty();
        JsonEvents events = new JsonEvents(1);
        deliver(state, new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT))
                .open(new LogEntry.OpenSession(1, 2, 100)).take());
        long all = (long) streams * EVENTS;
        long begunNanos = processorNanos();
        for (long next = 0; next < all;) {
            EntryWriter batch = new EntryWriter(batchEvents * (bytes + 64));
            batch.beginValues(SESSION, next + 1);
            for (long end = Math.min(all, next + batchEvents); next < end; next++) {
                // The factor is a prime, which scatters the names of each round.
                Labels labels = new Labels(List.of("account-" + next * 1_000_000_007 % streams), Map.of());
                batch.value(labels.attachTo(Bytes.wrap(events.next(bytes))));
            }
            batch.endValues();
            deliver(state, batch.timestamp(1 + next).take());
            while ((log.last() - store.stored()) * batchEvents * bytes > 10 << 20) {
                Thread.sleep(1);
            }
        }
        if (!store.flush(Duration.ofMinutes(1))) {
            throw new IllegalStateException("the store does not commit");
        }
        print("make and store an event, us of processor", (processorNanos() - begunNanos) / 1e3 / all);
        begunNanos = processorNanos();
        awaitIndex();
        print("index an event, us of processor", (processorNanos() - begunNanos) / 1e3 / all);
    }

    private void deliver(LogState state, Bytes batch) {
        log.append(new Delivered(log.last() + 1, batch, state.apply(log.last() + 1, batch)));
    }

    private void awaitIndex() throws InterruptedException {
        index.start();
        while (index.lastIndexed() < log.last()) {
            Thread.sleep(10);
        }
    }

    private void measure(int streams) throws InterruptedException {
        // The first replay also brings the files into the system's cache.
        read("account-*", 1, streams * EVENTS);
        long begunNanos = System.nanoTime();
        read("account-*", 1, streams * EVENTS);
        print("replay a prefix of all streams, ns an event", (double) (System.nanoTime() - begunNanos) / found);
        // Instance 1 has no value, and the cache serves only reads from the log's first instance.
        time("read a stream from its batches", () -> read("account-" + random.nextInt(streams), 2, EVENTS));
        time("read a stream in the last 10 instances",
                () -> read("account-" + random.nextInt(streams), Math.max(1, log.last() - 9), 0));
        time("replay a prefix of 111 streams", () -> read("account-" + (streams / 100 - 1) + "*", 1, 111 * EVENTS));
    }

    private void read(String stream, long from, int valuesMin) {
        found = 0;
        for (LogPosition next = LogPosition.atStartOf(from); next.instance() <= log.last();) {
            next = log.read(next, 100_000, PAGE_BYTES, log.select(StreamFilter.of(List.of(stream))),
                    (_, _, _, _, _) -> found++);
        }
        if (found < valuesMin) {
            throw new IllegalStateException(stream + " has only " + found + " events");
        }
    }

    /** Prints the median of the last five of fifteen turns, in processor time of this thread. */
    private static void time(String what, Runnable read) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] micros = new double[5];
        for (int turn = 0; turn < 3 * micros.length; turn++) {
            long begunNanos = System.nanoTime();
            long usedNanos = threads.getCurrentThreadCpuTime();
            long reads = 0;
            for (; System.nanoTime() - begunNanos < TURN_NANOS; reads++) {
                read.run();
            }
            micros[turn % micros.length] = (threads.getCurrentThreadCpuTime() - usedNanos) / 1e3 / reads;
        }
        Arrays.sort(micros);
        print(what + ", us", micros[micros.length / 2]);
    }

    private static long processorNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static void print(String what, double figure) {
        System.out.printf(Locale.ROOT, "%-45s %10.1f%n", what, figure);
    }

    @Override
    public boolean stored(long through) {
        return true;
    }

    @Override
    public void cut(long first) {}

    @Override
    public boolean damaged(@Nullable StoreDamage damage) {
        return true;
    }

    @Override
    public boolean failed(String cause) {
        // The store has logged the cause, and the filling thread would wait for ever.
        Runtime.getRuntime().halt(1);
        return true;
    }

    @Override
    public void close() {
        index.close();
        store.close();
    }
}
