package io.synod.node.learner.repair;

import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.io.IOException;
import java.util.List;

/**
 * Closes the gap in a learner's {@link StreamOrigins}, from its index of streams or from another learner. A learner has
 * a gap if it has begun at a snapshot, or if a version without origins has dropped instances.
 *
 * @param onClosed runs when a gap was closed
 */
public record MissingOrigins(DeliveredLog log, StreamIndex index, PeerCalls calls, Runnable onClosed) implements Need {

    @Override
    public Subject subject() {
        return Subject.ORIGINS;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        return log.origins().gap() == null ? List.of() : Need.ownAnd(peers.members());
    }

    @Override
    public boolean take(String source) throws IOException {
        StreamOrigins.Gap gap = log.origins().gap();
        boolean isClosed = gap != null && (source.equals(OWN) ? fromIndex(gap) : fromPeer(source, gap));
        if (isClosed) {
            onClosed.run();
        }
        return isClosed;
    }

    private boolean fromIndex(StreamOrigins.Gap gap) {
        boolean isCovered = index.forEachStreamIn(gap.first(), gap.last(), log.origins()::add);
        if (isCovered) {
            log.origins().close(gap);
        }
        return isCovered;
    }

    private boolean fromPeer(String peer, StreamOrigins.Gap gap) throws IOException {
        byte[] offered = calls.at(peer).origins(log.logId(), gap);
        if (offered.length > 0) {
            log.origins().fill(gap, offered);
        }
        return offered.length > 0;
    }
}
