package io.synod.simulation.owner;

import io.synod.internal.read.ConsumerClient;
import io.synod.internal.read.ConsumerReply;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerMessages;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.model.History;
import io.synod.model.Owners;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.node.learner.call.ConsumerCalls;
import io.synod.node.policy.ownership.ConsumerCall;
import io.synod.node.policy.ownership.LeaseReceipt;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.Ids;
import io.synod.protocol.LogPosition;
import io.synod.response.ConsumerOwnership;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.call.Reads;
import io.synod.simulation.call.Writes;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The consumer that has owners in a run, and what its processes and operators share. */
public final class OwnedConsumer {

    static final Write.Consumer CONSUMER = new Write.Consumer("owned", Selection.of("s1*"));
    static final long SECOND = 1_000_000_000L;
    private static final long ANSWER_NANOS = ConsumerClient.ANSWER_MAX.toNanos();

    final Owners history;
    final Reads reads;
    final Writes writes;
    final OwnershipCheck check;
    /** The runs that were granted an epoch, and have not ended. */
    final Set<OwnerRun> holders = new LinkedHashSet<>();
    private final Surroundings around;
    private int names;

    public OwnedConsumer(Surroundings around, History history, Reads reads, Writes writes, OwnershipCheck check) {
        this.around = around;
        this.history = history.ownersOf(CONSUMER);
        this.reads = reads;
        this.writes = writes;
        this.check = check;
    }

    /** Puts two instances of the application on a client's host, and on the first host an operator. */
    public void install(ClientHost host, SeededRandom random) {
        host.add(new OwnerProcess(this, host, random.fork("first")));
        host.add(new OwnerProcess(this, host, random.fork("second")));
        if (host.host().id() == 0) {
            host.add(new ConsumerOperator(this, host, random.fork("operator")));
        }
    }

    String newName() {
        return "owner-" + ++names;
    }

    void count(Object who, String what) {
        around.faults().owners.merge(what, 1L, Long::sum);
        around.trace().record(who + ": " + what);
    }

    /** Makes an owner's call. The reply comes outside the rounds of the host. */
    void call(ClientHost host, int learner, ConsumerAction action, long timeoutNanos, Consumer<ConsumerReply> then) {
        around.http().call(host.host(), learner, timeoutNanos, service -> ConsumerMessages.viewOf(run(service, action)),
                answer -> then.accept(switch (answer) {
                    case Answer.Ok<ConsumerView> ok -> new ConsumerReply.Done(ok.value());
                    case Answer.Failed<ConsumerView> failed -> switch (failed.reason()) {
                        case OWNED -> new ConsumerReply.Owned(failed.detail());
                        case FENCED -> new ConsumerReply.Fenced(failed.detail());
                        case NOT_UPGRADED -> new ConsumerReply.Unsupported(failed.detail());
                        default -> new ConsumerReply.Unanswered(failed.detail());
                    };
                }));
    }

    private ConsumerOwnership run(HostedLearner service, ConsumerAction action) throws InterruptedException {
        ConsumerCalls calls = service.part().calls().consumerCalls();
        String name = CONSUMER.name();
        return switch (action) {
            case ConsumerAction.Claim claim -> calls.claim(name, claim.owner(), claim.leaseMillis());
            case ConsumerAction.Renew renew ->
                    calls.renew(name, renew.epoch(), renew.fault(), call -> tell(service, call));
            case ConsumerAction.Release release ->
                    calls.run(name, OwnerCalls.release(release.owner(), 0, release.fault()));
            case ConsumerAction.Park park -> calls.run(name, OwnerCalls.park(park.epoch(), park.fault()));
            case ConsumerAction.Unpark unpark -> calls.run(name, OwnerCalls.unpark(unpark.epoch(), unpark.value()));
            default -> throw new IllegalArgumentException("no owner makes the call " + action);
        };
    }

    /** Carries a renewal to the other learners. */
    private List<CompletableFuture<Optional<LeaseReceipt>>> tell(HostedLearner from, long call) {
        Ids learners = from.part().calls().quietRenewals().learners().ids();
        List<CompletableFuture<Optional<LeaseReceipt>>> receipts = new ArrayList<>();
        for (int id = 0; id < learners.end(); id++) {
            if (learners.contains(id) && id != from.learner().id()) {
                CompletableFuture<Optional<LeaseReceipt>> receipt = new CompletableFuture<>();
                around.http().call(from.host(), id, SECOND,
                        peer -> peer.part().calls().quietRenewals().take(List.of(call)).getFirst(),
                        answer -> receipt.complete(answer instanceof Answer.Ok<LeaseReceipt> ok
                                ? Optional.of(ok.value()) : Optional.empty()));
                receipts.add(receipt);
            }
        }
        return receipts;
    }

    /** Makes the operator's call that a request chooses at some learner, and runs an action if it succeeds. */
    void operate(ClientHost host, SeededRandom random, String what, LearnerHttp.Request<ConsumerCall> choice,
            Runnable succeeded) {
        around.http().call(host.host(), random.oneOf(host.learners()), ANSWER_NANOS, service -> {
            new StreamChecks(service.part()).awaitPresent();
            return service.part().calls().consumerCalls().run(CONSUMER.name(), choice.at(service));
        }, answer -> {
            if (answer instanceof Answer.Ok<ConsumerOwnership>) {
                count("an operator", what);
                succeeded.run();
            }
        });
    }

    /** Resets the consumer to a number of instances before the end of the log, as far as those are retained. */
    void reset(ClientHost host, SeededRandom random, long instances) {
        operate(host, random, "reset", service -> OperatorCalls.reset(
                LogPosition.atStartOf(Math.max(service.log().first(), service.log().last() + 1 - instances))),
                history.reset());
    }
}
