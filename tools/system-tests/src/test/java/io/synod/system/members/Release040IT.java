package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Version 0.4.0 beside this version. Its clients are the oldest that every cluster admits, and know no owners. */
@Tag(Tags.MEMBERS)
class Release040IT extends ReleaseScenarios {

    @Override
    Release findRelease() {
        return Release.version040(getClass());
    }

    @Test
    void theReleasedLibraryRunsBesideAnOwnerAndGetsItsConsumerOnlyAfterIt(@TempDir Path folder) throws Exception {
        Synod present = present(folder);
        try (ProcessCluster _ = ProcessCluster.up(present, "--replicas", "1");
                var synod = io.synod.Synod.connect(clusterFile(present))) {
            var log = synod.log(Codec.TEXT);
            LogConsumer<String> billing = log.consumer("billing").streams("rounds").lease(Duration.ofSeconds(1));
            Thread.ofPlatform().start(() -> billing.process(entry -> Append.of(entry.value()).to("bills")));
            try (billing; var rounds = start(present, ReleasedApplication.ROUNDS)) {
                rounds.awaitMore();
                long last = rounds.end();
                Await.until("each round has a bill", SOON, () -> log.stream("bills").read().values().size() == last);
                assertThat(rounds.err()).doesNotContain("WARNING", "SEVERE");
            }
            ConsumerClaim<String> owner = Objects.requireNonNull(log.consumer("mail").claim());
            try (var attempts = start(present, ReleasedApplication.CONSUMER)) {
                Await.until("it has tried", SOON, () -> attempts.out().endsWith("\n"));
                assertThat(attempts.out()).isEqualTo("conflict\n");
                owner.close();
                assertThat(attempts.end()).isOne();
            }
            assertThat(log.stream("mails").read().values()).containsExactly("sent order");
        }
    }

    @Test
    void aConsumerRunsWithoutAnOwnerAtReleasedServers(@TempDir Path folder) throws IOException {
        Synod released = released(folder);
        Synod present = present(folder);
        int offset = ProcessCluster.freeOffset();
        released.run("up", "--replicas", "1", "--port-offset", String.valueOf(offset)).requireOk();
        try (ProcessCluster _ = ProcessCluster.running(present, offset)) {
            String line = present.run("submit", "one").requireOk().out();
            Synod.Result first = present.run("tail", "--consumer", "mail").requireOk();
            assertThat(first.out()).isEqualTo(line);
            assertThat(first.err()).containsOnlyOnce("runs without an owner");
            assertThat(present.run("tail", "--consumer", "mail").requireOk().out()).isEmpty();
        }
    }
}
