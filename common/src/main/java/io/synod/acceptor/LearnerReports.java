package io.synod.acceptor;

import io.synod.protocol.Ids;
import io.synod.protocol.StorageId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Up to where each configured learner has the log durably, as far as it reported that, and what learners asked to trim (rule S9). */
final class LearnerReports {

    private final StorageId[] storageIds;
    private final long[] incarnations;
    private final long[] durable;
    private final long[] heardNanos;
    private final boolean[] excluded;
    private long asked;
    private Ids learners;

    LearnerReports(Ids learners) {
        this.learners = learners;
        storageIds = new StorageId[Ids.MAX + 1];
        Arrays.fill(storageIds, StorageId.UNKNOWN);
        incarnations = new long[Ids.MAX + 1];
        durable = new long[Ids.MAX + 1];
        heardNanos = new long[Ids.MAX + 1];
        excluded = new boolean[Ids.MAX + 1];
    }

    /**
     * Counts other learners from now on. What one held that is a learner no more, or is another process now, is forgotten (rule M21).
     *
     * @param stay the learners that are the same as before
     */
    void use(Ids newLearners, Ids stay, long nowNanos) {
        learners = newLearners;
        for (int learner = 0; learner <= Ids.MAX; learner++) {
            if (!stay.contains(learner)) {
                onIncarnation(learner, 0);
                heardNanos[learner] = nowNanos;
                excluded[learner] = false;
            }
        }
    }

    /**
     * Takes a report. A new storage id voids what was reported under the old one. Within one incarnation the generations of a learner's
     * storage ids rise, so a report with a lower one is late and says nothing any more.
     */
    void report(int learner, long incarnation, StorageId storageId, long durableThrough) {
        if (incarnations[learner] == incarnation && storageId.generation() < storageIds[learner].generation()) {
            return;
        }
        durable[learner] = storageIds[learner].equals(storageId)
                ? Math.max(durable[learner], durableThrough)
                : durableThrough;
        storageIds[learner] = storageId;
        incarnations[learner] = incarnation;
    }

    /**
     * Takes note of a learner's present incarnation. A report that another incarnation made counts no more: the learner may have lost
     * what it had, and its next report will tell.
     */
    void onIncarnation(int learner, long incarnation) {
        if (incarnations[learner] != incarnation) {
            storageIds[learner] = StorageId.UNKNOWN;
            incarnations[learner] = incarnation;
            durable[learner] = 0;
        }
    }

    /** The silence of all counts from now on. */
    void start(long nowNanos) {
        Arrays.fill(heardNanos, nowNanos);
    }

    /** A learner has spoken: it is waited for, also if it was excluded. */
    void heardFrom(int learner, long nowNanos) {
        heardNanos[learner] = nowNanos;
        excluded[learner] = false;
    }

    /** For how long a learner has been silent. */
    long silentNanos(int learner, long nowNanos) {
        return nowNanos - heardNanos[learner];
    }

    /** Returns how many learners have spoken within a time. */
    int heardWithin(long nanos, long nowNanos) {
        int heard = 0;
        for (int learner = 0; learner < learners.end(); learner++) {
            heard += learners.contains(learner) && silentNanos(learner, nowNanos) < nanos ? 1 : 0;
        }
        return heard;
    }

    /** Does not wait for a learner any more, until it speaks again. */
    void exclude(int learner) {
        excluded[learner] = true;
    }

    /** The ids of the learners that are not waited for, by rising id. */
    List<Integer> excluded() {
        List<Integer> ids = new ArrayList<>();
        for (int learner = 0; learner < learners.end(); learner++) {
            if (excluded[learner] && learners.contains(learner)) {
                ids.add(learner);
            }
        }
        return ids;
    }

    /**
     * The ids of the learners that lack something at or below an instance, by rising id. One that has not reported since this acceptor
     * or the learner itself started counts only after a silence of {@code silentNanosMin}.
     */
    List<Integer> below(long instance, long nowNanos, long silentNanosMin) {
        List<Integer> ids = new ArrayList<>();
        for (int learner = 0; learner < learners.end(); learner++) {
            boolean isKnown = storageIds[learner].isKnown() || silentNanos(learner, nowNanos) >= silentNanosMin;
            if (durable[learner] < instance && isKnown && learners.contains(learner)) {
                ids.add(learner);
            }
        }
        return ids;
    }

    /** A learner has asked to trim everything at or below an instance. */
    void ask(long instance) {
        asked = Math.max(asked, instance);
    }

    /** The highest instance that a learner has asked to trim. */
    long asked() {
        return asked;
    }

    /**
     * Returns up to which instance {@code quorum} learners have everything durably: the quorum-th highest report. Where fewer are
     * waited for, all of these count; where none is, nothing is durable.
     */
    long durableAt(int quorum) {
        long[] sorted = new long[learners.count()];
        int waitedFor = 0;
        for (int learner = 0; learner < learners.end(); learner++) {
            if (!excluded[learner] && learners.contains(learner)) {
                sorted[waitedFor++] = durable[learner];
            }
        }
        if (quorum == 0 || waitedFor == 0) {
            return 0;
        }
        Arrays.sort(sorted, 0, waitedFor);
        return sorted[waitedFor - Math.min(quorum, waitedFor)];
    }

    /** Up to where each configured learner has the log durably, by id; 0 if it is not known. */
    List<Long> durable() {
        List<Long> list = new ArrayList<>(learners.end());
        for (int learner = 0; learner < learners.end(); learner++) {
            list.add(durable[learner]);
        }
        return list;
    }
}
