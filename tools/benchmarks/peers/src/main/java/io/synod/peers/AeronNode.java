package io.synod.peers;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import java.io.File;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * One of three members of Aeron Cluster, with a service that sends each committed value back. Threads are shared, since
 * the whole cluster runs on one machine, and idle as Aeron has them by default. The property {@code aeron.dir} names
 * the directory of its shared memory.
 *
 * <pre>
 *   AeronNode ID PORT memory|durable DIRECTORY
 * </pre>
 */
public final class AeronNode {

    private static final int PORTS = 5;

    /** Sends back what it is given. */
    private static final class Echo implements ClusteredService {
        @SuppressWarnings("NullAway.Init") // set before any message comes
        private Cluster cluster;

        @Override
        public void onStart(Cluster cluster, Image snapshot) {
            this.cluster = cluster;
        }

        @Override
        public void onSessionMessage(ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length,
                Header header) {
            long result = session.offer(buffer, offset, length);
            while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
                cluster.idleStrategy().idle();
                result = session.offer(buffer, offset, length);
            }
        }

        @Override
        public void onSessionOpen(ClientSession session, long timestamp) {}

        @Override
        public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

        @Override
        public void onTimerEvent(long correlationId, long timestamp) {}

        @Override
        public void onTakeSnapshot(ExclusivePublication snapshot) {}

        @Override
        public void onRoleChange(Cluster.Role role) {}

        @Override
        public void onTerminate(Cluster cluster) {}
    }

    private AeronNode() {}

    public static void main(String[] arguments) throws InterruptedException {
        int id = Integer.parseInt(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        // 1: data is forced to the disk before a position counts as recorded.
        int syncLevel = arguments[2].equals("durable") ? 1 : 0;
        File cluster = new File(arguments[3], "cluster");

        MediaDriver.Context driver = new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true);
        Archive.Context archive = new Archive.Context()
                .archiveDir(new File(arguments[3], "archive"))
                .controlChannel("aeron:udp?endpoint=" + endpoint(port, id, PORTS - 1))
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .fileSyncLevel(syncLevel)
                .catalogFileSyncLevel(syncLevel);
        AeronArchive.Context local = new AeronArchive.Context()
                .controlRequestChannel("aeron:ipc")
                .controlResponseChannel("aeron:ipc");
        ConsensusModule.Context consensus = new ConsensusModule.Context()
                .clusterMemberId(id)
                .clusterMembers(members(port))
                .clusterDir(cluster)
                .ingressChannel("aeron:udp")
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .archiveContext(local.clone())
                .fileSyncLevel(syncLevel);
        ClusteredServiceContainer.Context service = new ClusteredServiceContainer.Context()
                .clusterDir(cluster)
                .archiveContext(local.clone())
                .clusteredService(new Echo());

        try (var _ = ClusteredMediaDriver.launch(driver, archive, consensus);
                var _ = ClusteredServiceContainer.launch(service)) {
            System.out.println("ready");
            // Until the process is ended: nothing of it is kept.
            Thread.currentThread().join();
        }
    }

    /** Where clients send values, as {@code 0=HOST:PORT,...}. */
    static String ingress(int port) {
        return IntStream.range(0, 3).mapToObj(id -> id + "=" + endpoint(port, id, 0)).collect(Collectors.joining(","));
    }

    /** Each member's endpoints for ingress, consensus, log, catch-up and archive. */
    private static String members(int port) {
        return IntStream.range(0, 3)
                .mapToObj(id -> id + "," + IntStream.range(0, PORTS).mapToObj(use -> endpoint(port, id, use))
                        .collect(Collectors.joining(",")))
                .collect(Collectors.joining("|"));
    }

    private static String endpoint(int port, int id, int use) {
        return "127.0.0.1:" + (port + PORTS * id + use);
    }
}
