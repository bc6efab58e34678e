package io.synod.submission;

import static io.synod.interleavings.Interleavings.check;
import static io.synod.interleavings.Interleavings.require;
import static io.synod.interleavings.Interleavings.shared;
import static io.synod.interleavings.Interleavings.together;

import io.synod.client.Client;
import io.synod.interleavings.Loops;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.transport.Transport;
import io.synod.submission.concurrent.ByteBudget;
import io.synod.submission.concurrent.CallBatcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each call on its way to a client gets exactly one outcome, and no caller waits for room that is there. */
@Tag("slow")
class SubmissionInterleavingTests {

    private static final List<Bytes> VALUE = List.of(Bytes.ofUtf8("v"));

    /** A running client node. */
    private record Running(EventLoop loop, Submissions submissions) {

        static Running start(int mailboxTasksMax) throws IOException {
            Client client = Loops.client();
            Transport transport = Loops.transport();
            List<OutputSink> sinks = new ArrayList<>();
            EventLoop loop = new EventLoop(
                    Loops.node(NodeType.CLIENT, List.of(client), (_, _) -> {}, OutputSink.toAll(sinks), transport),
                    transport, Loops.STILL, mailboxTasksMax);
            Submissions submissions = new Submissions(client, loop, 1, () -> LogId.UNKNOWN, List::of);
            sinks.add(shared(submissions));
            loop.start("loop");
            return new Running(loop, submissions);
        }

        void submit(Runnable told) {
            submissions.submit(VALUE, null, (_, _, _) -> told.run());
        }
    }

    @Test
    void aValueThatMeetsTheStopGetsOneOutcome() throws Exception {
        check(() -> {
            Running node = Running.start(4);
            AtomicInteger first = new AtomicInteger();
            AtomicInteger second = new AtomicInteger();
            node.submit(first::incrementAndGet);
            node.loop.stop();
            node.submit(second::incrementAndGet);
            Loops.awaitEnd(node.loop);
            require(first.get() == 1 && second.get() == 1, "each value has one outcome");
        });
    }

    @Test
    void noValueIsLeftWaitingWhileTheMailboxIsFull() throws Exception {
        check(() -> {
            Running node = Running.start(0);
            AtomicInteger outcomes = new AtomicInteger();
            together(() -> node.submit(outcomes::incrementAndGet), () -> node.submit(outcomes::incrementAndGet));
            require(outcomes.get() == 2, "both values are refused");
            node.loop.stop();
            Loops.awaitEnd(node.loop);
            require(outcomes.get() == 2, "no value is refused twice");
        });
    }

    /** Returns a batcher without a timer, so a turn that misses its end holds up all later calls. */
    private static CallBatcher<Integer> batcher(Supplier<CompletableFuture<Integer>> question) {
        return shared(new CallBatcher<>(question, () -> {}, _ -> {}, true, task -> new Thread(task).start()));
    }

    @Test
    void eachCommandOfABatcherGetsOneOutcomeWhileTheNodeStops() throws Exception {
        check(() -> {
            Running node = Running.start(4);
            CallBatcher<Integer> batcher = batcher(CompletableFuture::new);
            AtomicInteger outcomes = new AtomicInteger();
            CountDownLatch all = new CountDownLatch(3);
            CallBatcher.Command command = ended -> node.submit(() -> {
                outcomes.incrementAndGet();
                ended.run();
                all.countDown();
            });
            batcher.call(command);
            node.loop.stop();
            batcher.call(command);
            batcher.call(command);
            all.await();
            Loops.awaitEnd(node.loop);
            require(outcomes.get() == 3, "each command has one outcome");
        });
    }

    @Test
    void aQueryIsServedByAQuestionThatWasAskedAfterTheQueryBegan() throws Exception {
        check(() -> {
            AtomicInteger questions = new AtomicInteger();
            CallBatcher<Integer> batcher =
                    batcher(() -> CompletableFuture.completedFuture(questions.incrementAndGet()));
            together(() -> query(batcher, questions), () -> query(batcher, questions));
        });
    }

    private static void query(CallBatcher<Integer> batcher, AtomicInteger questions) {
        int before = questions.get();
        require(batcher.ask().join() > before, "the answer is newer than the query");
    }

    private static ByteBudget usedUp() {
        ByteBudget budget = new ByteBudget(1);
        require(budget.tryTake(1), "a new budget is free");
        return budget;
    }

    @Test
    void aThreadThatWaitsForRoomIsWokenByRoomAndByTheClose() throws Exception {
        check(() -> {
            ByteBudget budget = usedUp();
            together(() -> budget.take(1), () -> budget.give(1));
            together(() -> budget.take(1), budget::close);
            require(budget.taken() == 2, "the budget counts what was taken");
        });
    }

    @Test
    void anInterruptedThreadDoesNotHideRoomFromAThreadThatWaits() throws Exception {
        check(() -> {
            ByteBudget budget = usedUp();
            together(() -> budget.take(1), () -> {
                Thread.currentThread().interrupt();
                try {
                    budget.take(1);
                    budget.give(1);
                } catch (InterruptedException _) {
                    // This thread has taken nothing, so it gives nothing back.
                }
            }, () -> budget.give(1));
        });
    }
}
