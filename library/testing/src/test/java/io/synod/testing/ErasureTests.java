package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Entry;
import io.synod.Erasure;
import io.synod.History;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Erasures as an application makes and sees them. */
@Timeout(60)
class ErasureTests {

    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void e2AnErasedStreamReadsAsEmptyAndKeepsItsVerdicts() {
        try (TestCluster cluster = TestCluster.start(1)) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            History<String> before = log.stream("user-17").read();
            Position born = log.append(Append.of("born").to("user-17", "all")).join();
            log.append(Append.of("kept").to("all").and("moved").to("user-17", "all")).join();
            log.append(Append.of("other").to("all")).join();

            assertThat(log.erase("user-17", born).instance()).isGreaterThan(born.instance());
            assertThat(log.stream("user-17").read().values()).containsExactly("moved");
            var _ = log.erase("user-17");

            History<String> after = log.stream("user-17").read();
            assertThat(after.entries()).isEmpty();
            assertThat(after.hasErased()).isTrue();
            assertThat(log.streamsWithPrefix("user-").readLast(5)).isEmpty();
            assertThat(log.withErased().stream("all").read().entries()).map(StreamEntry::value)
                    .containsExactly("kept", "other");
            assertThat(log.stream("all").readLast(1)).map(StreamEntry::value).containsExactly("other");
            assertThat(log.stream("all").readLast(2)).map(StreamEntry::value).containsExactly("other", "kept");
            assertThatThrownBy(log.append(Append.of("stale").to("user-17").ifUnchanged(before))::join)
                    .hasCauseInstanceOf(ConflictException.class);
            log.append(Append.of("again").to("user-17").ifUnchanged(after)).join();
            assertThat(log.stream("user-17").read().values()).containsExactly("again");
        }
    }

    @Test
    void e2OnlyReadersThatAskForErasedValuesGetThem() throws InterruptedException {
        try (TestCluster cluster = TestCluster.start(1)) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            Position secret = log.append(Append.of("secret").to("user-17").header("type", "Born")).join();
            Position empty = log.append(Append.of("").to("user-18")).join();
            var _ = log.erase("user-17");

            try (LogReader<String> skipping = log.follow(secret);
                    LogReader<String> seeing = log.withErased().follow(secret)) {
                assertThat(skipping.poll(SOON)).isEqualTo(new Entry<>(empty, ""));
                Entry<String> erased = Objects.requireNonNull(seeing.poll(SOON));
                assertThat(erased.isErased()).isTrue();
                assertThatIllegalStateException().isThrownBy(erased::value).withMessageContaining(secret.toString());
                assertThat(seeing.poll(SOON)).isEqualTo(new Entry<>(empty, ""));
            }
            assertThat(log.stream().read().entries()).map(StreamEntry::position).containsExactly(empty);
            History<String> whole = log.withErased().stream().read();
            assertThat(whole.values()).containsExactly("");
            assertThat(whole.entries()).map(StreamEntry::isErased).containsExactly(true, false);
            assertThat(whole.entries().getFirst().streams()).containsExactly("user-17");
            assertThat(whole.entries().getFirst().headers()).isEmpty();
            assertThat(consumed(log.consumer("skipping"), empty)).containsExactly(empty);
            assertThat(consumed(log.withErased().consumer("seeing"), empty)).containsExactly(secret, empty);
        }
    }

    private static List<Position> consumed(LogConsumer<String> consumer, Position last) {
        List<Position> handled = new ArrayList<>();
        consumer.forEach(entry -> {
            handled.add(entry.position());
            if (entry.position().equals(last)) {
                consumer.close();
            }
        });
        return handled;
    }

    @Test
    @Tag("slow")
    void e5AnErasureWaitsForTheMemberThatIsDown() throws InterruptedException, TimeoutException {
        try (TestCluster cluster = TestCluster.start(3)) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            log.append(Append.of("secret").to("user-17")).join();
            int down = (cluster.leader() + 1) % 3;
            cluster.kill(down);

            Erasure erasure = log.erase("user-17");
            await().atMost(SOON).untilAsserted(() -> assertThat(erasure.refresh().missing())
                    .containsExactly("acceptor " + down, "learner " + down));
            assertThatThrownBy(() -> erasure.awaitCompletion(Duration.ofMillis(50)))
                    .isInstanceOf(TimeoutException.class).hasMessageContaining("learner " + down);

            cluster.restart(down);
            erasure.awaitCompletion(SOON);
            await().atMost(SOON).until(() -> erasure.refresh().isComplete());
        }
    }

    @Test
    void aRefusedErasureSaysWhyAndErasesNothing() {
        try (TestCluster cluster = TestCluster.start(1)) {
            Log<String> log = cluster.synod().log(Codec.TEXT);
            Position at = log.append(Append.of("kept").to("user-17")).join();

            assertThatIllegalArgumentException().isThrownBy(() -> log.erase("user-*"));
            assertThatThrownBy(() -> log.erase("user-17", new Position(at.log(), 9_000_000, 0)))
                    .isExactlyInstanceOf(SynodException.class).hasMessageContaining("the log ends with");
            assertThatThrownBy(() -> log.erase("user-17", new Position("0000000000000001", at.instance(), 0)))
                    .isInstanceOf(LogGoneException.class);
            assertThat(log.stream("user-17").read().values()).containsExactly("kept");
        }
    }
}
