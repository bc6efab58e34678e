package seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.NotActiveException;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.testing.CopySimulation;
import io.synod.testing.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import seats.v2.Seats;

@Timeout(120)
@Tag("slow")
class RolloutTests {

    private static final int CALLS_A_STEP = 50;

    private final AtomicInteger nextSeat = new AtomicInteger();

    /** One process of the application, which books seats without a pause until it is stopped. */
    private final class Instance {

        private final Synod synod;
        private final IntPredicate book;
        private final Supplier<List<String>> bookings;
        private final AtomicInteger booked = new AtomicInteger();
        private final CompletableFuture<Void> load;
        private Replicated<Seats> second;
        private volatile boolean stops;

        Instance(TestCluster cluster, int version) {
            synod = cluster.connect();
            if (version == 1) {
                var first = synod.replicate("seats", seats.v1.Seats.class, new seats.v1.Seats.InMemory());
                book = seat -> first.call().hold(seat, "g" + seat)
                        && first.call().book(new seats.v1.Seats.Booking(seat, "g" + seat));
                bookings = () -> first.read().bookings().stream().map(seats.v1.Seats.Booking::user).toList();
            } else {
                second = synod.replicate("seats", Seats.class, new Seats.InMemory());
                book = seat -> second.call().hold(seat, "g" + seat)
                        && second.call().book(new Seats.Booking(seat, "g" + seat, Optional.empty()));
                bookings = () -> second.read().bookings().stream().map(Seats.Booking::guest).toList();
            }
            load = CompletableFuture.runAsync(this::bookAll, Thread::startVirtualThread);
            awaitMoreCalls();
        }

        private void bookAll() {
            while (!stops) {
                assertThat(book.test(nextSeat.getAndIncrement())).isTrue();
                booked.incrementAndGet();
            }
        }

        void awaitMoreCalls() {
            int enough = booked.get() + CALLS_A_STEP;
            while (booked.get() < enough && !load.isDone()) {
                LockSupport.parkNanos(1_000_000);
            }
        }

        /** Throws if any call has failed. */
        void stopLoad() {
            stops = true;
            load.join();
        }
    }

    private void replace(List<Instance> instances, int index, TestCluster cluster, int version) {
        instances.get(index).stopLoad();
        assertThat(instances.get(index).synod.stoppedCopies()).isEmpty();
        instances.get(index).synod.close();
        instances.set(index, new Instance(cluster, version));
    }

    @Test
    void processesGoToTheSecondVersionAndBackUnderLoadAndNoCallFails() {
        try (TestCluster cluster = TestCluster.start(3)) {
            List<Instance> all = new ArrayList<>();
            IntStream.range(0, 3).forEach(i -> all.add(new Instance(cluster, 1)));

            replace(all, 0, cluster, 2);
            assertThatThrownBy(all.getFirst().second::activate).isInstanceOf(NotActiveException.class)
                    .hasMessageContaining("older");
            assertThatThrownBy(() -> all.getFirst().second.call().cancel(0)).isInstanceOf(NotActiveException.class);
            IntStream.of(1, 2).forEach(i -> replace(all, i, cluster, 2));
            IntStream.of(0, 1, 2).forEach(i -> replace(all, i, cluster, 1));
            cluster.kill(cluster.leader());
            IntStream.of(0, 1, 2).forEach(i -> replace(all, i, cluster, 2));
            all.getFirst().second.activate();
            all.forEach(Instance::awaitMoreCalls);
            all.forEach(Instance::stopLoad);

            List<String> guests = IntStream.range(0, nextSeat.get()).mapToObj(seat -> "g" + seat).toList();
            for (Instance instance : all) {
                assertThat(instance.bookings.get()).isEqualTo(guests);
                assertThat(instance.second.read().seatsOf("g0")).isOne();
                assertThat(instance.synod.copyWarnings()).isEmpty();
            }
            assertThat(all.getLast().second.call().cancel(0)).isTrue();
        }
    }

    @Test
    void copiesStayEqualInSimulatedRolloutsAndRollbacks() {
        CopySimulation<seats.v1.Seats> first = CopySimulation.of(seats.v1.Seats.class, seats.v1.Seats.InMemory::new)
                .calls((hall, random) -> hall.hold(random.nextInt(12), "ann"))
                .calls((hall, random) -> hall.book(new seats.v1.Seats.Booking(random.nextInt(12), "ann")))
                .calls((hall, random) -> hall.bookings());

        CopySimulation.of(Seats.class, Seats.InMemory::new)
                .calls((hall, random) -> hall.hold(random.nextInt(12), "ann"))
                .calls((hall,
                        random) -> hall.book(new Seats.Booking(random.nextInt(12), "ann",
                                random.nextBoolean() ? Optional.of("aisle") : Optional.empty())))
                .calls((hall, random) -> hall.cancel(random.nextInt(12)))
                .calls((hall, random) -> hall.seatsOf("ann"))
                .rollingOutOver(first)
                .run();
    }
}
