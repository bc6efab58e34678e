package io.synod.node.policy.retention;

import io.synod.learner.state.LogRetention;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.simulation.node.Roles;

/** Learners that are broken on purpose in how they apply retention. */
public final class RetentionMutants {

    private RetentionMutants() {}

    /** It drops the log as soon as retention wants, before an object's values are appended to its checkpoint. */
    public static Roles dropsValuesBeforeTheyAreKept() {
        RetentionRules rules = new RetentionRules() {
            @Override
            long allowedCut(long wanted, long checkpoint) {
                return wanted;
            }
        };
        return new Roles() {
            @Override
            public ObjectKeeping objectKeeping() {
                return new ObjectKeeping(rules);
            }
        };
    }

    /** It applies a limit of instances that nobody has chosen. */
    public static Roles dropsByDefault() {
        return with(new RetentionRules() {
            @Override
            long unchosen(Kind kind) {
                return kind == Kind.INSTANCES ? 100 : Long.MAX_VALUE;
            }
        });
    }

    /** It takes a lower limit from its configuration at a restart. */
    public static Roles lowersAtARestart() {
        return with(new RetentionRules() {
            @Override
            boolean takesConfigured(long configured, long kept) {
                return true;
            }
        });
    }

    private static Roles with(RetentionRules rules) {
        return new Roles() {
            @Override
            public LearnerRetention retention(LearnerRetention.Settings settings, RetentionNote note,
                    LogRetention log) {
                return new LearnerRetention(settings, note, log, rules);
            }
        };
    }
}
