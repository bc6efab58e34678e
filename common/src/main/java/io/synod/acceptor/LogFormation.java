package io.synod.acceptor;

import io.synod.acceptor.setup.AcceptorRules;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.view.RejoinRemedy;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.role.Effects;
import io.synod.role.Invariant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an acceptor votes (rule S10). A log is formed once, by all acceptors together, and each acceptor
 * notes (durably records) the storage ids of the others. A storage id identifies a store, so an acceptor that loses its
 * store comes back with a new id. The other acceptors still reply with the old id, and the mismatch reveals the loss.
 *
 * <table>
 * <caption>Status</caption>
 * <tr><th>from</th><th>to</th><th>when</th></tr>
 * <tr><td>(start)</td><td>VOTING</td><td>the store remembers a formed log</td></tr>
 * <tr><td>(start)</td><td>OUT</td><td>the store belongs to a log that has ended: the configuration says that a new log
 *     continues it</td></tr>
 * <tr><td>(start)</td><td>OUT</td><td>the store is damaged, and the node runs for its other roles</td></tr>
 * <tr><td>(start)</td><td>FORMING</td><td>otherwise</td></tr>
 * <tr><td>FORMING</td><td>VOTING</td><td>every other acceptor has noted this acceptor's storage id and would form the
 *     same log. A reply counts only if it carries the storage id that this acceptor noted for the sender</td></tr>
 * <tr><td>FORMING</td><td>OUT</td><td>another acceptor knows this acceptor by a different storage id, or names a
 *     different log, or a learner has delivered instances of a different log</td></tr>
 * <tr><td>VOTING</td><td>OUT</td><td>a majority of the learners have delivered instances of another log, and no
 *     learner is known to have delivered instances of this log</td></tr>
 * <tr><td>OUT</td><td>VOTING</td><td>only those learners keep it out, and a learner has delivered instances of this
 *     log</td></tr>
 * <tr><td>VOTING</td><td>OUT</td><td>neither of the newest two memberships includes the acceptor's store</td></tr>
 * <tr><td>FORMING, VOTING, REJOINING</td><td>OUT</td><td>the store failed</td></tr>
 * <tr><td>(start), OUT</td><td>REJOINING</td><td>the acceptor has lost its store, and was told to rejoin</td></tr>
 * <tr><td>FORMING, OUT, REJOINING</td><td>VOTING</td><td>the acceptor has voted in no log, and one of the newest two
 *     memberships names its store</td></tr>
 * </table>
 *
 * Apart from these transitions, only a restart ends OUT. No transition leads back to FORMING. A noted storage id is
 * written once and does not change before the log is formed, and a log id is a hash of all storage ids. So acceptors
 * that agree on the log id before they vote also agree on every store that took part.
 */
final class LogFormation {

    private static final String RESTARTING = "remove the cause, and restart it on the same store";

    /** The state that this acceptor keeps about another acceptor. */
    private static final class Peer {
        /** The first storage id that was heard from the peer. */
        StorageId noted = StorageId.UNKNOWN;
        /**
         * The peer's new storage id, if the peer came back with another store. Replies from that store do not count.
         */
        StorageId changed = StorageId.UNKNOWN;
        /** Whether the peer has noted this acceptor's storage id. */
        boolean answered;
        /** The log that the peer named in its last reply. */
        LogId logId = LogId.UNKNOWN;
    }

    private final int id;
    private final AcceptorRules rules;
    private final Peer[] peers;
    /** The membership that a new log is formed with, once the storage ids are known. */
    private final Membership configured;
    private final @Nullable Continuation continuation;
    private final StorageId own;
    /** Whether the store is unusable, because it has failed or belongs to a log that has ended. */
    private boolean storageFailed;
    private boolean lacksStore;
    /** Whether the store has failed in this process. Only the next start can tell whether it has lost anything. */
    private boolean needsRestart;
    /** The learners that have delivered instances of a log other than this acceptor's. */
    private final BitSet learnersElsewhere = new BitSet();
    /** Whether any learner is known to have delivered instances of the log that this acceptor votes in. */
    private boolean deliveredHere;
    private boolean outForLearners;
    /** Whether the acceptor is out for naming another log than a peer, which their configurations may explain. */
    private boolean mayDiffer;

    private Status status = Status.FORMING;
    private LogId logId = LogId.UNKNOWN;
    /**
     * The log whose instances a learner says it has delivered. This field is set only while the status is FORMING.
     */
    private LogId deliveredLog = LogId.UNKNOWN;
    private String deliveredBy = "";
    private String reason = "";
    private @Nullable String removed;
    /** The memberships that another node sent while this acceptor had no log. */
    private @Nullable Memberships told;

    /**
     * @param continuation describes the former log that a newly formed log continues; null if there is no former log
     */
    LogFormation(int id, AcceptorRules rules, Membership configured, @Nullable Continuation continuation,
            AcceptorRecovery recovered) {
        this.id = id;
        this.rules = rules;
        this.continuation = continuation;
        this.configured = configured;
        int acceptors = configured.layout().acceptors();
        deliveredHere = recovered.trimPoint() > 0;
        own = recovered.storageId();
        if (recovered.noted().size() > acceptors && !recovered.logId().isKnown()) {
            throw new IllegalArgumentException("the store knows " + recovered.noted().size()
                    + " acceptors; configured are " + acceptors);
        }
        peers = new Peer[Math.max(acceptors, recovered.noted().size())];
        for (int i = 0; i < peers.length; i++) {
            peers[i] = new Peer();
            if (i < recovered.noted().size()) {
                peers[i].noted = recovered.noted().get(i);
            }
        }
        StorageId self = peers[id].noted;
        Invariant.check(!self.isKnown() || self.equals(own) || self.generation() < own.generation(), "S10",
                "the store of acceptor %s is %s but notes %s", id, own, self);
        peers[id].noted = own;
        LogId remembered = recovered.logId();
        if (continuation != null && continuation.ends(remembered)) {
            // A store of an ended log turns up when a destroyed acceptor is restored from a copy. Leave the log id
            // unknown, so that it is not announced. Otherwise learners would believe that the other acceptors belong to
            // the ended log too.
            storageFailed = true;
            stayOut("its store is of log " + remembered + ", which ended at instance " + continuation.lastOf(remembered)
                    + ": another log continues it");
            return;
        }
        if (recovered.logId().isKnown()) {
            logId = recovered.logId();
            become(Status.VOTING);
        } else if (recovered.rejoins()) {
            become(Status.REJOINING);
        }
    }

    Status status() {
        return status;
    }

    StorageId own() {
        return own;
    }

    /** The log that this acceptor votes, or voted, in. */
    LogId logId() {
        return logId;
    }

    /** The storage ids known, by acceptor id. */
    List<StorageId> noted() {
        return Arrays.stream(peers).map(peer -> peer.noted).toList();
    }

    /**
     * Sends a {@link Form} to each other acceptor that does not agree on the log yet. An acceptor that has lost its
     * store also keeps sending, until it receives the memberships. The memberships show whether its new store is
     * already a member.
     *
     * @param nodes the nodes of all acceptors, by id
     */
    void ask(List<NodeId> nodes, Effects effects) {
        if (status != Status.FORMING && !(isReplaceable() && told == null)) {
            return;
        }
        Form form = new Form(own);
        for (int i = 0; i < peers.length; i++) {
            if (i != id && isMember(i) && !agrees(peers[i])) {
                effects.send(nodes.get(i), form);
            }
        }
    }

    /** Notes the storage id of another acceptor and sends a reply, whatever the status of this acceptor is. */
    void onForm(int acceptorId, NodeId node, Form form, Effects effects) {
        if (lacksStore) {
            // The note would not be durable, and the reply would let emptied acceptors form a second log.
            return;
        }
        note(acceptorId, form.storageId(), effects);
        effects.send(node, new FormReply(peers[acceptorId].noted, own, logToName()));
        judge();
    }

    void onFormReply(int acceptorId, FormReply reply, Effects effects) {
        if (status != Status.FORMING) {
            return;
        }
        note(acceptorId, reply.own(), effects);
        Peer peer = peers[acceptorId];

        if (!reply.noted().equals(own)) {
            stayOut("acceptor " + acceptorId + " knew this acceptor by storage id " + reply.noted() + ", now it is "
                    + own + ": it has lost what it knew");
        } else if (reply.own().equals(peer.noted)) {
            peer.answered = true;
            peer.logId = reply.logId();
            judge();
        }
    }

    /**
     * Records that a configured learner has delivered instances of a log. If it is not this acceptor's log, either the
     * learner or the acceptors have the wrong stores.
     *
     * <p>If only a minority of the learners name another log, those learners are wrong and must refuse to run. If a
     * majority do, the acceptors must all have lost their stores and then formed a new log, so this acceptor stops
     * voting. However, it keeps voting, or votes again, if any learner is known to have delivered instances of the
     * acceptor's log. A restart would do that too, but an acceptor in memory would lose its votes by it.
     */
    void onDelivered(int learnerId, LogId log) {
        if (continuation != null && continuation.ends(log)) {
            return;
        }
        String by = "learner " + learnerId;
        switch (status) {
            case REJOINING -> {}
            case OUT -> {
                if (outForLearners && log.equals(logId) && !storageFailed && removed == null) {
                    outForLearners = false;
                    deliveredHere = true;
                    become(Status.VOTING);
                }
            }
            case VOTING -> {
                learnersElsewhere.set(learnerId, !log.equals(logId));
                deliveredHere |= log.equals(logId);
                if (!deliveredHere && learnersElsewhere.cardinality() > configured.learners().size() / 2) {
                    outForLearners = true;
                    stayOut(by + " has delivered in log " + log + ", this acceptor is of log " + logId
                            + ": start learners and acceptors with the directories that belong together,"
                            + " and empty none");
                }
            }
            case FORMING -> {
                if (deliveredLog.isKnown() && !deliveredLog.equals(log)) {
                    stayOut(by + " has delivered in log " + log + ", " + deliveredBy + " in log " + deliveredLog);
                } else {
                    deliveredLog = log;
                    deliveredBy = by;
                    judge();
                }
            }
        }
    }

    /**
     * Records that a configured learner has delivered nothing. If it named another log before, its store has since been
     * replaced, so it no longer counts as a learner of that log.
     */
    void onNothingDelivered(int learnerId) {
        learnersElsewhere.clear(learnerId);
    }

    /**
     * Records that the store has failed. The acceptor stops voting, because its promises and votes could be lost
     * (rule S2).
     */
    void onStorageFailed(String reason) {
        needsRestart |= !storageFailed;
        storageFailed = true;
        if (status != Status.OUT) {
            stayOut("its store has failed: " + reason + "; " + RESTARTING);
        }
    }

    void startWithoutStore(String damage) {
        lacksStore = true;
        storageFailed = true;
        stayOut(damage);
    }

    private boolean isMember(int acceptor) {
        return configured.layout().acceptorIds().contains(acceptor);
    }

    /** How many other acceptors must agree before the log is formed. */
    int others() {
        return configured.acceptors().size() - 1;
    }

    /** How many other acceptors have noted this acceptor's storage id and would form the same log. */
    int agreed() {
        int count = 0;
        for (int i = 0; i < peers.length; i++) {
            if (i != id && agrees(peers[i])) {
                count++;
            }
        }
        return count;
    }

    /** Forms the log: the acceptor votes from now on. */
    void form(Effects effects) {
        join(formed(), effects);
    }

    private Memberships formed() {
        return formedAt(configured.level());
    }

    private Memberships formedAt(int level) {
        return Memberships.formed(configured.atLevel(level).formed(noted()), continuation);
    }

    private void join(Memberships memberships, Effects effects) {
        become(Status.VOTING);
        logId = memberships.logId();
        effects.write(new AcceptorWrite.LogFormed(logId));
        effects.adopt(memberships);
    }

    /** Reconstructs the memberships for a store that has a formed log but no memberships, as in store format 1. */
    Memberships remembered() {
        // The log may have been formed at a protocol level other than the configured level. The level is hashed into
        // the log id, so try each level until the id matches.
        for (int level = Levels.OWN.lowest(); level <= Levels.OWN.highest(); level++) {
            if (candidate().isKnown() && formedAt(level).logId().equals(logId)) {
                return formedAt(level);
            }
        }
        return new Memberships(logId, LogId.UNKNOWN, configured.atLevel(Levels.OLDEST).formed(noted()), 1, null, 1);
    }

    /**
     * Handles the memberships that another node sent. If this acceptor is still forming a log, the memberships show
     * that the other acceptors have already formed the log, with or without this acceptor's store.
     */
    void onMemberships(Memberships memberships, Effects effects) {
        if (memberships.number() == 0) {
            return;
        }
        if (status == Status.FORMING || isReplaceable()) {
            told = memberships;
            if (status == Status.FORMING || memberships.number() > 1 || wouldForm(memberships.logId())) {
                joinIfNamed(memberships, effects);
            }
        } else if (memberships.number() > 1 && memberships.logId().equals(logId)) {
            leaveUnlessNamed(memberships);
        }
        // If the members of this log have changed, learners must have delivered instances of this log.
        deliveredHere |= memberships.number() > 1 && memberships.logId().equals(logId);
    }

    /** An acceptor may have stayed out only because another one was configured wrongly, and has been corrected. */
    private boolean wouldForm(LogId log) {
        return log.equals(candidate()) && (!deliveredLog.isKnown() || deliveredLog.equals(log));
    }

    private void joinIfNamed(Memberships memberships, Effects effects) {
        StorageId named = memberships.newest().storageIdOf(id);
        if (rules.isMember(memberships, id, own)) {
            noteMembers(memberships, effects);
            join(memberships, effects);
        } else if (named.isKnown() && status != Status.REJOINING) {
            stayOut("the others have formed log " + memberships.logId() + " with storage id " + named
                    + " of this acceptor, now it is " + own + ": it has lost what it knew");
        }
    }

    /**
     * If the newest membership no longer names this acceptor's store, records the removal. A removal is final
     * (rule M10). The acceptor still serves the instances that it helped to decide, and stops voting only at the next
     * change of members.
     */
    private void leaveUnlessNamed(Memberships memberships) {
        if (memberships.newest().names(id, own)) {
            return;
        }
        removed = "it was removed: membership " + memberships.number() + " of log " + logId
                + " does not include its store " + own;
        if (status == Status.VOTING && !rules.isMember(memberships, id, own)) {
            stayOut(removed);
        }
    }

    /**
     * Returns a text that reports the removal of this acceptor's store; null if the store is still in the membership,
     * or was never in it.
     */
    @Nullable
    String removed() {
        return removed;
    }

    /**
     * Whether the loss of its former store is all that keeps this acceptor from voting. A change of members can then
     * admit its new store.
     */
    private boolean isReplaceable() {
        return (status == Status.OUT || status == Status.REJOINING) && !storageFailed && !outForLearners
                && !logId.isKnown();
    }

    private void noteMembers(Memberships memberships, Effects effects) {
        if (memberships.number() == 1) {
            for (Member acceptor : memberships.newest().acceptors()) {
                note(acceptor.id(), acceptor.storageId(), effects);
            }
        }
    }

    /** Whether another node has said that a log is already formed. This acceptor then forms no other log. */
    boolean isLogKnown() {
        return told != null;
    }

    // Rejoining

    /** An acceptor that rejoins forms no log, even after a restart. So it must not rejoin while no log is formed. */
    private boolean awaitsCorrection() {
        return mayDiffer && told == null && !storageFailed;
    }

    /** Returns what an operator must do so that the acceptor votes again. */
    RejoinRemedy remedy() {
        if (status == Status.FORMING || status == Status.VOTING || outForLearners || removed != null
                || awaitsCorrection() || needsRestart) {
            return RejoinRemedy.NONE;
        }
        Membership members = told == null ? configured : told.newest();
        if (!members.layout().acceptorIds().contains(id) && isReplaceable()) {
            return RejoinRemedy.ADD;
        }
        if (members.quorums().phase2() == members.quorums().acceptors()) {
            return RejoinRemedy.NEW_CLUSTER;
        }
        if (!isReplaceable()) {
            return RejoinRemedy.EMPTY_AND_REJOIN;
        }
        return status == Status.OUT ? RejoinRemedy.REJOIN : RejoinRemedy.NONE;
    }

    /**
     * Starts rejoining. The acceptor's beacons then carry the status REJOINING. This status asks the leader to replace
     * the lost store with the new one through a change of members. A second call changes nothing.
     *
     * @return the reason why the acceptor cannot rejoin; null if it is now rejoining
     */
    @Nullable
    String rejoin(Effects effects) {
        String obstacle = obstacle();
        if (obstacle == null && status == Status.OUT) {
            become(Status.REJOINING);
            effects.write(new AcceptorWrite.ToldToRejoin(own));
        }
        return obstacle;
    }

    private @Nullable String obstacle() {
        if (removed != null) {
            return removed + "; stop it, empty its directory, start it again, and add it to the members";
        }
        if (outForLearners) {
            return "it has lost nothing, and a rejoin would discard what it holds (" + reason
                    + "); then start it again";
        }
        if (needsRestart) {
            return "its store has failed, but its data may be intact: " + RESTARTING;
        }
        if (awaitsCorrection()) {
            return "it knows of no log that it could rejoin (" + reason + ")";
        }
        return switch (remedy()) {
            case NEW_CLUSTER ->
                    "with a phase-2 quorum of all acceptors nothing is decided without the lost store, so no"
                            + " other can take its place";
            case EMPTY_AND_REJOIN -> "its store cannot be used (" + reason
                    + "): " + RejoinRemedy.EMPTYING + ", and then tell it to rejoin";
            case ADD -> "it is not among the members any more: add it to them again";
            case NONE, REJOIN -> switch (status) {
                case VOTING -> "it votes: there is nothing to rejoin";
                case FORMING -> "its log is being formed (" + waitingFor()
                        + "): whether it has lost anything is known when those acceptors have answered";
                case OUT, REJOINING -> null;
            };
        };
    }

    /** Explains the status: which nodes the acceptor is waiting for, which log it votes in, or why it does not vote. */
    String reason() {
        return switch (status) {
            case VOTING -> removed == null ? "votes in log " + logId
                    : removed + "; it only serves what was decided before";
            case REJOINING -> "rejoins with store " + own + ", which a leader must make a member";
            case OUT -> reason;
            case FORMING -> waitingFor();
        };
    }

    private String waitingFor() {
        if (told != null) {
            return "log " + told.logId() + " is formed without it: add it to the members";
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < peers.length; i++) {
            Peer peer = peers[i];
            if (i == id || !isMember(i) || (peer.answered && !peer.changed.isKnown())) {
                continue;
            }
            text.append(text.isEmpty() ? "waits for " : ", ").append("acceptor ").append(i);
            if (peer.changed.isKnown()) {
                text.append(" (was ").append(peer.noted).append(", came back as ").append(peer.changed).append(')');
            }
        }
        if (text.isEmpty()) {
            text.append("waits until all acceptors know each other");
        }
        if (deliveredLog.isKnown()) {
            text.append("; ").append(deliveredBy).append(" has delivered in log ").append(deliveredLog);
        }
        return text.toString();
    }

    private void note(int acceptorId, StorageId storageId, Effects effects) {
        Peer peer = peers[acceptorId];
        if (!peer.noted.isKnown()) {
            peer.noted = storageId;
            effects.write(new AcceptorWrite.StorageNoted(acceptorId, storageId));
        } else if (!peer.noted.equals(storageId)) {
            peer.changed = storageId;
        }
    }

    /** The id of the log that this acceptor would form; unknown until it knows the storage ids of all acceptors. */
    private LogId candidate() {
        for (Member acceptor : configured.acceptors()) {
            if (!peers[acceptor.id()].noted.isKnown()) {
                return LogId.UNKNOWN;
            }
        }
        return formed().logId();
    }

    /** Returns the log id for a {@link FormReply}. The receiver compares this id with the log id that it would form. */
    private LogId logToName() {
        if (logId.isKnown()) {
            return logId;
        }
        return deliveredLog.isKnown() ? deliveredLog : candidate();
    }

    private boolean agrees(Peer peer) {
        return peer.answered && peer.logId.equals(candidate());
    }

    /** Sets the status to OUT if a learner or another acceptor names a log that this acceptor would not form. */
    private void judge() {
        LogId candidate = candidate();
        if (status != Status.FORMING || !candidate.isKnown()) {
            return;
        }
        if (deliveredLog.isKnown() && !deliveredLog.equals(candidate)) {
            stayOut(deliveredBy + " has delivered in log " + deliveredLog + ", this acceptor can only form log "
                    + candidate);
            return;
        }
        for (int i = 0; i < peers.length; i++) {
            Peer peer = peers[i];
            if (peer.answered && peer.logId.isKnown() && !peer.logId.equals(candidate)) {
                mayDiffer = continuation != null || formsAtOtherLevel(peer.logId);
                stayOut("acceptor " + i + " knows log " + peer.logId + ", this acceptor can only form log " + candidate
                        + (formsAtOtherLevel(peer.logId)
                                ? ": they form logs at different protocol levels; give all the same version and"
                                        + " paxos.cluster.forming-level"
                                : ": an acceptor was restarted or wiped before the log was formed, or all acceptors"
                                        + " were restarted or wiped afterwards")
                        + (continuation == null ? "" : "; or they differ in paxos.cluster.continues"));
                return;
            }
        }
    }

    private boolean formsAtOtherLevel(LogId named) {
        return IntStream.rangeClosed(Levels.OWN.lowest(), Levels.OWN.highest())
                .anyMatch(level -> formedAt(level).logId().equals(named));
    }

    private void stayOut(String why) {
        become(Status.OUT);
        reason = why;
    }

    private void become(Status next) {
        boolean allowed = switch (status) {
            case FORMING -> next != Status.FORMING;
            case VOTING -> next == Status.OUT;
            case REJOINING -> next == Status.VOTING || next == Status.OUT;
            case OUT -> next == Status.REJOINING || next == Status.VOTING || next == Status.OUT;
        };
        Invariant.check(allowed, "S10", "acceptor %s cannot go from %s to %s", id, status, next);
        status = next;
    }
}
