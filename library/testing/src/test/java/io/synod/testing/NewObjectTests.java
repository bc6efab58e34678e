package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("long")
class NewObjectTests {

    @Test
    void aNewObjectBeginsWhileAMemberIsDownAndTheBeginningOfTheLogIsGone() throws InterruptedException {
        try (TestCluster cluster = TestCluster.start(3,
                Map.of("paxos.learner.retention.bytes", "1MB", "paxos.learner.memory-bytes", "4MB"))) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            log.append(Append.of("x").to("first")).join();
            await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1)).until(() -> {
                log.append("x".repeat(1_000_000)).join();
                return log.stream("first").readRetained().values().isEmpty();
            });
            cluster.kill(2);

            try (Locks locks = new Locks(cluster.synod(), "new"); Lease lease = locks.acquire("job")) {
                assertThat(lease.isHeld()).isTrue();
            }
        }
    }
}
