package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.protocol.seal.SealKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the renewals of ten idle owners cost, at three members on real sockets. */
@Tag("slow")
@Timeout(90)
class IdleOwnersTests {

    private static final int OWNERS = 10;
    private static final Duration LEASE = Duration.ofSeconds(5);

    private final List<ConsumerClaim<String>> claims = new ArrayList<>();

    @Test
    void renewalsWriteNothingBesideAStandbyAndShareInstancesWhileALearnerIsDown(@TempDir Path directory)
            throws Exception {
        Path keys = Files.writeString(directory.resolve("keys"), SealKey.draw(1, new Random(1)).text());
        try (Members members = new Members(directory, 3)) {
            members.startAll(member -> member.keyFile(keys));
            Log<String> log = members.synod(0).log(Codec.TEXT);
            log.append(Append.of("first").to("other")).join();
            for (int i = 0; i < OWNERS; i++) {
                claims.add(Objects.requireNonNull(log.consumer("idle-" + i).lease(LEASE).claim()));
            }
            try (LogConsumer<String> standby = members.synod(1).log(Codec.TEXT).consumer("idle-0")) {
                Thread.ofPlatform().daemon().start(() -> standby.forEach(_ -> {}));
                // The first calls between the learners may be slow, and the standby opens a session.
                var _ = instancesDuring(LEASE.dividedBy(2), log);
                assertThat(instancesDuring(LEASE, log)).isZero();

                members.synod(2).close();
                assertThat(instancesDuring(LEASE, log)).as("for three renewals each").isBetween(1L, 2L * OWNERS);
                assertThat(standby.epoch()).isZero();
            }
        }
    }

    private long instancesDuring(Duration time, Log<String> log) {
        long before = log.append("before").join().instance();
        await().during(time).until(() -> claims.stream().allMatch(ConsumerClaim::isHeld));
        return log.append("after").join().instance() - before - 1;
    }
}
