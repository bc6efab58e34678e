package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogId;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class KeyTableTests {

    private static final long WINDOW_MILLIS = 3_000;

    /** Returns a table with one segment of keys from instance 1 on, and another from instance 10 on. */
    private static KeyTable withTwoSegments(IndexEngine engine) throws IOException {
        KeyTable table = new KeyTable(engine, new LogId(7), 1, false);
        table.turnOver(1_000, WINDOW_MILLIS, 1);
        table.commit(10);
        table.turnOver(2_500, WINDOW_MILLIS, 1);
        table.commit(20);
        return table;
    }

    @Test
    void u6KeysThatGoWithTheBeginningOfTheLogAreKnownToBeMissing() throws IOException {
        try (IndexEngine engine = new MemoryKeyEngine()) {
            KeyTable table = withTwoSegments(engine);

            table.turnOver(2_600, WINDOW_MILLIS, 15);
            table.commit(21);

            assertThat(new KeyTable(engine, new LogId(7), 1, false).cutAt).isEqualTo(10);
        }
    }

    @Test
    void keysThatHaveExpiredAreNotMissed() throws IOException {
        try (IndexEngine engine = new MemoryKeyEngine()) {
            KeyTable table = withTwoSegments(engine);

            table.turnOver(6_000, WINDOW_MILLIS, 15);

            assertThat(table.cutAt).isZero();
        }
    }
}
