package io.synod.simulation.world;

import io.synod.simulation.option.DiskOptions;
import io.synod.simulation.random.SeededRandom;

/** Decides when a host's group commits become durable, and which of them fail. */
public final class VirtualDisk {

    private static final long SLOW_NANOS_MAX = 10_000_000_000L;

    private final EventQueue events;
    private final DiskOptions options;
    private final SeededRandom random;
    private final FaultCounters counts;
    private final boolean memory;
    private long slowFromNanos = Long.MAX_VALUE;
    private long slowUntilNanos;
    private long hungUntilNanos;
    private boolean healed;

    public VirtualDisk(
            EventQueue events, DiskOptions options, SeededRandom random, FaultCounters counts, boolean memory) {
        this.events = events;
        this.options = options;
        this.random = random;
        this.counts = counts;
        this.memory = memory;
        if (options.slowIntervalNanosMean() > 0) {
            slowFromNanos = random.exponential(options.slowIntervalNanosMean());
        }
    }

    /** Whether everything is durable at once, and lost in a crash. */
    public boolean isMemory() {
        return memory;
    }

    /** How long the next commit takes. */
    public long commitNanos() {
        long now = events.nowNanos();
        if (!healed && now >= slowFromNanos) {
            counts.slowDisks++;
            slowUntilNanos = now + random.between(0, SLOW_NANOS_MAX);
            slowFromNanos = slowUntilNanos + random.exponential(options.slowIntervalNanosMean());
        }
        if (!healed && now < slowUntilNanos) {
            return random.between(options.commitNanosMin(), options.slowCommitNanosMax());
        }
        return Math.max(hungUntilNanos - now, options.commitNanosMin()) + random.exponential(options.commitNanosMean());
    }

    /** Lets no commit that begins from now on end before a time. */
    public void hang(long untilNanos) {
        hungUntilNanos = untilNanos;
    }

    /** Whether the next commit fails. */
    boolean fails() {
        boolean fails = !healed && random.chance(options.failure());
        if (fails) {
            counts.failedCommits++;
        }
        return fails;
    }

    /** From now on it is neither slow nor failing. */
    public void heal() {
        healed = true;
    }
}
