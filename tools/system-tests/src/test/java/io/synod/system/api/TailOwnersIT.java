package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several processes of {@code synod tail} under the name of one consumer. */
@Tag(Tags.API)
class TailOwnersIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int REFUSED = 3;
    private static final int TERMINATED = 143;

    private final List<Synod.Running> followers = new ArrayList<>();

    @AfterEach
    void endFollowers() {
        followers.forEach(one -> one.process().destroyForcibly());
    }

    private Synod.Running follow(Synod synod) {
        followers.add(synod.startWithPipe("tail", "-f", "--consumer", "mail", "--format", "raw"));
        return followers.getLast();
    }

    @Test
    void oneProcessPrintsAtATime(@TempDir Path directory) throws InterruptedException {
        Synod synod = new Synod(directory);
        try (ProcessCluster _ = ProcessCluster.up(synod, "--replicas", "1");
                var library = io.synod.Synod.connect(synod.data().resolve("cluster.properties"))) {
            var log = library.log(Codec.TEXT);
            log.append("a").join();
            Synod.Running first = follow(synod);
            Await.until("the first prints", SOON, () -> first.out().equals("a\n"));
            Synod.Running second = follow(synod);
            Await.until("the second stands by", SOON, () -> second.err().contains("standing by"));
            log.append("b").join();
            Await.until("the first goes on", SOON, () -> first.out().equals("a\nb\n"));

            first.process().destroy();
            assertThat(first.await(SOON).exit()).isEqualTo(TERMINATED);
            log.append("c").join();
            Await.until("the second waits for no lease", Duration.ofSeconds(4), () -> !second.out().isEmpty());
            log.consumer("mail").resetToEarliest();
            log.append("d").join();
            assertThat(second.await(SOON).exit()).isEqualTo(REFUSED);
            assertThat(second.out()).isEqualTo("c\n");
            assertThat(second.err()).contains("another has moved the consumer 'mail'");

            try (var owner = Objects.requireNonNull(log.consumer("mail").lease(Duration.ofSeconds(2)).claim())) {
                Synod.Result refused = synod.run("tail", "--consumer", "mail");
                assertThat(refused.exit()).isEqualTo(REFUSED);
                assertThat(refused.out()).isEmpty();
                assertThat(refused.err()).contains(owner.owner() + ", which still runs");
            }
            assertThat(synod.run("tail", "--consumer", "mail").requireOk().out()).hasLineCount(4);
        }
    }
}
