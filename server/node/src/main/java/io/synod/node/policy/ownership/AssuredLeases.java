package io.synod.node.policy.ownership;

import io.synod.learner.session.ConsumerState;
import io.synod.protocol.Ids;
import io.synod.protocol.stream.StreamLimits;
import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a renewal needs no entry in the log (rule W8). A lease is <i>assured</i> for its length from the
 * beginning of a claim or renewal that has succeeded. No learner finds it ended before then, so no claim against it can
 * be on its way. Not thread-safe.
 */
@Deterministic
public final class AssuredLeases {

    /** The last tenth of a lease is not relied on, because the clocks of learners may run at different rates. */
    private static final int MARGIN_SHARE = 10;

    private record Assured(LeaseReceipt.Learners among, long untilNanos) {}

    /** By the number of the claim, least recently renewed first. A forgotten lease costs one entry in the log. */
    private final SequencedMap<Long, Assured> leases = new LinkedHashMap<>();

    /** Records a claim or a renewal that has succeeded, with the learners and the time at which it began. */
    public void onRenewed(ConsumerState.Owner owner, LeaseReceipt.Learners among, long begunNanos) {
        long leaseNanos = TimeUnit.MILLISECONDS.toNanos(owner.leaseMillis());
        leases.putLast(owner.call(), new Assured(among, begunNanos + leaseNanos - leaseNanos / MARGIN_SHARE));
        if (leases.size() > StreamLimits.CONSUMERS_MAX) {
            leases.pollFirstEntry();
        }
    }

    /** Returns for how much longer a lease is assured. After a change of members it is not. */
    public long assuredNanos(long call, LeaseReceipt.Learners among, long nowNanos) {
        Assured lease = leases.get(call);
        return lease == null || !lease.among.equals(among) ? 0 : Math.max(0, lease.untilNanos - nowNanos);
    }

    /**
     * Returns whether every learner has begun a lease anew while that lease was assured.
     *
     * @param tookNanos the time from before the first learner was told until after the last receipt
     */
    public static boolean suffice(List<LeaseReceipt> receipts, LeaseReceipt.Learners among, long tookNanos) {
        List<LeaseReceipt> valid = receipts.stream().filter(receipt -> receipt.among().equals(among)).toList();
        return !lacksALearner(valid, among.ids())
                && valid.stream().anyMatch(receipt -> receipt.assuredNanos() > tookNanos);
    }

    private static boolean lacksALearner(List<LeaseReceipt> receipts, Ids learners) {
        return receipts.stream().map(LeaseReceipt::learner).filter(learners::contains).distinct().count() < learners
                .count();
    }
}
