package io.synod.proposer;

import io.synod.proposer.pipeline.Pipeline;
import io.synod.proposer.pipeline.RetransmissionTimer;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.role.MonotonicTime;
import java.util.List;

/** Collects what a proposer knows of its acceptors, for its {@link ProposerView}. */
final class AcceptorPeers {

    private AcceptorPeers() {}

    static List<ProposerView.AcceptorPeer> of(List<NodeId> acceptors, Election election, Pipeline pipeline,
            long nowNanos) {
        return acceptors.stream().map(acceptor -> peer(acceptor.id(), election, pipeline, nowNanos)).toList();
    }

    private static ProposerView.AcceptorPeer peer(int acceptor, Election election, Pipeline pipeline, long nowNanos) {
        AcceptorBeacon beacon = election.beaconOf(acceptor);
        RetransmissionTimer timer = pipeline.timer(acceptor);
        long heardNanos = election.heardNanos(acceptor);
        return new ProposerView.AcceptorPeer(
                acceptor,
                beacon == null || election.isSilent(acceptor, nowNanos) ? null : beacon.status(),
                beacon == null ? Ballot.NONE : beacon.promised(),
                beacon == null ? StorageId.UNKNOWN : beacon.storageId(),
                beacon == null ? LogId.UNKNOWN : beacon.logId(),
                beacon == null ? 0 : beacon.trimPoint(),
                heardNanos == MonotonicTime.NEVER ? -1 : (nowNanos - heardNanos) / 1_000_000,
                timer.srttNanos() / 1_000,
                timer.rtoNanos() / 1_000,
                pipeline.isFull(acceptor));
    }
}
