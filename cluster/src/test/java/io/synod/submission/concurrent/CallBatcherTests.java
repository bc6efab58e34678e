package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CallBatcherTests {

    private final BlockingQueue<CompletableFuture<Integer>> questions = new LinkedBlockingQueue<>();
    private final BlockingQueue<Runnable> submitted = new LinkedBlockingQueue<>();
    /** How many commands were submitted at each flush. */
    private final BlockingQueue<Integer> flushed = new LinkedBlockingQueue<>();
    private final CallBatcher<Integer> batches =
            new CallBatcher<>(this::question, () -> flushed.add(submitted.size()), 60_000);

    private CompletableFuture<Integer> question() {
        CompletableFuture<Integer> question = new CompletableFuture<>();
        questions.add(question);
        return question;
    }

    @Test
    void whoComesWhileAQuestionIsUnderWayIsAnsweredByTheNext() throws Exception {
        CompletableFuture<Integer> first = batches.ask();
        List<CompletableFuture<Integer>> later = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            later.add(batches.ask());
        }
        CompletableFuture<Integer> question = questions.take();
        assertThat(questions).isEmpty();
        question.complete(1);
        assertThat(first).isCompletedWithValue(1);
        question = questions.take();
        assertThat(later).noneMatch(CompletableFuture::isDone);
        question.complete(2);
        assertThat(later).allSatisfy(one -> assertThat(one.join()).isEqualTo(2));
        assertThat(batches.ask()).isNotDone();
        questions.take().complete(3);
        assertThat(questions).isEmpty();
    }

    @Test
    void commandsThatWaitGoTogetherAndQueriesAfterThem() throws Exception {
        CompletableFuture<Integer> answered = batches.ask();
        for (int i = 0; i < 3; i++) {
            batches.call(submitted::add);
        }
        CompletableFuture<Integer> waiting = batches.ask();
        assertThat(submitted).isEmpty();
        questions.take().complete(1);
        assertThat(answered).isDone();
        assertThat(flushed.take()).isEqualTo(3);
        List<Runnable> together = List.of(submitted.take(), submitted.take(), submitted.take());
        batches.call(submitted::add);
        together.forEach(Runnable::run);
        questions.take().complete(2);
        assertThat(waiting.join()).isEqualTo(2);
        submitted.take().run();
        assertThat(batches.ask()).isNotDone();
        assertThat(questions.take()).isNotDone();
    }

    @Test
    void aCommandThatIsCalledSoonGoesBeforeTheNextAndAlsoWithoutOne() throws Exception {
        BlockingQueue<Integer> order = new LinkedBlockingQueue<>();
        for (int i = 0; i <= 1_000; i++) {
            int number = i;
            CallBatcher.Command command = ended -> {
                order.add(number);
                ended.run();
            };
            if (i % 2 == 0) {
                batches.callSoon(command);
            } else {
                batches.call(command);
            }
        }
        for (int i = 0; i <= 1_000; i++) {
            assertThat(order.take()).isEqualTo(i);
        }
    }

    @Test
    void aLoneCallersNextCommandLeavesWithoutAThreadSwitchUntilAnotherThreadCalls() throws Exception {
        BlockingQueue<Thread> senders = new LinkedBlockingQueue<>();
        CallBatcher.Command noted = ended -> {
            senders.add(Thread.currentThread());
            submitted.add(ended);
        };
        callAlone(batches);
        batches.call(submitted::add);

        batches.call(noted);
        submitted.take().run();
        assertThat(senders.take()).isSameAs(Thread.currentThread());

        Thread.ofPlatform().start(() -> batches.call(noted)).join();
        submitted.take().run();
        assertThat(senders.take()).isNotSameAs(Thread.currentThread());
    }

    @Test
    void aThreadThatCallsForManyIsNoLoneCaller() throws Exception {
        CallBatcher<Void> requests = CallBatcher.ofCommands(() -> {}, 60_000);
        CompletableFuture<Thread> sender = new CompletableFuture<>();
        callAlone(requests);
        requests.call(submitted::add);

        requests.call(_ -> sender.complete(Thread.currentThread()));
        submitted.take().run();

        assertThat(sender.get()).isNotSameAs(Thread.currentThread());
    }

    @Test
    void aLoneCallersCommandsThatEndAtOnceDoNotOverflowTheStack() throws Exception {
        CountDownLatch left = new CountDownLatch(20_000);
        callAlone(batches);

        callAgainBeforeTheEnd(left);

        assertThat(left.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aBatchThatAnotherThreadEndsAtOnceIsNotFollowedOnItsSendersStack() {
        Executor preempting = task -> CompletableFuture.runAsync(task, Thread.ofPlatform()::start).join();
        CallBatcher<Integer> batcher = new CallBatcher<>(this::question, () -> {}, _ -> {}, true, preempting);
        CompletableFuture<Thread> sender = new CompletableFuture<>();

        batcher.call(ended -> {
            batcher.call(_ -> sender.complete(Thread.currentThread()));
            ended.run();
        });

        assertThat(sender.join()).isNotSameAs(Thread.currentThread());
    }

    private void callAgainBeforeTheEnd(CountDownLatch left) {
        batches.call(ended -> {
            left.countDown();
            if (left.getCount() > 0) {
                callAgainBeforeTheEnd(left);
            }
            ended.run();
        });
    }

    private static void callAlone(CallBatcher<?> batcher) {
        for (int i = 0; i < CallBatcher.LONE_CALLS; i++) {
            batcher.call(Runnable::run);
        }
    }

    /** Commands wait for a leader, of which queries need none. */
    @Test
    void aCommandWithoutAnOutcomeHoldsNobodyUpForLong() throws Exception {
        CallBatcher<Integer> quick = new CallBatcher<>(this::question, () -> {}, 10);
        quick.call(submitted::add);
        CompletableFuture<Integer> answered = quick.ask();
        questions.take().complete(1);
        assertThat(answered.join()).isEqualTo(1);
        quick.call(submitted::add);
        Runnable late = submitted.take();
        Runnable next = submitted.take();
        late.run();
        next.run();
        quick.call(submitted::add);
        submitted.take().run();
    }

    @Test
    void aQuestionThatCannotBeAskedFailsForThoseWhoWaitAndNotForLaterOnes() {
        List<RuntimeException> failures = new ArrayList<>(List.of(new IllegalStateException("closed")));
        CallBatcher<Integer> broken = new CallBatcher<>(() -> {
            if (!failures.isEmpty()) {
                throw failures.removeFirst();
            }
            return CompletableFuture.completedFuture(7);
        }, () -> {});
        assertThatThrownBy(broken.ask()::join).hasRootCauseMessage("closed");
        assertThat(broken.ask()).isCompletedWithValue(7);
    }

    /**
     * Each answer is the time at which its question began, which must not be before the one at which it was asked for.
     */
    @Test
    void virtualAndPlatformThreadsThatCallAgainAndAgainGetOutcomesOfTheirOwn() throws Exception {
        AtomicLong clock = new AtomicLong();
        try (ExecutorService network = Executors.newSingleThreadExecutor();
                ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();
                ExecutorService platform = Executors.newCachedThreadPool()) {
            CallBatcher<Long> times = new CallBatcher<>(() -> {
                long begun = clock.incrementAndGet();
                return CompletableFuture.supplyAsync(() -> begun, network);
            }, () -> {});
            List<Future<Boolean>> callers = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                callers.add((i % 4 == 0 ? platform : virtual).submit(() -> {
                    boolean later = true;
                    Semaphore outcomes = new Semaphore(0);
                    for (int j = 0; j < 200; j++) {
                        long before = clock.get();
                        later &= times.ask().get() > before;
                        times.call(ended -> network.execute(() -> {
                            outcomes.release();
                            ended.run();
                        }));
                        outcomes.acquire();
                    }
                    return later;
                }));
            }
            for (Future<Boolean> caller : callers) {
                assertThat(caller.get()).isTrue();
            }
        }
    }
}
