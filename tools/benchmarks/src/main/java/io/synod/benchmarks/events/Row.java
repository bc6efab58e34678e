package io.synod.benchmarks.events;

import java.util.Locale;

/** The loads, in the order in which they run. Reads come first, so that they find streams of exactly ten events. */
enum Row {
    READ_1("read a stream", Operation.READ, Streams.ACCOUNTS, 1),
    READ_32("read a stream", Operation.READ, Streams.ACCOUNTS, 32),
    REPLAY("replay a prefix, in events", Operation.REPLAY, Streams.ACCOUNTS, 1),
    APPEND_1("`read` and `ifUnchanged`", Operation.APPEND, Streams.ACCOUNTS, 1),
    UPDATE_1("`update`", Operation.UPDATE, Streams.ACCOUNTS, 1),
    APPEND_32("`read` and `ifUnchanged`", Operation.APPEND, Streams.ACCOUNTS, 32),
    UPDATE_32("`update`", Operation.UPDATE, Streams.ACCOUNTS, 32),
    APPEND_HOT("`read` and `ifUnchanged` on one stream", Operation.APPEND, Streams.HOT, 8),
    UPDATE_HOT("`update` on one stream", Operation.UPDATE, Streams.HOT, 8),
    LARGE_32("read in the large log", Operation.READ, Streams.ARCHIVE, 32),
    COLD_1("read in the large log, after eviction", Operation.READ, Streams.ARCHIVE, 1),
    COLD_32("read in the large log, after eviction", Operation.READ, Streams.ARCHIVE, 32),
    AGGREGATE_1("streams of ten events", Operation.COMMAND, Streams.ACCOUNTS, 1),
    AGGREGATE_LONG("a stream of 10,000 events", Operation.COMMAND, Streams.ACCOUNTS, 1),
    AGGREGATE_32("streams of ten events", Operation.COMMAND, Streams.ACCOUNTS, 32),
    AGGREGATE_HOT("one stream", Operation.COMMAND, Streams.HOT, 8),
    AGGREGATE_TWO("two applications on the same streams", Operation.COMMAND, Streams.ACCOUNTS, 32);

    enum Operation {
        READ,
        REPLAY,
        APPEND,
        UPDATE,
        /** {@link AggregateRows} runs these rows, on streams of their own. */
        COMMAND
    }

    enum Streams {
        ACCOUNTS,
        /** All callers share one stream, which is soon replaced by another. */
        HOT,
        /** These streams make the log larger than the caches. */
        ARCHIVE
    }

    static final int CALLERS_MAX = 32;
    /** A stream that all callers share is replaced after it has got so many events. */
    static final int HOT_EVENTS = 20;

    final String title;
    final Operation operation;
    final Streams streams;
    final int callers;

    Row(String title, Operation operation, Streams streams, int callers) {
        this.title = title;
        this.operation = operation;
        this.streams = streams;
        this.callers = callers;
    }

    boolean writes() {
        return operation != Operation.READ && operation != Operation.REPLAY;
    }

    boolean isOfAggregates() {
        return operation == Operation.COMMAND;
    }

    boolean isCold() {
        return this == COLD_1 || this == COLD_32;
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
