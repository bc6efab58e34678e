package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.simulation.node.Roles;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Submission machines that are broken on purpose, each at one point. */
public final class SubmissionMutants {

    private SubmissionMutants() {}

    private static Roles with(SubmissionRules rules) {
        return new Roles() {
            @Override
            public SubmissionMachine submissions(Producer producer, long deadlineNanos, Supplier<LogId> presentLog,
                    Supplier<List<StreamCalls>> learners, RandomGenerator random) {
                return new SubmissionMachine(producer, deadlineNanos, presentLog, learners, random, rules);
            }
        };
    }

    /** The stand-in key is taken for an identity, so two callers' appends without keys share one outcome. */
    public static Roles joinsAppendsWithoutKeys() {
        return with(new SubmissionRules() {
            @Override
            boolean identifies(ValueKey key) {
                return true;
            }
        });
    }

    /** Any value shares the outcome of the value that is under way with its key. */
    public static Roles joinsDifferentValuesOfOneKey() {
        return with(new SubmissionRules() {
            @Override
            boolean repeats(ValueKey first, ValueKey second) {
                return true;
            }
        });
    }

    /** A key that a learner has found in its index is submitted all the same. */
    public static Roles ignoresTheIndexOfKeys() {
        return with(new SubmissionRules() {
            @Override
            @Nullable
            KeyOriginal originalOf(ValueKey key, KeyFindings found) {
                return null;
            }
        });
    }

    /** An append whose outcome is unknown is treated as refused, and so is submitted again. */
    public static Roles submitsAnUnknownAppendAgain() {
        return with(new SubmissionRules() {
            @Override
            boolean mayRetry(ValueOutcome outcome) {
                return outcome instanceof ValueOutcome.Unknown || super.mayRetry(outcome);
            }
        });
    }

    /** A condition that has failed is reported as a conflict, even if learners had only forgotten its stream. */
    public static Roles takesEveryFailedConditionForAConflict() {
        return with(new SubmissionRules() {
            @Override
            boolean hasChanged(AppendFindings.Finding finding) {
                return true;
            }
        });
    }

    /** A condition is moved past the part of the log that retention has dropped. */
    public static Roles movesAConditionPastWhatIsGone() {
        return with(new SubmissionRules() {
            @Override
            boolean isGone(AppendFindings.Finding finding) {
                return false;
            }
        });
    }

    /** An append whose positions a learner has checked goes to whichever log the client is in by then. */
    public static Roles letsAnAppendReachAnotherLog() {
        return with(new SubmissionRules() {
            @Override
            boolean staysInLog(LogId ofPositions) {
                return false;
            }
        });
    }

    /** No learner is asked about a position that the client has not seen. */
    public static Roles trustsPositionsBeyondTheEnd() {
        return with(new SubmissionRules() {
            @Override
            boolean hasReached(AtomicAppend append, long next) {
                return true;
            }
        });
    }

    /** Positions are used in the present log, whichever log they belong to. */
    public static Roles trustsPositionsOfAnotherLog() {
        return with(new SubmissionRules() {
            @Override
            boolean trustsPositions(LogId named, LogId present, long sinceDecidedNanos) {
                return true;
            }

            @Override
            boolean staysInLog(LogId ofPositions) {
                return false;
            }
        });
    }

    /** A read vouches for every position of its log, also for those beyond the read's end. */
    public static Roles trustsAReadBeyondItsEnd() {
        return with(new SubmissionRules() {
            @Override
            long readUpTo(ServedEnd read, LogId present) {
                return read.log().equals(present) ? Long.MAX_VALUE : 0;
            }
        });
    }
}
