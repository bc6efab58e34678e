package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.synod.Command;
import io.synod.Query;
import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nothing that goes wrong in a command is silent, or makes a copy answer wrongly. */
@Timeout(60)
@Tag("slow")
class FailingCommandsTests {

    private static final Duration SOON = Duration.ofSeconds(30);

    static class Seat {}

    interface Machine {
        @Command
        void move();

        @Command
        int recurse(int depth);

        @Command
        void addSubclass();

        @Query
        String show();
    }

    static final class InMemory implements Machine {
        private final transient IntSupplier local;
        private final List<Seat> seats = new ArrayList<>();
        private int from = 10;
        private int to;

        /** @param local is called in the middle of a move, and gives what the move adds */
        InMemory(IntSupplier local) {
            this.local = local;
        }

        @Override
        public void move() {
            from--;
            to += local.getAsInt();
        }

        @Override
        public int recurse(int depth) {
            return depth == 0 ? 0 : 1 + recurse(depth - 1);
        }

        @Override
        public void addSubclass() {
            seats.add(new Seat() {});
        }

        @Override
        public String show() {
            return from + "/" + to + "/" + seats.size();
        }
    }

    private final TestCluster cluster = TestCluster.start(1, Map.of("paxos.client.deadline", "1500ms"));

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static Replicated<Machine> copy(Synod synod, IntSupplier local) {
        return synod.replicate("machine", Machine.class, new InMemory(local));
    }

    @Test
    void aCopyAtWhichAloneACommandThrowsNeverShowsThatAndReloads() {
        Replicated<Machine> sound = copy(cluster.connect(), () -> 1);
        Replicated<Machine> faulty = copy(cluster.connect(), () -> {
            throw new RejectedExecutionException("a queue of this process is full");
        });
        assertThat(faulty.read().show()).isEqualTo("10/0/0");

        sound.call().move();

        String[] first = new String[1];
        await().atMost(SOON).pollDelay(Duration.ZERO).ignoreExceptionsInstanceOf(SynodException.class)
                .until(() -> (first[0] = faulty.read().show()) != null);
        assertThat(first[0]).isEqualTo("9/1/0");
    }

    @Test
    void aCopyWhoseStateDiffersWithoutAnyExceptionIsFoundByTheOthers() {
        Replicated<Machine> faulty = copy(cluster.connect(), () -> 2);
        Replicated<Machine> one = copy(cluster.connect(), () -> 1);
        Replicated<Machine> other = copy(cluster.connect(), () -> 1);
        Stream.of(faulty, one, other).forEach(copy -> copy.read().show());

        faulty.call().move();

        await().atMost(SOON).ignoreExceptionsInstanceOf(SynodException.class)
                .until(() -> faulty.read().show().equals("9/1/0"));
        assertThat(List.of(one.read().show(), other.read().show())).containsOnly("9/1/0");
    }

    @Test
    void anErrorIsTheCommandsOutcomeAndIsNamedWithItsPosition() {
        Replicated<Machine> copy = copy(cluster.synod(), () -> 1);

        assertThatThrownBy(() -> copy.call().recurse(-1)).isInstanceOf(SynodException.class)
                .hasCauseInstanceOf(StackOverflowError.class);

        assertThat(cluster.synod().copyWarnings()).singleElement().asString()
                .containsPattern("command at \\d+:\\d+.*recurse");
        assertThat(copy(cluster.connect(), () -> 1).call().recurse(3)).isEqualTo(3);
    }

    @Test
    void aCommandThatDoesNotReturnIsNamedAndCallersGetAnAnswer() {
        Semaphore returns = new Semaphore(0);
        Replicated<Machine> copy = copy(cluster.synod(), () -> {
            returns.acquireUninterruptibly();
            return 1;
        });

        assertThatThrownBy(copy.call()::move).isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("synod objects skip 'machine' ");
        assertThatThrownBy(copy.local()::show).isInstanceOf(SynodException.class);
        assertThatThrownBy(copy.read()::show).isInstanceOf(SynodException.class);
        assertThat(cluster.synod().stoppedCopies()).singleElement().asString().containsPattern("command at \\d+:\\d+");

        returns.release();
        await().atMost(SOON).until(() -> cluster.synod().stoppedCopies().isEmpty());
        assertThat(copy.read().show()).isEqualTo("9/1/0");
    }

    @Test
    void whatCannotBeStoredFailsInItsCommandAndReplacesNoSnapshot() {
        Replicated<Machine> copy = copy(cluster.synod(), () -> 1);

        assertThatThrownBy(copy.call()::addSubclass).isInstanceOf(SynodException.class)
                .hasMessageContainingAll("has run", "InMemory.seats");

        assertThat(cluster.synod().copyWarnings()).singleElement().asString().contains("takes no snapshots");
        copy.call().move();
        copy.close();
        assertThat(copy(cluster.connect(), () -> 1).read().show()).isEqualTo("9/1/1");
    }

    @Test
    void aCopyThatStartsWhileTheClusterIsDownRefusesCallsAndRecovers() {
        cluster.kill(0);
        Replicated<Machine> copy = copy(cluster.connect(), () -> 1);
        assertThatThrownBy(copy.call()::move).isInstanceOf(RefusedException.class);

        cluster.restart(0);

        await().atMost(SOON).ignoreException(RefusedException.class).until(() -> copy.read().show().equals("10/0/0"));
    }

    @Test
    void aCopyThatHangsInItsReplayNamesTheCommand() {
        Replicated<Machine> sound = copy(cluster.connect(), () -> 1);
        sound.read().show();
        // The command must follow the first snapshot.
        await().during(Duration.ofSeconds(1)).until(() -> sound.read().show().equals("10/0/0"));
        sound.call().move();
        Semaphore returns = new Semaphore(0);
        Replicated<Machine> fresh = copy(cluster.connect(), () -> {
            returns.acquireUninterruptibly();
            return 1;
        });

        try {
            assertThatThrownBy(fresh.read()::show).message().containsPattern("command at \\d+:\\d+");
        } finally {
            returns.release();
        }
    }

    interface Desk {
        @Command
        int sign();

        @Query
        int look();
    }

    /** Runs its query, and its command before that throws, for as long as a test likes. */
    static final class SlowDesk implements Desk {
        final transient Semaphore entered = new Semaphore(0);
        final transient Semaphore returns = new Semaphore(0);

        @Override
        public int sign() {
            look();
            throw new IllegalStateException("no ink");
        }

        @Override
        public int look() {
            entered.release();
            returns.acquireUninterruptibly();
            return 0;
        }
    }

    @Test
    void aSlowQueryIsNotBlamedOnTheCommandThatWaitsForIt() {
        SlowDesk desk = new SlowDesk();
        Replicated<Desk> copy = cluster.synod().replicate("desk", Desk.class, desk);
        Thread.ofPlatform().daemon().start(() -> {
            var _ = catchThrowable(copy.read()::look);
        });
        desk.entered.acquireUninterruptibly();

        try {
            assertThat(copy.async(Desk::sign)).failsWithin(SOON).withThrowableThat().withMessageContaining("a query")
                    .withMessageNotContaining("skip");
        } finally {
            desk.returns.release(2);
        }
    }

    @Test
    void anAnswerThatIsHeldBackHasADeadline() {
        SlowDesk other = new SlowDesk();
        // The other copy stays in the command, so it cannot settle the doubt before the cluster is gone.
        other.returns.release();
        Replicated<Desk> second = cluster.connect().replicate("desk", Desk.class, other);
        second.read().look();
        SlowDesk desk = new SlowDesk();
        Replicated<Desk> copy = cluster.connect().replicate("desk", Desk.class, desk);
        CompletableFuture<?> signed = CompletableFuture.runAsync(copy.call()::sign);
        desk.entered.acquireUninterruptibly();

        cluster.kill(0);
        desk.returns.release();
        other.returns.release();

        assertThat(signed).failsWithin(Duration.ofSeconds(10)).withThrowableThat()
                .withCauseInstanceOf(UnknownOutcomeException.class);
    }
}
