package io.synod.node.learner.log;

import io.synod.node.problem.ProblemException;

/**
 * Keeps the former owner of a consumer from reading what was delivered after its epoch has ended (rule W4). One check
 * covers all that is delivered so far, so a reader that is far behind asks the loop only once. A fence serves one read,
 * on one thread at a time.
 */
public final class ReadFence {

    private final DeliveredLog log;
    private final String consumer;
    private final long epoch;
    private long checkedThrough;

    /** @param epoch 0 for a read that carries none, which is never checked */
    public ReadFence(DeliveredLog log, String consumer, long epoch) {
        this.log = log;
        this.consumer = consumer;
        this.epoch = epoch;
        this.checkedThrough = epoch == 0 ? Long.MAX_VALUE : 0;
    }

    /**
     * Allows an instance to be sent. All its values get the same answer, so no append is cut in two.
     *
     * @throws ProblemException if the epoch has ended, or the learner cannot tell
     */
    public void admit(long instance) {
        if (instance > checkedThrough) {
            long last = log.last();
            try {
                log.sources().requireEpoch(consumer, epoch);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw ProblemException.unavailable("the read was interrupted");
            }
            checkedThrough = Math.max(instance, last);
        }
    }

    /** Returns whether the owner of a consumer reads. */
    public boolean isOfConsumer() {
        return epoch != 0;
    }

    /** As {@link #admit}, for all that is delivered so far. */
    public void admitDelivered() {
        admit(log.last());
    }
}
