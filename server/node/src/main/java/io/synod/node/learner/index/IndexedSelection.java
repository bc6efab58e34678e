package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.index.IndexTable.Candidates;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import org.jspecify.annotations.Nullable;

/** Selects the values of a filter, and passes over the instances that an index rules out. One thread uses it. */
final class IndexedSelection implements Selection {

    /**
     * A question about a prefix costs a step for each of the prefix's entries. So a reader asks only after so many
     * instances without a value for it, and again after as many.
     */
    private static final int PREFIX_MISSES = 64;

    /** A reader waits this long instead, once the index has said that the prefix has too many entries. */
    private static final int COMMON_PREFIX_MISSES = 4_096;

    /** A prefix with a value in two instances within so many bytes is found sooner in the log itself. */
    private static final long PROBE_BYTES = 32 << 10;

    /** In larger batches, such a prefix must have at least one in so many bytes. */
    private static final int COMMON_SHARE = 32;

    private final StreamIndex index;
    private final DeliveredLog log;
    private final StreamFilter filter;
    private final boolean hasPrefix;
    private int missesMax;
    private int inVain;
    private Candidates stored = Candidates.NONE;
    private Candidates recent = Candidates.NONE;
    private LogId candidatesOf = LogId.UNKNOWN;

    IndexedSelection(StreamIndex index, DeliveredLog log, StreamFilter filter) {
        this.index = index;
        this.log = log;
        this.filter = filter;
        this.hasPrefix = filter.patterns().stream().anyMatch(StreamFilter.Pattern::isPrefix);
        this.missesMax = hasPrefix ? PREFIX_MISSES : 0;
        this.inVain = missesMax;
    }

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        boolean matches = filter.matches(value);
        inVain = matches ? 0 : inVain;
        return matches;
    }

    private boolean asks() {
        boolean asks = inVain++ >= missesMax;
        inVain = asks ? 0 : inVain;
        return asks;
    }

    private void forgetOtherLog() {
        LogId present = log.logId();
        if (!present.equals(candidatesOf)) {
            candidatesOf = present;
            stored = Candidates.NONE;
            recent = Candidates.NONE;
        }
    }

    @Override
    public long firstFrom(long instance) {
        forgetOtherLog();
        long first = instance;
        long from;
        do {
            from = first;
            first = hasPrefix ? firstOfPrefix(from) : firstOfNames(from);
        } while (first > from && first == stored.end() && first <= log.last());
        // Retention may have dropped segments meanwhile, which the reader must be told.
        return instance >= log.first() ? first : instance;
    }

    private long firstOfNames(long instance) {
        if (!stored.covers(instance)) {
            if (instance >= recent.end()) {
                recent = index.recentCandidates(filter, instance);
            }
            if (recent.covers(instance)) {
                return recent.firstFrom(instance);
            }
            stored = index.storedCandidates(filter, instance);
        }
        return stored.firstFrom(instance);
    }

    private long firstOfPrefix(long instance) {
        boolean hasHelped = stored.end() == instance && stored.end() - stored.from() > PREFIX_MISSES;
        if (!stored.covers(instance) && (hasHelped || asks()) && !isCommonAt(instance)) {
            stored = index.storedCandidates(filter, instance);
            missesMax = stored.end() == instance + 1 ? COMMON_PREFIX_MISSES : PREFIX_MISSES;
        }
        return stored.firstFrom(instance);
    }

    /** Spares each page of a replay the question, if the prefix fills much of the log. */
    private boolean isCommonAt(long instance) {
        long bytesInVain = 0;
        long bytesOfHits = 0;
        long wantedBytes = 0;
        int hits = 0;
        try {
            for (long next = instance; hits < 2 && bytesInVain < PROBE_BYTES
                    && next < instance + PREFIX_MISSES; next++) {
                Delivered delivered = log.unmasked(next);
                if (delivered == null) {
                    break;
                }
                long matching = matchingBytes(delivered);
                if (matching > 0) {
                    hits++;
                    bytesOfHits += delivered.batch().length();
                    wantedBytes += matching;
                } else {
                    bytesInVain += delivered.batch().length();
                }
            }
        } catch (RecordDamagedException ignored) {
            // The index knows whether the damaged instance concerns this reader.
        }
        return hits == 2 && bytesOfHits < Math.max(PROBE_BYTES, COMMON_SHARE * wantedBytes);
    }

    private long matchingBytes(Delivered delivered) {
        long bytes = 0;
        for (ValueRun run : delivered.runs()) {
            for (Bytes value : run.values()) {
                bytes += filter.matches(LabeledValue.of(value)) ? value.length() : 0;
            }
        }
        return bytes;
    }

    @Override
    public long lastUpTo(long instance) {
        forgetOtherLog();
        if (!stored.covers(instance) && asks()) {
            stored = index.storedCandidatesUpTo(filter, instance);
        }
        return stored.lastUpTo(instance);
    }

    @Override
    public ValuePlaces placesIn(long instance) {
        return stored.placesIn(instance);
    }
}
