package io.synod.simulation.check;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import io.synod.role.Output;
import io.synod.role.Write;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.DecidedLevels;
import io.synod.simulation.reference.LogMirror;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Sees every write that becomes durable, every message that leaves its sender and every output, and checks them against
 * the rules and against each other.
 */
public final class ClusterChecker {

    /** The members with which the present log begins. */
    private ClusterLayout founders;
    private final int trimMin;
    private final Checks checks;
    private final LogMirror log;
    private final LogFormationCheck formation;
    private final AcceptorMirror[] acceptors;
    private final boolean[] commitFailed;
    /** Acceptors whose stores were created after the log was formed. */
    private final BitSet later = new BitSet();
    /** The learners that an operator has asked to exclude, which goes below {@code trimMin} on purpose. */
    private final BitSet excluded = new BitSet();

    /**
     * The highest trim point that a beacon has named. An acceptor drops instances before that is durable, and may be
     * lost since.
     */
    private long dropped;

    /** The last instance that was taken over from a former log. */
    private long takenOver;
    private boolean demandsDisks;
    private final LearnerMirrors learners;
    private final Map<Ballot, LogId> logsOfBallots = new TreeMap<>();
    private final DecidedLevels levels;
    private final Set<Long> proposedBatches = new HashSet<>();

    /**
     * @param spares how many acceptors there are beside the first members
     * @param learners how many learners there are, members or not
     * @param trimMin at how many learners at least everything trimmed is durable
     */
    public ClusterChecker(ClusterLayout layout, Quorums quorums, int spares, int learners, int trimMin,
            Checks checks) {
        int ids = layout.acceptors() + spares;
        this.founders = layout;
        this.levels = new DecidedLevels(checks);
        this.trimMin = trimMin;
        this.checks = checks;
        this.log = new LogMirror(quorums, checks);
        this.formation = new LogFormationCheck(layout.acceptorIds(), ids, checks);
        this.acceptors = new AcceptorMirror[ids];
        this.commitFailed = new boolean[ids];
        this.learners = new LearnerMirrors(learners, log, checks);
    }

    /** Says that some member always has a disk and is never excluded, so that no trim may rest on memory alone. */
    public void demandDisks() {
        demandsDisks = true;
    }

    public LogMirror log() {
        return log;
    }

    /** Returns a check for one incarnation of a proposer. */
    public ProposalCheck newProposalCheck(NodeId proposer) {
        return new ProposalCheck(proposer.toString(), acceptors.length, log.decided().members(), checks);
    }

    /** Returns a check for one incarnation of a proposer. */
    public TimeCheck newTimeCheck(NodeId proposer, LongSupplier trueMillis) {
        return new TimeCheck(proposer, trueMillis, checks);
    }

    /** Notes that a batch is proposed, and returns whether that happens for the first time. */
    public boolean isNew(Accept accept) {
        return proposedBatches.add(accept.value().checksum());
    }

    /** The protocol level of an instance. */
    public int levelAt(long instance) {
        return levels.at(instance, log.decided().members());
    }

    /** The protocol level of the next instance. */
    public int level() {
        return levelAt(log.decided().watermark() + 1);
    }

    /** Whether the log is formed. */
    public boolean isFormed() {
        return formation.log().isKnown();
    }

    /** Whether an acceptor's store records that the log is formed. */
    public boolean isFormed(int acceptor) {
        return acceptors[acceptor] != null && acceptors[acceptor].logId().isKnown();
    }

    /** Whether the stores of all founders record that the log is formed. */
    public boolean isFormedEverywhere() {
        return IntStream.range(0, acceptors.length).filter(founders.acceptorIds()::contains).allMatch(this::isFormed);
    }

    /** Whether a log was lost with the stores of all acceptors. */
    public boolean isLost(LogId log) {
        return formation.isLost(log);
    }

    /** Whether a ballot was drawn for a log that has been lost since. */
    public boolean isOfLostLog(Ballot ballot) {
        LogId drawnFor = logsOfBallots.get(ballot);
        return drawnFor != null && isLost(drawnFor);
    }

    /** The log that was formed, or {@link LogId#UNKNOWN}. */
    public LogId logId() {
        return formation.log();
    }

    /** An acceptor gets a new store, with nothing in it but its id. */
    public void storeCreated(int acceptor, StorageId storageId) {
        acceptors[acceptor] = new AcceptorMirror(acceptor, acceptors.length, checks);
        acceptors[acceptor].writeKnown(acceptor, storageId);
        later.set(acceptor, isFormed());
        if (later.cardinality() == acceptors.length
                && IntStream.range(0, acceptors.length).noneMatch(this::isFormed)) {
            loseLog();
        }
    }

    /** All acceptors have lost their stores: nothing of the log is left but what learners have. */
    private void loseLog() {
        formation.lose(founders.acceptorIds());
        levels.continueAfter(0, log.decided().members());
        log.startAnew();
        dropped = 0;
        later.clear();
        learners.loseLog();
    }

    /**
     * The stores of all acceptors are gone for good, and another log will continue after an instance.
     *
     * @param runsOn whether a learner keeps running in the log that it is in
     */
    public void continueAfter(long last, ClusterLayout members, Quorums quorums, IntPredicate runsOn) {
        learners.continueAfter(last, runsOn);
        founders = members;
        formation.lose(members.acceptorIds());
        levels.continueAfter(last, log.decided().members());
        log.continueAfter(last);
        log.decided().members().formWith(quorums);
        excluded.clear();
        Arrays.fill(acceptors, null);
        dropped = 0;
        takenOver = last;
        later.clear();
    }

    /** Returns a checker for the members that stay in the present log. Call this just before {@link #continueAfter}. */
    public FormerLogCheck splitOff() {
        return new FormerLogCheck(logId(), log.decided().copy(), acceptors.clone(), this, checks);
    }

    /** The last instance that the present log has taken over from a former log; 0 for none. */
    public long takenOver() {
        return takenOver;
    }

    /** The log for which a ballot was drawn; unknown if no prepare at that ballot has been seen. */
    LogId logOf(Ballot ballot) {
        return logsOfBallots.getOrDefault(ballot, LogId.UNKNOWN);
    }

    /** A commit of an acceptor's store failed: nothing that rests on the store may leave until it has a new one. */
    public void commitFailed(int acceptor) {
        commitFailed[acceptor] = true;
    }

    /** A new process may vote from a store whose last commit has failed (rule A5). */
    public void acceptorStarted(int acceptor) {
        commitFailed[acceptor] = false;
    }

    /** Whether a commit of an acceptor's process failed, so that nothing that rests on it may leave. */
    public boolean hasCommitFailed(int acceptor) {
        return commitFailed[acceptor];
    }

    /** A learner starts, with everything up to an instance; {@code durable} says whether it has a store. */
    public void learnerStarted(int learner, long remembered, boolean durable) {
        learners.restarting(learner).restart(remembered, durable);
    }

    /** A learner starts on the store of another log, in which it had delivered up to an instance. */
    public void learnerStartedElsewhere(int learner, long remembered) {
        learners.restarting(learner).restartElsewhere(remembered);
    }

    /** Whether a learner has started on the store of another log, or with a wrong configuration. */
    public boolean isElsewhere(int learner) {
        return learners.get(learner).isElsewhere();
    }

    /** Whether a learner has not started since it was left running in a former log. */
    public boolean isLeftBehind(int learner) {
        return learners.isLeftBehind(learner);
    }

    /** The nodes that belong to the cluster: until members change, those that its log was formed with. */
    public ClusterLayout members() {
        Membership newest = log.decided().members().newest();
        return newest == null ? founders : newest.layout();
    }

    public Ids memberLearners() {
        return members().learnerIds();
    }

    /** An operator asks acceptors not to wait for a learner. */
    public void learnerExcluded(int learner) {
        excluded.set(learner);
    }

    /** How far an acceptor's store is trimmed. */
    public long trimPoint(int acceptor) {
        return acceptors[acceptor] == null ? 0 : acceptors[acceptor].trimPoint();
    }

    /**
     * A learner that left is switched off: one that stayed must have had all that was decided before (rule M10).
     *
     * @param before the last instance of the members that it left
     */
    public void learnerLeft(int learner, long before) {
        Ids members = memberLearners();
        checks.that(
                !members.contains(learner)
                        && IntStream.range(0, members.end()).filter(members::contains)
                                .anyMatch(id -> learners.get(id).durableEver() >= before),
                "M10",
                "learner %d may go, but none that stays has ever held all up to %d",
                learner,
                before);
    }

    /** The store of a learner takes nothing after an instance; {@link Long#MAX_VALUE} if it takes all. */
    public void learnerBlocked(int learner, long through) {
        learners.get(learner).block(through);
    }

    /** The store of a learner has failed. */
    public void learnerFailed(int learner) {
        learners.get(learner).fail();
    }

    /** What a learner delivered up to an instance has become durable. */
    public void learnerStored(int learner, long through) {
        if (!isLeftBehind(learner)) {
            learners.get(learner).store(through);
        }
    }

    /** A learner is told of holes in its store. */
    public void learnerDamaged(int learner, InstanceRanges holes) {
        learners.get(learner).damage(holes);
    }

    /** A learner's store knows of no other holes than these any more. */
    public void learnerHealed(int learner, InstanceRanges left) {
        learners.get(learner).healAllBut(left);
    }

    /** A learner starts with an instance up to which an operator has given its holes up; 0 for none. */
    public void learnerGaveUp(int learner, long through) {
        learners.get(learner).passHoles(Math.max(through, dropped));
    }

    /** The last instance that a learner has delivered. */
    public long delivered(int learner) {
        return learners.get(learner).delivered();
    }

    /** Whether a learner has stopped for good. */
    public boolean isStopped(int learner) {
        return learners.get(learner).isStopped();
    }

    /** Writes of an acceptor have become durable, in this order. */
    public void durable(int acceptor, List<Write> writes) {
        AcceptorMirror mirror = acceptors[acceptor];
        for (Write write : writes) {
            if (write instanceof AcceptorWrite acceptorWrite) {
                durable(acceptor, mirror, acceptorWrite);
            }
        }
        log.catchUp();
    }

    private void durable(int acceptor, AcceptorMirror mirror, AcceptorWrite write) {
        switch (write) {
            case AcceptorWrite.Promised promised -> mirror.writePromise(promised.ballot());
            case AcceptorWrite.BatchAccepted accepted -> {
                mirror.writeAccept(accepted.ballot(), accepted.instance(), accepted.batch());
                voted(acceptor, mirror);
                checks.that(!isOfLostLog(accepted.ballot()), "R1",
                        "acceptor %d accepts in instance %d at %s, a ballot of a former log", acceptor,
                        accepted.instance(), accepted.ballot());
                checks.that(
                        log.decided().members().votes(acceptor, mirror.known(acceptor), accepted.instance()),
                        "M6",
                        "acceptor %d accepts in instance %d, but is not one of those that decide it",
                        acceptor,
                        accepted.instance());
                log.decided().voted(acceptor, accepted.ballot(), accepted.instance(), accepted.batch());
            }
            case AcceptorWrite.StorageNoted noted -> {
                mirror.writeKnown(noted.acceptorId(), noted.storageId());
                formation.noted(acceptor, noted.acceptorId(), noted.storageId());
            }
            case AcceptorWrite.LogFormed formed -> {
                mirror.writeLogId(formed.logId());
                formation.formed(acceptor, mirror.known(acceptor), formed.logId(), isAdded(acceptor, mirror));
                if (!later.get(acceptor) && founders.acceptorIds().contains(acceptor)) {
                    log.decided().members().formed(acceptor, mirror.known(acceptor));
                }
            }
            case AcceptorWrite.MembershipsKnown(Memberships memberships) -> {
                formation.belongs(acceptor, memberships);
                if (memberships.number() == 1) {
                    levels.formed(memberships.newest().level());
                }
                checks.that(
                        memberships.number() == 1
                                || memberships.newest().equals(log.decided().members().at(memberships.start())),
                        "M4",
                        "acceptor %d goes by membership %d, which was not decided",
                        acceptor,
                        memberships.number());
            }
            case AcceptorWrite.WatermarkKnown(long watermark) -> checks.that(
                    watermark <= log.decided().watermark(),
                    "S4",
                    "acceptor %d takes all up to %d for decided, but only %d instances are",
                    acceptor,
                    watermark,
                    log.decided().watermark());
            case AcceptorWrite.TrimAdvanced trimmed -> {
                checks.that(
                        trimmed.trimPoint() <= log.decided().watermark(),
                        "S9",
                        "acceptor %d trims to %d, but only %d instances are decided",
                        acceptor,
                        trimmed.trimPoint(),
                        log.decided().watermark());
                long durable = learners.everHolding(trimmed.trimPoint());
                checks.that(
                        durable >= (trimmed.trimPoint() == takenOver ? 1
                                : Math.max(1, trimMin - excluded.cardinality())),
                        "S9",
                        "acceptor %d trims to %d, which was ever durable at %d learners",
                        acceptor,
                        trimmed.trimPoint(),
                        durable);
                checks.that(!demandsDisks || learners.wasEverOnADisk(trimmed.trimPoint()), "S9",
                        "acceptor %d trims to %d, which no learner has had on a disk", acceptor, trimmed.trimPoint());
                mirror.writeTrim(trimmed.trimPoint());
            }
            case AcceptorWrite.ToldToRejoin told -> checks.that(
                    !mirror.logId().isKnown() && told.storageId().equals(mirror.known(acceptor)),
                    "S10",
                    "acceptor %d rejoins with a store that has voted",
                    acceptor);
        }
    }

    /** A message leaves for another node, or reaches another role of the same one. */
    public void sent(NodeId from, NodeId to, Message message) {
        switch (message) {
            case PromisePage promise -> {
                AcceptorMirror mirror = sender(from.id());
                voted(from.id(), mirror);
                mirror.checkSent(promise);
                for (AcceptedEntry entry : promise.entries()) {
                    log.decided().proposed(entry.ballot(), entry.instance(), entry.value().checksum());
                }
                checkWatermark(from, promise.watermark());
            }
            case Accepted vote -> {
                AcceptorMirror mirror = sender(from.id());
                Accepted accepted = mirror.asForMembers(to, vote);
                voted(from.id(), mirror);
                mirror.checkSent(accepted.ballot(), accepted.instance(), accepted.checksum());
                log.decided().proposed(accepted.ballot(), accepted.instance(), accepted.checksum());
                if (accepted.value() != null && accepted.envelopes()) {
                    mirror.checkEnvelopes(accepted);
                } else if (accepted.value() != null) {
                    checks.that(
                            accepted.value().checksum() == accepted.checksum(),
                            "S5",
                            "%s sends another value of instance %d than it names",
                            from,
                            accepted.instance());
                }
            }
            case Prepare prepare -> {
                LogId before = logsOfBallots.put(prepare.ballot(), prepare.logId());
                checks.that(before == null || before.equals(prepare.logId()), "R3", "%s uses %s in the logs %s and %s",
                        from, prepare.ballot(), before, prepare.logId());
            }
            case Accept accept -> {
                if (!isOfLostLog(accept.ballot())) {
                    log.decided().proposed(accept.ballot(), accept.instance(), accept.value().checksum());
                }
            }
            case Form form -> sender(from.id()).checkKnown(from.id(), form.storageId());
            case FormReply reply -> {
                sender(from.id()).checkKnown(to.id(), reply.noted());
                sender(from.id()).checkKnown(from.id(), reply.own());
            }
            case Trimmed trimmed -> sender(from.id()).checkTrimmed(trimmed.trimPoint());
            case TrimState state -> sender(from.id()).checkTrimmed(state.trimPoint());
            case Heartbeat heartbeat -> {
                if (!formation.isLost(heartbeat.logId())) {
                    checkWatermark(from, heartbeat.watermark());
                }
            }
            case AcceptorBeacon state -> {
                checkWatermark(from, state.watermark());
                dropped = Math.max(dropped, state.trimPoint());
                learners.trimmed(dropped);
            }
            case LearnerRegistered ok -> checkWatermark(from, ok.watermark());
            case Report report -> learners.sent(from, report, formation.log());
            default -> checks.passed();
        }
    }

    private void voted(int acceptor, AcceptorMirror mirror) {
        formation.voted(acceptor, mirror.known(acceptor), isAdded(acceptor, mirror));
    }

    /** Whether later members than those that formed the log included an acceptor's store. */
    private boolean isAdded(int acceptor, AcceptorMirror mirror) {
        return log.decided().members().everNamed(acceptor, mirror.known(acceptor));
    }

    private AcceptorMirror sender(int acceptor) {
        checks.that(!commitFailed[acceptor], "S2", "acceptor %d states what it knows after a failed commit", acceptor);
        return acceptors[acceptor];
    }

    /** A watermark must be true, whichever node states it. */
    private void checkWatermark(NodeId from, long watermark) {
        checks.that(
                watermark <= log.decided().watermark(),
                "S6",
                "%s states that all up to %d is decided, but it is only up to %d",
                from,
                watermark,
                log.decided().watermark());
    }

    /** A learner has recorded a report, which leaves later: in a replica perhaps only after a commit. */
    public void recorded(int learner, Report report) {
        learners.recorded(learner, report);
    }

    /** A learner has recorded that it has everything up to an instance, which takes effect at the end of the round. */
    public void recorded(int learner, long instance) {
        learners.get(learner).record(instance);
    }

    /** A learner hands an output to its service. */
    public void output(int learner, Output output) {
        learners.output(learner, output, () -> IntStream.range(0, acceptors.length).mapToLong(this::trimPoint)
                .reduce(dropped, Math::max));
    }
}
