package io.synod.node;

import static io.synod.node.DamagedCluster.eventOf;
import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.reading.StreamErasures;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real learner keeps its excerpts of streams over a restart, erases in them, and gives them up for room. */
@Timeout(60)
@Tag("slow")
class ExcerptsOfALearnerTests {

    @Test
    void e5TheExcerptsLieWhereEarlierVersionsDeleteThemAndLoseErasedValues(@TempDir Path directory) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path deletedByEarlierVersions = cluster.data(0).resolve("backup");
            cluster.write("ann", "bob");
            long last = cluster.learner(0).readIndexes().await(60_000).instance();
            DeliveredLog log = cluster.learner(0).log();
            var _ = log.read(LogPosition.atStartOf(1), 9, Long.MAX_VALUE, log.select(StreamFilter.of(List.of("ann"))),
                    (_, _, _, _, _) -> {});
            until(() -> cluster.learner(0).excerpts().lastCopied() >= last);
            cluster.stop(0);
            cluster.start(0);
            until(() -> cluster.learner(0).excerpts().lastCopied() >= last);
            assertThat(FileSearch.holding(deletedByEarlierVersions, eventOf("ann"))).isNotEmpty();

            StreamErasures erasures = new StreamErasures(cluster.learner(0));
            var _ = erasures.erase("ann", null, null, _ -> {});
            until(() -> erasures.latest().complete());
            assertThat(FileSearch.holding(cluster.data(0), eventOf("ann"))).isEmpty();
            assertThat(FileSearch.holding(deletedByEarlierVersions, eventOf("bob"))).isNotEmpty();

            cluster.stop(0);
            cluster.start(0, "learner.free-bytes-min=" + Files.getFileStore(directory).getUsableSpace());
            assertThat(deletedByEarlierVersions).isEmptyDirectory();
        }
    }
}
