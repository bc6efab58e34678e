package io.synod.simulation.owner;

import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.model.ClaimCall;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.Position;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.LearnerAnswer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Makes the calls that the library's {@link ClaimMachine} decides, from the first claim to the release, as
 * {@code ClaimKeeper} does with threads. With faults, answers get lost, and calls reach a second learner much later.
 */
final class OwnerRun {

    static final long TICK_NANOS = OwnedConsumer.SECOND / 10;
    private static final long HUNG_NANOS = OwnedConsumer.SECOND;
    private static final double MISHAP_SHARE = 0.05;

    final OwnedConsumer consumer;
    final ClientHost host;
    final SeededRandom random;
    final ClaimMachine machine;
    /** How many moves the log has acknowledged after the handler has had a value. */
    int moves;
    private final String name;
    private final long driftNanos;
    private final boolean hasFaults;
    private final Runnable ended;
    private ClaimCall claim;
    private int learner;
    private long pausedUntilNanos;
    private boolean isStopping;
    private boolean isOver;
    private String lastEvent = "started";

    /** @param ended runs after the release; not if the process is killed */
    OwnerRun(OwnedConsumer consumer, ClientHost host, SeededRandom random, int leaseMillis, boolean hasFaults,
            Runnable ended) {
        this.consumer = consumer;
        this.host = host;
        this.random = random;
        this.name = consumer.newName();
        this.machine = new ClaimMachine(name, leaseMillis, HUNG_NANOS, host.nowNanos());
        this.driftNanos = (long) (2 * consumer.check.drift * TimeUnit.MILLISECONDS.toNanos(leaseMillis));
        this.hasFaults = hasFaults;
        this.ended = ended;
        this.claim = consumer.history.claim(name);
        this.learner = random.oneOf(host.learners());
        this.pausedUntilNanos = host.nowNanos();
    }

    void start(boolean knowsEpochs) {
        after(0, knowsEpochs ? this::tick : () -> onReply(new ConsumerReply.Unsupported("an earlier release")));
    }

    /** Runs a task after a delay and after any pause, unless the run has ended. */
    void after(long nanos, Runnable task) {
        host.after(nanos, () -> {
            long leftNanos = pausedUntilNanos - host.nowNanos();
            if (!isOver && leftNanos > 0) {
                after(leftNanos, task);
            } else if (!isOver) {
                task.run();
            }
        });
    }

    boolean suffers(double share) {
        return hasFaults && random.chance(share);
    }

    void count(String what) {
        lastEvent = what;
        consumer.count(name, what);
    }

    private void tick() {
        boolean isClaiming = machine.phase() == ClaimMachine.Phase.CLAIMING;
        if (isClaiming && isStopping) {
            release();
            return;
        }
        ConsumerAction action = machine.next(host.nowNanos());
        if (action != null) {
            claim = isClaiming ? consumer.history.claim(name) : claim;
            call(action, this::onReply);
        }
        after(Math.clamp(machine.waitNanos(host.nowNanos()), 1, TICK_NANOS), this::tick);
    }

    void call(ConsumerAction action, Consumer<ConsumerReply> then) {
        if (suffers(MISHAP_SHARE)) {
            host.after(random.logBetween(1_000, 2 * OwnedConsumer.SECOND), () -> consumer.call(host,
                    random.oneOf(host.learners()), action, OwnedConsumer.SECOND, _ -> {}));
        }
        consumer.call(host, learner, action, machine.attemptNanos(), sent -> after(0, () -> {
            ConsumerReply reply = suffers(MISHAP_SHARE) ? new ConsumerReply.Unanswered("the answer is lost") : sent;
            lastEvent = reply instanceof ConsumerReply.Done ? lastEvent : reply.why();
            if (reply instanceof ConsumerReply.Unanswered) {
                learner = random.oneOf(host.learners());
            }
            then.accept(reply);
        }));
    }

    private void onReply(ConsumerReply reply) {
        boolean wasClaiming = machine.phase() == ClaimMachine.Phase.CLAIMING;
        machine.onReply(reply, host.nowNanos());
        if (wasClaiming && reply instanceof ConsumerReply.Done(ConsumerView view)) {
            count("granted");
            consumer.check.granted(name, view);
            claim.granted(view.epoch());
            claim.inGeneration(view.generation(), view.origin().isNowhere() ? null : Position.inHistory(view.origin()));
            consumer.holders.add(this);
            OwnerHandler.start(this, claim, view.log(), view.position());
        } else if (wasClaiming && machine.phase() == ClaimMachine.Phase.WITHOUT_EPOCH) {
            count("without an epoch");
            after(0, this::askPosition);
        } else if (reply instanceof ConsumerReply.Owned) {
            count("stood by");
        }
        consumer.holders.forEach(OwnerRun::confirm);
    }

    /** The owner's clock may be slow and the learner's fast, so the model is not told of the very end of a lease. */
    private void confirm() {
        claim.confirm(() -> machine.isHeld(host.nowNanos() + driftNanos));
    }

    private void askPosition() {
        AtomicAppend.Move question =
                new AtomicAppend.Move(OwnedConsumer.CONSUMER.name(), LogPosition.NOWHERE, LogPosition.NOWHERE);
        host.calls().check(LogId.UNKNOWN, AtomicAppend.of(false, List.of(), List.of(question), List.of()),
                answer -> after(0, () -> {
                    if (answer instanceof LearnerAnswer.Found(AppendFindings found)) {
                        OwnerHandler.start(this, claim, found.log(), found.consumers().getFirst());
                    } else {
                        release();
                    }
                }));
    }

    void release() {
        ConsumerAction release = machine.release(host.nowNanos());
        if (release == null) {
            end();
        } else {
            send(release);
        }
    }

    private void send(ConsumerAction release) {
        call(release, reply -> {
            if (reply instanceof ConsumerReply.Done || hasFaults) {
                end();
            } else {
                after(TICK_NANOS, () -> send(release));
            }
        });
    }

    private void end() {
        kill();
        ended.run();
    }

    void kill() {
        isOver = true;
        consumer.holders.remove(this);
    }

    void stop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    boolean isOver() {
        return isOver;
    }

    void pause(long nanos) {
        count("paused");
        pausedUntilNanos = host.nowNanos() + nanos;
    }

    @Override
    public String toString() {
        return name + " (" + machine.phase() + "; " + lastEvent + ")";
    }
}
