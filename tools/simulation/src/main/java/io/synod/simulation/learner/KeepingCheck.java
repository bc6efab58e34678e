package io.synod.simulation.learner;

import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.check.Checks;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.ObjectValues;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that a learner keeps replicated objects whole while it stores checkpoints and applies retention (rule O1). */
public final class KeepingCheck {

    private final ClusterChecker checker;
    private final Checks checks;

    public KeepingCheck(ClusterChecker checker, Checks checks) {
        this.checker = checker;
        this.checks = checks;
    }

    /**
     * Retention has moved a learner's first instance.
     *
     * @param checkpoints the learner's checkpoints, the oldest first
     */
    void cut(Host host, List<Checkpoint> checkpoints, long before, long first, long stored) {
        Set<String> lost = objectsWithin(checkpoints, before, Long.MAX_VALUE);
        lost.removeAll(objectsWithin(checkpoints, first, Long.MAX_VALUE));
        checks.that(lost.isEmpty(), "O1", "%s drops the log up to instance %d, with values that %s do not have", host,
                first - 1, lost);
    }

    /** A learner has stored a checkpoint, which has changed its checkpoints of that name. */
    void added(Host host, Checkpoint added, List<Checkpoint> before, List<Checkpoint> after, long first, long stored) {
        Set<String> lost = objectsWithin(before, first, Long.MAX_VALUE);
        lost.removeAll(objectsWithin(after, first, Long.MAX_VALUE));
        checks.that(lost.isEmpty(), "O1", "%s drops its last usable checkpoint for %s", host, added);
    }

    /** Returns the names of the objects that can be rebuilt from a checkpoint and a range of the log. */
    private static Set<String> objectsWithin(List<Checkpoint> checkpoints, long first, long last) {
        return checkpoints.stream()
                .filter(one -> one.name().startsWith(ObjectLayout.SNAPSHOTS) && one.instance() + 1 >= first
                        && one.instance() <= last)
                .map(Checkpoint::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** A learner has made an object's next checkpoint, which must have exactly the values that the log has. */
    void appended(Host host, Checkpoint base, Checkpoint next) {
        if (!next.log().equals(checker.logId())) {
            return;
        }
        ObjectLayout.Contents earlier = ObjectLayout.read(base.bytes().toByteArray());
        byte[] snapshot = earlier.snapshot();
        List<ObjectLayout.Value> expected = new ArrayList<>(earlier.later());
        for (ObjectLayout.Value value : ObjectValues.of(checker.log(), base.name(), base.instance(), next.instance())) {
            expected.add(value);
            if (ObjectLayout.isDeletion(value.bytes())) {
                snapshot = new byte[0];
                expected.clear();
            }
        }
        ObjectLayout.Contents made = ObjectLayout.read(next.bytes().toByteArray());
        checks.that(Arrays.equals(made.snapshot(), snapshot) && made.later().equals(expected), "O1",
                "%s makes the checkpoint %s with %d values after its snapshot, which are not the log's %d", host, next,
                made.later().size(), expected.size());
    }
}
