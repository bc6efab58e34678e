package io.synod.node.learner.storage;

import io.synod.learner.setup.StoreDamage;
import org.jspecify.annotations.Nullable;

/** Receives the reports of a learner's store. The store's thread calls these methods. */
public interface StoreReports {

    /**
     * Reports that the log is durable up to an instance.
     *
     * @return whether the learner took the report; if not, the store repeats the report
     */
    boolean stored(long through);

    /** Returns up to which instance retention may drop the log now, when it would drop it up to this one. */
    default long allowCut(long wanted) {
        return wanted;
    }

    /** Reports that retention has dropped all instances before {@code first}. */
    void cut(long first);

    /**
     * Reports that the store has got or lost a hole.
     *
     * @param damage all damage that is known; null if none is left
     * @return whether the learner took the report; if not, the store repeats the report
     */
    boolean damaged(@Nullable StoreDamage damage);

    /**
     * Reports that a commit failed, and that the store makes nothing durable from now on.
     *
     * @return whether the learner took the report; if not, the store repeats the report
     */
    boolean failed(String cause);
}
