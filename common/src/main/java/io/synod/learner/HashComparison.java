package io.synod.learner;

import io.synod.protocol.Ids;
import io.synod.protocol.message.PrefixHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares this learner's rolling hashes with those that other learners report (rule S13). If a majority of the
 * configured learners agrees on a different hash, this learner's log is wrong, and this learner stops. With few
 * learners, or with silent ones, there may be no majority for any hash. In that case any differing hash stops this
 * learner. It first gives the missing learners time to report, and the others time to hear its own hash.
 */
final class HashComparison {

    private static final long NEVER = Long.MAX_VALUE;

    private final int own;
    private final Ids ids;
    private final int learners;
    private final long settleNanos;
    private final boolean isHeardAfterStop;
    private final List<List<PrefixHash>> reported = new ArrayList<>();

    /** A majority has had this learner's hash at this instance, whatever its learners have reported since. */
    private long confirmed;
    private long suspectSinceNanos = NEVER;

    /** @param isHeardAfterStop whether the others still get this learner's hashes once it has stopped */
    HashComparison(int own, Ids ids, long settleNanos, boolean isHeardAfterStop) {
        this.isHeardAfterStop = isHeardAfterStop;
        this.own = own;
        this.ids = ids;
        this.learners = ids.count();
        this.settleNanos = settleNanos;
        for (int i = 0; i < ids.end(); i++) {
            reported.add(List.of());
        }
    }

    /**
     * Records the hashes in another learner's report. They replace the hashes that this other learner reported before.
     */
    void onReport(int learner, List<PrefixHash> hashes) {
        reported.set(learner, hashes);
    }

    /**
     * Compares this learner's hashes with what the others reported.
     *
     * @param kept this learner's own hashes
     * @return why this learner must stop; null if it may continue
     */
    @Nullable
    String compare(List<PrefixHash> kept, long nowNanos) {
        boolean settled = suspectSinceNanos != NEVER && nowNanos - suspectSinceNanos >= settleNanos;
        boolean suspect = false;
        for (PrefixHash mine : kept) {
            if (mine.instance() > confirmed && 2 * (1 + others(mine)) > learners) {
                confirmed = mine.instance();
            }
        }
        for (PrefixHash mine : kept) {
            if (mine.instance() <= confirmed) {
                continue;
            }
            int known = 1;
            int same = 1 + others(mine);
            int otherMajority = 0;
            for (int learner = 0; learner < ids.end(); learner++) {
                PrefixHash theirs = find(learner, mine.instance());
                if (theirs != null) {
                    known++;
                    otherMajority =
                            theirs.hash() == mine.hash() ? otherMajority : Math.max(otherMajority, others(theirs));
                }
            }
            if (same == known) {
                continue;
            }
            if (2 * otherMajority > learners) {
                return describe(mine, same, known) + "; a majority of learners agrees on another";
            }
            if (settled || (known == learners && isHeardAfterStop)) {
                return describe(mine, same, known) + "; no majority of learners agrees";
            }
            suspect = true;
        }
        if (!suspect) {
            suspectSinceNanos = NEVER;
        } else if (suspectSinceNanos == NEVER) {
            suspectSinceNanos = nowNanos;
        }
        return null;
    }

    /** Returns how many other learners reported exactly this hash. */
    private int others(PrefixHash prefix) {
        int same = 0;
        for (int learner = 0; learner < ids.end(); learner++) {
            PrefixHash theirs = find(learner, prefix.instance());
            same += theirs != null && theirs.hash() == prefix.hash() ? 1 : 0;
        }
        return same;
    }

    /** Returns the hash that another learner reported for an instance; null if it reported no such hash. */
    private @Nullable PrefixHash find(int learner, long instance) {
        if (learner != own) {
            List<PrefixHash> hashes = reported.get(learner);
            for (int i = 0; i < hashes.size(); i++) {
                if (hashes.get(i).instance() == instance) {
                    return hashes.get(i);
                }
            }
        }
        return null;
    }

    private static String describe(PrefixHash mine, int same, int known) {
        return "the hash of the log up to instance " + mine.instance() + " is " + Long.toHexString(mine.hash())
                + " here and at " + (same - 1) + " of the " + (known - 1) + " other learners that reported theirs";
    }

    /**
     * Returns the time at which this learner must stop if the hashes still differ and no majority of learners agrees.
     */
    long nextDeadlineNanos() {
        return suspectSinceNanos == NEVER ? NEVER : suspectSinceNanos + settleNanos;
    }
}
