package io.synod.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The logs that a cluster has had, in the order in which they began. */
final class Logs {

    private final List<Log> logs = new ArrayList<>();

    /** Adds a log. The log that was the present one until now ends at {@code now}. */
    void add(Log log, long now) {
        if (find(log.id) != null) {
            throw new IllegalArgumentException("the history already has a log " + log.id);
        }
        if (!logs.isEmpty()) {
            logs.getLast().ended = now;
        }
        logs.add(log);
    }

    @Nullable
    Log find(String id) {
        return logs.stream().filter(log -> log.id.equals(id)).findFirst().orElse(null);
    }

    List<Log> all() {
        return Collections.unmodifiableList(logs);
    }

    /**
     * Returns whether a log must refuse a place because the place belongs to another log.
     *
     * @param named the log that the caller gave with the place; null, or an id that no log has, stands for any log
     */
    boolean isForeign(@Nullable String named, Place place, Log log) {
        Log other = named == null ? null : find(named);
        return other != null && !log.agreesBefore(place, other);
    }

    /** Returns the logs that can have served a call that lasted from one tick to another. */
    List<Log> during(long from, long until) {
        return logs.stream().filter(log -> log.livedDuring(from, until)).toList();
    }
}
