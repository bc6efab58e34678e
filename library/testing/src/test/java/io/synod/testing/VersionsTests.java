package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Command;
import io.synod.Migration;
import io.synod.NotActiveException;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two versions of an object in a cluster. */
@Timeout(60)
@SynodTest
@SuppressWarnings("SameNameButDifferent") // versions of one type
class VersionsTests {

    interface First {
        record Booking(String user) {}

        @Command
        int book(Booking booking);

        @Query
        int size();

        final class InMemory implements First {
            private final List<Booking> all = new ArrayList<>();

            @Override
            public int book(Booking booking) {
                all.add(booking);
                return all.size();
            }

            @Override
            public int size() {
                return all.size();
            }
        }
    }

    interface Second {
        record Booking(String user, @Nullable String note) {}

        @Command
        int book(Booking booking);

        @Query
        int counted();

        class InMemory implements Second {
            private final List<Booking> all = new ArrayList<>();
            private int count;

            @Override
            public int book(Booking booking) {
                count++;
                all.add(booking);
                return all.size();
            }

            @Override
            public int counted() {
                return count;
            }
        }
    }

    @Version(2)
    static final class WithAFailingMigration extends Second.InMemory implements Migration {
        @Override
        public void migrate(int from, int to) {
            book(new Second.Booking("nobody", null));
            throw new IllegalStateException("a mistake");
        }
    }

    private static Replicated<First> first(TestCluster cluster) {
        return cluster.connect().replicate("hall", First.class, new First.InMemory());
    }

    private static Replicated<Second> second(TestCluster cluster) {
        return cluster.connect().replicate("hall", Second.class, new Second.InMemory());
    }

    @Test
    void aNewerCopyRunsBesideAnOlderOneAndIsActivatedWhenThatHasGone(TestCluster cluster) {
        Replicated<First> older = first(cluster);
        older.call().book(new First.Booking("ann"));
        Replicated<Second> newer = second(cluster);

        assertThatThrownBy(() -> newer.call().book(new Second.Booking("bob", "aisle")))
                .isInstanceOf(NotActiveException.class).hasMessageContaining("Booking.note");
        assertThat(newer.call().book(new Second.Booking("bob", null))).isEqualTo(2);
        assertThat(older.read().size()).isEqualTo(2);
        assertThat(newer.read().counted()).as("a new field keeps its initial value").isZero();

        older.close();
        await().atMost(Duration.ofSeconds(30)).ignoreException(NotActiveException.class)
                .until(() -> newer.call().book(new Second.Booking("cy", "aisle")) == 3);

        assertThat(second(cluster).read().counted()).isOne();
        assertThatThrownBy(() -> first(cluster).call().book(new First.Booking("dan")))
                .hasMessageContaining("its code is older");
        assertThat(newer.read().counted()).isOne();
    }

    @Test
    void aSingleDeveloperJustRestarts(TestCluster cluster) {
        try (Replicated<First> older = first(cluster)) {
            older.call().book(new First.Booking("ann"));
        }

        Replicated<Second> newer = second(cluster);
        List<CompletableFuture<Integer>> calls = IntStream.range(0, 3)
                .mapToObj(_ -> newer.async(hall -> hall.book(new Second.Booking("bob", "aisle")))).toList();

        assertThat(calls.stream().map(CompletableFuture::join)).containsExactly(2, 3, 4);
        assertThat(newer.read().counted()).isEqualTo(3);
    }

    @Test
    void aMigrationThatFailsActivatesNothingAndChangesNothing(TestCluster cluster) {
        try (Replicated<First> older = first(cluster)) {
            older.call().book(new First.Booking("ann"));
        }

        Replicated<Second> newer = cluster.synod().replicate("hall", Second.class, new WithAFailingMigration());

        assertThat(newer.activeVersion()).isOne();
        assertThat(cluster.synod().copyWarnings()).singleElement().asString().contains("cannot activate", "a mistake");
        assertThat(newer.call().book(new Second.Booking("bob", null))).isEqualTo(2);
        assertThat(first(cluster).read().size()).isEqualTo(2);
    }
}
