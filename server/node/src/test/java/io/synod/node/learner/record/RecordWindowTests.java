package io.synod.node.learner.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class RecordWindowTests {

    private static final int CHUNK_BYTES = 512;
    /** The instances that are further behind than this are read from the chunks, and not from the cache. */
    private static final int CACHED = DecodedInstances.INSTANCES_MAX;

    /** Holds the direct chunks, so that the collector takes none that was given back. */
    private final List<ByteBuffer> allocated = new ArrayList<>();
    private final ChunkAllocator chunks = new ChunkAllocator(CHUNK_BYTES, bytes -> {
        allocated.add(ByteBuffer.allocateDirect(bytes));
        return allocated.getLast();
    });

    /** Returns an instance of up to three chunks. Every third instance also delivers values of an earlier batch. */
    private static Delivered instance(long instance) {
        byte[] bytes = new byte[8 + (int) (instance * 37 % (3 * CHUNK_BYTES))];
        Arrays.fill(bytes, (byte) (instance % 251));
        Bytes batch = Bytes.wrap(bytes);
        ValueRun own = new ValueRun(new SessionId(instance, 1), instance, 1, 0, batch.slice(2, 5));
        ValueRun held = new ValueRun(new SessionId(7, 2), instance, 1, 1, Bytes.ofUtf8("held " + instance));
        return new Delivered(instance, batch, instance % 3 == 0 ? List.of(own, held) : List.of(own));
    }

    private static void appendStored(RecordWindow window, long through) {
        while (window.last() < through) {
            window.append(instance(window.last() + 1), window.last());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyRetainedInstanceIsReadAsItWasAppendedWithOrWithoutDirectMemory(boolean hasDirect) {
        RecordWindow window =
                new RecordWindow(5, 3 * CACHED, Long.MAX_VALUE,
                        hasDirect ? chunks : new ChunkAllocator(CHUNK_BYTES, _ -> null));
        appendStored(window, 10_000);

        assertThat(window.first()).isEqualTo(10_001 - 3 * CACHED);
        assertThat(window.read(window.first() - 1)).isNull();
        assertThat(window.read(10_001)).isNull();
        for (long at = window.first(); at <= 10_000; at++) {
            assertThat(window.read(at)).isEqualTo(instance(at));
        }
    }

    @Test
    void memoryIsTakenAsTheWindowFillsAndThenReused() {
        RecordWindow window = new RecordWindow(1, 1 << 24, 100_000, chunks);
        appendStored(window, 1);
        assertThat(allocated).isEmpty();

        appendStored(window, 5_000);
        assertThat(window.retainedBytes()).isBetween(98_000L, 100_000L);
        assertThat(allocated.size() * CHUNK_BYTES).isBetween(98_000, 100_000 + 2 * CHUNK_BYTES);
    }

    @Test
    void theStoreFindsItsRecordsHoweverSmallTheWindowIs() {
        RecordWindow window = new RecordWindow(1, 1, 1, chunks);
        for (long at = 1; at <= 300; at++) {
            window.append(instance(at), Math.min(at - 1, 100));
        }
        assertThat(window.first()).isEqualTo(300);
        window.release(100);
        appendStored(new RecordWindow(1, 1_000, Long.MAX_VALUE, chunks), 500);

        assertThatThrownBy(() -> window.length(100)).isInstanceOf(IllegalStateException.class);
        for (long at = 101; at <= 300; at++) {
            ByteBuffer record = ByteBuffer.allocate(window.length(at));
            window.parts(at).forEach(record::put);
            assertThat(LogRecords.read(at, record.array())).isEqualTo(instance(at));
        }
    }

    @Test
    void theMemoryOfAClosedStoreServesTheNextWindow() {
        RecordWindow closed = new RecordWindow(1, 1_000, Long.MAX_VALUE, chunks);
        appendStored(closed, 500);
        try (MemoryLearnerStore store = new MemoryLearnerStore(StorageId.UNKNOWN)) {
            store.append(closed, LogId.UNKNOWN);
        }
        int before = allocated.size();
        appendStored(new RecordWindow(1, 1_000, Long.MAX_VALUE, chunks), 500);

        assertThat(allocated).hasSize(before);
        assertThat(closed.read(500)).isNull();
        assertThatThrownBy(() -> appendStored(closed, 501)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void readersAtTheEndShareOneCopyWhichACollectionFrees() {
        RecordWindow window = new RecordWindow(1, 1_000, Long.MAX_VALUE, chunks);
        appendStored(window, 10);
        WeakReference<Delivered> read = new WeakReference<>(window.read(10));
        await().pollDelay(Duration.ZERO).until(() -> {
            System.gc();
            return read.refersTo(null);
        });

        assertThat(window.read(10)).isEqualTo(instance(10));
        // A collection between the two reads drops the shared copy.
        await().pollDelay(Duration.ZERO).untilAsserted(() -> assertThat(window.read(10)).isSameAs(window.read(10)));
    }

    @Test
    void readersOfTheOldestInstanceNeverSeeOverwrittenBytes() throws Exception {
        RecordWindow window = new RecordWindow(1, 2 * CACHED - 1, Long.MAX_VALUE, chunks);
        appendStored(window, 2 * CACHED);
        AtomicBoolean over = new AtomicBoolean();
        AtomicLong overtaken = new AtomicLong();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> readers = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                readers.add(threads.submit(() -> {
                    while (!over.get()) {
                        long oldest = window.first();
                        Delivered read = window.read(oldest);
                        if (read == null) {
                            overtaken.incrementAndGet();
                        } else if (!read.equals(instance(oldest))) {
                            throw new AssertionError("instance " + oldest + " was read as " + read);
                        }
                    }
                }));
            }
            try {
                while (overtaken.get() < 1_000 && window.last() < 300_000) {
                    appendStored(window, window.last() + 1_000);
                }
            } finally {
                over.set(true);
            }
            for (Future<?> reader : readers) {
                reader.get();
            }
        }
    }

    @Test
    void anErasureReplacesEachRecordInTheWindowAndNoByteOfItsNeighbours() {
        RecordWindow window = new RecordWindow(20, 4, Long.MAX_VALUE, chunks);
        appendStored(window, 24);

        for (long at : List.of(20L, 21L, 23L, 24L, 25L)) {
            window.replace(rewritten(at));
        }
        assertThat(window.read(21)).isEqualTo(rewritten(21));

        appendStored(window, 25);
        for (Delivered expected : List.of(instance(22), rewritten(23), rewritten(24), instance(25))) {
            assertThat(window.read(expected.instance())).isEqualTo(expected);
        }
    }

    private static Delivered rewritten(long instance) {
        byte[] bytes = new byte[LogRecords.length(instance(instance)) + 10];
        new SplittableRandom(instance).nextBytes(bytes);
        return new Delivered(instance, Bytes.wrap(bytes), List.of());
    }
}
