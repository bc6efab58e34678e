package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.PositionStates;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.newlog.NewLog;
import io.synod.node.newlog.NewLogs;
import io.synod.node.reading.StreamErasures;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.StreamFilter;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real replica writes no file whose bits no test flips. */
@Timeout(60)
class FileKindsTests {

    @Test
    void aReplicaKeepsOnlyFilesOfTheKnownKinds(@TempDir Path directory) throws Exception {
        Set<FileKind> found = EnumSet.noneOf(FileKind.class);
        try (InProcessCluster cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 1))) {
            cluster.submit(10);
            cluster.submit(10);
            LearnerPart learner = cluster.node("replica-0").learner();
            assertThat(cluster.read("replica-0")).hasSize(20);
            long last = learner.log().last();
            CheckpointStore checkpoints = Objects.requireNonNull(learner.checkpoints());
            checkpoints.put("books", new PositionStates(learner.log(), learner.store(), checkpoints).at(last),
                    new ByteArrayInputStream(new byte[7]));
            InProcessCluster.until(() -> learner.index().select(StreamFilter.of(List.of("s"))).lastUpTo(last) < last);
            checkpoints.delete("former", last);
            cluster.snapshot("replica-0");
            var _ = new StreamErasures(learner).erase("s", null, null, _ -> {});
            var _ = learner.backups().take("nightly", false);
            var _ = Objects.requireNonNull(learner.repairs().scrubber()).request();
            InProcessCluster.until(() -> Files.exists(directory.resolve("replica-0/learner/store/scrub")));
            found.addAll(kindsIn(directory));

            ServerNode node = cluster.node("replica-0");
            NewLogs logs = node.newLogs();
            Continuation shorter = new Continuation(learner.log().logId(), last - 1);
            NewLog next = new NewLog(shorter, node.core().description().cluster().addresses(), 1, 1, null);
            logs.halt(next, NewLogs.LearnerData.OWN);
            cluster.stop("replica-0");
            logs.begin(next, NewLogs.LearnerData.OWN);
            ServerNode.start(LoneNode.properties("role=replica", "cluster.continues=" + shorter,
                    "cluster.replicas=" + next.members().values().iterator().next(),
                    "acceptor.data-directory=" + directory.resolve("replica-0/acceptor"),
                    "learner.data-directory=" + directory.resolve("replica-0/learner"))).close();
            found.addAll(kindsIn(directory));
        }

        // Only a fault leaves a note.
        found.addAll(Set.of(FileKind.REFUSAL, FileKind.DOUBT, FileKind.ENDED));
        // Only a cut or a gap makes a learner store the origins of streams.
        found.add(FileKind.ORIGINS);
        // Only earlier versions write these files.
        assertThat(found).doesNotContain(FileKind.SYNCED, FileKind.REACHED, FileKind.SST);
        found.addAll(FileKind.OF_A_STORE);
        // This file exists only for a moment.
        found.add(FileKind.FORMING_SEGMENT);
        assertThat(found).containsExactlyInAnyOrder(FileKind.values());
    }

    private static Set<FileKind> kindsIn(Path directory) throws Exception {
        Set<FileKind> kinds = EnumSet.noneOf(FileKind.class);
        for (String store : List.of("acceptor", "learner")) {
            kinds.addAll(BitFlips.files(directory.resolve("replica-0").resolve(store)).keySet());
        }
        return kinds;
    }
}
