package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Codec;
import io.synod.Entry;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SynodTest(members = 3)
class TestClusterTests {

    private static List<String> read(Synod synod, int count) throws InterruptedException {
        List<String> values = new ArrayList<>();
        try (LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            while (values.size() < count) {
                values.add(Objects.requireNonNull(reader.poll(Duration.ofSeconds(30))).value());
            }
        }
        return values;
    }

    @BeforeEach
    void eachTestBeginsWithAnEmptyLog(Synod synod) throws InterruptedException {
        Position first = synod.log(Codec.TEXT).append("first").join();
        try (LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            assertThat(reader.poll(Duration.ofSeconds(30))).isEqualTo(new Entry<>(first, "first"));
        }
    }

    @Test
    void valuesOutliveTheLeaderAndThenAllMembers(TestCluster cluster, Synod synod) throws InterruptedException {
        int leader = cluster.leader();
        cluster.kill(leader);
        synod.log(Codec.TEXT).append("second").join();
        assertThat(cluster.leader()).isNotEqualTo(leader);

        IntStream.range(0, 3).forEach(cluster::kill);
        IntStream.range(0, 3).forEach(cluster::restart);
        synod.log(Codec.TEXT).append("third").join();
        assertThat(read(cluster.connect(), 3)).containsExactly("first", "second", "third");
    }

    @Test
    void nothingIsDecidedWhileAMajorityIsHalted(TestCluster cluster, Synod synod) {
        cluster.pause(0);
        cluster.pause(1);
        CompletableFuture<Position> appended = synod.log(Codec.TEXT).append("second");
        assertThatThrownBy(() -> appended.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        cluster.resume(0);
        assertThat(appended.join()).isNotNull();
    }

    @Test
    void aClientBesideAMinorityWaitsUntilThePartitionHeals(TestCluster cluster, Synod synod)
            throws InterruptedException {
        int leader = cluster.leader();
        Synod beside = cluster.connectBeside(leader);
        cluster.partition(leader);
        CompletableFuture<Position> cutOff = beside.log(Codec.TEXT).append("third");
        synod.log(Codec.TEXT).append("second").join();
        assertThat(cutOff).isNotDone();

        cluster.heal();
        cutOff.join();
        assertThat(read(beside, 3)).containsExactly("first", "second", "third");
    }

    @Test
    @SynodTest
    void theAnnotationOfAMethodWins(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.kill(1)).hasMessage("there is no member 1; the members are 0 to 0");
    }

    @Test
    void theExceptionsOfTheLibraryCanBeMadeForMocks() {
        assertThat(new RefusedException(RefusedException.Reason.UNAVAILABLE, "down").reason())
                .isEqualTo(RefusedException.Reason.UNAVAILABLE);
        assertThat(List.of(new UnknownOutcomeException("late"), new LogGoneException("gone")))
                .extracting(SynodException::getMessage).containsExactly("late", "gone");
    }
}
