package io.synod.simulation.disk;

import io.synod.node.learner.index.IndexEngine;
import io.synod.simulation.random.SeededRandom;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The records of an index. Only now and then, and at an orderly end, do they reach the disk. */
final class SimulatedIndexEngine implements IndexEngine {

    private static final double FLUSHES = 0.01;

    private final class MapCursor implements Cursor {

        private byte @Nullable [] key;

        @Override
        public void seek(byte[] from) {
            key = records.ceilingKey(from);
        }

        @Override
        public void seekForPrev(byte[] upTo) {
            key = records.floorKey(upTo);
        }

        @Override
        public void next() {
            key = records.higherKey(Objects.requireNonNull(key));
        }

        @Override
        public void prev() {
            key = records.lowerKey(Objects.requireNonNull(key));
        }

        @Override
        public byte @Nullable [] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return Objects.requireNonNull(records.get(Objects.requireNonNull(key)));
        }

        @Override
        public void close() {}
    }

    private final NavigableMap<byte[], byte[]> durable;
    private final NavigableMap<byte[], byte[]> records;
    private final NavigableMap<byte[], byte[]> added = newRecords();
    private final SeededRandom random;

    SimulatedIndexEngine(NavigableMap<byte[], byte[]> durable, SeededRandom random) {
        this.durable = durable;
        this.records = new TreeMap<>(durable);
        this.random = random;
    }

    static NavigableMap<byte[], byte[]> newRecords() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return records.get(key);
    }

    @Override
    public Cursor cursor() {
        return new MapCursor();
    }

    @Override
    public void put(byte[] key, byte[] value) {
        added.put(key, value);
    }

    @Override
    public void commit() {
        records.putAll(added);
        added.clear();
        if (random.chance(FLUSHES)) {
            flush();
        }
    }

    @Override
    public void flush() {
        durable.clear();
        durable.putAll(records);
    }

    @Override
    public void deleteRange(byte[] from, byte[] end) {
        records.subMap(from, end).clear();
    }

    @Override
    public void reclaim(byte[] from, byte[] end) {}

    @Override
    public void close() {
        flush();
    }
}
