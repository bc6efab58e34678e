package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.RetentionLimits;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.newlog.NewLog;
import io.synod.node.newlog.NewLogs;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.NodeType;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.response.LogSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A learner's retention changes only when somebody says so. */
@Timeout(120)
class KeptRetentionTests {

    private static final String UNLIMITED = RetentionLimits.UNLIMITED.toString();
    private static final String FIRST = "learner-0";
    private static final String SECOND = "learner-1";

    @TempDir
    private Path directory;

    private InProcessCluster cluster(String... pairs) throws IOException {
        return new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2), pairs);
    }

    private static void restart(InProcessCluster cluster, String name, String... pairs) {
        cluster.stop(name);
        cluster.start(name, pairs);
    }

    /** Returns the limits that a learner reports. */
    private static String reported(InProcessCluster cluster, String name) {
        LogSummaries summaries = cluster.node(name).learner().calls().summaries();
        until(() -> summaries.recent() != null);
        LogSummary log = Objects.requireNonNull(summaries.recent()).summary();
        return new RetentionLimits(log.retentionAgeMillis(), log.retentionBytes(), log.retentionInstances())
                .or(RetentionLimits.parse("test", "unlimited")).toString();
    }

    private Path note(String name) {
        return directory.resolve(name).resolve("learner").resolve(RetentionLimits.NOTE);
    }

    private void awaitSettled(String name) {
        until(() -> Files.readString(note(name).resolveSibling("configured")).contains("crc32c"));
    }

    private static RetentionCalls calls(InProcessCluster cluster, String name) {
        return cluster.node(name).learner().retention();
    }

    private static void awaitLimits(InProcessCluster cluster, String name, String limits) {
        until(() -> calls(cluster, name).status(RetentionLimits.NONE).limits().equals(limits)
                && reported(cluster, name).equals(limits));
    }

    @Test
    void k2ALogOfPlainValuesHasNoLimit() throws Exception {
        try (InProcessCluster cluster = cluster()) {
            cluster.submit(1);
            assertThat(cluster.read(FIRST)).hasSize(1);

            assertThat(reported(cluster, FIRST)).isEqualTo(UNLIMITED);
            assertThat(calls(cluster, FIRST).status(RetentionLimits.NONE).limits()).isEqualTo(UNLIMITED);
        }
    }

    @Test
    void aDamagedNoteStopsNeitherAStartNorABackupAndLowersNoLimit() throws Exception {
        String limits = "age=30d,bytes=unlimited,instances=unlimited";
        try (InProcessCluster cluster = cluster("learner.retention.age=30d")) {
            cluster.submit(1);
            // The learner reports its configured limits even before its own copy of the log has them.
            until(() -> cluster.node(FIRST).learner().calls().consumers()
                    .ask(state -> !state.retention().policy().limits().equals(ChosenLimits.NONE)));
            awaitLimits(cluster, FIRST, limits);
            cluster.stop(FIRST);
            Files.writeString(note(FIRST), "age=3d");

            cluster.start(FIRST, "learner.retention.age=10d");

            assertThat(cluster.read(FIRST)).isEqualTo(cluster.submitted());
            assertThat(reported(cluster, FIRST)).isEqualTo(limits);
            Files.writeString(note(FIRST), "age=3d");
            var _ = cluster.node(FIRST).learner().backups().take("copy", false);
            assertThat(note(FIRST)).content().contains("age=30d");
        }
    }

    @Test
    void k3AConfigurationRaisesTheLimitsOfAllLearnersAndLowersNone() throws Exception {
        try (InProcessCluster cluster = cluster("learner.retention.age=7d", "learner.retention.bytes=2GB")) {
            cluster.submit(1);
            awaitSettled(FIRST);
            awaitSettled(SECOND);
            // A learner whose configuration names the limit that it runs with would keep that limit.
            restart(cluster, SECOND, "learner.retention.age=1d");
            restart(cluster, FIRST, "learner.retention.age=unlimited", "learner.retention.bytes=20MB");
            String raised = "age=unlimited,bytes=2GB,instances=unlimited";
            awaitLimits(cluster, SECOND, raised);

            restart(cluster, FIRST, "learner.retention.age=7d");
            assertThat(reported(cluster, FIRST)).isEqualTo(raised);

            cluster.stop(FIRST);
            cluster.stop(SECOND);
            cluster.wipe(SECOND);
            cluster.start(SECOND, "learner.retention.age=1d");
            awaitLimits(cluster, SECOND, raised);
        }
    }

    @Test
    void k1ALoweringSaysWhatWouldGoAndDropsItAtAllLearnersOnceConfirmed() throws Exception {
        try (InProcessCluster cluster =
                cluster("proposer.max-values-per-instance=1", "learner.retention.instances=50000")) {
            cluster.submit(10_000);
            until(() -> !cluster.node(FIRST).learner().store().snapshots().isEmpty());
            RetentionLimits lower = RetentionLimits.parse("test", "instances=100");
            long going = Objects.requireNonNull(calls(cluster, FIRST).status(lower).lowering()).instances();
            assertThatThrownBy(() -> calls(cluster, FIRST).set(lower, false))
                    .hasMessageContaining("lowers instances=50000").hasMessageContaining("would drop its oldest");
            assertThat(cluster.node(FIRST).learner().store().first()).isEqualTo(1);

            assertThat(calls(cluster, FIRST).set(lower, true).chosen()).isEqualTo("instances=100");

            until(() -> cluster.node(FIRST).learner().store().first() == going + 1
                    && cluster.node(SECOND).learner().store().first() > 1);
            restart(cluster, SECOND);
            awaitLimits(cluster, SECOND, "age=unlimited,bytes=unlimited,instances=100");
        }
    }

    @Test
    void aLearnerInMemorySaysThatItHasNoRetention() throws Exception {
        try (InProcessCluster cluster = cluster("learner.storage=memory")) {
            assertThatThrownBy(() -> calls(cluster, FIRST).status(RetentionLimits.NONE))
                    .hasMessageContaining("paxos.learner.storage=memory");
        }
    }

    @Test
    void aLearnerWithASmallDiskHoldsLess() throws Exception {
        try (InProcessCluster cluster = cluster()) {
            cluster.submit(1);
            restart(cluster, FIRST, "learner.local-bytes-max=20MB");

            assertThat(reported(cluster, FIRST)).isEqualTo("age=unlimited,bytes=20MB,instances=unlimited");
            assertThat(calls(cluster, FIRST).status(RetentionLimits.NONE).limits()).isEqualTo(UNLIMITED);
        }
    }

    @Test
    void aWipedLearnerOfAnOldLogAppliesNoLimitThatOnlyItsConfigurationHas() throws Exception {
        try (InProcessCluster cluster = cluster("cluster.forming-level=4")) {
            cluster.submit(1);
            assertThat(cluster.read(FIRST)).hasSize(1);
            cluster.stop(FIRST);
            cluster.stop(SECOND);
            cluster.wipe(SECOND);

            cluster.start(SECOND, "learner.retention.bytes=20MB", "learner.retention.age=1d");
            assertThat(cluster.read(SECOND)).hasSize(1);
            until(() -> reported(cluster, SECOND).equals(UNLIMITED));
            restart(cluster, SECOND, "learner.retention.bytes=20MB");
            assertThat(reported(cluster, SECOND)).isEqualTo(UNLIMITED);
        }
    }

    @Test
    void k2AStoreWithoutANoteOrWithTheDefaultsOfAnEarlierVersionKeepsEverything() throws Exception {
        try (InProcessCluster cluster = cluster("cluster.forming-level=3")) {
            cluster.submit(1);
            assertThat(cluster.read(FIRST)).hasSize(1);
            assertThat(cluster.read(SECOND)).hasSize(1);
            cluster.stop(FIRST);
            cluster.stop(SECOND);
            Files.write(note(FIRST), RetentionLimits.FORMER_DEFAULTS.toNote());
            Files.delete(note(SECOND));

            cluster.start(FIRST);
            cluster.start(SECOND);

            assertThat(reported(cluster, FIRST)).isEqualTo(UNLIMITED);
            assertThat(reported(cluster, SECOND)).isEqualTo(UNLIMITED);
            until(() -> Files.exists(note(SECOND)));
        }
    }

    @Test
    void aDamagedNoteLowersNoLimit() throws Exception {
        try (InProcessCluster cluster = cluster("learner.retention.age=7d")) {
            cluster.submit(1);
            awaitSettled(FIRST);
            awaitSettled(SECOND);
            restart(cluster, SECOND, "learner.retention.age=1d");
            restart(cluster, FIRST, "learner.retention.age=900d");
            awaitLimits(cluster, SECOND, "age=900d,bytes=unlimited,instances=unlimited");
            cluster.stop(FIRST);
            Files.writeString(note(FIRST), Files.readString(note(FIRST)).replace("900d", "100d"));

            cluster.start(FIRST, "learner.retention.age=1d");
            awaitLimits(cluster, FIRST, "age=900d,bytes=unlimited,instances=unlimited");
            cluster.stop(FIRST);
            Files.writeString(note(FIRST), "age=100d");

            cluster.start(FIRST, "learner.retention.age=1d", "learner.retention.bytes=1GB",
                    "learner.retention.instances=5");
            restart(cluster, FIRST);
            awaitLimits(cluster, FIRST, "age=900d,bytes=unlimited,instances=unlimited");
        }
    }

    @Test
    void aRestoreRaisesALimitToTheBackupsAndLowersNone() throws Exception {
        try (InProcessCluster cluster = cluster("learner.retention.age=1d", "learner.retention.bytes=1GB")) {
            cluster.submit(1);
            awaitSettled(FIRST);
            awaitSettled(SECOND);
            restart(cluster, FIRST, "learner.retention.age=unlimited");
            restart(cluster, SECOND, "learner.retention.age=30d", "learner.retention.bytes=5GB");
            until(() -> Files.readString(note(FIRST)).contains("age=unlimited")
                    && Files.readString(note(SECOND)).contains("5GB"));
            assertThat(cluster.read(FIRST)).hasSize(1);

            assertThat(stagedNote(cluster, cluster.node(FIRST).learner().backups().take("copy", false))).content()
                    .startsWith("age=unlimited,bytes=5GB\n");
        }
    }

    @Test
    void aRestoreKeepsALimitThatWasRaisedAfterTheBackup() throws Exception {
        try (InProcessCluster cluster = cluster("learner.retention.age=7d")) {
            cluster.submit(1);
            awaitSettled(SECOND);
            assertThat(cluster.read(FIRST)).hasSize(1);
            BackupManifest backup = cluster.node(FIRST).learner().backups().take("copy", false);
            restart(cluster, SECOND, "learner.retention.age=90d");
            until(() -> Files.readString(note(SECOND)).contains("age=90d"));

            assertThat(stagedNote(cluster, backup)).content().startsWith("age=90d");
        }
    }

    /** Gives the first learner's backup to the second learner, and returns the note that it would start with. */
    private Path stagedNote(InProcessCluster cluster, BackupManifest backup) throws Exception {
        Backups backups = cluster.node(FIRST).learner().backups();
        NewLogs logs = cluster.node(SECOND).newLogs();
        for (BackupFile file : backup.files()) {
            try (InputStream in = Files.newInputStream(Objects.requireNonNull(backups.file("copy", file.path())))) {
                logs.put(file.path(), file.bytes(), Objects.requireNonNull(file.sha256()), in);
            }
        }
        var _ = logs.stage(NewLog.parse(backup.continues(),
                "acceptor-0=127.0.0.1:1,proposer-0=127.0.0.1:2,learner-1=127.0.0.1:3", 1, 1, null));
        return directory.resolve(SECOND).resolve("learner/restoring").resolve(RetentionLimits.NOTE);
    }
}
