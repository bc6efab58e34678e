package io.synod.node.policy.retention;

import io.synod.learner.state.LogRetention;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.role.Deterministic;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much of the log one learner keeps, and which change of the cluster's policy it asks for (rules K2 to K5).
 * A limit that nobody has chosen drops nothing. Only an operator's order lowers a limit that the learner runs with.
 * Everything else raises limits: the learner's configuration and the policy. The learner in turn raises the policy to
 * its own limits, so that new members get them. Not thread-safe.
 */
@Deterministic
public final class LearnerRetention {

    /**
     * What a learner's configuration says.
     *
     * @param configured the limits that it names
     * @param localBytesMax how many bytes this learner holds at most, whatever the cluster keeps
     */
    public record Settings(ChosenLimits configured, long localBytesMax) {}

    private static final long BEHIND = -1;

    private final Settings settings;
    private final RetentionRules rules;

    private LogRetention log;
    private ChosenLimits kept;
    private boolean isSettled;

    /** The limits that are new in the configuration, until the policy has them. They may raise an ordered limit. */
    private ChosenLimits raising = ChosenLimits.NONE;

    /** The last instance that was decided when this learner started, once the learner has delivered it. */
    private long present = BEHIND;

    private boolean isCarried;
    private boolean isDiskFull;
    private boolean isAdded;
    private boolean hasValues;
    private boolean hasPeers;

    /**
     * Whether the learner began on an empty directory in a log with values and without a policy. It may be a late
     * founder, whose configuration must count. Or it has lost its disk, while the others keep everything. So it asks
     * for its limits as a founder does, but follows if another learner raises them (rule K4).
     */
    private boolean mayBeNew;

    /** @param log what the learner's store says */
    public LearnerRetention(Settings settings, RetentionNote note, LogRetention log) {
        this(settings, note, log, new RetentionRules());
    }

    LearnerRetention(Settings settings, RetentionNote note, LogRetention log, RetentionRules rules) {
        this.settings = settings;
        this.rules = rules;
        this.log = log;
        this.isSettled = note.isSettled();
        ChosenLimits configured = settings.configured();
        ChosenLimits noted = note.kept();
        kept = ChosenLimits.of(kind -> configured.has(kind)
                && rules.takesConfigured(configured.get(kind), valueOf(noted, kind)) ? configured.get(kind)
                        : noted.get(kind));
        kept = withoutFormerDefaults(kept);
        ChosenLimits before = note.configured();
        isCarried = note.isCarried();
        if (isCarried) {
            raising = kept;
        } else if (before != null) {
            raising = ChosenLimits
                    .of(kind -> configured.get(kind) == before.get(kind) ? ChosenLimits.OPEN : configured.get(kind));
        }
        follow();
    }

    /**
     * In a log that was formed below level 5, versions up to 0.7.0 record their defaults in notes, give them to peers,
     * and may put them into the policy. So such a number counts only if the configuration or an order has it (rule K2).
     */
    private ChosenLimits withoutFormerDefaults(ChosenLimits limits) {
        return ChosenLimits.of(kind -> {
            long limit = limits.get(kind);
            boolean isChosen = !log.isFormedBelow5() || limit != ChosenLimits.FORMER_DEFAULTS.get(kind)
                    || limit == settings.configured().get(kind) || limit == log.policy().ordered().get(kind);
            return isChosen ? limit : ChosenLimits.OPEN;
        });
    }

    /** Takes what the log says after the learner's last instance. */
    public void onLog(LogRetention now) {
        log = now;
        follow();
    }

    /**
     * Records that the learner has delivered all that was decided when it started.
     *
     * @param instance the last instance that was decided then
     * @param added whether the log's members have changed, or the log has taken over a former log
     * @param values whether the log has delivered any value
     * @param peers whether the cluster has other learners
     */
    public void onCaughtUp(long instance, boolean added, boolean values, boolean peers) {
        hasPeers = peers;
        present = instance;
        isAdded = added;
        hasValues = values;
        follow();
    }

    /** Records whether the learner delivers nothing because its disk is nearly full. */
    public void onDisk(boolean isNearlyFull) {
        isDiskFull = isNearlyFull;
    }

    private void follow() {
        if (!isSettled && present != BEHIND) {
            settle();
        }
        if (isSettled && log.revision() > 0) {
            kept = withoutFormerDefaults(ChosenLimits.of(this::followed));
        }
        if (present != BEHIND) {
            ChosenLimits ordered = log.policy().ordered();
            ChosenLimits open = raising;
            raising = ChosenLimits.of(kind -> ordered.has(kind) && open.get(kind) > ordered.get(kind) ? open.get(kind)
                    : ChosenLimits.OPEN);
            isCarried &= !raising.equals(ChosenLimits.NONE);
        }
    }

    /**
     * Chooses the limits of a learner that began on a new store (rule K4). In a log that was formed below level 5, the
     * limits may still be only in the other learners' stores. So the new learner keeps everything, and asks for
     * nothing, until one of those learners has put its limits into the policy. It need not wait if its limits came
     * with the data, if there is no value to drop, or if the log has never had another learner.
     */
    private void settle() {
        if (log.isFormedBelow5() && log.revision() == 0) {
            isSettled = isCarried || !hasValues || !(isAdded || hasPeers);
            kept = isSettled ? kept : ChosenLimits.NONE;
            return;
        }
        isSettled = true;
        mayBeNew = log.revision() == 0 && hasPeers && present > 0 && hasValues;
        if (!isFounder()) {
            ChosenLimits own = kept.or(settings.configured());
            kept = ChosenLimits.of(kind -> own.has(kind) && own.get(kind) > valueOf(policy(), kind) ? own.get(kind)
                    : policy().get(kind));
        }
    }

    private boolean isFounder() {
        return !isAdded && !log.isFormedBelow5()
                && (log.revision() == 0 || log.revision() > present || !hasValues);
    }

    /** A learner that has always been configured with less than the others goes on so. */
    private long followed(Kind kind) {
        return log.policy().ordered().has(kind) || !isOwn(kind) && valueOf(policy(), kind) >= valueOf(kept, kind)
                ? policy().get(kind)
                : kept.get(kind);
    }

    private boolean isOwn(Kind kind) {
        return !mayBeNew && kept.has(kind) && kept.get(kind) == settings.configured().get(kind);
    }

    private ChosenLimits policy() {
        return log.policy().limits();
    }

    private long valueOf(ChosenLimits limits, Kind kind) {
        return limits.has(kind) ? limits.get(kind) : rules.unchosen(kind);
    }

    /** Returns the change that the learner asks for; null if the policy has all that this learner keeps. */
    public LogEntry.@Nullable RetentionChange wanted() {
        if (!log.isInLog() || present == BEHIND) {
            return null;
        }
        ClusterRetention next =
                new ClusterRetention(ChosenLimits.of(this::claimed), raising.or(log.policy().ordered()),
                        droppedThrough());
        return next.equals(log.policy()) ? null : new LogEntry.RetentionChange(log.revision(), next);
    }

    /**
     * A limit is raised to a number, and never opened again. A learner of 0.7.0 takes an open limit for its default, so
     * it would raise that limit to its own, and the two learners would undo each other's changes without end.
     */
    private long claimed(Kind kind) {
        if (log.revision() == 0) {
            return kept.get(kind);
        }
        ChosenLimits stated = log.policy().configured();
        return !log.policy().ordered().has(kind) && valueOf(kept, kind) > valueOf(stated, kind) ? valueOf(kept, kind)
                : stated.get(kind);
    }

    /** Returns the change by which an operator amends the policy. It includes what the learner asks for by itself. */
    public LogEntry.RetentionChange order(UnaryOperator<ClusterRetention> amendment) {
        LogEntry.RetentionChange own = wanted();
        return new LogEntry.RetentionChange(log.revision(), amendment.apply(own == null ? log.policy() : own.policy()));
    }

    /** Returns the limits of the cluster's policy. */
    public Retention ofCluster() {
        return Retention.of(ChosenLimits.of(kind -> valueOf(policy(), kind))).drop(droppedThrough());
    }

    private long droppedThrough() {
        return log.policy().droppedThrough();
    }

    /** Returns whether the learner has delivered all that was decided when it started. */
    public boolean hasCaughtUp() {
        return present != BEHIND;
    }

    /** Returns the limits that the learner runs with, without the bound of its own disk. */
    public Retention kept() {
        return Retention.of(ChosenLimits.of(kind -> Math.max(valueOf(kept, kind), raising.get(kind))));
    }

    /** Returns the limits that the learner runs with. */
    public Retention limits() {
        return withinDisk(kept()).drop(droppedThrough());
    }

    /**
     * Returns the limits by which the store may cut now. A learner that is behind may be replaying a policy that has
     * been raised since, and a new member may not have heard the other learners yet (rule K5). On a full disk the
     * learner would never catch up, so it then applies the limit of bytes that it has run with.
     */
    public Retention cutLimits() {
        if (present == BEHIND) {
            return withinDisk(isDiskFull && isSettled ? new Retention(Long.MAX_VALUE, kept().bytesMax(), Long.MAX_VALUE)
                    : Retention.ALL);
        }
        return mayBeNew && log.revision() == 0 ? withinDisk(Retention.ALL) : limits();
    }

    /**
     * Returns the limits that the learner will run with once it is as far as another learner. The policy may have been
     * raised or lowered in the instances between them. A learner of 0.7.0 states its defaults as the policy, so these
     * numbers justify nothing at a learner that has run with other limits (rule K2).
     */
    public Retention limitsAt(Holding ahead) {
        return withinDisk(Retention.of(ChosenLimits.of(kind -> {
            if (ahead.ordered().has(kind)) {
                return Math.max(ahead.ordered().get(kind), raising.get(kind));
            }
            if (isSettled && isOwn(kind)) {
                return kept.get(kind);
            }
            long stated = ahead.policy().get(kind);
            boolean mayBeDefault = stated == ChosenLimits.FORMER_DEFAULTS.get(kind) && stated != kept.get(kind);
            return isSettled && mayBeDefault ? Long.MAX_VALUE : Math.max(stated, kept.get(kind));
        }))).drop(ahead.policy().droppedThrough());
    }

    /** Returns limits as they would apply at this learner. */
    public Retention withinDisk(Retention limits) {
        return new Retention(limits.instancesMax(), Math.min(limits.bytesMax(), settings.localBytesMax()),
                limits.ageMillisMax(), limits.droppedThrough());
    }

    /** Returns the configured limits that do not apply. */
    public ChosenLimits overruled() {
        ChosenLimits applied = kept().toLimits();
        ChosenLimits configured = settings.configured();
        return ChosenLimits
                .of(kind -> configured.get(kind) == applied.get(kind) ? ChosenLimits.OPEN : configured.get(kind));
    }

    /** Returns what to store. A limit that has yet to raise the policy counts as new at the next start too. */
    public RetentionNote note() {
        if (isCarried) {
            return new RetentionNote(ChosenLimits.of(kind -> Math.max(kept.get(kind), raising.get(kind))), null,
                    isSettled, true);
        }
        ChosenLimits done =
                ChosenLimits.of(kind -> raising.has(kind) ? ChosenLimits.OPEN : settings.configured().get(kind));
        return new RetentionNote(kept, isSettled ? done : null, isSettled);
    }
}
