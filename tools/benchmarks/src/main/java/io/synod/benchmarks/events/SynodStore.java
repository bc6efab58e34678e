package io.synod.benchmarks.events;

import io.synod.Append;
import io.synod.ConflictException;
import io.synod.History;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/** Synod as an event store, through the public API of one connection that all callers share. */
record SynodStore(Log<byte[]> log) implements EventStore {

    private static final Duration EVENT_WAIT_MAX = Duration.ofSeconds(30);

    @Override
    public List<byte[]> read(int caller, String stream) {
        return log.stream(stream).read().values();
    }

    @Override
    public boolean tryAppend(int caller, String stream, Decision decision) {
        History<byte[]> history = log.stream(stream).read();
        try {
            log.append(Append.of(decision.decide(history.values())).to(stream).ifUnchanged(history)).join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof ConflictException) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void update(int caller, String stream, Decision decision) {
        log.stream(stream).update(history -> Append.of(decision.decide(history.values())));
    }

    @Override
    public void replay(String prefix, int count, BiConsumer<String, byte[]> consumer) throws InterruptedException {
        try (LogReader<byte[]> reader = log.streamsWithPrefix(prefix).followAll()) {
            for (int i = 0; i < count; i++) {
                StreamEntry<byte[]> entry = reader.pollEntry(EVENT_WAIT_MAX);
                if (entry == null) {
                    return;
                }
                consumer.accept(entry.streams().getFirst(), entry.value());
            }
        }
    }

    @Override
    public void load(List<Event> events, int batchMax) {
        for (int first = 0; first < events.size(); first += batchMax) {
            List<CompletableFuture<Position>> sent = events.subList(first, Math.min(first + batchMax, events.size()))
                    .stream().map(event -> log.append(Append.of(event.data().array()).to(event.stream()))).toList();
            sent.forEach(CompletableFuture::join);
        }
    }
}
