package io.synod.acceptor.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.role.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AcceptedBatchesTests {

    private static final int OVERHEAD = AcceptedPages.INSTANCE_OVERHEAD_BYTES;

    /** A store that carries out what it was given only when it is told to. */
    private static final class SlowStore implements StoredBatches {

        private final List<Runnable> written = new ArrayList<>();
        private final TreeMap<Long, AcceptedEntry> entries = new TreeMap<>();
        private long durable;
        private int reads;
        private int blockBytes = 1;
        private boolean isFull;

        void put(Accepted accepted) {
            written.add(() -> {
                entries.put(accepted.instance(), new AcceptedEntry(accepted.instance(), accepted.ballot(),
                        AcceptedBatches.batchOf(accepted)));
                durable++;
            });
        }

        void trim(long to) {
            written.add(() -> entries.headMap(to, true).clear());
        }

        void carryOut(int count) {
            List<Runnable> first = written.subList(0, Math.min(count, written.size()));
            first.forEach(Runnable::run);
            first.clear();
        }

        @Override
        public AcceptedPages atStart() {
            return new AcceptedPages(blockBytes);
        }

        @Override
        public boolean isFull() {
            return isFull;
        }

        @Override
        public long durable() {
            return durable;
        }

        @Override
        public List<AcceptedEntry> read(long first, int bytesMax) {
            reads++;
            List<AcceptedEntry> read = new ArrayList<>();
            int bytes = 0;
            for (AcceptedEntry entry : entries.tailMap(first).values()) {
                if (bytes >= bytesMax) {
                    break;
                }
                bytes += entry.value().length();
                read.add(entry);
            }
            return read;
        }
    }

    private static Accepted accepted(long instance, long round, int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(instance * 31 + round).nextBytes(value);
        return new Accepted(new Ballot(round, 0, 1), instance, Bytes.wrap(value).checksum(), Bytes.wrap(value));
    }

    private static AcceptedBatches inMemory(int instancesMax, long bytesMax) {
        return new AcceptedBatches(instancesMax, bytesMax, 0, null, 0);
    }

    /** All in memory, or most of it in a store that lags behind. */
    @Test
    void behavesAsAnOrderedMapUnderAnyRunOfPutsAndTrims() {
        for (int seed = 0; seed < 400; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int instancesMax = random.nextInt(1, 5_000);
            long start = random.nextBoolean() ? 0 : random.nextLong(1L << 40);
            SlowStore store = new SlowStore();
            AcceptedBatches batches = new AcceptedBatches(instancesMax, Long.MAX_VALUE / 4, start,
                    random.nextBoolean() ? store : null, random.nextInt(20 * OVERHEAD));
            TreeMap<Long, Accepted> model = new TreeMap<>();
            long trimPoint = start;
            for (int step = 1; step <= 300; step++) {
                long instance = trimPoint + random.nextLong(-5, instancesMax + 5L);
                if (random.nextInt(10) == 0 && instance >= trimPoint) {
                    batches.trim(instance);
                    store.trim(instance);
                    trimPoint = instance;
                    model.headMap(instance, true).clear();
                } else if (instance > trimPoint && batches.hasRoom(instance, 3)) {
                    model.put(instance, accepted(instance, step, 3));
                    batches.put(model.get(instance));
                    store.put(model.get(instance));
                } else {
                    assertThat(instance <= trimPoint || instance > trimPoint + instancesMax).isTrue();
                    assertThat(batches.get(instance)).isNull();
                }
                store.carryOut(random.nextInt(3));
                batches.onRound();
                assertThat(batches.stored()).isEqualTo(model.size());
                assertThat(batches.bytes()).isEqualTo(model.size() * (3L + OVERHEAD));
                assertThat(batches.highest()).isEqualTo(model.isEmpty() ? batches.highest() : model.lastKey());
                assertThat(batches.trimPoint()).isEqualTo(trimPoint);
            }
            for (long instance = trimPoint - 3; instance <= trimPoint + instancesMax + 3; instance++) {
                assertThat(batches.has(instance)).isEqualTo(model.containsKey(instance));
                assertThat(batches.get(instance)).isEqualTo(model.get(instance));
            }
        }
    }

    @Test
    void takesNothingBeyondItsInstances() {
        AcceptedBatches batches = inMemory(10_000, Long.MAX_VALUE / 4);
        batches.put(accepted(10_000, 1, 0));

        assertThat(batches.hasRoom(10_001, 0)).isFalse();
        assertThat(batches.hasRoom(Long.MAX_VALUE, 0)).isFalse();
        assertThatExceptionOfType(Invariant.Violation.class).isThrownBy(() -> batches.put(accepted(12_049, 1, 0)));
    }

    /**
     * Rule M25: other members take over only when all before them is decided, and some of that may have been refused.
     */
    @Test
    void beyondItsInstancesFillsGapsBelowAChange() {
        AcceptedBatches batches = inMemory(10, Long.MAX_VALUE / 4);
        batches.put(accepted(10, 1, 0));
        assertThat(batches.hasRoom(11, 5)).isFalse();
        assertThat(batches.hasRoomForChange(13)).isTrue();
        batches.put(accepted(13, 1, 5));

        assertThat(batches.hasRoom(11, 5)).isTrue();
        assertThat(batches.hasRoom(12, 5)).isTrue();
        assertThat(batches.hasRoom(14, 5)).isFalse();
    }

    @Test
    void atTheByteBoundRefusesNewInstancesButFillsGaps() {
        int cost = 100 + OVERHEAD;
        AcceptedBatches batches = inMemory(1_000, 8L * cost);
        for (long instance = 3; instance <= 10; instance++) {
            assertThat(batches.hasRoom(instance, 100)).isTrue();
            batches.put(accepted(instance, 1, 100));
        }

        assertThat(batches.hasRoom(11, 0)).isFalse();
        assertThat(batches.hasRoom(1, 100)).isTrue();
        batches.put(accepted(1, 1, 100));
        batches.put(accepted(2, 1, 100));
        assertThat(batches.hasRoom(10, 101)).isFalse();
        assertThat(batches.hasRoom(10, 100)).isTrue();
        batches.trim(4);
        assertThat(batches.hasRoom(11, 100)).isTrue();
    }

    @Test
    void aLowerOrEqualBallotNeverReplaces() {
        AcceptedBatches batches = inMemory(10, 1_000_000);
        batches.put(accepted(1, 2, 0));

        assertThatExceptionOfType(Invariant.Violation.class).isThrownBy(() -> batches.put(accepted(1, 2, 0)))
                .withMessageContaining("S5");
        assertThatExceptionOfType(Invariant.Violation.class).isThrownBy(() -> batches.put(accepted(1, 1, 0)));
    }

    @Test
    void itIsNearlyFullAboveThreeQuartersOfItsInstancesOrBytes() {
        AcceptedBatches batches = inMemory(100, 1 << 20);
        batches.put(accepted(75, 1, 0));
        assertThat(batches.isNearlyFull()).isFalse();
        batches.put(accepted(76, 1, 0));
        assertThat(batches.isNearlyFull()).isTrue();
        batches.trim(76);
        assertThat(batches.isNearlyFull()).isFalse();
        batches.put(accepted(77, 1, 3 << 18));
        assertThat(batches.isNearlyFull()).isTrue();
    }

    /** Across the borders of pages, and whichever bound is the narrower one. */
    @Test
    void theHalfFullPointIsTheLowestThatLeavesHalfOfBothBounds() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int instancesMax = random.nextInt(2, 4_000);
            long bytesMax = 200L * random.nextInt(1, 4_000);
            AcceptedBatches batches = inMemory(instancesMax, bytesMax);
            TreeMap<Long, Integer> costs = new TreeMap<>();
            batches.trim(random.nextInt(1_500));
            for (long instance = batches.trimPoint() + 1; batches.hasRoom(instance, 200); instance++) {
                if (random.nextInt(5) > 0) {
                    int bytes = random.nextInt(200);
                    batches.put(accepted(instance, 1, bytes));
                    costs.put(instance, bytes + OVERHEAD);
                }
            }
            long expected = batches.trimPoint();
            long left = batches.bytes();
            while (expected < batches.highest()
                    && (batches.highest() - expected > instancesMax / 2 || left > bytesMax / 2)) {
                left -= costs.getOrDefault(++expected, 0);
            }
            assertThat(batches.halfFullPoint()).as("seed %s", seed).isEqualTo(expected);
        }
    }

    @Test
    void aDiskThatIsLowMakesItTrimAndTakesMoreAllTheSame() {
        AcceptedBatches batches = inMemory(100, 1 << 20);
        batches.put(accepted(1, 1, 0));
        batches.diskLow(true);
        assertThat(batches.isNearlyFull()).isTrue();
        assertThat(batches.halfFullPoint()).isEqualTo(1);
        assertThat(batches.hasRoom(2, 0)).isTrue();
        batches.diskLow(false);
        assertThat(batches.isNearlyFull()).isFalse();
    }

    @Test
    void theStoresPaddingCountsTowardsTheLimit() {
        int block = 4 << 10;
        SlowStore store = new SlowStore();
        store.blockBytes = block;
        AcceptedBatches batches = new AcceptedBatches(100, 8L * block, 0, store, 1 << 20);
        batches.put(accepted(1, 1, 0));
        batches.put(accepted(2, 1, block - OVERHEAD));
        assertThat(batches.bytes()).isEqualTo(2L * block);
        batches.put(accepted(2, 2, block - OVERHEAD + 1));
        assertThat(batches.bytes()).isEqualTo(3L * block);
        for (long instance = 3; instance <= 6; instance++) {
            batches.put(accepted(instance, 2, 1));
        }
        assertThat(batches.hasRoom(7, block - OVERHEAD)).isTrue();
        assertThat(batches.hasRoom(7, block - OVERHEAD + 1)).isFalse();
        assertThat(batches.halfFullPoint()).isEqualTo(2);

        batches.put(accepted(7, 2, 1));
        assertThat(batches.used()).isEqualTo(1);
        assertThat(batches.hasRoom(8, 0)).isFalse();
        batches.trim(2);
        assertThat(batches.bytes()).isEqualTo(5L * block);
        assertThat(batches.hasRoom(8, 0)).isTrue();
    }

    /** A new leader must be able to finish the instances that were begun, or no trim could give room back. */
    @Test
    void aFullStoreRefusesOnlyNewInstancesAndAsksForATrim() {
        SlowStore store = new SlowStore();
        AcceptedBatches batches = new AcceptedBatches(100, 1 << 20, 0, store, 1 << 20);
        batches.put(accepted(2, 1, 10));

        store.isFull = true;
        assertThat(batches.hasRoom(3, 0)).isFalse();
        assertThat(batches.hasRoom(2, 10)).isTrue();
        assertThat(batches.hasRoom(1, 10)).isTrue();
        assertThat(batches.isDiskNearlyFull()).isTrue();
        assertThat(batches.isNearlyFull()).isTrue();
        assertThat(batches.used()).isEqualTo(1);
        assertThat(batches.halfFullPoint()).isEqualTo(2);

        store.isFull = false;
        assertThat(batches.hasRoom(3, 0)).isTrue();
        assertThat(batches.isNearlyFull()).isFalse();
    }

    @Test
    void besideAStoreMemoryIsBoundedHoweverMuchIsStored() {
        SlowStore store = new SlowStore();
        AcceptedBatches batches = new AcceptedBatches(1 << 20, Long.MAX_VALUE / 4, 0, store, 10_000);
        for (long instance = 1; instance <= 5_000; instance++) {
            batches.put(accepted(instance, 1, 1_000));
            store.put(accepted(instance, 1, 1_000));
            store.carryOut(1);
            batches.onRound();
            assertThat(batches.bytesInMemory()).isLessThanOrEqualTo(10_000);
        }
        assertThat(batches.bytes()).isEqualTo(5_000L * (1_000 + OVERHEAD));

        for (long instance = 1; instance <= 5_000; instance++) {
            assertThat(batches.get(instance)).isEqualTo(accepted(instance, 1, 1_000));
        }
        assertThat(store.reads).as("several are read together").isBetween(50, 100);
    }

    @Test
    void whatIsNotDurableStaysInMemoryAndABoundOfItRefusesMore() {
        SlowStore store = new SlowStore();
        AcceptedBatches batches = new AcceptedBatches(1 << 20, Long.MAX_VALUE / 4, 0, store, 0);
        long instance = 0;
        while (batches.hasRoom(instance + 1, 1 << 20)) {
            Accepted accepted = accepted(++instance, 1, 1 << 20);
            batches.put(accepted);
            store.put(accepted);
        }
        assertThat(instance).isBetween(60L, 70L);
        assertThat(batches.get(1)).isNotNull();
        assertThat(store.reads).isZero();

        store.carryOut(10);
        batches.onRound();
        assertThat(batches.hasRoom(instance + 1, 1 << 20)).isTrue();
        assertThat(batches.get(10)).isEqualTo(accepted(10, 1, 1 << 20));
        assertThat(store.reads).isEqualTo(1);
    }

    @Test
    void whatIsReadBackInARoundIsBounded() {
        SlowStore store = new SlowStore();
        AcceptedBatches batches = new AcceptedBatches(100, Long.MAX_VALUE / 4, 0, store, 0);
        for (long instance = 1; instance <= 20; instance++) {
            batches.put(accepted(instance, 1, 1 << 20));
            store.put(accepted(instance, 1, 1 << 20));
        }
        store.carryOut(20);
        batches.onRound();
        long next = 1;
        for (; batches.isAtHand(next); next++) {
            assertThat(batches.get(next)).isNotNull();
        }
        assertThat(next).isBetween(2L, 4L);
        assertThat(batches.isAtHand(21)).as("nothing is there to read").isTrue();
        batches.onRound();
        assertThat(batches.isAtHand(next)).isTrue();
    }

    @Test
    void whatTheStoreHasLostIsNotTakenForNothing() {
        SlowStore store = new SlowStore();
        AcceptedBatches batches = new AcceptedBatches(100, Long.MAX_VALUE / 4, 0, store, 0);
        batches.put(accepted(1, 1, 10));
        store.put(accepted(1, 1, 10));
        store.carryOut(1);
        batches.onRound();
        store.entries.put(1L, new AcceptedEntry(1, new Ballot(1, 0, 1), Bytes.EMPTY));
        assertThatExceptionOfType(UnreadableBatchException.class).isThrownBy(() -> batches.get(1))
                .withMessageContaining("another batch in instance 1");
        store.entries.clear();
        batches.trim(0);
        assertThatExceptionOfType(UnreadableBatchException.class).isThrownBy(() -> batches.get(1))
                .withMessageContaining("nothing in instance 1, where a batch of 10 bytes was accepted");
    }
}
