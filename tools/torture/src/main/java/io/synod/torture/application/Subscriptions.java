package io.synod.torture.application;

import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.model.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a reader open for each selection, so that the reader itself must get through the faults. Thread-safe. */
final class Subscriptions implements AutoCloseable {

    private static final Duration FIRST_VALUE_MAX = Duration.ofSeconds(1);
    private static final Duration NEXT_VALUE_MAX = Duration.ofMillis(1);
    private static final int VALUES_MAX = 2_000;

    private record Open(LogReader<String> reader, Mark next) {}

    private final Log<String> log;
    /** The readers that no call is using. */
    private final Map<Selection, Open> idle = new ConcurrentHashMap<>();

    Subscriptions(Log<String> log) {
        this.log = log;
    }

    /** Works as {@link LogCalls#follow} says. */
    LogCalls.Page follow(Selection selection, Mark from) throws InterruptedException {
        LogReader<String> reader = readerAt(selection, from);
        try {
            List<LogCalls.Item> items = new ArrayList<>();
            StreamEntry<String> entry = reader.pollEntry(FIRST_VALUE_MAX);
            while (entry != null) {
                items.add(LocalApplication.itemOf(entry));
                entry = items.size() < VALUES_MAX ? reader.pollEntry(NEXT_VALUE_MAX) : null;
            }
            Position position = reader.position();
            Mark next = position == null ? from : LocalApplication.markOf(position);
            Open other = idle.put(selection, new Open(reader, next));
            if (other != null) {
                other.reader.close();
            }
            return new LogCalls.Page(items, next);
        } catch (RuntimeException | InterruptedException e) {
            reader.close();
            throw e;
        }
    }

    private LogReader<String> readerAt(Selection selection, Mark from) {
        Open open = idle.remove(selection);
        if (open != null && open.next.equals(from)) {
            return open.reader;
        }
        if (open != null) {
            open.reader.close();
        }
        return LocalApplication.viewOf(log, selection).follow(LocalApplication.positionOf(from));
    }

    @Override
    public void close() {
        idle.values().forEach(open -> open.reader.close());
    }
}
