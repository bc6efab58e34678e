package io.synod.node.reading;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.state.LogState;
import io.synod.node.access.Rights;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.ServedCalls;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamFilter;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers what clients ask about streams ({@link StreamCalls}). A refused call throws {@link ProblemException}.
 * Thread-safe.
 */
public final class StreamChecks {

    /** The largest question: all conditions and moves with the longest names. */
    public static final int QUESTION_BYTES_MAX = 64 << 10;

    /** After this time a search says how far it has come. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A new cluster gets its first instance as soon as a proposer leads. */
    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final LogPosition BEYOND_ANY_LOG = LogPosition.atStartOf(ProtocolLimits.INSTANCE_MAX);

    private final DeliveredLog log;
    private final KeptErasures record;
    private final StreamIndex index;
    private final ServedCalls calls;
    private final Scheduler scheduler;

    public StreamChecks(LearnerPart learner) {
        this.scheduler = learner.scheduler();
        this.log = learner.log();
        this.record = learner.erasureRecord();
        this.index = learner.index();
        this.calls = learner.calls();
    }

    /**
     * Returns the protocol level at which the log is read. Clients of 0.7.0 ask before they use streams, so the index
     * begins.
     */
    public int level() throws InterruptedException {
        index.start();
        int level = calls.consumers().ask(LogState::level);
        if (level >= Levels.STREAMS) {
            return level;
        }
        // This learner may not have delivered the log's beginning or its upgrade yet.
        awaitPresent();
        return calls.consumers().ask(LogState::level);
    }

    /**
     * Waits until the log has begun, so that it has an id, and until this learner has all that was delivered anywhere
     * before.
     */
    public void awaitPresent() throws InterruptedException {
        var unused = calls.readIndexes().await(ReadPosition.WAIT_MILLIS_DEFAULT);
        if (!log.await(() -> log.last() > 0, BEGIN_NANOS, scheduler)) {
            throw ProblemException.unavailable("the log has not begun yet: no proposer has led");
        }
    }

    /**
     * As {@link #check(String, AtomicAppend)}, in bytes.
     *
     * @param query may name the log
     */
    public byte[] check(Map<String, String[]> query, InputStream body, Rights rights)
            throws IOException, InterruptedException {
        AtomicAppend append = AtomicAppend.read(Bytes.wrap(body.readNBytes(QUESTION_BYTES_MAX)));
        if (append == null) {
            throw ProblemException.badRequest("the body is not an append");
        }
        rights.requireConditions(append);
        return check(new ReadParameters(query, "log").text("log"), append, rights).toBytes();
    }

    /** As {@link KeyLookup#find}. */
    public KeyFindings findKeys(List<Digest> digests) throws InterruptedException {
        return calls.keys().find(digests);
    }

    /** As {@link KeyLookup#find}, for a question by HTTP. */
    public byte[] findKeys(InputStream body) throws IOException, InterruptedException {
        try {
            return calls.keys().find(KeyFindings.keysIn(body.readNBytes(KeyFindings.QUESTION_BYTES_MAX + 1))).toBytes();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(e);
        }
    }

    /**
     * Holds the conditions and moves of an append against the whole log.
     *
     * @param logId names the log that the append's positions are of; null for this one
     */
    public AppendFindings check(@Nullable String logId, AtomicAppend append) throws InterruptedException {
        return check(logId, append, Rights.ALL);
    }

    private AppendFindings check(@Nullable String logId, AtomicAppend append, Rights rights)
            throws InterruptedException {
        AppendFindings conflicts = knownConflicts(logId, append);
        if (conflicts != null) {
            return conflicts;
        }
        awaitPresent();
        append.positions().forEach(
                position -> ReadProblems.requireSameLog(log, logId, position));
        // This learner now has all that any learner had served when the question came (rule T13).
        long end = log.last() + 1;
        LogPosition beyond = append.positionBeyond(end);
        if (beyond != null) {
            throw new ProblemException(HttpStreamCalls.BEYOND_THE_END, ProblemType.BAD_REQUEST, "the position " + beyond
                    + " lies beyond the end of the log, which is " + end + ":0; use the position that a read gave");
        }
        long endNanos = scheduler.nanoTime() + SEARCH_NANOS;
        LogId own = log.logId();
        if (append.mark() > 0 && isOutdated(append.mark(), logId)) {
            return allChanged(append);
        }
        List<AppendFindings.Finding> conditions =
                append.conditions().stream().map(condition -> search(condition, endNanos)).toList();
        if (append.moves().isEmpty()) {
            return new AppendFindings(own, conditions, List.of(), 0);
        }
        endOwnersAgainst(append.moves(), rights,
                conditions.stream().allMatch(finding -> finding.kind() == AppendFindings.Kind.UNCHANGED));
        return calls.consumers().ask(state -> new AppendFindings(own, conditions,
                append.moves().stream().map(move -> found(move, state.consumer(move.consumer()))).toList(),
                state.consumerCount(),
                append.moves().stream().map(move -> fenceAgainst(move, state.consumer(move.consumer()))).toList()));
    }

    /**
     * Returns whether a guard is broken. A restore may have set the mark back, so a guard of the former log waits until
     * the mark is behind the inherited erasures (rule E11).
     */
    private boolean isOutdated(long guard, @Nullable String logId) throws InterruptedException {
        BooleanSupplier isSettled = () -> record.inherited(1).isEmpty()
                && !log.erasures().mark().isBefore(log.erasures().newest());
        if (log.isOther(logId, BEYOND_ANY_LOG)
                && (level() < Levels.ERASURE_MARK || !log.await(isSettled, SEARCH_NANOS, scheduler))) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG,
                    "this learner delivers log " + log.logId() + ", but the erasure mark belongs to log " + logId);
        }
        return calls.consumers().ask(LogState::erasureMark).at().instance() != guard;
    }

    /** An erasure may have changed any stream, so a broken guard is a conflict of every condition. */
    private AppendFindings allChanged(AtomicAppend append) {
        LogPosition last = LogPosition.atStartOf(log.last());
        return new AppendFindings(log.logId(), append.conditions().stream().map(condition -> new AppendFindings.Finding(
                AppendFindings.Kind.CHANGED, last.isBefore(condition.since()) ? condition.since() : last)).toList(),
                List.of(), 0);
    }

    /**
     * Ends the epochs of lapsed and stuck owners, so that the next attempt of a move without an epoch can succeed. A
     * program that writes by UDP may ask with a reader's token. The log's refusal of its move then shows that a writer
     * has made that move.
     */
    private void endOwnersAgainst(List<AtomicAppend.Move> moves, Rights rights, boolean conditionsHold)
            throws InterruptedException {
        if (!rights.readsAll() && !moves.stream().allMatch(move -> rights.mayChangeConsumer(move.consumer()))) {
            return;
        }
        for (AtomicAppend.Move move : moves) {
            if (!move.hasEpoch() && !isQuestion(move) && mayTakeFenceOff(move, rights)) {
                var unused = calls.consumerCalls().run(move.consumer(), OwnerCalls.expire());
            }
        }
        if (conditionsHold) {
            calls.consumerCalls().makeWay(moves);
        }
    }

    private boolean mayTakeFenceOff(AtomicAppend.Move move, Rights rights) throws InterruptedException {
        ConsumerState state = calls.consumers().see(move.consumer()).state();
        return state.fence() != 0 && (rights.mayChangeConsumer(move.consumer()) || !state.isOwnedAt(state.epoch())
                || calls.consumerCalls().wasAttempted(move));
    }

    /** A move from nowhere to nowhere is how a client asks for a position, and that question gets the true one. */
    private static boolean isQuestion(AtomicAppend.Move move) {
        return move.from().isNowhere() && move.to().isNowhere();
    }

    private static LogPosition found(AtomicAppend.Move move, ConsumerState consumer) {
        boolean lacksOnlyTheEpoch = !move.hasEpoch() && !isQuestion(move) && consumer.position().equals(move.from());
        return PseudoConsumers.stamp(lacksOnlyTheEpoch ? fenceAgainst(move, consumer) : 0, consumer.position());
    }

    /** A new owner may have come since a move backwards failed. The next attempt ends that owner's epoch (rule W5). */
    private static long fenceAgainst(AtomicAppend.Move move, ConsumerState consumer) {
        return move.setsBackFrom(consumer.position()) ? 0 : consumer.fence();
    }

    /**
     * Returns the findings if this learner already has a value against each condition, and otherwise null. No later
     * instance can change such findings, so they need no quorum (rule T15).
     */
    public @Nullable AppendFindings knownConflicts(@Nullable String logId, AtomicAppend append) {
        LogId own = log.logId();
        if (append.conditions().isEmpty() || !append.moves().isEmpty() || !own.isKnown()
                || !own.toString().equals(logId) || log.availability().halted() != null
                || log.hasFormerName()) {
            return null;
        }
        if (append.mark() > 0 && log.erasures().mark().at().instance() > append.mark()) {
            return allChanged(append);
        }
        List<AppendFindings.Finding> findings = new ArrayList<>();
        for (AtomicAppend.Condition condition : append.conditions()) {
            // The search takes one step only, since the full check would repeat a long one.
            findings.add(search(condition, scheduler.nanoTime()));
            if (mayChange(findings.getLast())) {
                return null;
            }
        }
        return new AppendFindings(own, findings, List.of(), 0);
    }

    private static boolean mayChange(AppendFindings.Finding finding) {
        return finding.kind() != AppendFindings.Kind.CHANGED;
    }

    /** As {@link EnvelopePages#page}. */
    public EnvelopePage envelopes(String logId, long first) {
        return EnvelopePages.page(log, logId, first);
    }

    private AppendFindings.Finding search(AtomicAppend.Condition condition, long endNanos) {
        Selection selection = index
                .select(new StreamFilter(List.of(new StreamFilter.Pattern(Bytes.ofUtf8(condition.stream()), false))));
        List<LogPosition> found = new ArrayList<>();
        LogPosition next = new LogPosition(Math.max(1, condition.since().instance()), condition.since().index());
        long last = log.last();
        try {
            do {
                next = log.read(next, 1, Long.MAX_VALUE, selection,
                        (instance, at, session, number, value) -> found.add(new LogPosition(instance, at)));
            } while (found.isEmpty() && next.instance() <= last && scheduler.nanoTime() - endNanos < 0);
        } catch (PositionGoneException e) {
            return new AppendFindings.Finding(AppendFindings.Kind.GONE, new LogPosition(log.first(), 0));
        } catch (RecordDamagedException e) {
            throw ReadProblems.damaged(e);
        }
        return found.isEmpty()
                ? new AppendFindings.Finding(AppendFindings.Kind.UNCHANGED, next)
                : new AppendFindings.Finding(AppendFindings.Kind.CHANGED, found.getFirst());
    }
}
