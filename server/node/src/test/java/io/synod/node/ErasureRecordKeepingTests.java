package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.synod.backup.BackupLayout;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.newlog.NewLog;
import io.synod.node.newlog.NewLogs;
import io.synod.node.reading.ErasureReports;
import io.synod.node.reading.StreamErasures;
import io.synod.node.report.Remains;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.Labels;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.response.ErasureList;
import io.synod.response.ErasurePreview;
import io.synod.response.StagedLevel;
import io.synod.submission.outcome.ValueOutcome;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The record of erasures of real nodes, through restarts and restores. */
@Tag("slow")
@Timeout(90)
class ErasureRecordKeepingTests {

    private static final String FIRST = "replica-0";
    private static final String SECRET = "born in Verona";
    private static final String[] SMALL = {"learner.retention.instances=100", "learner.memory-instances=256",
            "proposer.max-values-per-instance=1", "learner.trim-every=500"};

    @TempDir
    private Path directory;

    private InProcessCluster cluster(int replicas) throws Exception {
        return new InProcessCluster(directory, Map.of(NodeType.REPLICA, replicas));
    }

    private static void write(InProcessCluster cluster, String text, String... streams) throws InterruptedException {
        CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
        cluster.node("client-0").client().submissions().submit(
                List.of(new Labels(List.of(streams), Map.of()).attachTo(Bytes.ofUtf8(text))), null,
                (_, _, known) -> outcome.complete(known));
        assertThat(outcome.join()).isInstanceOf(ValueOutcome.Decided.class);
        assertThat(cluster.read(FIRST)).anyMatch(value -> value.contains(text));
    }

    private static void erase(InProcessCluster cluster, String stream) throws InterruptedException {
        var _ = new StreamErasures(cluster.node(FIRST).learner()).erase(stream, null, null, _ -> {});
    }

    private static ErasureList list(InProcessCluster cluster, String node) {
        return new ErasureReports(cluster.node(node).learner()).list(0, null, null);
    }

    private static void awaitListed(InProcessCluster cluster, String node, String... streams) {
        until(() -> list(cluster, node).complete() && list(cluster, node).erasures().size() == streams.length);
        assertThat(list(cluster, node).erasures()).map(ErasureList.Item::stream).containsExactly(streams);
    }

    @Test
    void e10TheListIsPagedAndALostRecordIsMadeAgainFromTheLog() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            write(cluster, SECRET, "user 17@\u00E9", "seat-7");
            ErasureReports reports = new ErasureReports(cluster.node(FIRST).learner());
            assertThat(reports.preview("user 17@\u00E9", null))
                    .isEqualTo(new ErasurePreview(1, List.of(new ErasurePreview.Loss("seat-7", 1)), true));
            erase(cluster, "user 17@\u00E9");
            erase(cluster, "user-18");

            ErasureList first = reports.list(0, 1, null);
            ErasureList second = reports.list(first.next(), 1, first.logId());
            assertThat(List.of(first.more(), second.more())).containsExactly(true, false);
            assertThat(second.erasures()).map(ErasureList.Item::stream).containsExactly("user-18");
            assertThat(reports.list(0, 1, null, "user-18"::equals)).isEqualTo(second);
            assertThat(reports.list(0, 1, null, _ -> false).next()).isGreaterThanOrEqualTo(second.next());

            cluster.stop(FIRST);
            Path file = directory.resolve(FIRST + "/learner/store/erasures");
            Files.writeString(file, Files.readString(file).replace("user-18", "user-19"));
            cluster.start(FIRST);
            awaitListed(cluster, FIRST, "user 17@\u00E9", "user-18");
        }
    }

    @Test
    void e10TheScrubFindsDamageOfTheRecordAndTheRunningLearnerMendsIt() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            write(cluster, SECRET, "user-17");
            erase(cluster, "user-17");
            LearnerPart learner = cluster.node(FIRST).learner();
            until(() -> new StreamErasures(learner).latest().complete());
            Path file = directory.resolve(FIRST + "/learner/store/erasures");
            String sound = Files.readString(file);
            Files.writeString(file, sound.replace("user-17", "user-16"));

            var _ = Objects.requireNonNull(learner.repairs().scrubber()).request();

            until(() -> contentOf(file.toFile()).equals(sound));
            awaitListed(cluster, FIRST, "user-17");
        }
    }

    @Test
    @Tag("long")
    void e10ALearnerOnAnEmptyDirectoryGetsTheErasuresThatRetentionHasDropped() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2), SMALL)) {
            LearnerPart learner = cluster.node("learner-0").learner();
            long erased = new StreamErasures(learner).erase("user-17", null, null, _ -> {}).instance();
            until(() -> new StreamErasures(learner).latest().complete());
            until(() -> {
                cluster.submit(1_000);
                return learner.log().first() > erased;
            });
            cluster.stop("learner-1");
            cluster.wipe("learner-1");
            cluster.start("learner-1");

            awaitListed(cluster, "learner-1", "user-17");
            assertThat(cluster.node("learner-1").learner().log().first()).isGreaterThan(erased);

            cluster.stop("learner-1");
            cluster.stop("learner-0");
            Files.delete(directory.resolve("learner-0/learner/store/erasures"));
            cluster.start("learner-0");
            assertThat(list(cluster, "learner-0").gaps()).containsExactly(new ErasureList.Gap(1, erased));
            cluster.start("learner-1");
            awaitListed(cluster, "learner-0", "user-17");
        }
    }

    @Test
    void e11ARestoreAppliesTheErasuresOfTheDataThatItReplaces() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            write(cluster, SECRET, "user-17");
            write(cluster, "kept", "orders");
            Backups backups = cluster.node(FIRST).learner().backups();
            BackupManifest backup = backups.take("copy", false);
            NewLogs logs = cluster.node(FIRST).newLogs();
            for (BackupFile file : backup.files()) {
                try (InputStream in = Files.newInputStream(Objects.requireNonNull(backups.file("copy", file.path())))) {
                    logs.put(file.path(), file.bytes(), Objects.requireNonNull(file.sha256()), in);
                }
            }
            NewLog next = newLog(cluster, Continuation.parse(backup.continues()));
            var _ = logs.carryErasures(next, logs.stage(next));
            erase(cluster, "user-17");

            begin(cluster, logs, next, NewLogs.LearnerData.BACKUP);

            assertThat(new ErasureReports(cluster.node(FIRST).learner()).preview("user-17", null).values()).isZero();
            awaitListed(cluster, FIRST, "user-17");
            assertThat(cluster.read(FIRST)).noneMatch(value -> value.contains(SECRET))
                    .anyMatch(value -> value.contains("kept"));
            assertThat(Remains.of(cluster.node(FIRST)).folders())
                    .contains(directory.resolve(FIRST + "/learner/former-1").toString());
        }
    }

    @Test
    void e11ALogThatLeavesAnErasureOutRepeatsItEvenIfTheStoreHadNoRecord() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            write(cluster, SECRET, "user-17");
            LearnerPart learner = cluster.node(FIRST).learner();
            NewLog next = newLog(cluster, new Continuation(learner.log().logId(), learner.log().last()));
            write(cluster, "later", "user-17");
            erase(cluster, "user-17");
            NewLogs logs = cluster.node(FIRST).newLogs();
            logs.halt(next, NewLogs.LearnerData.OWN);
            cluster.stop(FIRST);
            Files.delete(directory.resolve(FIRST + "/learner/store/erasures"));
            logs.begin(next, NewLogs.LearnerData.OWN);
            start(cluster, next);

            awaitListed(cluster, FIRST, "user-17");
            assertThat(list(cluster, FIRST).erasures().getFirst().before())
                    .isEqualTo((next.continuation().instance() + 1) + ":0");
        }
    }

    @Test
    void e11ALogWithErasedValuesBeginsAtLevel4() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            write(cluster, SECRET, "user-17");
            LearnerPart learner = cluster.node(FIRST).learner();
            Continuation next = new Continuation(learner.log().logId(), learner.log().last());
            assertThat(levelFromThree(learner, next)).isEqualTo(new StagedLevel(3, false));

            erase(cluster, "user-17");

            assertThat(levelFromThree(learner, next)).isEqualTo(new StagedLevel(4, true));
        }
    }

    private static StagedLevel levelFromThree(LearnerPart learner, Continuation next) throws Exception {
        var _ = learner.backups().take("copy", false);
        Path identity = Objects.requireNonNull(learner.backups().file("copy", BackupLayout.IDENTITY));
        return CopyCheck.levelToBegin(identity.resolve("../..").normalize(), next, 3);
    }

    private static NewLog newLog(InProcessCluster cluster, Continuation continuation) {
        return new NewLog(continuation, cluster.node(FIRST).core().description().cluster().addresses(), 1, 1, 4);
    }

    private static void begin(InProcessCluster cluster, NewLogs logs, NewLog next, NewLogs.LearnerData data)
            throws Exception {
        logs.halt(next, data);
        cluster.stop(FIRST);
        logs.begin(next, data);
        start(cluster, next);
    }

    private static void start(InProcessCluster cluster, NewLog next) {
        cluster.stop("client-0");
        cluster.start(FIRST, "cluster.continues=" + next.continuation(), "cluster.forming-level=4");
    }
}
