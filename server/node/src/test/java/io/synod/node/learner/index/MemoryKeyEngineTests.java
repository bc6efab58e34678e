package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryKeyEngineTests {

    private final MemoryKeyEngine engine = new MemoryKeyEngine();

    private static byte[] segment(long first) {
        return ByteBuffer.allocate(9).put((byte) 'k').putLong(first).array();
    }

    private static byte[] key(long segment, int number) {
        return ByteBuffer.allocate(25 + number % 2 * 4).put(segment(segment)).putLong(number).array();
    }

    private static byte[] value(int number) {
        return ByteBuffer.allocate(32).putInt(28, number).array();
    }

    @Test
    void itHasTheLastCommittedValueOfEachKey() {
        IntStream.range(0, 10_000).forEach(number -> engine.put(key(1, number), value(-1)));
        IntStream.range(0, 10_000).forEach(number -> engine.put(key(1, number), value(number)));
        assertThat(engine.get(key(1, 0))).isNull();
        engine.commit();

        IntStream.range(0, 10_000).forEach(number -> assertThat(engine.get(key(1, number))).isEqualTo(value(number)));
        assertThat(engine.get(key(1, 10_000))).isNull();
        assertThat(engine.get(key(2, 0))).isNull();
    }

    @Test
    void itDeletesOnlyTheSegmentsBelowAnEnd() {
        byte[] progress = {'p'};
        engine.put(key(1, 0), value(1));
        engine.put(key(200, 0), value(2));
        engine.put(progress, value(3));
        engine.commit();

        engine.deleteRange(segment(0), segment(200));

        assertThat(engine.get(key(1, 0))).isNull();
        assertThat(engine.get(key(200, 0))).isEqualTo(value(2));
        assertThat(engine.get(progress)).isEqualTo(value(3));
    }
}
