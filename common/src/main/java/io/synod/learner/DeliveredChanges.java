package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Memberships;
import java.util.ArrayDeque;

/**
 * Collects the changes of members in the delivered log, for a node that does not know them all (rule M1). That can
 * happen after a restart, when the store of the node's acceptor, and the stores of all other acceptors too, are behind
 * the learner's store.
 */
final class DeliveredChanges {

    private record Change(long instance, LogEntry.Members members) {}

    private final ArrayDeque<Change> changes = new ArrayDeque<>();
    private long start;

    void delivered(long instance, Bytes batch) {
        LogEntry.Members members = LogEntry.Members.in(batch);
        if (members != null) {
            changes.addLast(new Change(instance, members));
            start = instance + members.distance();
        }
    }

    /**
     * Applies the collected changes to the known memberships and returns the result. Changes that the result includes
     * are forgotten. A change that was decided before the newest membership took effect is skipped: it is void, or
     * belongs to a log that this log continues (rule M9).
     */
    Memberships addTo(Memberships known) {
        Memberships all = known;
        for (Change next = changes.peekFirst(); next != null; next = changes.peekFirst()) {
            if (next.instance >= all.start()) {
                if (next.members.next().number() > all.number() + 1) {
                    break;
                }
                all = next.members.after(all, next.instance);
            }
            changes.removeFirst();
        }
        return all;
    }

    /**
     * Returns the instance up to which other nodes may be told that the log is decided. That instance lies before any
     * change that this node has not adopted yet, because the other nodes might otherwise never look for that change
     * (rule M3).
     */
    long tellable(long position) {
        Change next = changes.peekFirst();
        return next == null ? position : Math.min(position, next.instance - 1);
    }

    /**
     * Whether a snapshot may be taken after an instance. None may be taken until the newest change takes effect. Until
     * then no other node may remember the change, so a restart must find it in the log after the last snapshot.
     */
    boolean allowSnapshot(long instance) {
        return instance >= start;
    }
}
