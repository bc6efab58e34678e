package io.synod.simulation.world;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.TreeMap;

/** How often each fault was injected. Written by one thread, the run's. */
public final class FaultCounters {

    public long lost;
    public long doubled;
    public long replayed;
    public long straggled;
    public long garbled;
    public long deferred;
    public long cut;
    public long forged;
    public long overflowed;
    public long tooLong;
    public long partitions;
    public long clogs;
    public long pauses;
    public long hangs;
    /** How often the healed cluster had to make progress while a host hung. */
    public long hangsOutlasted;
    public long crashes;
    public long forgotten;
    public long rejoined;
    public long moves;
    public long slowDisks;
    public long failedCommits;
    public long damagedLearners;
    public long fullLearners;
    public long failedLearners;
    public long misledLearners;
    public long wrongBatches;
    public long memberChanges;
    public long recoveries;
    public long restores;
    /** The restores of a backup that had been restored before. */
    public long repeatedRestores;
    /** The new logs that began with other members than the former log ended with. */
    public long otherFounders;
    /** The hosts that kept running when a new log began. */
    public long survivors;
    /** The hand-overs after which the successor led. */
    public long handOvers;
    public long upgrades;
    public long mistakes;
    public final FormerLogCounters formerLogs = new FormerLogCounters();
    /** How often each kind of thing has happened to connections by URL. */
    public final Map<String, Long> connections = new TreeMap<>();
    /** How often each kind of thing has happened to the owners of a consumer. */
    public final Map<String, Long> owners = new TreeMap<>();
    /** How often each kind of thing has happened to the commands of aggregates. */
    public final Map<String, Long> commands = new TreeMap<>();
    /** How often each kind of thing has happened to the stored history. */
    public final Map<String, Long> history = new TreeMap<>();
    public final ErasureCounters erasures = new ErasureCounters();

    public void countHistory(String what) {
        history.merge(what, 1L, Long::sum);
    }

    /** All of them together. */
    public long total() {
        return lost + doubled + replayed + straggled + garbled + deferred + cut + forged + overflowed + tooLong
                + nodeFaults();
    }

    /** The faults of nodes, disks and links, without those of single datagrams. */
    public long nodeFaults() {
        return partitions + clogs + pauses + hangs + crashes + moves + slowDisks + failedCommits + damagedLearners
                + fullLearners + failedLearners + misledLearners;
    }

    /** Adds the counters of another run. */
    public void add(FaultCounters other) {
        addCounts(this, other);
        addCounts(formerLogs, other.formerLogs);
        addCounts(erasures, other.erasures);
        other.connections.forEach((what, count) -> connections.merge(what, count, Long::sum));
        other.owners.forEach((what, count) -> owners.merge(what, count, Long::sum));
        other.commands.forEach((what, count) -> commands.merge(what, count, Long::sum));
        other.history.forEach((what, count) -> history.merge(what, count, Long::sum));
    }

    /** Adds each public field of the type {@code long}, so that no new counter can be left out of the totals. */
    private static <T> void addCounts(T sum, T more) {
        try {
            for (Field field : sum.getClass().getFields()) {
                if (field.getType() == long.class) {
                    field.setLong(sum, field.getLong(sum) + field.getLong(more));
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return "datagrams: " + lost + " lost, " + cut + " cut, " + doubled + " doubled, " + replayed + " replayed, "
                + straggled + " overtaken, " + deferred + " held, " + garbled + " garbled, " + forged + " forged, "
                + overflowed + " overflowed, " + tooLong + " too long; nodes: " + crashes + " crashes (" + forgotten
                + " that forgot, " + rejoined + " that rejoined), " + pauses
                + " pauses, " + hangs + " hangs (" + hangsOutlasted + " with progress demanded), "
                + partitions + " partitions, " + clogs + " clogged links, " + moves + " moves, "
                + slowDisks + " slow disks, " + failedCommits + " failed commits, " + damagedLearners
                + " damaged learners, " + fullLearners + " full, " + failedLearners + " failed, " + misledLearners
                + " on another log, " + wrongBatches + " wrong batches given, " + memberChanges
                + " changes of members, " + recoveries + " recoveries (" + restores + " from a backup, "
                + repeatedRestores + " from the same again, " + otherFounders + " with other members; " + survivors
                + " survivors), "
                + handOvers + " hand-overs, " + upgrades + " upgrades, " + mistakes + " mistakes of operators"
                + (formerLogs.members == 0 ? "" : "; " + formerLogs)
                + (connections.isEmpty() ? "" : "; connections: " + connections)
                + (owners.isEmpty() ? "" : "; owners: " + owners)
                + (commands.isEmpty() ? "" : "; commands: " + commands)
                + (history.isEmpty() ? "" : "; history: " + history)
                + (erasures.passes == 0 ? "" : "; " + erasures);
    }
}
