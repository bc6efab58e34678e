package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Command;
import io.synod.MachineRig;
import io.synod.cluster.http.Endpoint.Body;
import io.synod.internal.read.LocalObjectFeed;
import io.synod.internal.read.ObjectFeed;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.replicate.call.PendingCall;
import io.synod.internal.replicate.notice.MachineEntry;
import io.synod.internal.replicate.notice.Notice;
import io.synod.internal.replicate.object.ObjectCopy;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.response.ErasureList;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy with its threads, and learners that send what the test gives them. */
@Timeout(30)
class CopyRunnerTests {

    private static final String NAME = "counter";
    private static final LogId LOG = new LogId(7);
    private static final long OWN = 9;
    private static final long OTHER = 1;
    private static final ObjectHistory NEW_AT_900 = new ObjectHistory(LOG, 900, 0, 0, 0, ObjectHistory.Past.NONE);

    interface Counter {
        @Command
        int add();
    }

    static final class InMemory implements Counter {
        private int count;

        @Override
        public int add() {
            return ++count;
        }
    }

    private static final class Feed implements LearnerCalls.Subscription {
        private final BlockingQueue<ByteBuffer> frames = new LinkedBlockingQueue<>();
        private volatile boolean isClosed;

        /** Sends a value as the only one of its instance, or only the mark that the instance is the next. */
        void send(long instance, byte @Nullable [] value) {
            send(LOG, instance, value);
        }

        void send(LogId log, long instance, byte @Nullable [] value) {
            ByteBuffer frame = ByteBuffer.allocate(1_000).put((byte) 2).putLong(log.value()).putLong(instance)
                    .putInt(0).putLong(1).putInt(0).putLong(instance).putLong(0).putInt(value == null ? 0 : 1);
            frames.add((value == null ? frame : frame.putInt(value.length).put(value)).flip());
        }

        @Override
        public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
            return frames.poll(nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /** It has no disk, so a copy that differs replays the log at once. */
    private final class DisklessLearner implements LearnerCalls {

        @Override
        public ConsumerView consumer(String name, ConsumerAction action, Duration wait) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LogEnd end() {
            return new LogEnd(LogId.UNKNOWN, 0);
        }

        @Override
        public Subscription subscribe(ReadRequest request) {
            Feed feed = new Feed();
            start.complete(request.from());
            feeds.add(feed);
            return feed;
        }

        @Override
        public long firstInstance() {
            return 1;
        }

        @Override
        public Newest newestSnapshot(String name) {
            return new Newest.KeepsNothing();
        }

        @Override
        public byte[] state() throws IOException {
            throw notServed();
        }

        @Override
        public ErasureState erase(String stream, LogId log, LogPosition upTo) throws IOException {
            throw notServed();
        }

        @Override
        public ErasureState erasure(long instance) throws IOException {
            throw notServed();
        }

        @Override
        public ErasureList erasuresAfter(long instance) throws IOException {
            throw notServed();
        }

        @Override
        public StreamListing listStreams(ListRequest request) throws IOException {
            throw notServed();
        }

        @Override
        public LogPage page(PageRequest request) throws IOException {
            throw notServed();
        }

        @Override
        public StreamCalls streams() throws IOException {
            throw notServed();
        }

        @Override
        public LogId loadSnapshot(String name, long instance, OutputStream into) throws IOException {
            throw notServed();
        }

        @Override
        public @Nullable ObjectHistory historyOf(String object) throws IOException {
            return histories.next();
        }

        @Override
        public void storeSnapshot(String name, LogId log, long instance, Body state) throws IOException {
            throw notServed();
        }

        @Override
        public String howToStore(String name, String text) throws IOException {
            throw notServed();
        }

        private static IOException notServed() {
            return new IOException("this learner only sends the log");
        }
    }

    private interface Histories {

        @Nullable
        ObjectHistory next() throws IOException;
    }

    private volatile Histories histories = () -> null;
    private volatile LogId clientLog = LOG;
    private final CompletableFuture<ReadStart> start = new CompletableFuture<>();
    private final BlockingQueue<Feed> feeds = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> differs = new CompletableFuture<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final MachineEntry layout = new MachineEntry(NAME);
    private final ObjectCopy<Counter> copy = new MachineRig<>(Counter.class, new InMemory()).machine().copy();
    private final CopyThreads threads = new CopyThreads(() -> {});
    private final Learners learners = new Learners(List.of(new DisklessLearner(), new DisklessLearner()));
    private final BlockingQueue<Long> reportedAt = new LinkedBlockingQueue<>();
    private final CopyRunner runner = new CopyRunner(NAME, OWN, copy, new Host());

    /** It has no local log. */
    private final class Host implements CopyHost {
        @Override
        public CopyThreads threads() {
            return threads;
        }

        @Override
        public String process() {
            return "the test";
        }

        @Override
        public long deadlineNanos() {
            return TimeUnit.SECONDS.toNanos(30);
        }

        @Override
        public LogId presentLog() {
            return clientLog;
        }

        /**
         * A copy that differs asks for a snapshot just before it ends its read. The thread is held up between the two.
         */
        @Override
        public CompletableFuture<ValueOutcome.Decided> submit(String object, long caller, Notice notice, LogId log) {
            if (notice instanceof Notice.Report report) {
                reportedAt.add(report.instance());
            }
            if (notice instanceof Notice.SnapshotRequest) {
                differs.complete(null);
                resumed.join();
            }
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<ReadIndex> askPoint(String object) {
            return CompletableFuture.completedFuture(new ReadIndex(1, LOG, 0));
        }

        @Override
        public @Nullable ReadIndex newestPoint() {
            return null;
        }

        @Override
        public ObjectFeed feed(String object, LogId log, long instance) {
            return new LocalObjectFeed(learners, null, object, log, instance);
        }

        @Override
        public SnapshotStore snapshots(String object) {
            return new SnapshotStore(learners, object, this::newSpool);
        }

        @Override
        public Spool newSpool() {
            return Spool.inHeap();
        }
    }

    @AfterEach
    void close() {
        resumed.complete(null);
        runner.beginToClose();
        threads.close();
    }

    @Test
    void aCopyLeavesALearnerThatDoesNotBringItsDecidedCommand() throws InterruptedException {
        runner.start();
        Feed stale = feeds.take();
        stale.send(1, layout.write(OTHER, new Notice.Define(copy.schema())));
        stale.send(2, null);

        PendingCall call = new PendingCall();
        runner.calls().add(0, call);
        runner.calls().onOutcome(0, call, new ValueOutcome.Decided(LOG, 2, 0));

        assertThat(feeds.poll(10, TimeUnit.SECONDS)).isNotNull();
        assertThat(stale.isClosed).isTrue();
    }

    @Test
    void aNewCopyAppliesNothingFromALearnerThatARecoveryHasLeftOut() throws InterruptedException {
        runner.start();
        Feed leftOut = feeds.take();
        leftOut.send(new LogId(6), 3, null);
        Feed member = feeds.poll(10, TimeUnit.SECONDS);
        assertThat(member).isNotNull();
        member.send(2, null);

        assertThat(runner.calls().progress().reached(LOG, 1)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(1L);
        assertThat(leftOut.isClosed).isTrue();
    }

    @Test
    void aCopyReportsAtTheInstanceOfACheckAlthoughItsFeedLeapsBeyondIt() throws InterruptedException {
        runner.start();
        Feed filtered = feeds.take();
        filtered.send(1, layout.write(OTHER, new Notice.Define(copy.schema())));
        filtered.send(2, layout.write(OTHER, new Notice.Check(false, false)));
        filtered.send(5, layout.write(OTHER, new Notice.Check(false, false)));
        filtered.send(9, null);

        assertThat(reportedAt.poll(10, TimeUnit.SECONDS)).isEqualTo(2);
        assertThat(reportedAt.poll(10, TimeUnit.SECONDS)).isEqualTo(5);
    }

    @Test
    void aLateEndOfAReadLeavesTheNextFeedOpen() throws InterruptedException {
        runner.start();
        Feed first = feeds.take();
        first.send(1, layout.write(OTHER, new Notice.Define(copy.schema())));
        first.send(2, layout.write(OTHER, new Notice.Check(false, false)));
        first.send(3, layout.write(OTHER, new Notice.Report(2, 4_711L, 0, null)));
        first.send(4, layout.write(OTHER + 1, new Notice.Report(2, 4_711L, 0, null)));
        assertThat(differs).succeedsWithin(Duration.ofSeconds(10));
        first.send(5, null);
        Feed second = feeds.take();
        second.send(1, layout.write(OTHER, new Notice.Define(copy.schema())));
        second.send(5, null);

        // Only a tick lets a call pass, and the next tick follows the effects that were held up.
        CompletableFuture<Void> passed = new CompletableFuture<>();
        runner.calls().gate().pass(0, () -> passed.complete(null), passed::completeExceptionally);
        resumed.complete(null);

        assertThat(passed).succeedsWithin(Duration.ofSeconds(10));
        assertThat(first.isClosed).isTrue();
        assertThat(second.isClosed).isFalse();
    }

    /** Each attempt asks both learners, so the third question belongs to the second attempt. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNewObjectIsSparedTheLogAlthoughItsClientConnectsLate(int questions) {
        AtomicInteger asked = new AtomicInteger();
        clientLog = LogId.UNKNOWN;
        histories = () -> {
            if (asked.incrementAndGet() == questions) {
                clientLog = LOG;
            }
            return NEW_AT_900;
        };
        runner.start();
        assertThat(start.join()).isEqualTo(new ReadStart.At(LogPosition.atStartOf(901)));
    }

    @Test
    void aNewObjectIsSparedTheLogAlthoughTheFirstQuestionsForItsHistoryFail() {
        AtomicInteger asked = new AtomicInteger();
        histories = () -> {
            if (asked.incrementAndGet() <= 2) {
                throw new IOException("timed out");
            }
            return NEW_AT_900;
        };
        runner.start();
        assertThat(start.join()).isEqualTo(new ReadStart.At(LogPosition.atStartOf(901)));
    }
}
