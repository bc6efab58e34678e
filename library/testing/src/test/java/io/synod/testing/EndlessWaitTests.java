package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A wait may be longer than a {@code long} can count in nanoseconds. */
@Timeout(60)
@SynodTest
class EndlessWaitTests {

    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    @Test
    void aReaderMayWaitForEver(TestCluster cluster) throws InterruptedException {
        Log<String> log = cluster.connect().log(Codec.TEXT);
        log.append("a").join();
        try (LogReader<String> reader = log.followAll()) {
            assertThat(reader.poll(FOREVER)).extracting("value").isEqualTo("a");
        }
    }

    @Test
    void aLockMayBeAwaitedForEver(TestCluster cluster) throws InterruptedException {
        try (Locks locks = new Locks(cluster.connect(), "locks"); Lease lease = locks.tryAcquire("key", FOREVER)) {
            assertThat(lease).isNotNull();
        }
    }
}
