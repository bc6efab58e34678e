package io.synod.node.learner.call;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.Learner;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.session.StreamTable;
import io.synod.learner.state.LogState;
import io.synod.node.learner.index.Backlogs;
import io.synod.node.learner.index.Backlogs.Backlog;
import io.synod.node.learner.index.Backlogs.Distance;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.policy.ownership.ConsumerCall;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.response.CheckpointRisk;
import io.synod.response.ConsumerFailure;
import io.synod.response.ConsumerList;
import io.synod.response.ConsumerOwnership;
import io.synod.response.ConsumerStatus;
import io.synod.response.ProblemType;
import io.synod.retention.Retention;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.runtime.thread.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says where the consumers of the log are, and how far each is behind. Thread-safe. */
public record Consumers(Learner learner, Loop loop, DeliveredLog log, Backlogs backlogs, Supplier<Retention> retention,
        ClaimNumbers claimNumbers, Scheduler scheduler) {

    /** Asks the log's state on the loop. */
    public <T> T ask(Function<LogState, T> question) throws InterruptedException {
        return onLoop(nowNanos -> question.apply(learner.logState()));
    }

    /** Returns what this learner knows about a consumer now. */
    public ConsumerCall.Seen see(String name) throws InterruptedException {
        return onLoop(nowNanos -> seen(learner.logState().consumer(name), nowNanos));
    }

    /** Returns once this learner has begun the leases of some claims anew. */
    void onRenewed(List<Long> calls) throws InterruptedException {
        var unused = onLoop(nowNanos -> {
            calls.forEach(call -> learner.leases().onRenewed(call, nowNanos));
            return true;
        });
    }

    private ConsumerCall.Seen seen(ConsumerState state, long nowNanos) {
        boolean isLeased = learner.leases().isLeased(state, nowNanos) && !claimNumbers.hasEnded(state.owner());
        return new ConsumerCall.Seen(state, isLeased, learner.leases().awaitsReset(state, nowNanos),
                learner.logState().consumerCount());
    }

    /**
     * Refuses a reader whose epoch has ended. Call it after reading values and before sending them (rule W4).
     *
     * @throws ProblemException of the type {@code FENCED}
     */
    public void requireEpoch(String name, long epoch) throws InterruptedException {
        boolean hasEnded = ask(state -> {
            StreamTable streams = state.sessions().streams();
            return streams != null && streams.ownerships().epochOf(name) > epoch;
        });
        if (hasEnded) {
            throw ProblemException.conflict(ProblemType.FENCED,
                    "the epoch " + epoch + " of the consumer '" + name + "' has ended; claim it again");
        }
    }

    private <T> T onLoop(LongFunction<T> question) throws InterruptedException {
        try {
            return scheduler.await(loop.call((now, effects) -> question.apply(now)), TimeUnit.SECONDS.toNanos(5));
        } catch (ExecutionException | TimeoutException | LoopUnavailableException e) {
            throw ProblemException.unavailable("the learner does not answer: " + e.getMessage());
        }
    }

    /**
     * Lists the consumers as this learner has them. It reads up to half a megabyte of the log for each one that is
     * behind, and has moved since the last list.
     *
     * @throws ProblemException if the learner has stopped
     */
    public ConsumerList list() throws InterruptedException {
        List<ConsumerCall.Seen> all =
                onLoop(nowNanos -> learner.logState().consumers().stream().map(one -> seen(one, nowNanos)).toList());
        long kept = Math.max(1, log.cluster().first());
        Map<LogPosition, Backlog> behind =
                backlogs.of(all.stream().filter(one -> !PseudoConsumers.isHidden(one.state().name()))
                        .map(one -> positionOf(one, kept)).filter(position -> position.instance() >= kept).toList());
        return new ConsumerList(log.logId().toString(), all.stream()
                .map(one -> describe(one, positionOf(one, kept), behind.get(positionOf(one, kept)))).toList());
    }

    /** An owner that has stored no position yet reads from the earliest value. */
    private static LogPosition positionOf(ConsumerCall.Seen seen, long kept) {
        return seen.state().position().isNowhere() ? LogPosition.atStartOf(kept) : seen.state().position();
    }

    ConsumerOwnership ownershipOf(ConsumerCall.Seen seen) {
        ConsumerState state = seen.state();
        ConsumerState.Owner owner = seen.isLeased() ? state.owner() : null;
        return new ConsumerOwnership(log.logId().toString(), state.name(), told(state.position()),
                owner == null ? null : owner.name(), owner == null ? null : owner.leaseMillis(), state.epoch(),
                state.generation(), told(state.origin()), told(state.skipped()), failureOf(state),
                state.parked().stream().map(Consumers::parkedValue).toList());
    }

    private static ConsumerOwnership.ParkedValue parkedValue(ConsumerState.Parked parked) {
        ConsumerFault fault = parked.fault();
        return new ConsumerOwnership.ParkedValue(fault.position().toString(), told(fault.stream()), told(fault.error()),
                null, fault.attempts(), timeOf(parked.millis()), parked.isDue());
    }

    private static @Nullable ConsumerFailure failureOf(ConsumerState state) {
        ConsumerState.Failure failure = state.failure();
        if (failure == null) {
            return null;
        }
        ConsumerFault fault = failure.fault();
        return new ConsumerFailure(!failure.isOver(), fault.isHung(), told(fault.position()), told(fault.stream()),
                told(fault.error()), null, fault.attempts(), timeOf(failure.sinceMillis()));
    }

    private static @Nullable String told(LogPosition position) {
        return position.isNowhere() ? null : position.toString();
    }

    private static @Nullable String told(String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable String timeOf(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis).toString();
    }

    /** @param backlog null if the position is not retained */
    private ConsumerStatus describe(ConsumerCall.Seen seen, LogPosition position, @Nullable Backlog backlog) {
        ConsumerState consumer = seen.state();
        ConsumerState.Owner owner = seen.isLeased() ? consumer.owner() : null;
        String movedAt = timeOf(consumer.movedMillis());
        if (PseudoConsumers.isHidden(consumer.name())) {
            return new ConsumerStatus(consumer.name(), position.toString(), movedAt, 0, 0L, true, 0, null, null, null,
                    null, ConsumerStatus.State.UNOWNED);
        }
        long instances = Math.max(0, log.last() + 1 - position.instance());
        Distance distance = backlog == null ? null : backlog.distance();
        return new ConsumerStatus(consumer.name(), position.toString(), movedAt,
                instances, distance == null ? null : distance.values(), backlog != null,
                backlog == null ? 1 : retentionUsed(position, distance, backlog.millis()),
                owner == null ? null : owner.name(), consumer.epoch() == 0 ? null : consumer.epoch(),
                failureOf(consumer), consumer.parked().isEmpty() ? null : consumer.parked().size(), stateOf(seen));
    }

    /**
     * Returns how near retention is to the log after a checkpoint, which an application needs as a consumer does.
     *
     * @param bytes how many bytes the log has after the checkpoint. The index is not asked, since that would have it
     *     built for an application without streams
     */
    CheckpointRisk riskOf(Checkpoint checkpoint, long bytes) {
        LogPosition position = LogPosition.atStartOf(checkpoint.instance() + 1);
        boolean retained = position.instance() >= log.cluster().first();
        double ofBytes = Math.min(1, (double) bytes / retention.get().bytesMax());
        return new CheckpointRisk(checkpoint.name(), checkpoint.instance(), retained, retained
                ? Math.max(ofBytes, retentionUsed(position, null, LogSearch.millisFrom(log, position.instance()))) : 1);
    }

    /** @param distance null if it is not known */
    private double retentionUsed(LogPosition position, @Nullable Distance distance, long millis) {
        long instances = Math.max(0, log.last() + 1 - position.instance());
        Retention limits = retention.get();
        // The limits of a learner that holds less than the cluster say nothing about a position that it lacks.
        double used = position.instance() < log.first() ? 0 : Math.max((double) instances / limits.instancesMax(),
                distance == null ? 0 : (double) distance.bytes() / limits.bytesMax());
        if (millis != 0 && millis != Long.MAX_VALUE && (distance == null || distance.values() > 0)) {
            used = Math.max(used, (double) (log.clock().presentMillis() - millis) / limits.ageMillisMax());
        }
        return Math.min(1, used);
    }

    private static ConsumerStatus.State stateOf(ConsumerCall.Seen seen) {
        ConsumerFault fault = seen.state().fault();
        if (fault != null) {
            return fault.isHung() ? ConsumerStatus.State.HUNG : ConsumerStatus.State.STUCK;
        }
        if (seen.isLeased()) {
            return ConsumerStatus.State.RUNNING;
        }
        return seen.state().owner() == null ? ConsumerStatus.State.UNOWNED : ConsumerStatus.State.ABANDONED;
    }
}
