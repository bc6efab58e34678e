package io.synod.acceptor;

import io.synod.protocol.Ids;
import io.synod.protocol.StorageId;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks how far each configured learner has reported its log to be durable, and how far learners have asked to trim
 * (rule S9).
 */
final class LearnerReports {

    private final StorageId[] storageIds;
    private final long[] incarnations;
    private final long[] durable;
    private final long[] heardNanos;
    private final boolean[] excluded;
    private final boolean presumesDisks;
    private long asked;
    private Ids learners;

    /** @param presumesDisks whether a learner that has not reported yet is taken to have a disk */
    LearnerReports(Ids learners, boolean presumesDisks) {
        this.presumesDisks = presumesDisks;
        this.learners = learners;
        storageIds = new StorageId[Ids.MAX + 1];
        Arrays.fill(storageIds, StorageId.UNKNOWN);
        incarnations = new long[Ids.MAX + 1];
        durable = new long[Ids.MAX + 1];
        heardNanos = new long[Ids.MAX + 1];
        excluded = new boolean[Ids.MAX + 1];
    }

    /**
     * Switches to a new set of learners. A learner's report is forgotten if the learner was removed, or if its id now
     * belongs to another process (rule M21).
     *
     * @param stay the learners that the change of members left unchanged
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
     * Records a learner's report. If the learner's storage id has changed, its earlier reports no longer count. A
     * delayed report about a former store is ignored. Such a report comes from the same incarnation (run of the
     * learner's process) as the recorded report, but its storage id has a lower
     * {@linkplain StorageId#generation() generation}.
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
     * Records a learner's present incarnation. A report from another incarnation no longer counts, because the learner
     * may have lost its log in the restart. The learner's next report will say how much of the log it still holds.
     */
    void onIncarnation(int learner, long incarnation) {
        if (incarnations[learner] != incarnation) {
            storageIds[learner] = StorageId.UNKNOWN;
            incarnations[learner] = incarnation;
            durable[learner] = 0;
        }
    }

    /** Starts measuring the silence of every learner from now. */
    void start(long nowNanos) {
        Arrays.fill(heardNanos, nowNanos);
    }

    /** Records that a learner was heard. Trimming waits for this learner again, even if it was excluded. */
    void heardFrom(int learner, long nowNanos) {
        heardNanos[learner] = nowNanos;
        excluded[learner] = false;
    }

    /** For how long a learner has been silent. */
    long silentNanos(int learner, long nowNanos) {
        return nowNanos - heardNanos[learner];
    }

    /** Returns how many of some learners were heard within the last {@code nanos}. */
    int heardWithin(Ids among, long nanos, long nowNanos) {
        return (int) among.stream().filter(learner -> silentNanos(learner, nowNanos) < nanos).count();
    }

    /** Returns the learners that have a disk, as far as this acceptor knows. */
    Ids withDisks() {
        return Ids.of(learners.stream().filter(this::hasDisk).boxed().toList());
    }

    /** Returns how many learners have a disk, as far as this acceptor knows. */
    int disks() {
        int count = 0;
        for (int learner = 0; learner < learners.end(); learner++) {
            count += learners.contains(learner) && hasDisk(learner) ? 1 : 0;
        }
        return count;
    }

    private boolean hasDisk(int learner) {
        return storageIds[learner].isKnown() ? !storageIds[learner].isInMemory() : presumesDisks;
    }

    /** Returns whether any learner has reported that it has no disk. */
    boolean isAnyInMemory() {
        return learners.stream().anyMatch(learner -> storageIds[learner].isInMemory());
    }

    /** Returns whether trimming waits for any of some learners. */
    boolean awaitsAny(Ids among) {
        return among.stream().anyMatch(learner -> !excluded[learner]);
    }

    /** Stops waiting for a learner until it is heard again. */
    void exclude(int learner) {
        excluded[learner] = true;
    }

    /** The ids of the learners that trimming does not wait for, by rising id. */
    List<Integer> excluded() {
        return learners.stream().filter(learner -> excluded[learner]).boxed().toList();
    }

    /**
     * The ids of the learners that do not hold the log up to {@code instance}, by rising id. A learner might not have
     * reported yet, because the learner or this acceptor has just started. Such a learner is listed only after it has
     * been silent for {@code silentNanosMin}.
     */
    List<Integer> below(long instance, long nowNanos, long silentNanosMin) {
        return learners.stream().filter(learner -> durable[learner] < instance)
                .filter(learner -> storageIds[learner].isKnown() || silentNanos(learner, nowNanos) >= silentNanosMin)
                .boxed().toList();
    }

    /** Records that a learner has asked to trim everything at or below an instance. */
    void ask(long instance) {
        asked = Math.max(asked, instance);
    }

    /** The highest trim point that a learner has requested. */
    long asked() {
        return asked;
    }

    /**
     * Returns the highest instance up to which at least {@code quorum} of some learners hold the log. Excluded learners
     * do not count. If fewer than {@code quorum} learners remain, all of them must hold the instance. If no learner
     * remains, the result is 0.
     */
    long durableAt(Ids among, int quorum) {
        long[] sorted = new long[learners.count()];
        int waitedFor = 0;
        for (int learner = 0; learner < learners.end(); learner++) {
            if (!excluded[learner] && among.contains(learner)) {
                sorted[waitedFor++] = durable[learner];
            }
        }
        if (quorum == 0 || waitedFor == 0) {
            return 0;
        }
        Arrays.sort(sorted, 0, waitedFor);
        return sorted[waitedFor - Math.min(quorum, waitedFor)];
    }

    /** The instance up to which each configured learner holds the log durably, by learner id; 0 if it is not known. */
    List<Long> durable() {
        return Arrays.stream(durable, 0, learners.end()).boxed().toList();
    }
}
