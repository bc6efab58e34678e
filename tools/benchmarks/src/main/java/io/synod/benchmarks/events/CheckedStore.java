package io.synod.benchmarks.events;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Uses a store, and checks each answer against what the store has acknowledged. An event begins with the length of the
 * history from which it was decided, so a second winner and a gap both show as an event out of place. A wrong answer
 * throws {@link IllegalStateException}. Thread-safe, as an {@link EventStore} is.
 */
final class CheckedStore {

    static final int EVENTS_A_STREAM = 10;

    private static final int EVENT_BYTES = 200;
    private static final byte[] EVENT = randomEvent(new Random(1));
    /** A log that applications have written has small batches. */
    private static final int BATCH_MAX = 20;
    private static final int LARGE_BATCH_MAX = 100;
    private static final int LOAD_EVENTS_MAX = 10_000;

    final String name;
    private final EventStore store;
    private final Set<String> filledPrefixes = ConcurrentHashMap.newKeySet();
    /** How many events each stream has got since it was filled. */
    private final Map<String, Integer> appended = new ConcurrentHashMap<>();
    private final Set<String> unaudited = ConcurrentHashMap.newKeySet();

    CheckedStore(String name, EventStore store) {
        this.name = name;
        this.store = store;
    }

    private static byte[] randomEvent(Random random) {
        byte[] event = new byte[EVENT_BYTES];
        random.nextBytes(event);
        return event;
    }

    private static ByteBuffer event(int version, byte[] content) {
        return ByteBuffer.wrap(content.clone()).putInt(0, version);
    }

    /**
     * Writes to numbered streams in rounds, so that the events of one stream lie far apart.
     *
     * @param prefix ends with its only hyphen
     * @param isLarge whether each event has random bytes of its own, so that no compression makes the log small
     */
    void fill(String prefix, int streams, boolean isLarge) throws SQLException {
        Random random = new Random(2);
        for (int version = 0; version < EVENTS_A_STREAM; version++) {
            for (int first = 0; first < streams; first += LOAD_EVENTS_MAX) {
                List<EventStore.Event> events = new ArrayList<>();
                for (int stream = first; stream < Math.min(first + LOAD_EVENTS_MAX, streams); stream++) {
                    events.add(new EventStore.Event(prefix + stream, version,
                            event(version, isLarge ? randomEvent(random) : EVENT)));
                }
                store.load(events, isLarge ? LARGE_BATCH_MAX : BATCH_MAX);
            }
        }
        filledPrefixes.add(prefix);
    }

    /** Appends to a stream until it has a length. No call may be under way. */
    void lengthen(String stream, int length) throws SQLException {
        List<EventStore.Event> events = IntStream.range(acknowledged(stream), length)
                .mapToObj(version -> new EventStore.Event(stream, version, event(version, EVENT))).toList();
        store.load(events, LARGE_BATCH_MAX);
        events.forEach(_ -> acknowledge(stream));
    }

    private int acknowledged(String stream) {
        return (filledPrefixes.contains(stream.substring(0, stream.indexOf('-') + 1)) ? EVENTS_A_STREAM : 0)
                + appended.getOrDefault(stream, 0);
    }

    private void acknowledge(String stream) {
        appended.merge(stream, 1, Integer::sum);
        unaudited.add(stream);
    }

    /** Makes each stream with a prefix at least as long as it is in another store. No call may be under way. */
    void catchUpWith(CheckedStore other, String prefix) throws SQLException {
        List<String> behind = new ArrayList<>(other.appended.keySet());
        while (true) {
            behind.removeIf(stream -> !stream.startsWith(prefix) || acknowledged(stream) >= other.acknowledged(stream));
            if (behind.isEmpty()) {
                return;
            }
            store.load(behind.stream().map(
                    stream -> new EventStore.Event(stream, acknowledged(stream), event(acknowledged(stream), EVENT)))
                    .toList(), BATCH_MAX);
            behind.forEach(this::acknowledge);
        }
    }

    /** Reads a stream, and returns its length. */
    int read(int caller, String stream) throws SQLException {
        int lengthMin = acknowledged(stream);
        int length = checkedLength(stream, store.read(caller, stream));
        requireFresh(stream, length, lengthMin);
        return length;
    }

    /** Returns the length of the history to which an event was appended, or -1 after a conflict. */
    int tryAppend(int caller, String stream) throws SQLException {
        NextEvent next = new NextEvent(stream);
        boolean hasWon = store.tryAppend(caller, stream, next);
        next.end(hasWon);
        return hasWon ? next.version : -1;
    }

    /** Returns the length of the history to which an event was appended. */
    int update(int caller, String stream) throws SQLException {
        NextEvent next = new NextEvent(stream);
        store.update(caller, stream, next);
        next.end(true);
        return next.version;
    }

    /** Runs a command through an application of this store, and returns the state on which the command has won. */
    int command(Aggregates application, int caller, String stream) throws SQLException, InterruptedException {
        NextEvent next = new NextEvent(stream);
        application.run(caller, stream, next::after);
        next.end(true);
        return next.version;
    }

    /** The {@link Aggregates.Fold} of this store's applications. */
    int fold(int length, byte[] event) {
        requireInPlace("an aggregate", length, event);
        return length + 1;
    }

    /** The decision of one call. Only its last history must be fresh. */
    private final class NextEvent implements EventStore.Decision {
        private final String stream;
        private final int lengthMin;
        private int version;

        NextEvent(String stream) {
            this.stream = stream;
            this.lengthMin = acknowledged(stream);
        }

        @Override
        public byte[] decide(List<byte[]> history) {
            return after(checkedLength(stream, history));
        }

        byte[] after(int length) {
            version = length;
            return event(version, EVENT).array();
        }

        void end(boolean hasWon) {
            requireFresh(stream, version, lengthMin);
            if (hasWon) {
                acknowledge(stream);
            }
        }
    }

    /** Replays a prefix that has so many events. */
    void replay(String prefix, int count) throws SQLException, InterruptedException {
        Map<String, Integer> lengths = new HashMap<>();
        store.replay(prefix, count,
                (stream, event) -> requireInPlace(stream, lengths.merge(stream, 1, Integer::sum) - 1, event));
        requireFresh(prefix + "*", lengths.entrySet().stream().filter(stream -> stream.getKey().startsWith(prefix))
                .mapToInt(Map.Entry::getValue).sum(), count);
    }

    /** Requires that each stream that was written has just the acknowledged events. No call may be under way. */
    void audit() throws InterruptedException {
        List<String> streams = List.copyOf(unaudited);
        unaudited.clear();
        Trial.onThreads(Row.CALLERS_MAX, caller -> {
            for (int i = caller; i < streams.size(); i += Row.CALLERS_MAX) {
                if (read(caller, streams.get(i)) > acknowledged(streams.get(i))) {
                    throw new IllegalStateException(name + " has an unacknowledged event in " + streams.get(i));
                }
            }
        });
    }

    private int checkedLength(String stream, List<byte[]> history) {
        for (int version = 0; version < history.size(); version++) {
            requireInPlace(stream, version, history.get(version));
        }
        return history.size();
    }

    private void requireInPlace(String stream, int version, byte[] event) {
        int decidedAfter = ByteBuffer.wrap(event).getInt();
        if (decidedAfter != version) {
            throw new IllegalStateException(name + " has " + (decidedAfter < version ? "two winners" : "lost an event")
                    + " in " + stream + ": the event after " + version + " others was decided after " + decidedAfter);
        }
    }

    private void requireFresh(String stream, int length, int lengthMin) {
        if (length < lengthMin) {
            throw new IllegalStateException(
                    name + " returns " + length + " events of " + stream + ", and had acknowledged " + lengthMin);
        }
    }
}
