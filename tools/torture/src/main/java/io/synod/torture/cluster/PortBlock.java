package io.synod.torture.cluster;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.PortOwners;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Reserves the ports of all possible members of one cluster against other clusters of this kind. A port that is free
 * now may belong to a killed or a future member of another cluster, and that cluster's firewall rules name it. So the
 * ports are divided into blocks, and whoever listens at the last port of a block owns the block.
 */
final class PortBlock implements AutoCloseable {

    private static final int FIRST_PORT = NodeType.REPLICA.udpPort(0);
    private static final int LAST_PORT = NodeType.CLIENT.httpPort(NodeType.IDS_MAX - 1);
    private static final int OFFSET_MIN = 2_000;
    /** The ports stay below those that systems give to sockets that ask for any port. */
    private static final int OFFSET_MAX = 23_000;

    private final ServerSocket claim;
    private final ClusterPlan plan;

    private PortBlock(ServerSocket claim, ClusterPlan plan) {
        this.claim = claim;
        this.plan = plan;
    }

    /**
     * Reserves a block in which the ports of a plan are free.
     *
     * @param planAt makes the plan of a port offset
     * @throws CommandFailure if there is no such block
     */
    static PortBlock reserve(IntFunction<ClusterPlan> planAt) {
        List<Integer> offsets = new ArrayList<>();
        for (int offset = OFFSET_MIN; offset <= OFFSET_MAX; offset += LAST_PORT - FIRST_PORT + 1) {
            offsets.add(offset);
        }
        Collections.shuffle(offsets);
        String obstacle = "";
        for (int offset : offsets) {
            ClusterPlan plan = planAt.apply(offset);
            try {
                PortOwners.requireFree(plan, plan.services());
                return new PortBlock(new ServerSocket(LAST_PORT + offset, 1, InetAddress.ofLiteral(ClusterPlan.HOST)),
                        plan);
            } catch (IOException | CommandFailure e) {
                obstacle = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            }
        }
        throw new CommandFailure(ExitStatus.FAILED,
                "all " + offsets.size() + " blocks of ports are in use; the last one says: " + obstacle);
    }

    /** Returns the plan at this block's offset. */
    ClusterPlan plan() {
        return plan;
    }

    @Override
    public void close() {
        try {
            claim.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
