package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.SnapshotCalls;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.memory.Spool;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.ReadStart;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The learner that is asked first never answers, or never delivers. A call that waited for it would not end. */
@Timeout(20)
class HungLearnerTests {

    private static final LogId LOG = new LogId(7);

    private final CountDownLatch woken = new CountDownLatch(1);
    private final List<Long> completed = new ArrayList<>();
    private final LogFeed.Consumer consumer = new LogFeed.Consumer() {
        @Override
        public void value(long instance, int index, ByteBuffer value) {}

        @Override
        public void complete(long next) {
            completed.add(next);
        }
    };

    /** Sends one mark of progress, and then keeps quiet. */
    private static final class Marking implements LearnerCalls.Subscription {
        private final BlockingQueue<ByteBuffer> frames = new LinkedBlockingQueue<>();

        Marking(long next) {
            frames.add(ByteBuffer.allocate(53).put((byte) 2).putLong(LOG.value()).putLong(next).clear());
        }

        @Override
        public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
            return frames.poll(nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void wake() {
        woken.countDown();
    }

    /** Returns a learner without values or snapshots, whose log ends at an instance. */
    private LearnerCalls learner(long last, boolean hangs) {
        return (LearnerCalls) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LearnerCalls.class},
                (self, method, arguments) -> {
                    if (hangs && !method.getDeclaringClass().equals(Object.class)) {
                        woken.await();
                    }
                    return switch (method.getName()) {
                        case "subscribe" -> new Marking(last + 1);
                        case "end" -> new LogEnd(LOG, last);
                        case "page" -> LogPage.read(
                                ByteBuffer.allocate(45).putLong(last + 1).putInt(0).putLong(1).putLong(last)
                                        .putLong(LOG.value()).array());
                        case "listStreams" -> new StreamListing(LOG, List.of(), "s-" + last, true);
                        case "newestSnapshot" -> new SnapshotCalls.Newest.None();
                        case "firstInstance" -> 1L;
                        case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                        case "hashCode" -> (int) last;
                        case "toString" -> "the learner at " + last;
                        default -> null;
                    };
                });
    }

    private Learners firstHangs() {
        return new Learners(List.of(learner(3, true), learner(9, false)));
    }

    private void readToTheEnd(Learners learners) throws InterruptedException {
        try (LogFeed feed = LogFeed.at(learners, "1")) {
            while (!completed.contains(10L)) {
                var _ = feed.read(TimeUnit.MINUTES.toNanos(1), consumer);
            }
        }
    }

    @Test
    void aReaderConnectsToAnotherLearner() throws InterruptedException {
        readToTheEnd(firstHangs());
        assertThat(completed).containsExactly(10L);
    }

    @Test
    void aReaderLeavesALearnerThatDeliversNothingWhileAnotherGoesOn() throws InterruptedException {
        readToTheEnd(new Learners(List.of(learner(3, false), learner(9, false))));
        assertThat(completed).containsExactly(4L, 10L);
    }

    @Test
    void aPageComesFromAnotherLearner() throws InterruptedException {
        assertThat(new LogPages(firstHangs(), List.of()).read(LOG, new ReadStart.At(LogPosition.atStartOf(1)), consumer)
                .next().instance()).isEqualTo(10);
    }

    @Test
    void aListOfStreamsComesFromAnotherLearner() throws InterruptedException {
        assertThat(firstHangs().listStreams(ListRequest.of("", null, 1)).next()).isEqualTo("s-9");
    }

    @Test
    void snapshotsAreFoundAndStoredAtTheOtherLearners() throws Exception {
        SnapshotStore store = new SnapshotStore(firstHangs(), "counter", Spool::inHeap);
        assertThat(store.newest(() -> LOG, true).through()).isZero();
        store.store(LOG, 9, Spool.of(new byte[3]));
    }
}
