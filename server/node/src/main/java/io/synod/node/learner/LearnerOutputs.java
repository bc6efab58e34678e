package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.learner.output.Decided;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.LearnerRestored;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionNeedsRenewal;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.output.TrimOutcome;
import io.synod.learner.output.ValuesBuffered;
import io.synod.learner.relay.RelayOutput;
import io.synod.learner.setup.SuspectLog;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;
import io.synod.runtime.thread.Activities;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles the learner's outputs on the loop's thread. Deliveries go to the delivered log and its store, and changes of
 * state go to the log file.
 */
final class LearnerOutputs implements OutputSink {

    /** Under loss, gaps come by the hundred, so at most one line about repairs is logged in this time. */
    private static final long REPAIR_LINE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Logger log;
    private final Learner learner;
    private final DeliveredLog delivered;
    private final LearnerStore store;
    private final ServedCalls calls;
    private final LearnerMedium medium;
    private final KeptErasures record;

    private long repairs;
    private long reproposedFirst;
    private long repairLineNanos = System.nanoTime() - REPAIR_LINE_NANOS;

    LearnerOutputs(Learner learner, DeliveredLog delivered, LearnerStore store, ServedCalls calls,
            LearnerMedium medium, Logger log) {
        this.log = log;
        this.learner = learner;
        this.delivered = delivered;
        this.store = store;
        this.calls = calls;
        this.medium = medium;
        this.record = medium.erasureRecord();
    }

    @Override
    public void accept(Output output) {
        if (output instanceof LearnerOutput learnerOutput) {
            accept(learnerOutput);
        } else if (output instanceof RelayOutput relayed) {
            calls.relays().onOutput(relayed);
        }
    }

    private void accept(LearnerOutput output) {
        switch (output) {
            case Delivered instance -> {
                medium.onDelivered();
                delivered.nameLog(learner.logId());
                record.delivered(learner.logId(), instance.instance(), instance.batch());
                delivered.append(instance);
                passMark(instance.instance());
                if (learner.awaitsStore()) {
                    store.hurry(instance.instance());
                }
            }
            case LearnerSnapshot snapshot -> {
                store.snapshot(snapshot);
                // The snapshot was written in slices. A slow slice is recorded as a long round.
                Activities.record("snapshot", 0);
            }
            case LearnerRestored restored -> {
                medium.onDelivered();
                delivered.nameLog(learner.logId());
                delivered.restore(restored.snapshot(), learner.logState().lastErasure());
                record.skipped(learner.logId(), restored.snapshot().instance(), learner.logState().lastErasure());
                passMark(restored.snapshot().instance());
                medium.onSkipped();
                log.info(
                        "Continues after instance {} from the snapshot of a peer; "
                                + "this learner takes earlier values later, as far as it is meant to keep them",
                        restored.snapshot().instance());
            }
            case SessionOpened opened -> log.debug("Session {} is open, window {}", opened.session(), opened.window());
            case SessionEnded ended -> log.debug("Session {} has ended: {}", ended.session(), ended.reason());
            case SessionNeedsRenewal unused -> {}
            case ValuesBuffered unused -> {}
            case Decided unused -> {}
            case ReadIndex readIndex -> {
                // A read index of a new log can come before any acceptor has registered this learner. Under the former
                // log's name, the waiting calls would accept positions that the new log has not taken over.
                delivered.nameLog(readIndex.logId());
                calls.readIndexes().onReadIndex(readIndex);
            }
            case LearnerStarted started -> log.info("Delivers from instance {} on", started.first());
            case LearnerStopped stopped -> {
                log.error(
                        "Stopped after instance {}, {}: {}", stopped.delivered(), stopped.reason(), stopped.detail());
                delivered.availability().stop(stopped.detail(), stopped.reason().isOfContent());
                calls.readIndexes().end(stopped.detail());
                // A doubt that an earlier run noted about the log is not overwritten.
                if (stopped.reason().isOfContent() && learner.suspectLog() == null) {
                    store.suspect(new SuspectLog(stopped.reason(), stopped.detail()));
                }
            }
            case LearnerNotice notice -> accept(notice);
            case ErasureOutcome outcome -> calls.erasures().onOutcome(outcome);
            case TrimOutcome outcome -> {
                log.info(
                        "Trim up to instance {}: {}; acceptors have trimmed up to {}, learners hold {}",
                        outcome.instance(),
                        outcome.kind(),
                        outcome.trimPoints(),
                        outcome.held());
                calls.trims().onOutcome(outcome);
            }
        }
    }

    /** The learner's state is ahead of the log until the round's last delivery. */
    private void passMark(long instance) {
        if (learner.logState().position() == instance) {
            calls.marks().onMark(learner.logState().erasureMark());
        }
    }

    private void accept(LearnerNotice notice) {
        switch (notice) {
            case LearnerNotice.Registered registered -> {
                delivered.nameLog(learner.logId());
                log.info(
                        "Registered at acceptor {} of log {} for {}",
                        registered.acceptor(),
                        registered.logId(),
                        registered.values() ? "values" : "votes");
            }
            case LearnerNotice.SourceChanged changed ->
                    log.debug(
                            "Acceptor {} {}; values are asked from acceptor {}",
                            changed.from(),
                            changed.reason(),
                            changed.to());
            case LearnerNotice.CaughtUp caughtUp -> medium.onCaughtUp(caughtUp.present());
            case LearnerNotice.GapRepaired gap -> repaired(gap);
            case LearnerNotice.MembershipChanged changed -> onMembership(changed.whyNoMember());
            case LearnerNotice.ContactChanged changed -> onContact(changed.whyCutOff());
            case LearnerNotice.PeerNeeded needed -> {
                log.warn("Acceptors have trimmed instance {}, which is needed next: another learner must give it",
                        needed.next());
                medium.catchUp().need();
            }
            case LearnerNotice.PeerNeededNoMore reached ->
                    log.info("This learner has caught up with the other learners, and "
                            + "gets the rest from acceptors from instance {} on",
                            reached.next());
            case LearnerNotice.KeysForgotten forgotten ->
                    log.info("{} idempotency keys have left the log's table, which holds {} (paxos.limits.keys-max). A"
                            + " retry with one of them is found in the index, for paxos.learner.keys-kept-for",
                            forgotten.count(), forgotten.keysMax());
            case LearnerNotice.ReproposeAsked asked -> onReproposeAsked(asked);
        }
    }

    /** The learner asks ten times a second for as long as it waits. */
    private void onReproposeAsked(LearnerNotice.ReproposeAsked asked) {
        if (asked.first() != reproposedFirst) {
            reproposedFirst = asked.first();
            log.info("No quorum of acceptors shows instances {} to {}; proposers are asked to repropose them",
                    asked.first(), asked.last());
        }
    }

    private void onMembership(@Nullable String whyNoMember) {
        delivered.availability().noMember(whyNoMember);
        if (whyNoMember == null) {
            log.info("Is a member now");
        } else {
            calls.readIndexes().refuse(whyNoMember);
            log.warn("Readers are sent elsewhere: {}", whyNoMember);
        }
    }

    private void onContact(@Nullable String whyCutOff) {
        delivered.availability().cutOff(whyCutOff);
        if (whyCutOff == null) {
            log.info("Follows the cluster again");
        } else {
            log.warn("Readers that wait for values are sent elsewhere: {}", whyCutOff);
        }
    }

    /**
     * Logs repairs only at debug level: an occasional loss is normal, and the system's drops have their own line and
     * metric.
     */
    private void repaired(LearnerNotice.GapRepaired gap) {
        repairs++;
        long now = System.nanoTime();
        if (now - repairLineNanos >= REPAIR_LINE_NANOS) {
            log.debug(
                    "Repaired a gap at instances {} to {} after {} ms ({} repaired since the last such line)",
                    gap.first(),
                    gap.last(),
                    TimeUnit.NANOSECONDS.toMillis(gap.nanos()),
                    repairs);
            repairs = 0;
            repairLineNanos = now;
        }
    }
}
