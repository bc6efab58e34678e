package io.synod.node.learner;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.Learner;
import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.storage.StoreReports;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.runtime.loop.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Passes the store's reports to the learner through the loop's mailbox. */
final class LearnerStoreReports implements StoreReports {

    private static final Logger log = Logger.of(LearnerStoreReports.class);

    private final Learner learner;
    private final Loop loop;
    private final Checkpoints checkpoints;
    private final LongUnaryOperator allowCut;
    private final LearnerRepairs repairs;
    private final RandomGenerator random;
    private final Map<String, Checkpoint> passed = new HashMap<>();

    /**
     * @param allowCut says up to which instance the log may be dropped, when retention would drop it up to another
     * @param random draws the new storage id under which a learner reports after damage; any thread may use it
     */
    LearnerStoreReports(Learner learner, Loop loop, Checkpoints checkpoints, LongUnaryOperator allowCut,
            LearnerRepairs repairs, RandomGenerator random) {
        this.repairs = repairs;
        this.allowCut = allowCut;
        this.learner = learner;
        this.loop = loop;
        this.checkpoints = checkpoints;
        this.random = random;
    }

    @Override
    public boolean stored(long through) {
        return loop.execute((now, effects) -> learner.stored(through));
    }

    @Override
    public long allowCut(long wanted) {
        return allowCut.applyAsLong(wanted);
    }

    /**
     * Warns once for each name's newest checkpoint when the log after that checkpoint is dropped, because an
     * application that begins there misses the dropped instances (rule S12).
     */
    @Override
    public void cut(long first) {
        for (Checkpoint newest : checkpoints.newestOfEach()) {
            if (newest.instance() + 1 < first && !newest.name().startsWith(ObjectLayout.SKIPS)
                    && !newest.equals(passed.put(newest.name(), newest))) {
                log.warn(
                        "By paxos.learner.retention the log begins with instance {} now, which "
                                + "is after the newest checkpoint{}, at instance {}: an application that "
                                + "begins at that checkpoint misses the values in between",
                        first,
                        newest.name().isEmpty() ? "" : " named '" + newest.name() + "'", newest.instance());
            }
        }
    }

    @Override
    public boolean damaged(@Nullable StoreDamage damage) {
        repairs.onDamage(damage);
        long drawn = random.nextLong();
        return loop.execute((now, effects) -> learner.storeDamaged(damage, drawn));
    }

    @Override
    public boolean failed(String cause) {
        return loop.execute((now, effects) -> learner.storeFailed(cause, effects));
    }
}
