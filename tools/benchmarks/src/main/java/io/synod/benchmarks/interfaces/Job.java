package io.synod.benchmarks.interfaces;

import java.util.Locale;

/** A feature that is timed. The README of the benchmarks says what each interface does for it. */
enum Job {
    APPEND("append", 1, 50_000),
    KEYED("append with a key", 1, 10_000),
    READ("read", Job.SHORT_EVENTS, Job.LONG_EVENTS),
    FOLLOW("follow", Job.SHORT_EVENTS, Job.LONG_EVENTS),
    CONSUME("consumer", Job.SHORT_EVENTS, Job.LONG_EVENTS),
    COMMAND("command", 1, 100 * Job.CALLERS),
    LOAD("load of an aggregate", Job.SHORT_EVENTS, Job.LONG_EVENTS),
    STREAMS("list of streams", 10, Job.SHORT_STREAMS),
    CONSUMERS("list of consumers", 0, Job.LAGGING_CONSUMERS);

    /** The short streams are named by this prefix and a number from 0. The long stream has the number 0. */
    static final String SHORT = "short-";
    static final String LONG = "long-";
    static final int SHORT_STREAMS = 20_000;
    static final int SHORT_EVENTS = 10;
    static final int LONG_EVENTS = 200_000;
    static final int LAGGING_CONSUMERS = 4_000;
    /** So many commands, or requests of HTTP, are under way at most. */
    static final int CALLERS = 32;
    static final String EVENT = "{\"type\":\"SeatBooked\",\"show\":\"The Magic Flute\",\"seat\":\"17F\","
            + "\"guest\":\"Ann Example\",\"cents\":12500}";

    final String title;
    /** How many items a call has on the small input; 0 if the job has no such input. */
    final int small;
    final int large;

    Job(String title, int small, int large) {
        this.title = title;
        this.small = small;
        this.large = large;
    }

    boolean writes() {
        return this == APPEND || this == KEYED || this == COMMAND;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
