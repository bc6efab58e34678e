package io.synod.simulation.node;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Role;
import io.synod.role.Sender;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.ProposalCheck;
import io.synod.simulation.check.ReadCheck;
import io.synod.simulation.check.TimeCheck;
import io.synod.simulation.check.TrimCheck;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a role and checks what the network does not show: what the roles of one node send each other, which reports an
 * acceptor was given when it decides to trim (rule S9), and which promises a proposer has when it proposes (S4).
 */
public final class WatchedRole implements Role {

    private final Role role;
    private final NodeId self;
    private final ClusterChecker checker;
    private final LearnerStores learnerStores;
    private final @Nullable TrimCheck trims;
    private final ProposalCheck proposals;
    private final ReadCheck reads;
    private final TimeCheck times;
    private final Predicate<Message> loses;
    private final BooleanSupplier isWatched;

    /**
     * @param trims what an acceptor goes by when it trims
     * @param loses says whether a message gets lost before it reaches the role
     * @param isWatched false once the role has stayed behind in a former log, which has a checker of its own
     */
    public WatchedRole(Role role, NodeId self, TrimCheck.Limits trims, TimeCheck times, ClusterChecker checker,
            LearnerStores learnerStores, Predicate<Message> loses, BooleanSupplier isWatched) {
        this.isWatched = isWatched;
        this.loses = loses;
        this.role = role;
        this.self = self;
        this.checker = checker;
        this.learnerStores = learnerStores;
        this.proposals = checker.newProposalCheck(self);
        this.times = times;
        this.reads = new ReadCheck(self);
        this.trims = role.type() == RoleType.ACCEPTOR ? new TrimCheck(self, trims) : null;
    }

    @Override
    public RoleType type() {
        return role.type();
    }

    @Override
    public LogId boundLog() {
        return role.boundLog();
    }

    @Override
    public boolean followsHearsay(LogId log, boolean areAcceptorsGone) {
        return role.followsHearsay(log, areAcceptorsGone);
    }

    @Override
    public void onLogEnded(LogId ended, Effects effects) {
        role.onLogEnded(ended, effects);
    }

    @Override
    public void useLinks(Links links) {
        role.useLinks(links);
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        if (trims != null && role instanceof Acceptor acceptor) {
            trims.start(acceptor, nowNanos);
        }
        role.onStart(nowNanos, effects);
    }

    @Override
    public void onMemberships(Memberships memberships, long nowNanos, Effects effects) {
        if (trims != null) {
            trims.use(memberships, nowNanos);
        }
        reads.use(memberships);
        role.onMemberships(memberships, nowNanos, effects);
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        if (!isWatched.getAsBoolean()) {
            role.onMessage(from, message, nowNanos, effects);
            return;
        }
        if (loses.test(message)) {
            return;
        }
        if (from.node().equals(self)) {
            checker.sent(self, self, message);
        }
        if (trims != null && from.node().type() != NodeType.CLIENT) {
            trims.received(from, message, checker.logId(), nowNanos);
        }
        if (message instanceof PromisePage page && role.type() == RoleType.PROPOSER) {
            proposals.received(from.id(), page);
        }
        if (message instanceof ClockReading) {
            times.reading(nowNanos);
        }
        if (message instanceof ReadIndexResponse response) {
            reads.answered(from.id(), response);
        }
        int writes = effects.writes().size();
        int sent = effects.now().size();
        int outputs = effects.outputs().size();
        role.onMessage(from, message, nowNanos, effects);
        check(effects, writes, sent, outputs, nowNanos);
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        if (!isWatched.getAsBoolean()) {
            role.onRound(nowNanos, effects);
            return;
        }
        int writes = effects.writes().size();
        int sent = effects.now().size();
        int later = effects.afterCommit().size();
        int outputs = effects.outputs().size();
        role.onRound(nowNanos, effects);
        check(effects, writes, sent, outputs, nowNanos);
        for (int i = later; i < effects.afterCommit().size(); i++) {
            if (role.type() == RoleType.LEARNER && effects.afterCommit().get(i).message() instanceof Report report) {
                checker.recorded(self.id(), report);
                learnerStores.reported(self.id(), report);
            }
        }
        if (role instanceof Learner learner) {
            checkReads(learner, effects, sent, outputs);
        }
    }

    private void checkReads(Learner learner, Effects effects, int fromSent, int fromOutput) {
        for (int i = fromOutput; i < effects.outputs().size(); i++) {
            if (effects.outputs().get(i) instanceof ReadIndex readIndex) {
                reads.served(readIndex.question());
            }
        }
        for (int i = fromSent; i < effects.now().size(); i++) {
            if (effects.now().get(i).message() instanceof ReadIndexRequest request) {
                reads.asked(request);
            }
        }
        // A learner that has just delivered a change of members has asked again, before the node tells of it.
        if (reads.isAsking() && effects.memberships() == null && !checker.isStopped(self.id())
                && effects.outputs().stream().noneMatch(LearnerStopped.class::isInstance)) {
            reads.roundEnded(learner.delivered());
        }
    }

    @Override
    public void onCommitBegun() {
        role.onCommitBegun();
    }

    @Override
    public void onCommitted() {
        role.onCommitted();
    }

    @Override
    public void onBacklog(boolean backlogged) {
        role.onBacklog(backlogged);
    }

    @Override
    public void onStorageFailed(String reason, long nowNanos, Effects effects) {
        role.onStorageFailed(reason, nowNanos, effects);
    }

    @Override
    public long nextDeadlineNanos() {
        return role.nextDeadlineNanos();
    }

    @Override
    public void onStop(long nowNanos, Effects effects) {
        role.onStop(nowNanos, effects);
    }

    private void check(Effects effects, int fromWrite, int fromSent, int fromOutput, long nowNanos) {
        switch (role.type()) {
            case ACCEPTOR -> {
                for (int i = fromWrite; i < effects.writes().size(); i++) {
                    if (trims != null && effects.writes().get(i) instanceof AcceptorWrite write) {
                        trims.wrote(write, nowNanos);
                    }
                }
            }
            case PROPOSER -> {
                for (int i = fromSent; i < effects.now().size(); i++) {
                    if (effects.now().get(i).message() instanceof Accept accept
                            && !checker.isOfLostLog(accept.ballot())) {
                        proposals.proposed(accept);
                        if (checker.isNew(accept)) {
                            times.proposed(accept, checker.levelAt(accept.instance()), nowNanos);
                        }
                    }
                }
            }
            case LEARNER -> {
                for (int i = fromOutput; i < effects.outputs().size(); i++) {
                    if (effects.outputs().get(i) instanceof Delivered delivered) {
                        checker.recorded(self.id(), delivered.instance());
                    }
                }
            }
            case CLIENT -> {}
        }
    }
}
