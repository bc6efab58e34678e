package io.synod.node.policy.retention;

import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps replicated objects whole under retention (rule O1). The log is never cut beyond an object's newest checkpoint.
 * Before that checkpoint is in the way, the machine has the object's later values appended to it, which gives a newer
 * checkpoint. So an object that no process runs holds back nothing but its own values.
 *
 * <p>One task is under way at a time. Not thread-safe.
 */
@Deterministic
public final class ObjectKeeping {

    /**
     * What a learner has at one moment.
     *
     * @param first the first instance that the learner retains
     * @param stored the last instance that is durable
     * @param delivered the last instance that was delivered
     * @param snapshot the instance of the newest durable snapshot of the log's state; 0 if there is none
     * @param checkpoints all checkpoints, the oldest first
     */
    public record Holdings(long first, long stored, long delivered, long snapshot, List<ObjectBase> checkpoints) {}

    /**
     * The answer to retention.
     *
     * @param through the instance up to which the log may be dropped now
     * @param task the task to begin; null if there is none
     */
    public record Allowance(long through, @Nullable KeepingEffect task) {}

    private final RetentionRules rules;
    private boolean isBusy;
    /** The tasks go on until no object's checkpoint is before this instance. */
    private long goal;

    public ObjectKeeping() {
        this(new RetentionRules());
    }

    ObjectKeeping(RetentionRules rules) {
        this.rules = rules;
    }

    /** Answers retention, which would drop the log up to the instance {@code wanted}. */
    public Allowance onCutWanted(long wanted, Holdings own) {
        // The cut may lie in the commit that is being formed, and so after the last durable instance.
        long soon = wanted + Math.max(0, own.stored - wanted) / 2;
        List<ObjectBase> behind = before(soon, own);
        // A fetched checkpoint may be ahead of the log. A recovery that ends with this log needs the one before it.
        long through = Stream.concat(behind.stream(), newest(own, own.delivered)).mapToLong(ObjectBase::instance)
                .reduce(wanted, rules::allowedCut);
        if (isBusy || behind.isEmpty()) {
            return new Allowance(through, null);
        }
        isBusy = true;
        goal = soon;
        return new Allowance(through, new KeepingEffect.Refresh(behind.stream().map(ObjectBase::name).toList()));
    }

    /** Records that the task is done, and returns the next task; null if there is none. */
    public @Nullable KeepingEffect onDone(Holdings own) {
        // The log's state is cheapest to get where the store has a snapshot.
        long last = own.snapshot >= goal ? own.snapshot : own.stored;
        List<ObjectBase> behind = before(Math.min(goal, last), own);
        isBusy = !behind.isEmpty();
        return isBusy ? new KeepingEffect.Append(behind, last) : null;
    }

    /** Records that the task has failed. The log stays, and the next wanted cut begins another attempt. */
    public void onFailed() {
        isBusy = false;
    }

    /** Returns the objects' newest checkpoints, as far as they lie before an instance. */
    private static List<ObjectBase> before(long instance, Holdings own) {
        return newest(own, Long.MAX_VALUE).filter(base -> base.instance() < instance).toList();
    }

    /** Returns each object's newest checkpoint up to an instance, if the log after it is retained; the oldest first. */
    private static Stream<ObjectBase> newest(Holdings own, long last) {
        SequencedMap<String, ObjectBase> newest = new LinkedHashMap<>();
        own.checkpoints.stream().filter(base -> base.instance() <= last)
                .forEach(base -> newest.putLast(base.name(), base));
        return newest.values().stream()
                .filter(base -> base.name().startsWith(ObjectLayout.SNAPSHOTS) && base.instance() + 1 >= own.first);
    }
}
