package io.synod.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CheckedStoreTests {

    /** A store whose streams a test can tamper with. */
    private static final class Lists implements EventStore {
        private final Map<String, List<byte[]>> streams = new ConcurrentHashMap<>();

        @Override
        public List<byte[]> read(int caller, String stream) {
            return streams.computeIfAbsent(stream, _ -> new ArrayList<>());
        }

        @Override
        public boolean tryAppend(int caller, String stream, Decision decision) {
            // The event is written, although the caller is told of a conflict.
            update(caller, stream, decision);
            return false;
        }

        @Override
        public void update(int caller, String stream, Decision decision) {
            read(caller, stream).add(decision.decide(read(caller, stream)));
        }

        @Override
        public void replay(String prefix, int count, BiConsumer<String, byte[]> consumer) {
            streams.forEach((stream, events) -> events.forEach(event -> consumer.accept(stream, event)));
        }

        @Override
        public void load(List<Event> events, int batchMax) {
            events.forEach(event -> read(0, event.stream()).add(event.data().array()));
        }
    }

    private final Lists lists = new Lists();
    private final CheckedStore store = new CheckedStore("it", lists);
    private final List<byte[]> events = lists.read(0, "a-0");

    @BeforeEach
    void writeElevenEvents() throws SQLException {
        store.fill("a-", 1, false);
        assertThat(store.update(0, "a-0")).isEqualTo(10);
    }

    @Test
    void aSecondWinnerIsFound() {
        events.add(events.getLast());
        assertThatThrownBy(store::audit).hasMessageContaining("two winners in a-0");
    }

    @Test
    void aGapIsFound() {
        events.remove(3);
        assertThatThrownBy(store::audit).hasMessageContaining("lost an event in a-0");
    }

    @Test
    void aLostLastEventIsFoundByEachCall() {
        events.removeLast();
        assertThatThrownBy(store::audit).hasMessage("it returns 10 events of a-0, and had acknowledged 11");
        assertThatThrownBy(() -> store.replay("a-", 11)).hasMessageContaining("returns 10 events");
        assertThatThrownBy(() -> store.update(0, "a-0")).hasMessageContaining("returns 10 events");
    }

    @Test
    void theEventOfALoserIsFound() throws SQLException {
        assertThat(store.tryAppend(0, "a-0")).isNegative();
        assertThatThrownBy(store::audit).hasMessageContaining("unacknowledged event in a-0");
    }

    @Test
    void theSlowerStoreGetsStreamsOfTheSameLength() throws Exception {
        CheckedStore slower = new CheckedStore("the slower", new Lists());
        slower.fill("a-", 1, false);
        store.update(0, "a-0");
        slower.catchUpWith(store, "a-");
        store.catchUpWith(slower, "a-");
        assertThat(List.of(slower.read(0, "a-0"), store.read(0, "a-0"))).containsOnly(12);
        slower.audit();
    }
}
