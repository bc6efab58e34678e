package io.synod.proposer.leader;

import io.synod.proposer.pipeline.Pipeline;
import io.synod.proposer.queue.ErasureQueue;
import io.synod.proposer.queue.SubmitQueue;
import io.synod.proposer.setup.ProposerRules;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.RetentionRequest;
import io.synod.role.Effects;
import io.synod.role.MonotonicTime;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Does the work of a leader. The leader first proposes again, in order, the batches that phase 1 reported, and then
 * proposes the values that clients submit. It keeps each proposal in flight until the proposal is decided, and sends
 * heartbeats. The object is reused each time the proposer is elected.
 */
public final class Leadership {

    /** A batch of submitted values that was proposed in an instance. */
    private record Proposed(long instance, int values) {}

    private final ProposerSettings settings;
    private final ProposerRules rules;
    private final Pipeline pipeline;
    private final Reproposals reproposals;

    private final SubmitQueue queue;
    private final ErasureQueue erasures = new ErasureQueue();
    private final LogClock clock;
    private final List<NodeId> acceptors;
    private List<NodeId> heartbeatTo;
    private int level = Levels.OLDEST;

    private Ballot ballot = Ballot.NONE;
    private boolean recovered;
    private long firstOwn;

    private long fillThrough;
    /**
     * During a change of members, the leader proposes no-ops up to this instance, and clients' values must wait. A new
     * membership takes effect a fixed number of instances after it is decided, and no-ops use up those instances
     * quickly. Proposing values instead could block the change: an acceptor with a full store refuses values, and its
     * store may stay full until the new members have taken over (rule M25).
     */
    private long fillFirst;
    private long announcedWatermark;
    private long heartbeatNanos = MonotonicTime.NEVER;
    private long proposedNanos = MonotonicTime.NEVER;
    /** When the next batch is due, if the leader is holding it back to collect values from more clients. */
    private long batchDueNanos = MonotonicTime.NO_DEADLINE;
    private long valuesProposed;
    /** The batches of submitted values above the pipeline's watermark, oldest first. The window bounds their number. */
    private final ArrayDeque<Proposed> undecided = new ArrayDeque<>();
    /** The memberships that were proposed and are not known to be decided, by instance. */
    private final TreeMap<Long, LogEntry.Members> changes = new TreeMap<>();
    /** The membership that is to be proposed next; null if there is none. */
    private LogEntry.@Nullable Members wanted;
    /** The change of retention that is to be proposed next; null if there is none. */
    private LogEntry.@Nullable RetentionChange retention;

    /** The instance in which this leader has last proposed a change of retention. */
    private long retentionInstance;

    private @Nullable FormerMembers former;
    /** The first instance that the present members decide. */
    private long firstOfMembers = 1;

    public Leadership(ProposerSettings settings, ProposerRules rules, Pipeline pipeline, SubmitQueue queue,
            LogClock clock) {
        this.settings = settings;
        this.rules = rules;
        this.pipeline = pipeline;
        this.reproposals = new Reproposals(settings, rules);
        this.queue = queue;
        this.clock = clock;
        this.acceptors = settings.layout().acceptorsById();
        Set<NodeId> nodes = new LinkedHashSet<>(settings.layout().acceptorNodes());
        nodes.addAll(settings.layout().proposerNodes());
        nodes.addAll(settings.layout().learnerNodes());
        this.heartbeatTo = heartbeatNodes(nodes);
    }

    /** Returns the first batch of a log. The batch holds the genesis entry, which sets the log's limits on sessions. */
    private Bytes genesis() {
        return new EntryWriter(64).genesis(new LogEntry.Genesis(settings.sessionLimits())).levelMarks(level).take();
    }

    /** Sets the protocol level, which determines the kinds of entries that the leader proposes. */
    public void useLevel(int newLevel) {
        level = newLevel;
    }

    /**
     * Updates the known memberships. Heartbeats go to the members of both the newest and the previous membership, so
     * that all those members know the leader during a change.
     */
    public void useMembers(Memberships memberships, @Nullable Membership present) {
        boolean newest = memberships.newest().equals(present);
        firstOfMembers = newest || memberships.previous() == null ? memberships.start() : memberships.previousStart();
        Membership before = memberships.previous();
        former = before != null && newest
                ? new FormerMembers(settings, rules, memberships, before)
                : null;
        Set<NodeId> nodes = memberships.newest().nodes();
        if (memberships.previous() != null) {
            nodes.addAll(memberships.previous().nodes());
        }
        heartbeatTo = heartbeatNodes(nodes);
    }

    /**
     * Returns the recipients of heartbeats. The leader's own node is a recipient only if that node is a replica,
     * because a replica also hosts an acceptor and a learner.
     */
    private List<NodeId> heartbeatNodes(Set<NodeId> nodes) {
        if (!settings.layout().replicas()) {
            nodes.remove(settings.layout().proposer(settings.id()));
        }
        return List.copyOf(nodes);
    }

    /**
     * Begins a leadership after a successful phase 1. The first proposal goes into the lowest instance that is not
     * known to be decided.
     */
    public void begin(PhaseOne won) {
        ballot = won.ballot();
        firstOwn = won.floor() + 1;
        recovered = false;
        fillThrough = 0;
        fillFirst = 0;
        changes.clear();
        heartbeatNanos = MonotonicTime.NEVER;
        pipeline.begin(ballot, firstOwn);
    }

    /** Ends the leadership, and forgets the proposals in flight. */
    public void end() {
        pipeline.end();
        undecided.clear();
        erasures.clear();
        retention = null;
        retentionInstance = 0;
        reproposals.end();
        if (former != null) {
            former.end();
        }
        changes.clear();
        wanted = null;
    }

    /** Schedules a new membership to be proposed next, ahead of the waiting values. */
    public void change(LogEntry.Members entry) {
        wanted = entry;
    }

    /** Schedules an erasure to be proposed ahead of the waiting values (rule E1). */
    public void onEraseRequest(EraseRequest request) {
        if (rules.proposesErasuresAt(level)) {
            erasures.offer(request.erasure(), request.delivered());
        }
    }

    /**
     * Schedules a change of retention (rule K1). A learner that has not delivered the last proposed change cannot know
     * which policy it replaces. Learners repeat their requests, so a request that is ignored here is only delayed.
     */
    public void onRetentionRequest(RetentionRequest request) {
        if (level >= Levels.RETENTION && retention == null && request.delivered() >= retentionInstance) {
            retention = request.change();
        }
    }

    /** Whether a new membership is about to be proposed, or was proposed and is not known to be decided. */
    public boolean isChanging() {
        return wanted != null || !changes.isEmpty();
    }

    /**
     * Removes and returns this leader's earliest proposed membership, if it is known to be decided. The key of the
     * returned entry is the instance of the decision. Returns null if there is no such membership.
     */
    public Map.@Nullable Entry<Long, LogEntry.Members> takeDecidedChange() {
        return changes.isEmpty() || changes.firstKey() > pipeline.watermark() ? null : changes.pollFirstEntry();
    }

    /** Sets the last instance that the present members decide. */
    public void endAfter(long instance) {
        pipeline.endAfter(instance);
        fillFirst = Math.max(fillFirst, instance);
    }

    public void onAccepted(int acceptor, Accepted accepted, long nowNanos) {
        pipeline.onAccepted(acceptor, accepted, nowNanos);
        if (reproposals.isActive()) {
            reproposals.onAccepted(acceptor, accepted);
        }
    }

    /**
     * Passes a page of a promise to {@link Reproposals}, which runs a separate phase 1 for instances that are already
     * decided. The caller has already given the page to the phase 1 that elected this leader.
     */
    public void onPage(int acceptor, PromisePage page, long nowNanos) {
        reproposals.onPage(acceptor, page, nowNanos);
    }

    /**
     * Returns the object that handles reproposals for the instances of the previous membership. Returns null if there
     * is no previous membership, or if the newest membership is not in effect yet.
     */
    public @Nullable FormerMembers former() {
        return former;
    }

    /**
     * Records that an acceptor has trimmed up to {@code trimPoint}. Those instances are decided, and the leader must
     * never propose in them (rule S4).
     */
    public void onTrimmed(PhaseOne phaseOne, long trimPoint) {
        // Forget the changes of members that were proposed in these instances, because another leader may have decided
        // something else there. The node that trimmed the instances knows the resulting membership.
        changes.headMap(trimPoint, true).clear();
        pipeline.onTrimmed(trimPoint);
        phaseOne.raiseFloor(pipeline.next() - 1);
    }

    /**
     * Records the highest instance in which an acceptor has accepted a batch. The leader will fill the log with no-ops
     * up to that instance. Phase 1 hears only a quorum, so it can miss a proposal of an earlier leader. If the instance
     * of the missed proposal stayed undecided, it would block reads (rule M14).
     */
    public void onAcceptedThrough(long instance) {
        if (instance < ProtocolLimits.INSTANCE_MAX) {
            fillThrough = Math.max(fillThrough, rules.fillsThrough(instance));
        }
    }

    /**
     * Handles a learner's request to propose decided instances again. A learner asks for this when it cannot collect a
     * quorum of votes for them.
     */
    public void onRepropose(PhaseOne phaseOne, Repropose request, long nowNanos) {
        if (former != null && former.decided(request.first())) {
            former.onRepropose(phaseOne, request, nowNanos);
            return;
        }
        long first = Math.max(request.first(), Math.max(firstOfMembers, phaseOne.trimFloor() + 1));
        long last = Math.min(request.last(), pipeline.watermark());
        if (!reproposals.isActive() && first >= 1 && first <= last) {
            reproposals.begin(phaseOne, first, last, nowNanos);
        }
    }

    /**
     * Proposes batches, repeats lost messages, and sends a heartbeat if one is due.
     *
     * @param watermark the highest instance up to which all instances are known to be decided
     * @param holdsValues whether the waiting values must stay in the queue, because the leader is handing over
     */
    public void onRound(LogId logId, PhaseOne phaseOne, long watermark, boolean holdsValues, long nowNanos,
            Effects out) {
        batchDueNanos = MonotonicTime.NO_DEADLINE;
        while (!undecided.isEmpty() && undecided.getFirst().instance() <= pipeline.watermark()) {
            queue.onDecided(undecided.removeFirst().values(), nowNanos);
        }
        if (!recovered) {
            recover(phaseOne, nowNanos, out);
        }
        if (recovered && !holdsValues) {
            proposeQueued(phaseOne, nowNanos, out);
        }
        pipeline.onRound(nowNanos, out);
        reproposals.onRound(firstOwn, pipeline::isMember, nowNanos, out);
        if (former != null) {
            former.onRound(nowNanos, out);
        }
        phaseOne.onRound(acceptors, nowNanos, out);
        if (nowNanos >= nextHeartbeatNanos(watermark)) {
            heartbeatNanos = nowNanos;
            announcedWatermark = watermark;
            out.send(heartbeatTo, new Heartbeat(logId, ballot, watermark));
        }
    }

    /**
     * Returns when the next heartbeat is due. A learner that misses a decision normally notices the gap when the votes
     * for the next instance arrive. After the last proposal of a burst, there is no next instance, and the learner
     * depends on the heartbeat. So if nothing is in flight and the latest decision is not announced yet, the heartbeat
     * is sent early, after only a short pause.
     */
    private long nextHeartbeatNanos(long watermark) {
        if (heartbeatNanos == MonotonicTime.NEVER) {
            return MonotonicTime.NEVER;
        }
        boolean tail = pipeline.isIdle() && announcedWatermark < watermark;
        long interval = settings.timing().heartbeatNanos();
        long usualNanos = heartbeatNanos + interval;
        return tail ? Math.min(usualNanos, Math.max(heartbeatNanos, proposedNanos) + interval / 10) : usualNanos;
    }

    /** Proposes again, in order, the batches that phase 1 reported, and fills the gaps with no-ops (rule S4). */
    private void recover(PhaseOne phaseOne, long nowNanos, Effects out) {
        while (!phaseOne.isExhausted()) {
            long instance = pipeline.next();
            if (!phaseOne.covers(instance)) {
                return;
            }
            AcceptedEntry reported = phaseOne.reportedIn(instance);
            Bytes batch = reported != null ? reported.value() : instance == 1 ? genesis() : Bytes.EMPTY;
            if (!pipeline.hasRoom(true)) {
                return;
            }
            propose(phaseOne, batch, nowNanos, out);
        }
        recovered = true;
    }

    /**
     * Proposes the waiting erasures and values. Then fills the log with no-ops up to the highest instance that any
     * acceptor has accepted. Both steps stop when the window is full.
     */
    private void proposeQueued(PhaseOne phaseOne, long nowNanos, Effects out) {
        if (pipeline.next() == 1) {
            propose(phaseOne, genesis(), nowNanos, out);
        }
        LogEntry.Members change = wanted;
        if (change != null && pipeline.hasRoomForMembers(change.distance())) {
            wanted = null;
            propose(phaseOne, change.toBatch(), nowNanos, out);
        }
        fill(phaseOne, fillFirst, nowNanos, out);
        if (erasures.isDue(pipeline.watermark()) && pipeline.next() > fillFirst && pipeline.hasRoom(true)) {
            propose(phaseOne, erasures.take(pipeline.next(), pipeline.batchBytes(), stamp(nowNanos)), nowNanos, out);
        }
        if (retention != null && pipeline.next() > fillFirst && pipeline.hasRoom(true)) {
            retentionInstance = pipeline.next();
            propose(phaseOne, retention.toBatch(), nowNanos, out);
            retention = null;
        }
        while (!queue.isEmpty() && pipeline.next() > fillFirst) {
            if (level >= Levels.TIMESTAMPS && rules.waitsForTime(clock.awaitedUntilNanos(), nowNanos)) {
                batchDueNanos = clock.awaitedUntilNanos();
                break;
            }
            int batchBytesMax = pipeline.batchBytes();
            boolean complete = queue.bytes() >= batchBytesMax || queue.values() >= settings.batching().valuesMax();
            if (!pipeline.hasRoom(complete)) {
                return;
            }
            if (!complete && nowNanos < proposedNanos + queue.intervalNanos()) {
                batchDueNanos = proposedNanos + queue.intervalNanos();
                return;
            }
            SubmitQueue.Batch batch = queue.take(batchBytesMax, stamp(nowNanos));
            valuesProposed += batch.values();
            undecided.add(new Proposed(pipeline.next(), batch.values()));
            propose(phaseOne, batch.bytes(), nowNanos, out);
        }
        fill(phaseOne, fillThrough, nowNanos, out);
    }

    /** Returns the stamp of the next batch. A stored log below level 4 has no mark for an unknown time. */
    private long stamp(long nowNanos) {
        long millis = level >= Levels.TIMESTAMPS ? clock.millis(nowNanos) : LogEntry.Timestamp.NONE;
        return millis == LogEntry.Timestamp.NONE && level >= Levels.BOUND ? LogEntry.Timestamp.UNKNOWN : millis;
    }

    private void fill(PhaseOne phaseOne, long through, long nowNanos, Effects out) {
        while (pipeline.next() <= through && pipeline.hasRoom(true)) {
            propose(phaseOne, Bytes.EMPTY, nowNanos, out);
        }
    }

    private void propose(PhaseOne phaseOne, Bytes batch, long nowNanos, Effects out) {
        long instance = pipeline.next();
        phaseOne.checkMayPropose(instance);
        phaseOne.raiseFloor(instance);
        LogEntry.Members change = LogEntry.Members.in(batch);
        if (change != null) {
            changes.put(instance, change);
            fillFirst = Math.max(fillFirst, instance + change.distance() - 1);
        }
        proposedNanos = nowNanos;
        pipeline.propose(batch, nowNanos, out);
    }

    public long nextDeadlineNanos(long watermark) {
        long work = Math.min(pipeline.nextDeadlineNanos(), reproposals.nextDeadlineNanos());
        if (former != null) {
            work = Math.min(work, former.nextDeadlineNanos());
        }
        return Math.min(nextHeartbeatNanos(watermark), Math.min(work, batchDueNanos));
    }

    /** Returns whether the leader is still proposing again the batches that phase 1 reported. */
    public boolean isRecovering() {
        return !recovered;
    }

    public long valuesProposed() {
        return valuesProposed;
    }

    public long retransmissions() {
        return pipeline.retransmissions() + reproposals.retransmissions()
                + (former == null ? 0 : former.retransmissions());
    }
}
