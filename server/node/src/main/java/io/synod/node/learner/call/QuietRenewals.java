package io.synod.node.learner.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.session.ConsumerState;
import io.synod.node.policy.ownership.AssuredLeases;
import io.synod.node.policy.ownership.LeaseReceipt;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.thread.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Renews leases in the memory of all learners, so that the log needs no entry (rule W8). Thread-safe. */
public final class QuietRenewals {

    /** An owner must have time left for a renewal in the log, so the receipts get only a part of the lease. */
    private static final int WAIT_SHARE = 10;
    private static final long WAIT_MILLIS_MAX = 500;

    /** Carries renewals to the other learners. */
    @FunctionalInterface
    public interface Peers {

        /**
         * Tells each other learner that the lease of a claim is renewed, without waiting.
         *
         * @return a future for each learner, which never fails, and is empty if the learner gives no receipt
         */
        List<CompletableFuture<Optional<LeaseReceipt>>> tell(long call);
    }

    private final int id;
    private final Consumers consumers;
    private final Supplier<Memberships> memberships;
    private final Scheduler scheduler;
    @GuardedBy("this")
    private final AssuredLeases assured = new AssuredLeases();

    /** @param id this learner's */
    public QuietRenewals(int id, Consumers consumers, Supplier<Memberships> memberships, Scheduler scheduler) {
        this.id = id;
        this.consumers = consumers;
        this.memberships = memberships;
        this.scheduler = scheduler;
    }

    public LeaseReceipt.Learners learners() {
        return LeaseReceipt.Learners.of(memberships.get());
    }

    /** Begins the leases of some claims anew at this learner, and returns a receipt for each. */
    public List<LeaseReceipt> take(List<Long> calls) throws InterruptedException {
        consumers.onRenewed(calls);
        LeaseReceipt.Learners among = learners();
        return calls.stream().map(call -> receipt(call, among)).toList();
    }

    private synchronized LeaseReceipt receipt(long call, LeaseReceipt.Learners among) {
        return new LeaseReceipt(id, among, assured.assuredNanos(call, among, scheduler.nanoTime()));
    }

    /** Returns false if the renewal must be written to the log. */
    boolean renew(ConsumerState.Owner owner, Peers peers) throws InterruptedException {
        long begunNanos = scheduler.nanoTime();
        long endNanos =
                begunNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(WAIT_MILLIS_MAX, owner.leaseMillis() / WAIT_SHARE));
        List<LeaseReceipt> receipts = new ArrayList<>(take(List.of(owner.call())));
        if (learners().ids().count() > 1) {
            for (CompletableFuture<Optional<LeaseReceipt>> answer : peers.tell(owner.call())) {
                if (scheduler.awaitDone(answer, endNanos - scheduler.nanoTime())) {
                    answer.resultNow().ifPresent(receipts::add);
                }
            }
        }
        return AssuredLeases.suffice(receipts, learners(), scheduler.nanoTime() - begunNanos);
    }

    /** As {@link AssuredLeases#onRenewed}. */
    synchronized void onRenewed(ConsumerState.Owner owner, LeaseReceipt.Learners among, long begunNanos) {
        assured.onRenewed(owner, among, begunNanos);
    }
}
