package io.synod.learner;

import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.node.policy.exchange.CheckpointExchange;
import io.synod.simulation.node.Roles;
import java.util.List;
import java.util.random.RandomGenerator;

/** Learners that are broken on purpose in how they treat the checkpoints of their peers. */
public final class CheckpointMutants {

    private CheckpointMutants() {}

    /** It fetches no checkpoint from its peers. */
    public static Roles fetchesNothing() {
        LearnerRules rules = new LearnerRules() {
            @Override
            public <O> List<O> heeded(List<O> offers) {
                return List.of();
            }
        };
        return new Roles() {
            @Override
            public CheckpointExchange checkpointExchange() {
                return new CheckpointExchange(rules);
            }
        };
    }

    /** It vouches for a change of members although it may lack snapshots of objects. */
    public static Roles holdsWithoutCheckpoints() {
        LearnerRules rules = new LearnerRules() {
            @Override
            public long heldWithoutCheckpoints(long durable, long start) {
                return durable;
            }
        };
        return new Roles() {
            @Override
            public Learner learner(LearnerSettings settings, LearnerRecovery recovered, RandomGenerator random) {
                return new Learner(settings, recovered, random, rules);
            }
        };
    }
}
