package io.synod.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

    /** The table of the one stream, which notes its statements. */
    private final class Table implements EventTable {
        private final List<String> statements = new ArrayList<>();
        private Runnable duringInsert = () -> {};
        private boolean hasUniqueIndex = true;

        @Override
        public List<byte[]> select(int caller, String stream, int version) {
            statements.add("select from " + version);
            return List.copyOf(events.subList(version, events.size()));
        }

        @Override
        public boolean insert(int caller, String stream, int version, List<byte[]> added) {
            statements.add("insert " + added.size() + " at " + version);
            duringInsert.run();
            return (!hasUniqueIndex || version == events.size()) && events.addAll(added);
        }
    }

    private final Lists lists = new Lists();
    private final CheckedStore store = new CheckedStore("it", lists);
    private final List<byte[]> events = lists.read(0, "a-0");
    private final Table table = new Table();
    private final Aggregates cached = new CachedAggregates(table, store::fold);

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
    void aCommandThatWinsOnAnOutdatedStateIsFound() throws SQLException {
        cached.warm(0, "a-0");
        store.lengthen("a-0", 15);
        table.hasUniqueIndex = false;
        assertThatThrownBy(() -> store.command(cached, 0, "a-0")).hasMessageContaining("had acknowledged 15");
    }

    @Test
    void aCachedCommandSelectsOnlyWhatAnotherApplicationHasWritten() throws Exception {
        cached.warm(0, "a-0");
        store.command(new PlainAggregates(table, store::fold), 0, "a-0");
        table.statements.clear();
        store.command(cached, 0, "a-0");
        store.command(cached, 0, "a-0");
        assertThat(table.statements)
                .containsExactly("insert 1 at 11", "select from 11", "insert 1 at 12", "insert 1 at 13");
        store.audit();
    }

    @Test
    @Timeout(30)
    void cachedCommandsThatWaitShareAnInsert() throws Exception {
        cached.warm(0, "a-0");
        List<FutureTask<Integer>> others = IntStream.rangeClosed(1, 3)
                .mapToObj(caller -> new FutureTask<>(() -> store.command(cached, caller, "a-0"))).toList();
        table.duringInsert = () -> {
            table.duringInsert = () -> {};
            for (FutureTask<Integer> other : others) {
                Thread thread = Thread.ofPlatform().daemon().start(other);
                while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait();
                }
            }
        };
        assertThat(List.of(store.command(cached, 0, "a-0"), others.get(0).get(), others.get(1).get(),
                others.get(2).get())).containsExactly(11, 12, 13, 14);
        assertThat(table.statements).containsExactly("select from 0", "insert 1 at 11", "insert 3 at 12");
        store.audit();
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
