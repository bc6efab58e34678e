package io.synod.simulation.learner;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Retention;
import io.synod.simulation.disk.StoredLog;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.option.Mix;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Demands that each member of a healed cluster holds every kept instance that is sound at any member (rule K9). */
public record WholenessCheck(Surroundings around) {

    /** Says what one of some members still lacks; null if they are whole, and equal to the decided log. */
    public @Nullable String obstacle(List<HostedLearner> members) {
        InstanceRanges sound = members.stream().map(member -> member.disk().sound())
                .reduce(InstanceRanges.NONE, InstanceRanges::union);
        for (HostedLearner member : members) {
            StoredLog table = member.disk().table();
            // A learner that waits can take only its next instance, since it must deliver in order.
            boolean waits = member.learner().progress().needsPeer();
            InstanceRanges due = waits ? InstanceRanges.of(table.first(), table.last() + 1)
                    : InstanceRanges.of(firstKept(member), table.last());
            InstanceRanges lacked = sound.intersection(due).minus(table.sound());
            if (!lacked.isEmpty()) {
                return "K9: " + member.host() + " lacks " + lacked.inWords() + ", which a member has";
            }
            if (!table.holes().equals(member.knownHoles()) || table.hasDamagedSnapshot()) {
                return "K10: " + member.host() + " knows of holes at " + member.knownHoles().inWords() + ", and has "
                        + (table.hasDamagedSnapshot() ? "a damaged snapshot" : "them at " + table.holes().inWords());
            }
            if (member.disk().faults().hasStray()) {
                return "G5: " + member.host() + " keeps a segment that it does not use";
            }
        }
        members.forEach(this::compare);
        members.forEach(member -> around.faults()
                .countHistory(member.learner().progress().needsPeer() ? "members left waiting" : "members compared"));
        return null;
    }

    private long firstKept(HostedLearner member) {
        StoredLog table = member.disk().table();
        if (around.copiesCheck().isSmall(member.learner().id())) {
            return table.first();
        }
        ClusterOptions cluster = around.options().cluster();
        Retention limits = cluster.keeping().retention();
        if (around.options().mix() != Mix.HISTORY && !limits.equals(Retention.ALL)) {
            return table.first();
        }
        // A limit counts as reached within twice the distance of two snapshots.
        return Math.clamp(table.last() - limits.instancesMax() + 2 * cluster.snapshotInstances() + 1, 1, table.first());
    }

    private void compare(HostedLearner member) {
        StoredLog table = member.disk().table();
        table.verify();
        for (Range range : table.sound().ranges()) {
            for (long instance = range.first(); instance <= range.last(); instance++) {
                around.checker().log().compare(member.host() + " stores", table.read(instance), 0);
            }
        }
    }
}
