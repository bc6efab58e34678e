package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.History;
import io.synod.Log;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.system.support.Counter;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application that is connected by URL outlives a restore, and a change of members. */
@Tag(Tags.LIBRARY)
@Tag(Tags.SLOW)
@Timeout(240)
class RestoreByUrlIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void writesGoOnAndWhatTheRestoreHasUndoneIsRefused(@TempDir Path directory) throws Exception {
        String backup = directory.resolve("backup").toString();
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                Synod synod = Synod.connect(Files.readString(cluster.synod().data().resolve("url")));
                LogReader<String> ahead = synod.log(Codec.TEXT).stream("seat").followAll()) {
            Log<String> log = synod.log(Codec.TEXT);
            Counter outdated = synod.replicate("count", Counter.class, new Counter.InMemory()).call();
            assertThat(outdated.increment()).isOne();
            Position kept = log.append(Append.of("kept").to("seat")).join();
            cluster.synod().run("backup", backup).requireOk();
            assertThat(outdated.increment()).isEqualTo(2);
            log.append(Append.of("undone").to("seat")).join();
            History<String> undone = log.stream("seat").read();
            assertThat(Arrays.asList(ahead.poll(SOON), ahead.poll(SOON))).doesNotContainNull();

            cluster.synod().run("restore", backup, "--yes", "--cluster",
                    cluster.synod().data().resolve("cluster.properties").toString()).requireOk();

            assertThatThrownBy(log.append(Append.of("stale").to("seat").ifUnchanged(undone))::join)
                    .hasCauseInstanceOf(LogGoneException.class);
            assertThatThrownBy(() -> ahead.poll(SOON)).isInstanceOf(LogGoneException.class);
            assertThatThrownBy(outdated::increment).isInstanceOf(SynodException.class);
            assertThat(log.append(Append.of("new").to("seat").ifUnchanged("seat", kept.next())).join().log())
                    .isNotEqualTo(kept.log());

            cluster.synod().run("members", "add", "replica", "1").requireOk();

            assertThat(synod.replicate("count", Counter.class, new Counter.InMemory()).call().increment()).isEqualTo(2);
            log.append(Append.of("last").to("seat")).join();
            assertThat(log.stream("seat").read().values()).containsExactly("kept", "new", "last");
        }
    }
}
