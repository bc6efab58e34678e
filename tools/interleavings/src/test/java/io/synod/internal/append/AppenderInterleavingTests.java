package io.synod.internal.append;

import static io.synod.interleavings.Interleavings.awaitThreads;
import static io.synod.interleavings.Interleavings.check;
import static io.synod.interleavings.Interleavings.closeWithoutWaiting;
import static io.synod.interleavings.Interleavings.require;
import static io.synod.interleavings.Interleavings.shared;
import static io.synod.interleavings.Interleavings.together;

import io.synod.cluster.StillClientNodes;
import io.synod.interleavings.Interleavings.Steps;
import io.synod.interleavings.Loops;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.SideTask;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The application's callbacks run once and one at a time, and each value gets its outcome, also during a close. */
@Tag("slow")
class AppenderInterleavingTests {

    /** A callback that counts its runs, and notices when two of them overlap. */
    private static final class Callback implements Runnable {

        private final AtomicInteger running = new AtomicInteger();
        private final AtomicInteger runs = new AtomicInteger();
        private volatile boolean hasOverlapped;

        @Override
        public void run() {
            if (running.incrementAndGet() > 1) {
                hasOverlapped = true;
            }
            runs.incrementAndGet();
            running.decrementAndGet();
        }

        void requireRuns(int expected) {
            require(runs.get() == expected, "each callback has run once");
            require(!hasOverlapped, "callbacks run one at a time");
        }
    }

    private static void end(Callbacks callbacks) throws Exception {
        closeWithoutWaiting(callbacks);
        awaitThreads(callbacks, "thread");
    }

    @Test
    void noCallbackIsLeftWaitingBetweenTheLoopAndTheThreadOfTheCallbacks() throws Exception {
        check(() -> {
            Callbacks callbacks = shared(new Callbacks());
            Callback callback = shared(new Callback());
            CountDownLatch both = new CountDownLatch(2);
            Runnable task = () -> {
                callback.run();
                both.countDown();
            };
            // A thread that has yet to start would run whatever is left, and so hide a lost wake-up.
            CountDownLatch started = new CountDownLatch(1);
            callbacks.execute(started::countDown);
            started.await();
            together(() -> callbacks.execute(task, SideTask::runHere), () -> callbacks.execute(task));
            both.await();
            end(callbacks);
            callback.requireRuns(2);
        });
    }

    @Test
    void aCallbackThatMeetsTheCloseStillRuns() throws Exception {
        check(() -> {
            Callbacks callbacks = shared(new Callbacks());
            Callback callback = shared(new Callback());
            closeWithoutWaiting(callbacks);
            callbacks.execute(callback);
            awaitThreads(callbacks, "thread");
            callback.requireRuns(1);
        });
    }

    @Test
    void callbacksRunOneAtATimeAfterTheCloseToo() throws Exception {
        check(() -> {
            Callbacks callbacks = shared(new Callbacks());
            Callback callback = shared(new Callback());
            end(callbacks);
            together(() -> callbacks.execute(callback, SideTask::runHere), () -> callbacks.execute(callback));
            callback.requireRuns(2);
        });
    }

    @FunctionalInterface
    private interface Call {
        void make(Appender appender, Runnable told) throws InterruptedException;
    }

    /** Returns a scenario in which a call meets the close of the appender and then of its callbacks. */
    private static Steps againstClose(Call call) {
        return () -> {
            Callbacks callbacks = shared(new Callbacks());
            NodeSubmitter submitter = new NodeSubmitter(StillClientNodes::of, Loops.clientSettings());
            Appender appender = new Appender(submitter, List::of, callbacks, true);
            Callback told = shared(new Callback());
            together(() -> call.make(appender, told), () -> {
                closeWithoutWaiting(appender);
                closeWithoutWaiting(callbacks);
            });
            Loops.awaitEnd(submitter.node().loop());
            awaitThreads(callbacks, "thread");
            told.requireRuns(1);
            require(appender.bytesUnderWay() == 0, "the value's room is given back");
        };
    }

    @Test
    @Tag("long")
    void aValueThatMeetsTheCloseGetsOneOutcome() throws Exception {
        check(againstClose((appender, told) -> appender.submit(Bytes.wrap(new byte[1]), null, _ -> told.run())));
    }

    @Test
    @Tag("long")
    void aCommandThatIsHeldBackDuringTheCloseGetsOneOutcome() throws Exception {
        check(againstClose((appender, told) -> appender.hold(new byte[1], LogId.UNKNOWN, _ -> told.run())));
    }
}
