package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose disk hangs is named and is not counted on, although the cluster is idle. */
@Tag(Tags.MEMBERS)
@Tag(Tags.SLOW)
class HungDiskIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long SICK_MILLIS = 5_000;

    @Test
    void noOtherReplicaMayStopUntilTheDiskSyncsAgain(@TempDir Path directory) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "3")) {
            Synod synod = cluster.synod();
            awaitLeaveToStop(synod, "replica-2");

            // A write to a pipe that nobody reads hangs as on a frozen volume, and needs no rights of root.
            Path probe = synod.data().resolve("store/replica-0/disk-probe");
            assertThat(Commands.run(directory, SOON, List.of("mkfifo", "pipe")).exit()).isZero();
            Files.move(directory.resolve("pipe"), probe, StandardCopyOption.ATOMIC_MOVE);

            // Asking by HTTP first spares the commands, each of which takes seconds of a processor.
            Await.until("the disk is late", SOON, () -> syncAgeMillis(cluster) >= SICK_MILLIS);
            Await.until("status names the disk", SOON,
                    () -> synod.run("status").out().contains("replica-0 has a disk that has not synced"));
            assertThat(synod.run("status").exit()).isEqualTo(1);
            Synod.Result refused = synod.run("status", "--ok-to-stop", "replica-2");
            assertThat(refused.exit()).isEqualTo(3);
            assertThat(refused.out()).contains("replica-0 (its disk has not synced");
            awaitLeaveToStop(synod, "replica-0");

            try (var _ = new RandomAccessFile(probe.toFile(), "rw")) {
                Files.delete(probe);
                Await.until("the disk syncs", SOON, () -> syncAgeMillis(cluster) < SICK_MILLIS);
                awaitLeaveToStop(synod, "replica-2");
            }
        }
    }

    private static long syncAgeMillis(ProcessCluster cluster) {
        return cluster.paxos("replica-0").requiredAt("/node/acceptorSyncAgeMillis").asLong();
    }

    private static void awaitLeaveToStop(Synod synod, String member) {
        Await.until(member + " may stop", SOON, () -> synod.run("status", "--ok-to-stop", member).exit() == 0);
    }
}
