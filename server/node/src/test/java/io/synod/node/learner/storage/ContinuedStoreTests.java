package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.Delivered;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.segment.LogTable;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreUnusableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store whose log continues under another id, and copies of stores. */
@Timeout(60)
class ContinuedStoreTests {

    @TempDir
    private Path directory;

    private static DurableLearnerStore continued(Path store, long last) {
        return continued(store, new Continuation(StoreRig.LOG, last));
    }

    private static DurableLearnerStore continued(Path store, Continuation continuation) {
        return new DurableLearnerStore(store, StoreRig.identity("test", 0), () -> StoreRig.ALL, _ -> {}, continuation,
                LogTable.Opener.SEGMENTS, Scheduler.SYSTEM);
    }

    @Test
    void whatWasDecidedAfterTheLastInstanceTakenOverIsCutAndTheLogHasNoNameYet() {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory)) {
            delivered = rig.append(10, 100);
            rig.snapshot();
            delivered.addAll(rig.append(10, 100));
            rig.snapshot();
            rig.append(10, 100);
            rig.settle();
        }
        for (int start = 0; start < 2; start++) {
            try (DurableLearnerStore store = continued(directory, 15)) {
                LearnerRecovery recovery = store.recover();
                assertThat(recovery.logId()).isEqualTo(LogId.UNKNOWN);
                assertThat(recovery.snapshot()).isNotNull();
                assertThat(recovery.snapshot().instance()).isEqualTo(10);
                assertThat(recovery.since()).containsExactlyElementsOf(
                        delivered.subList(10, 15).stream().map(Delivered::batch).toList());
                assertThat(store.stored()).isEqualTo(15);
                assertThat(store.read(16)).isNull();
            }
        }
        try (StoreRig rig = StoreRig.open(directory)) {
            assertThat(rig.recovered.logId()).as("without the property it is the former log").isEqualTo(StoreRig.LOG);
            assertThat(rig.state.position()).isEqualTo(15);
        }
    }

    @Test
    void whatIsCutIsSetAsideOnceAsABackupWithItsCheckpoints() throws IOException, NoSuchAlgorithmException {
        List<Delivered> delivered;
        try (StoreRig rig = StoreRig.open(directory)) {
            delivered = rig.append(30, 100);
            rig.settle();
            checkpoints(directory).put("books", rig.state.snapshot(StoreRig.LOG),
                    new ByteArrayInputStream(new byte[7]));
        }
        Continuation earlier = new Continuation(new LogId(5), 3);
        for (int start = 0; start < 2; start++) {
            try (DurableLearnerStore store = continued(directory,
                    new Continuation(new LogId(99), 40, new Continuation(StoreRig.LOG, 15, earlier)))) {
                store.recover();
            }
        }

        assertThat(setAside()).containsExactly("set-aside-000000000000f00d-30");
        Path learner = directory.resolve(setAside().getFirst()).resolve("learner");
        assertThat(learner.resolve("backup.properties")).content().contains("cluster=test\n", "learner=0\n",
                "continues=000000000000f00d:30,0000000000000005:3\n");
        String note = Files.readString(learner.resolve("backup.properties"));
        String lines = note.substring(0, note.lastIndexOf("checksum="));
        byte[] sum = MessageDigest.getInstance("SHA-256").digest(lines.getBytes(StandardCharsets.UTF_8));
        assertThat(note).startsWith("format=2\n").endsWith("\nchecksum=" + HexFormat.of().formatHex(sum) + "\n");
        assertThat(checkpoints(learner).all()).extracting(Checkpoint::instance).containsExactly(30L);
        try (StoreRig rig = StoreRig.open(learner)) {
            assertThat(rig.recovered.since())
                    .containsExactlyElementsOf(delivered.stream().map(Delivered::batch).toList());
        }
    }

    @Test
    void nothingIsSetAsideWhereNothingIsCut() throws IOException {
        store(30);
        try (DurableLearnerStore store = continued(directory, 30)) {
            store.recover();
        }
        assertThat(setAside()).isEmpty();
    }

    /** One start was killed within its copy, and one between its copy and the cut. */
    @Test
    void whatEarlierStartsLeftIsNotInTheWay() throws IOException {
        store(30);
        Files.createDirectories(directory.resolve("set-aside.forming/learner/store/log"));
        Files.createDirectories(directory.resolve("set-aside-000000000000f00d-30/learner"));
        try (DurableLearnerStore store = continued(directory, 15)) {
            store.recover();
        }
        assertThat(setAside()).containsExactly("set-aside-000000000000f00d-30", "set-aside-000000000000f00d-30-2");
    }

    @Test
    void whatCannotBeSetAsideIsNotCut() throws IOException {
        store(30);
        Files.writeString(directory.resolve("checkpoints"), "no directory");
        try (DurableLearnerStore store = continued(directory, 15)) {
            assertThatThrownBy(store::recover).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContainingAll("cannot be set aside", "nothing was cut");
        }
        try (StoreRig rig = StoreRig.open(directory)) {
            assertThat(rig.state.position()).isEqualTo(30);
        }
    }

    private void store(int instances) {
        try (StoreRig rig = StoreRig.open(directory)) {
            rig.append(instances, 100);
            rig.settle();
        }
    }

    private static CheckpointStore checkpoints(Path learner) {
        return new CheckpointStore(learner.resolve("checkpoints"), 2, () -> StoreRig.LOG, () -> Long.MAX_VALUE,
                () -> Levels.OLDEST, () -> Long.MAX_VALUE,
                () -> 1_000, null);
    }

    private List<String> setAside() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith("set-aside"))
                    .sorted()
                    .toList();
        }
    }

    /** A learner was away while its log was continued twice. */
    @Test
    void ofAnEarlierLogAsMuchIsKeptAsTheLaterOnesHaveToo() {
        try (StoreRig rig = StoreRig.open(directory)) {
            rig.append(30, 100);
            rig.settle();
        }
        try (DurableLearnerStore store = continued(directory,
                new Continuation(new LogId(99), 40, new Continuation(StoreRig.LOG, 15)))) {
            assertThat(store.recover().logId()).isEqualTo(LogId.UNKNOWN);
            assertThat(store.stored()).isEqualTo(15);
        }
    }

    @Test
    void aStoreThatDoesNotGoBackSoFarIsLeftAsItIs() {
        try (StoreRig rig = StoreRig.open(directory, new Retention(5, Long.MAX_VALUE, Long.MAX_VALUE))) {
            for (int i = 0; i < 4; i++) {
                rig.append(10, 100);
                rig.snapshot();
                rig.settle();
            }
        }
        try (DurableLearnerStore store = continued(directory, 2)) {
            assertThatThrownBy(store::recover).isInstanceOf(StoreUnusableException.class)
                    .hasMessageContaining("at the earliest").hasMessageContaining("paxos.cluster.continues");
        }
        try (StoreRig rig = StoreRig.open(directory)) {
            assertThat(rig.state.position()).isEqualTo(40);
        }
    }

    @Test
    void aCopyIsAStoreOfItsOwnWhileTheOriginalGoesOn() throws IOException {
        Path copy = directory.resolve("copy");
        try (StoreRig rig = StoreRig.open(directory.resolve("original"))) {
            rig.append(10, 100);
            rig.settle();
            Files.createDirectories(copy);
            rig.store.copyTo(copy.resolve("store"));
            rig.append(10, 100);
            rig.settle();
        }
        try (StoreRig rig = StoreRig.open(copy)) {
            assertThat(rig.state.position()).isEqualTo(10);
            rig.append(1, 100);
            rig.settle();
        }
    }
}
