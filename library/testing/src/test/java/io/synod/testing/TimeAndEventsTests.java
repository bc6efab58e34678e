package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Event;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.lock.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SynodTest(members = 3)
class TimeAndEventsTests {

    record Rung(String alarm, List<Instant> rings) {}

    interface Clock {
        @Command
        Instant set(String alarm, Duration delay);

        @Command
        boolean cancel(String alarm);

        @Command
        void ring(String alarm);

        @Query
        List<Instant> rings();
    }

    static final class InMemory implements Clock {
        private final List<Instant> rings = new ArrayList<>();

        @Override
        public Instant set(String alarm, Duration delay) {
            CommandContext.setTimer(alarm, delay, Clock.class, clock -> clock.ring(alarm));
            return CommandContext.now();
        }

        @Override
        public boolean cancel(String alarm) {
            return CommandContext.cancelTimer(alarm);
        }

        @Override
        public void ring(String alarm) {
            rings.add(CommandContext.now());
            CommandContext.emit(new Rung(alarm, rings));
        }

        @Override
        public List<Instant> rings() {
            return rings;
        }
    }

    private final BlockingQueue<Event<Rung>> events = new LinkedBlockingQueue<>();

    private static Replicated<Clock> clock(TestCluster cluster) {
        return cluster.connect().replicate("clock", Clock.class, new InMemory());
    }

    @Test
    void aTimerOutlivesItsProcessAndItsLeaderAndFiresOnceAtTheSameTimeEverywhere(TestCluster cluster) throws Exception {
        Instant set;
        try (Replicated<Clock> first = clock(cluster)) {
            set = first.call().set("wake", Duration.ofSeconds(3));
            first.call().set("cancelled", Duration.ofSeconds(2));
            assertThat(first.call().cancel("cancelled")).isTrue();
        }
        Replicated<Clock> one = clock(cluster);
        Replicated<Clock> other = clock(cluster);
        one.listen(Rung.class, events::add);
        cluster.kill(cluster.leader());

        Event<Rung> event = events.take();

        assertThat(Duration.between(set, Instant.now()).abs()).isLessThan(Duration.ofMinutes(1));
        assertThat(event.value().alarm()).isEqualTo("wake");
        assertThat(event.time()).isAfterOrEqualTo(set.plusSeconds(3));
        assertThat(other.read().rings()).isEqualTo(one.read().rings()).containsExactly(event.time());
    }

    @Test
    void aListenerGetsCopiesOfNewEventsAndNoneThatAreReplayed(TestCluster cluster) throws Exception {
        Replicated<Clock> caller = clock(cluster);
        caller.call().ring("old");
        Replicated<Clock> late = clock(cluster);
        late.listen(Rung.class, events::add);

        caller.call().ring("new");
        caller.call().ring("newer");

        Rung first = events.take().value();
        assertThat(events.take().value().alarm()).isEqualTo("newer");
        assertThat(first.alarm()).isEqualTo("new");
        assertThat(first.rings()).hasSize(2);
    }

    @Test
    void aProcessThatHasJustStartedTakesALockWhoseLeaseRanOutBefore(TestCluster cluster) throws Exception {
        Duration lease = Duration.ofMillis(500);
        Locks holder = new Locks(cluster.connect(), "locks");
        assertThat(holder.tryAcquire("lapses", Duration.ZERO, lease, false)).isNotNull();
        assertThat(holder.tryAcquire("renewed", Duration.ZERO, Duration.ofSeconds(2), true)).isNotNull();
        TimeUnit.MILLISECONDS.sleep(3_200);

        Locks fresh = new Locks(cluster.connect(), "locks");

        assertThat(fresh.tryAcquire("lapses", Duration.ZERO)).isNotNull();
        assertThat(fresh.tryAcquire("renewed", Duration.ZERO)).isNull();
    }
}
