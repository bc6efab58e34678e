package io.synod.runtime.loop;

import io.synod.role.Effects;
import io.synod.runtime.LoopTask;
import io.synod.runtime.Node;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.thread.Scheduler;
import io.synod.runtime.thread.Threads;
import io.synod.runtime.transport.DatagramHandler;
import io.synod.runtime.transport.Transport;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link Node}, on one thread at a time. The loop works in <em>rounds</em>. In each round it drains the
 * socket, checks whether a commit has finished, and runs the tasks that other threads have put into its mailbox. It
 * then calls {@link Node#endRound} and sends the resulting datagrams. Between rounds it waits for the next datagram or
 * deadline. The loop never spins. Apart from that wait, it sleeps only to let the fragments of a long message
 * accumulate in the socket.
 *
 * <pre>
 *   NEW ──run()──▶ RUNNING ──stop()──▶ STOPPED
 *    │                │
 *    │                └─ a role or the loop threw ──▶ FAILED
 *    └──stop()──▶ STOPPED
 * </pre>
 *
 * The thread that calls {@link #run} drives the node. If that thread spends too long in a commit or a {@link SideTask},
 * a second thread takes over the node. Any thread may call the methods other than {@code run}. A loop runs only once.
 */
public final class EventLoop implements Loop, Runnable, CommitReports {

    /** The state of a loop. */
    public enum State {
        NEW, RUNNING, STOPPED, FAILED
    }

    /** How many tasks may wait in the mailbox, by default. */
    public static final int MAILBOX_TASKS_MAX = 4_096;

    private static final int TASKS_PER_ROUND_MAX = 256;

    /**
     * The loop skips its brief sleep in {@link #rest} if the last read of the socket found more than this many
     * datagrams. When datagrams arrive that fast, sleeping would save little, and the receive buffer might overflow.
     */
    private static final int REST_DATAGRAMS_MAX = 16;
    /**
     * After a round with at most this many datagrams, the socket is probably empty, so the loop waits before it reads.
     * After a busier round it reads at once. Either way, a right guess saves a system call.
     */
    private static final int QUIET_DATAGRAMS_MAX = 4;
    /** An idle loop runs a round at least this often, so that the time of its last round shows whether it is alive. */
    private static final long WAIT_NANOS_MAX = 1_000_000_000L;

    /** @param failure null if the commit is durable */
    private record Report(long number, @Nullable Throwable failure) {}

    private final Node node;
    private final Transport transport;
    private final LongSupplier nanoClock;
    private final Mailbox mailbox;
    private final LoopPauses pauses = new LoopPauses();
    /**
     * Holds a report from the store until the loop handles it. At most one commit is in flight, so one slot is enough.
     */
    private final AtomicReference<@Nullable Report> report = new AtomicReference<>();
    private final AtomicReference<State> state = new AtomicReference<>(State.NEW);
    private final CompletableFuture<State> ended = new CompletableFuture<>();
    private final DatagramHandler handler = this::onDatagram;

    private volatile boolean waiting;
    private volatile boolean stopRequested;
    private volatile @Nullable Throwable failure;
    /** What a commit or a side task threw after the loop's other thread had taken over. */
    private volatile @Nullable Throwable thrownAway;
    private final LoopOwnership ownership;
    private final SideTasks sideTasks;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile long lastRoundNanos;
    private final AtomicLong rounds = new AtomicLong();
    /** The time of the current round. Only the thread that drives the node uses this field and the next four. */
    private long roundNanos;
    private int received;
    private boolean expectsNothing;
    private boolean hasReceived;

    private boolean hasSubstitute;

    public EventLoop(Node node, Transport transport) {
        this(node, transport, System::nanoTime, MAILBOX_TASKS_MAX);
    }

    public EventLoop(Node node, Transport transport, LongSupplier nanoClock, int mailboxTasksMax) {
        this.node = node;
        this.transport = transport;
        this.nanoClock = nanoClock;
        this.ownership = new LoopOwnership(nanoClock);
        this.sideTasks = new SideTasks(nanoClock);
        this.mailbox = new Mailbox(mailboxTasksMax);
        this.lastRoundNanos = nanoClock.getAsLong();
    }

    /**
     * Opens the transport and runs the loop on a new daemon thread.
     *
     * @throws IllegalStateException if the loop was already started or stopped
     */
    public void start(String threadName) throws IOException {
        if (state.get() == State.NEW) {
            transport.open();
        }
        // The state changes on the calling thread, so that an immediate stop() cannot overtake the new thread.
        markRunning();
        Thread loopThread = new Thread(this::startAndDrive, threadName);
        loopThread.setDaemon(true);
        threads.add(loopThread);
        try {
            loopThread.start();
        } catch (OutOfMemoryError e) {
            // The loop's thread normally closes the transport. That thread could not be created, so end the loop here.
            end(e);
            throw e;
        }
    }

    /**
     * Runs the loop on the calling thread until the loop is stopped or fails. The transport must be open before the
     * call, and is closed when the loop ends.
     */
    @Override
    public void run() {
        markRunning();
        startAndDrive();
    }

    private void markRunning() {
        if (!state.compareAndSet(State.NEW, State.RUNNING)) {
            throw new IllegalStateException("a loop runs once; this one is " + state.get());
        }
    }

    private void startAndDrive() {
        ownership.begin();
        try {
            roundNanos = nanoClock.getAsLong();
            node.start(roundNanos);
            drive(endRound());
        } catch (Throwable e) {
            fail(e);
        }
    }

    /**
     * Drives the node until the loop ends. A loop can have two threads in this method: one drives the node, while the
     * other waits to take over.
     */
    private void drive(boolean drives) {
        boolean isHere = drives;
        try {
            while (isHere || ownership.awaitTurn()) {
                isHere = true;
                while (isHere && !stopRequested && !node.isFailed()) {
                    isHere = round();
                }
                if (isHere) {
                    stopNode();
                    return;
                }
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    /** Ends the loop, whatever was thrown. Only the thread that drives the node may do that, or two would use it. */
    private void fail(Throwable thrown) {
        if (ownership.isHere()) {
            end(thrown);
        } else {
            thrownAway = thrown;
            stop();
            drive(false);
        }
    }

    private void stopNode() throws IOException {
        if (thrownAway != null) {
            end(thrownAway);
            return;
        }
        if (!node.isFailed()) {
            roundNanos = nanoClock.getAsLong();
            node.stop(roundNanos);
            if (!node.isFailed()) {
                transport.flush();
            }
        }
        end(node.failure());
    }

    private void end(@Nullable Throwable cause) {
        if (isEnded()) {
            return; // ending the loop has thrown, and the first cause is the one to report
        }
        failure = cause;
        state.set(cause == null ? State.STOPPED : State.FAILED);
        pauses.onEnd();
        ownership.end();
        sideTasks.wakeAll();
        transport.close();
        ended.complete(state.get());
        mailbox.refuseAll(this::unavailable);
    }

    /** Runs one round or waits for work, and returns whether this thread still drives the node. */
    private boolean round() throws IOException {
        for (SideTask task = sideTasks.take(); task != null; task = sideTasks.take()) {
            leave();
            sideTasks.run(task);
            if (!ownership.isHere()) {
                return false;
            }
        }
        if (!rest() && expectsNothing) {
            expectsNothing = false;
            await();
            return true;
        }
        roundNanos = nanoClock.getAsLong();
        pauses.onRead(roundNanos);
        hasReceived = false;
        received = transport.receive(handler);
        boolean reported = takeReport();
        int tasks = runTasks();
        expectsNothing = received <= QUIET_DATAGRAMS_MAX;
        if (received > 0 || tasks > 0 || reported || roundNanos - node.nextDeadlineNanos() >= 0) {
            return endRound();
        }
        return true;
    }

    /** Ends the round and sends its datagrams. Returns whether this thread still drives the node. */
    private boolean endRound() throws IOException {
        do {
            node.endRound(roundNanos);
            if (node.isFailed()) {
                return true; // a failed node must send nothing; closing the transport drops the unsent datagrams
            }
            transport.flush();
            rounds.lazySet(rounds.getPlain() + 1);
            lastRoundNanos = roundNanos;
            if (!node.takeLeftCommit()) {
                return true;
            }
        } while (commitHere());
        return false;
    }

    /** Performs the commit on this thread, and returns whether this thread still drives the node. */
    private boolean commitHere() {
        leave();
        node.commitHere();
        if (!ownership.isHere()) {
            return false;
        }
        roundNanos = nanoClock.getAsLong();
        return true;
    }

    private void leave() {
        if (!hasSubstitute) {
            hasSubstitute = true;
            threads.add(Thread.ofPlatform().daemon().name(Thread.currentThread().getName() + "-2")
                    .start(() -> drive(false)));
        }
        ownership.leave();
    }

    /**
     * Arranges for a side task to run. If the caller is the loop's thread and recent side tasks were quick, the loop
     * runs the task itself after the round. Otherwise the task's own thread is woken.
     */
    public void runOrWake(SideTask task) {
        if (ownership.isHereOrAway()) {
            sideTasks.add(task);
        }
        // Check again: the loop's other thread may have taken over just before the task was added, and would then miss
        // the task.
        if (!ownership.isHereOrAway() || isEnded()) {
            task.wake();
        }
    }

    /**
     * Prevents the loop from waiting for itself. Call this method before waiting for a result of the loop. The caller
     * may be the loop's own thread, in the middle of a side task. In that case the standby thread takes over the node
     * at once, so that the result can still be produced.
     */
    public void beforeWaiting() {
        ownership.giveUp();
    }

    /**
     * Sleeps briefly while the next fragments of a long message accumulate in the socket, so that the next round can
     * read several fragments at once. Returns whether it slept.
     */
    private boolean rest() {
        long nanos = node.takeRestNanos();
        if (nanos > 0 && received <= REST_DATAGRAMS_MAX && mailbox.tasks() == 0 && report.get() == null
                && node.nextDeadlineNanos() > nanoClock.getAsLong() + nanos) {
            LockSupport.parkNanos(nanos);
            return true;
        }
        return false;
    }

    private void await() throws IOException {
        roundNanos = nanoClock.getAsLong();
        lastRoundNanos = roundNanos;
        long deadlineNanos = node.nextDeadlineNanos();
        long nanos = deadlineNanos == Long.MAX_VALUE ? WAIT_NANOS_MAX
                : Math.min(deadlineNanos - roundNanos, WAIT_NANOS_MAX);
        pauses.onWait(roundNanos, nanos);
        // Set the flag before checking for work. A thread that adds a task or a report after the check then sees the
        // flag, and wakes the loop.
        waiting = true;
        if (nanos > 0 && mailbox.tasks() == 0 && report.get() == null && !stopRequested) {
            transport.await(nanos);
        }
        waiting = false;
    }

    private boolean onDatagram(ByteBuffer datagram, SocketAddress source) {
        if (!hasReceived) {
            // Read the clock again, because this thread may have been descheduled since the round began. An outdated
            // time would make round trips seem too short.
            hasReceived = true;
            roundNanos = nanoClock.getAsLong();
        }
        return node.receive(datagram, source, roundNanos);
    }

    private int runTasks() {
        // Tasks that arrive meanwhile wait for the next round, so that callers cannot delay the handling of datagrams.
        int bound = Math.min(mailbox.tasks(), TASKS_PER_ROUND_MAX);
        for (int ran = 0; ran < bound; ran++) {
            // A failed node runs no tasks. Leave them in the mailbox, so that end() can fail their futures.
            LoopTask task = node.isFailed() ? null : mailbox.poll();
            if (task == null) {
                return ran;
            }
            node.execute(task, roundNanos);
        }
        return bound;
    }

    private boolean takeReport() {
        Report taken = report.get() == null ? null : report.getAndSet(null);
        if (taken == null) {
            return false;
        }
        if (taken.failure == null) {
            node.committed(taken.number, roundNanos);
        } else {
            node.commitFailed(taken.number, taken.failure, roundNanos);
        }
        return true;
    }

    @Override
    public boolean execute(LoopTask task) {
        return put(task, null);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> call(LoopCall<T> call) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        LoopTask task = (nowNanos, effects) -> answer(call, answer, nowNanos, effects);
        if (!put(task, answer)) {
            answer.completeExceptionally(unavailable());
        }
        return answer;
    }

    private static <T extends @Nullable Object> void answer(LoopCall<T> call, CompletableFuture<T> answer,
            long nowNanos, Effects effects) {
        try {
            answer.complete(call.call(nowNanos, effects));
        } catch (RuntimeException | Error e) {
            // Report the exception to the caller, and rethrow it so that the node fails, as for any broken invariant.
            answer.completeExceptionally(e);
            throw e;
        }
    }

    @Override
    public <T extends @Nullable Object> T call(LoopCall<T> call, long timeoutNanos) {
        if (ownership.isHere()) {
            throw new IllegalStateException("the loop's own thread cannot wait for the loop");
        }
        try {
            return call(call).get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new LoopUnavailableException(
                    "the loop did not answer within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoopUnavailableException("interrupted while waiting for the loop", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LoopUnavailableException unavailable) {
                throw unavailable;
            }
            throw new LoopUnavailableException("the call failed on the loop: " + e.getCause(), e);
        }
    }

    private boolean put(LoopTask task, @Nullable CompletableFuture<?> answer) {
        if (isEnded() || !mailbox.offer(task, answer)) {
            return false;
        }
        wakeIfWaiting();
        if (isEnded()) {
            // The loop may have ended and emptied its mailbox just before this task was added.
            mailbox.refuseAll(this::unavailable);
        }
        return true;
    }

    private LoopUnavailableException unavailable() {
        Throwable cause = failure;
        return switch (state.get()) {
            case NEW, RUNNING -> new LoopUnavailableException(
                    "the loop's mailbox is full: " + mailbox.tasksMax() + " tasks wait");
            case STOPPED -> new LoopUnavailableException("the loop has stopped");
            case FAILED -> new LoopUnavailableException("the loop has failed: " + cause, cause);
        };
    }

    @Override
    public void committed(long number) {
        if (ownership.isHere()) {
            node.committed(number, roundNanos);
        } else {
            put(new Report(number, null));
        }
    }

    @Override
    public void commitFailed(long number, Throwable cause) {
        if (ownership.isHere()) {
            node.commitFailed(number, cause, roundNanos);
        } else {
            put(new Report(number, cause));
        }
    }

    private void put(Report newReport) {
        if (!report.compareAndSet(null, newReport)) {
            throw new IllegalStateException("a commit reported while " + report.get()
                    + " is still waiting: " + newReport + "; at most one may be in flight");
        }
        wakeIfWaiting();
    }

    private void wakeIfWaiting() {
        if (waiting && !ownership.isHere()) {
            transport.wakeup();
        }
    }

    /** Asks the loop to stop gracefully: roles send their last messages, then the socket is closed. */
    public void stop() {
        stopRequested = true;
        if (state.compareAndSet(State.NEW, State.STOPPED)) {
            transport.close();
            ended.complete(State.STOPPED);
            mailbox.refuseAll(this::unavailable);
        } else {
            transport.wakeup();
        }
    }

    @Override
    public void whenEnded(Runnable action) {
        var unused = ended.thenRun(action);
    }

    /** Waits until the loop has ended, and returns false if the timeout passes first. */
    public boolean awaitEnd(long timeoutNanos) throws InterruptedException {
        return Scheduler.SYSTEM.awaitDone(ended, timeoutNanos);
    }

    /** {@linkplain Threads#awaitEnd Waits} for the loop's threads to end. Call it after the loop has ended. */
    public void awaitThreads() {
        threads.forEach(Threads::awaitEnd);
    }

    public State state() {
        return state.get();
    }

    private boolean isEnded() {
        State s = state.get();
        return s == State.STOPPED || s == State.FAILED;
    }

    @Override
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Returns how long ago the last round was, in nanoseconds; about a second at most while the loop runs. */
    public long sinceLastRoundNanos() {
        return nanoClock.getAsLong() - lastRoundNanos;
    }

    /**
     * Returns the longest time in about the last minute in which the node could not react, in nanoseconds. A pause
     * that still lasts counts too. Waiting for work counts only from the deadline of the wait.
     */
    public long longestPauseNanos() {
        return pauses.longestNanos(nanoClock.getAsLong());
    }

    /** Returns the sum of the pauses of 100 ms or more, in nanoseconds. Each counts with at most 2 s. */
    public long pausedNanos() {
        return pauses.sumNanos();
    }

    /** Returns how many rounds had something to do. */
    public long rounds() {
        return rounds.get();
    }

    /** Returns how many tasks wait in the mailbox. */
    public int mailboxTasks() {
        return mailbox.tasks();
    }
}
