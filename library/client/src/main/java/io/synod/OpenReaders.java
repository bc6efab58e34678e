package io.synod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The readers of one connection, which end with that connection. Thread-safe. */
final class OpenReaders implements AutoCloseable {

    private final Set<LogReader<?>> open = new HashSet<>();
    private boolean isClosed;

    static RefusedException closed() {
        return new RefusedException(RefusedException.Reason.CLOSED, "this Synod was closed");
    }

    /** @throws RefusedException if the connection is closed */
    synchronized <T> LogReader<T> add(LogReader<T> reader) {
        if (isClosed) {
            throw closed();
        }
        open.add(reader);
        return reader;
    }

    synchronized void remove(LogReader<?> reader) {
        open.remove(reader);
    }

    @Override
    public void close() {
        List<LogReader<?>> all;
        synchronized (this) {
            isClosed = true;
            all = List.copyOf(open);
        }
        all.forEach(LogReader::endWithConnection);
    }
}
