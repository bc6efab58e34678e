package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Migration;
import io.synod.NotActiveException;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.Version;
import io.synod.embedded.EmbeddedSynod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two versions of an object in a cluster. */
@Timeout(60)
@SynodTest
@SuppressWarnings("SameNameButDifferent") // versions of one type
@Tag("slow")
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

    interface Price {
        @Command
        long set(long euros);

        @Query
        long cents();
    }

    static class InEuros implements Price {
        long euros;

        @Override
        public long set(long price) {
            euros = price;
            return price;
        }

        @Override
        public long cents() {
            return euros * 100;
        }
    }

    @Version(2)
    static final class InBoth extends InEuros implements Migration {
        private long cents;

        @Override
        public void migrate(int from, int to) {
            cents = euros * 100;
        }

        @Override
        public long cents() {
            return cents;
        }
    }

    @Version(3)
    static final class InCents implements Price {
        private long cents;

        @Override
        public long set(long euros) {
            cents = CommandContext.activeVersion() >= 2 ? euros * 100 : cents;
            return euros;
        }

        @Override
        public long cents() {
            return cents;
        }
    }

    @Test
    void aCopyThatCannotRepeatAMigrationStops() {
        try (Synod synod = EmbeddedSynod.inMemory()) {
            try (Replicated<Price> first = synod.replicate("price", Price.class, new InEuros())) {
                first.call().set(7);
            }
            try (Replicated<Price> second = synod.replicate("price", Price.class, new InBoth())) {
                assertThat(second.read().cents()).isEqualTo(700);
            }

            assertThatThrownBy(synod.replicate("price", Price.class, new InCents()).read()::cents)
                    .hasMessageContainingAll("migration from version 1 to 2", "InCents.euros");
        }
    }

    static class Slow extends InEuros {
        @Override
        public long set(long price) {
            long end = System.nanoTime() + Duration.ofMillis(100).toNanos();
            while (System.nanoTime() - end < 0) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            return price;
        }
    }

    @Version(value = 2, automatic = false)
    static final class SlowToo extends Slow {}

    @Test
    void anObjectionCountsAlsoBehindABacklog(TestCluster cluster) {
        Replicated<Price> older = cluster.connect().replicate("price", Price.class, new Slow());
        older.call().set(1);
        Replicated<Price> newer = cluster.connect().replicate("price", Price.class, new SlowToo());
        newer.call().set(1);
        AtomicBoolean isOver = new AtomicBoolean();
        IntStream.range(0, 30).forEach(_ -> keepCalling(older, isOver));

        try {
            assertThatThrownBy(newer::activate).isInstanceOf(NotActiveException.class);
        } finally {
            isOver.set(true);
        }
    }

    private static void keepCalling(Replicated<Price> copy, AtomicBoolean isOver) {
        if (!isOver.get()) {
            var _ = copy.async(price -> price.set(1)).thenRunAsync(() -> keepCalling(copy, isOver));
        }
    }
}
