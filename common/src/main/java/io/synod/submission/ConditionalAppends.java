package io.synod.submission;

import io.synod.client.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Submits atomic appends, and finds out the reason when an append is refused. Learners check the conditions of an
 * append against a table that holds only the most recently written streams. If a stream has dropped out of that table,
 * a condition with an old position may fail although the stream is unchanged. This class then submits the append again
 * with a newer position (rule T6). Thread-safe.
 */
public final class ConditionalAppends {

    /**
     * The stand-in key of every append that has no idempotency key. It identifies nothing: such an append is known only
     * by its number in its session. Users' keys are printable, so none of them equals this key.
     */
    private static final Bytes NO_KEY = Bytes.wrap(new byte[] {2});

    /**
     * After an append is decided, the client assumes for this long that the log's id has not changed. A restore from a
     * backup changes the id, but takes longer than this.
     */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int EXPLAINING_BYTES_MAX = 64 << 20;

    /**
     * The extra memory that a refused append takes up while a thread asks a learner why it was refused. It counts
     * against {@link #EXPLAINING_BYTES_MAX}, together with the size of the append's values.
     */
    private static final int EXPLAINING_OVERHEAD_BYTES = 16 << 10;

    /** Submits a value with a key, and reports its outcome once. */
    @FunctionalInterface
    public interface Submitter {
        void submit(Bytes value, Bytes key, Consumer<ValueOutcome> outcome) throws InterruptedException;
    }

    private final Submitter submitter;
    private final Supplier<? extends List<? extends StreamCalls>> learners;
    private final Supplier<LogId> presentLog;
    private final long deadlineNanos;

    /**
     * The log that is known to support streams, as confirmed by learners; null before the first confirmation. It is
     * {@link LogId#UNKNOWN} if the confirmation came before the submitter knew its log's id.
     */
    private volatile @Nullable LogId supported;

    private final Semaphore explaining = new Semaphore(EXPLAINING_BYTES_MAX);
    private volatile long decidedNanos = System.nanoTime() - FRESH_NANOS;

    /**
     * @param presentLog gives the log that the submitter writes to
     * @param deadlineNanos for how long an append is retried
     */
    public ConditionalAppends(Submitter submitter, Supplier<? extends List<? extends StreamCalls>> learners,
            Supplier<LogId> presentLog, long deadlineNanos) {
        this.submitter = submitter;
        this.learners = learners;
        this.presentLog = presentLog;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * Checks that the cluster supports streams (rule T12). Until support is confirmed, each call asks all learners and
     * waits for their answers. The learners are asked again when the log changes, because the new log may have been
     * restored from a backup that predates the upgrade to streams.
     *
     * @throws StreamCalls.ImpossibleException if the cluster does not support streams, or no learner answers
     */
    public void requireStreams() throws StreamCalls.ImpossibleException, InterruptedException {
        LogId present = presentLog.get();
        LogId known = supported;
        if (known != null && (!present.isKnown() || present.equals(known))) {
            return;
        }
        if (known != null && !known.isKnown()) {
            supported = present;
            return;
        }
        String silent = "";
        boolean isAnswered = false;
        for (StreamCalls learner : learners.get()) {
            try {
                int level = learner.streamLevel();
                if (level < Levels.LINKS) {
                    throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.NOT_UPGRADED,
                            (level == 0 ? learner + " is of a version without streams"
                                    : "the log is at protocol level " + level + ", which has no streams")
                                    + ": upgrade all servers, and run 'synod upgrade'");
                }
                isAnswered = true;
            } catch (IOException e) {
                silent = learner + ": " + e.getMessage();
            }
        }
        if (!isAnswered) {
            throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.UNAVAILABLE,
                    "no learner says whether the cluster has streams (" + silent + ")");
        }
        supported = present;
    }

    /**
     * Submits an append. The call may block while it waits for room in the submitter, or for answers from learners.
     *
     * <p>The first call asks the learners whether they support streams, as does the first call after the log has
     * changed. If the caller names a {@code log}, a learner is also asked whether that is still the cluster's log. This
     * question is skipped if the submitter writes to that log and one of its appends was decided in the last two
     * seconds.
     *
     * @param key the idempotency key; null if and only if {@link AtomicAppend#hasKey} is false
     * @param log the log that the append's positions belong to; {@link LogId#UNKNOWN} stands for the present log
     * @param outcome receives the outcome once, on any thread; it must not block
     */
    public void submit(AtomicAppend append, @Nullable Bytes key, LogId log, Consumer<AppendOutcome> outcome)
            throws InterruptedException {
        try {
            requireStreams();
            if (log.isKnown() && !isPresent(log)) {
                var unused = check(log, append);
            }
        } catch (StreamCalls.ImpossibleException e) {
            outcome.accept(e.outcome());
            return;
        }
        attempt(append, key, log, System.nanoTime() + deadlineNanos, outcome);
    }

    /**
     * Returns whether {@code log} is known to be the cluster's present log. A restore may have replaced the log without
     * an idle client hearing of it. So the client's log id is trusted only for a short time after an append was
     * decided.
     */
    private boolean isPresent(LogId log) {
        return log.equals(presentLog.get()) && System.nanoTime() - decidedNanos < FRESH_NANOS;
    }

    private void attempt(AtomicAppend append, @Nullable Bytes key, LogId log, long endNanos,
            Consumer<AppendOutcome> outcome)
            throws InterruptedException {
        submitter.submit(append.toBytes(), key != null ? key : NO_KEY, result -> {
            if (isConflict(result)) {
                explainSoon(append, key, log, endNanos, outcome);
            } else {
                if (result instanceof ValueOutcome.Decided) {
                    decidedNanos = System.nanoTime();
                }
                outcome.accept(new AppendOutcome.Submitted(result));
            }
        });
    }

    private static boolean isConflict(ValueOutcome result) {
        return result instanceof ValueOutcome.Refused refused && refused.reason() == RefusalReason.CONFLICT;
    }

    /**
     * Starts a thread that finds out why an append was refused. The thread keeps the append in memory, but the append
     * no longer counts against the submitter's memory limit. These threads therefore have a memory limit of their own.
     */
    private void explainSoon(AtomicAppend append, @Nullable Bytes key, LogId log, long endNanos,
            Consumer<AppendOutcome> outcome) {
        int bytes = append.values().stream().mapToInt(Bytes::length).sum() + EXPLAINING_OVERHEAD_BYTES;
        if (!explaining.tryAcquire(bytes)) {
            outcome.accept(new AppendOutcome.Impossible(AppendOutcome.Obstacle.UNAVAILABLE,
                    "the append was refused, and too many others wait for a learner to say why"));
            return;
        }
        Thread.ofVirtual().name("synod-conflict").start(() -> {
            try {
                explain(append, key, log, endNanos, outcome);
            } finally {
                explaining.release(bytes);
            }
        });
    }

    private void explain(AtomicAppend append, @Nullable Bytes key, LogId log, long endNanos,
            Consumer<AppendOutcome> outcome) {
        try {
            AppendFindings findings = check(log, append);
            List<AppendOutcome.Conflict> conflicts = conflictsOf(append, findings);
            AppendOutcome conflicting = new AppendOutcome.Conflicting(findings.log(), conflicts);
            if (conflicts.isEmpty()) {
                attempt(renewed(append, findings, endNanos), key, findings.log(), endNanos, outcome);
            } else if (key == null) {
                outcome.accept(conflicting);
            } else {
                // A duplicate of this append (same key) may have succeeded after this attempt was refused, and so may
                // have caused the conflict that the learner found. To find out, submit the append once more: learners
                // check the key before the conditions, and would recognize the duplicate (rules T4, T7).
                submitter.submit(append.toBytes(), key, result -> outcome
                        .accept(isConflict(result) ? conflicting
                                : new AppendOutcome.Submitted(result)));
            }
        } catch (StreamCalls.ImpossibleException e) {
            outcome.accept(e.outcome());
        } catch (InterruptedException | RuntimeException e) {
            outcome.accept(new AppendOutcome.Impossible(AppendOutcome.Obstacle.UNAVAILABLE,
                    "the append was refused, and why is not known: " + e));
        }
    }

    private static List<AppendOutcome.Conflict> conflictsOf(AtomicAppend append, AppendFindings findings) {
        List<AppendOutcome.Conflict> conflicts = new ArrayList<>();
        for (int i = 0; i < append.conditions().size(); i++) {
            AtomicAppend.Condition condition = append.conditions().get(i);
            if (findings.conditions().get(i).kind() == AppendFindings.Kind.CHANGED) {
                conflicts.add(new AppendOutcome.Conflict(false, condition.stream(), condition.since(),
                        findings.conditions().get(i).place()));
            }
        }
        for (int i = 0; i < append.moves().size(); i++) {
            AtomicAppend.Move move = append.moves().get(i);
            if (!findings.consumers().get(i).equals(move.from())) {
                conflicts.add(
                        new AppendOutcome.Conflict(true, move.consumer(), move.from(), findings.consumers().get(i)));
            }
        }
        return conflicts;
    }

    /**
     * Returns a copy of the append with updated conditions. A learner has found each stream unchanged up to some
     * position, and the stream's condition now names that position.
     */
    private static AtomicAppend renewed(AtomicAppend append, AppendFindings findings, long endNanos)
            throws StreamCalls.ImpossibleException {
        List<AtomicAppend.Condition> conditions = new ArrayList<>();
        for (AtomicAppend.Condition condition : append.conditions()) {
            AppendFindings.Finding finding = findings.conditions().get(conditions.size());
            if (finding.kind() == AppendFindings.Kind.GONE) {
                throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.GONE,
                        "whether the stream '" + condition.stream() + "' has changed since "
                                + condition.since() + " is not known, because the log is retained only from "
                                + finding.place() + " on; read the stream again");
            }
            conditions.add(new AtomicAppend.Condition(condition.stream(), finding.place()));
        }
        long added = append.moves().stream()
                .mapToLong(move -> (move.to().isNowhere() ? 0 : 1) - (move.from().isNowhere() ? 0 : 1)).sum();
        if (findings.consumerCount() + added > StreamLimits.CONSUMERS_MAX) {
            throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.TOO_MANY_CONSUMERS,
                    "the log has " + findings.consumerCount() + " consumers, and may have " + StreamLimits.CONSUMERS_MAX
                            + "; 'synod consumers delete' makes room");
        }
        if (System.nanoTime() - endNanos > 0) {
            throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.UNAVAILABLE,
                    "the conditions could not be brought up to date until the deadline");
        }
        return append.withConditions(conditions);
    }

    /**
     * Asks the learners in turn to check an append's conditions, and the positions of the consumers that the append
     * moves. If one learner no longer retains a position, the other learners are asked too.
     *
     * @param log the log that the positions belong to; {@link LogId#UNKNOWN} stands for the present log
     */
    public AppendFindings check(LogId log, AtomicAppend append)
            throws StreamCalls.ImpossibleException, InterruptedException {
        List<? extends StreamCalls> all = learners.get();
        int first = ThreadLocalRandom.current().nextInt(Math.max(1, all.size()));
        AppendFindings lacking = null;
        String silent = "there is none";
        for (int i = 0; i < all.size(); i++) {
            StreamCalls learner = all.get((first + i) % all.size());
            try {
                AppendFindings findings = learner.check(log, append.withoutValues());
                if (findings.conditions().stream().noneMatch(finding -> finding.kind() == AppendFindings.Kind.GONE)) {
                    return findings;
                }
                lacking = findings;
            } catch (IOException e) {
                silent = learner + ": " + e.getMessage();
            }
        }
        if (lacking == null) {
            throw new StreamCalls.ImpossibleException(AppendOutcome.Obstacle.UNAVAILABLE,
                    "no learner answers about streams and consumers (" + silent + ")");
        }
        return lacking;
    }
}
