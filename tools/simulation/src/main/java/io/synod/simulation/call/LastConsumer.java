package io.synod.simulation.call;

import io.synod.model.Write;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.random.SeededRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a consumer alone in the healed cluster, from the position that the faults have left, and gives it inputs. One
 * run of the consumer must get past two inputs, because a consumer that fails after each move would get past one. The
 * model checks that the acknowledged results are in the log.
 */
public final class LastConsumer {

    private static final int RESULTS = 2;

    private final ClientHost host;
    private final Write.Consumer consumer;
    private final StreamConsumer running;
    private final Writes writes;
    private final LearnerRequests learners;
    private final ClusterChecker checker;
    private final long backlogEnd;

    /** Starts the consumer, or a new one if its position is gone. All others of its name must have been closed. */
    public LastConsumer(ClientHost host, Write.Consumer former, ClientHost.Shared shared, Reads reads, Writes writes,
            ClusterChecker checker, SeededRandom random) {
        this.host = host;
        this.writes = writes;
        this.learners = shared.learners();
        this.checker = checker;
        List<HostedLearner> delivering = learners.running().stream().filter(this::delivers).toList();
        this.consumer = isRetained(positionOf(checker, former), delivering) ? former
                : new Write.Consumer("new-" + former.name(), former.inputs());
        this.backlogEnd = checker.log().decided().watermark();
        this.running = new StreamConsumer(host, consumer, shared.machines(), reads, writes, random);
        host.add(running);
        running.startWithoutConditions();
    }

    /** Returns the instance that the consumer has reached in the part of the log that was there at its start. */
    public long progress() {
        return Math.min(backlogEnd, position().instance());
    }

    private LogPosition position() {
        return positionOf(checker, consumer);
    }

    private static LogPosition positionOf(ClusterChecker checker, Write.Consumer consumer) {
        return checker.log().streams().consumers().getOrDefault(consumer.name(), LogPosition.NOWHERE);
    }

    /** Returns what the consumer has yet to achieve, and appends another input for it; null if nothing is missing. */
    public @Nullable String obstacle() {
        if (!host.host().isUp()) {
            return host.host() + " is down";
        }
        if (running.resultsOfOneRun() >= RESULTS || !canRead()) {
            return null;
        }
        appendInput();
        return "%s is at %s, no run had more than %d results, and %s".formatted(running, position(),
                running.resultsOfOneRun(), running.lastEnd());
    }

    /** The simulated reader stays with a learner that answers, even if that learner delivers nothing more. */
    private boolean canRead() {
        List<HostedLearner> known = learners.running().stream()
                .filter(service -> host.learners().contains(service.learner().id())).toList();
        return known.stream().allMatch(this::delivers) && isRetained(position(), known)
                && known.stream().noneMatch(service -> service.hasLostAnyFrom(position().instance()));
    }

    private static boolean isRetained(LogPosition position, List<HostedLearner> among) {
        return among.stream().anyMatch(service -> position.isNowhere() || service.log().first() <= position.instance());
    }

    private boolean delivers(HostedLearner service) {
        int id = service.learner().id();
        return service.log().logId().equals(checker.logId()) && checker.memberLearners().contains(id)
                && !checker.isStopped(id) && service.log().availability().stopped() == null
                && !service.learner().progress().needsPeer();
    }

    private void appendInput() {
        String stream = consumer.inputs().streams().getFirst().replace("*", "");
        writes.append(host.calls(), "the last writer at " + host.host(),
                writes.withValue(stream, List.of(), LogId.UNKNOWN), _ -> {});
    }
}
