package io.synod.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.backup.Topology;
import io.synod.cli.backup.Backup;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Progress;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestorationTests {

    private static final String FILE = "store/log/1.segment";
    private static final FileSum ABC =
            new FileSum(3, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    private static final ClusterPlan PLAN = new ClusterPlan("orders", 1, 1, 1, 0, 0, null, false);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private final List<String> said = new ArrayList<>();
    private final Progress progress = new Progress(new PrintWriter(new StringWriter()), false);

    private DataDirectory target() {
        return DataDirectory.of(directory.resolve("data"));
    }

    private Backup backup(String content) throws IOException {
        Path learner = directory.resolve("backup/learner");
        Files.createDirectories(learner.resolve(FILE).getParent());
        Files.writeString(learner.resolve(FILE), content);
        return new Backup(learner,
                new BackupNote("orders", 0, new Continuation(new LogId(7), 42), 1, Map.of(FILE, ABC)));
    }

    @Test
    void aClusterThatStartedKeepsTheListedFilesAndNothingOfAKilledRestore() throws IOException {
        Backup backup = backup("abc");
        Files.writeString(backup.path().resolve("store/log/11.segment"), "foreign");
        Files.createDirectories(target().path().resolve("store.restoring/learner-3"));

        try (Restoration restoration = new Restoration(target(), said::add)) {
            restoration.copy(backup, NodeType.LEARNER, "it", progress);
            restoration.place(PLAN);
            restoration.succeed();
        }

        assertThat(target().stores().resolve("learner-0").resolve(FILE)).hasContent("abc");
        assertThat(target().stores().resolve("learner-0/store/log/11.segment")).doesNotExist();
        assertThat(target().stores().resolve("learner-3")).doesNotExist();
        assertThat(target().planFile()).exists();
    }

    @Test
    void aDamagedBackupIsNamedAndLeavesNothing() throws IOException {
        Backup backup = backup("ab");
        try (Restoration restoration = new Restoration(target(), said::add)) {
            assertThatThrownBy(() -> restoration.copy(backup, NodeType.LEARNER, "it", progress))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessage("it is damaged: " + FILE + " has 2 bytes instead of 3");
        }
        assertThat(target().path()).isEmptyDirectory();
    }

    @Test
    void theStoresOfAClusterThatDidNotStartAreMovedOutOfTheWayEachTime() throws IOException {
        for (String aside : List.of("failed-restore", "failed-restore-2")) {
            try (Restoration restoration = new Restoration(target(), said::add)) {
                restoration.copy(backup("abc"), NodeType.LEARNER, "it", progress);
                restoration.place(PLAN);
            }
            assertThat(target().stores()).doesNotExist();
            assertThat(target().planFile()).doesNotExist();
            assertThat(target().path().resolve(aside).resolve("learner-0").resolve(FILE)).hasContent("abc");
            assertThat(said.getLast()).contains(aside + " until you delete them");
        }
    }

    @Test
    void aFailedRestoreGivesBackThePlanThatWasThere() throws IOException {
        target().write(new ClusterPlan("in-memory", 1, 1, 1, 0, 0, null, true));
        String before = Files.readString(target().planFile());
        try (Restoration restoration = new Restoration(target(), said::add)) {
            restoration.copy(backup("abc"), NodeType.LEARNER, "it", progress);
            restoration.place(PLAN);
        }
        assertThat(target().planFile()).hasContent(before);
    }

    @Test
    void aRestoreHasTheMembersOfTheBackupAndNoOthers() {
        BackupNote note = new BackupNote("orders", 4, new Continuation(new LogId(7), 42), 1, Map.of());
        BackupNote ofReplicas = note.withTopology(
                new Topology(Stream.of("replica-1", "replica-3", "replica-4").map(NodeId::parse).toList(),
                        new Quorums(3, 3, 1)));

        ClusterPlan same = Restoration.plan(ofReplicas, null, 0);
        assertThat(same.services()).map(ServiceName::toString).containsExactly("replica-1", "replica-3", "replica-4",
                "client-0");
        assertThat(same.quorums()).isEqualTo(new Quorums(3, 3, 1));
        assertThat(Restoration.plan(ofReplicas, 1, 0).services()).map(ServiceName::toString)
                .containsExactly("acceptor-0", "proposer-0", "learner-4", "client-0");
        assertThat(Restoration.plan(note, null, 0).services()).map(ServiceName::toString)
                .containsExactly("acceptor-0", "acceptor-1", "acceptor-2", "proposer-0", "learner-4", "client-0");
    }
}
