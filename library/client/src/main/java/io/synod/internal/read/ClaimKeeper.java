package io.synod.internal.read;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.StreamLimits;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.runtime.thread.Threads;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls that a {@link ClaimMachine} decides: the claims on the caller's thread, and the renewals as a task
 * of the scheduler. Thread-safe; the monitor guards the machine, and is never held during a call.
 */
public final class ClaimKeeper implements AutoCloseable {

    private static final int RELEASE_ATTEMPTS = 3;
    private static final int MESSAGE_CHARS_MAX = 500;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ConsumerClient client;
    private final Consumer<String> warnings;
    private final String owner = OwnerNames.next();
    private final ClaimMachine machine;
    private final Thread user = Thread.currentThread();
    private final ScheduledThread renewer = Scheduler.SYSTEM.newTask("synod-consumer-lease", this::renewIfDue);
    private volatile boolean isStopping;
    private volatile @Nullable ConsumerView released;
    private @Nullable RuntimeException refusal;
    private boolean isLost;
    private boolean isClosed;

    /** Where the handler was last reported to hang. Only the renewals use it. */
    private @Nullable LogPosition hungAt;

    /** @param warnings takes lines for people, on any thread */
    public ClaimKeeper(ConsumerClient client, int leaseMillis, long hungNanos, Consumer<String> warnings) {
        this.client = client;
        this.warnings = warnings;
        this.machine = new ClaimMachine(owner, leaseMillis, hungNanos, System.nanoTime());
    }

    public String owner() {
        return owner;
    }

    /** Answers a question that does not change the machine. */
    public synchronized <R> R ask(Function<ClaimMachine, R> question) {
        return question.apply(machine);
    }

    /**
     * Makes the next claim when it is due. A standby calls this again and again.
     *
     * @return null if the claiming is over, because the handler may run or because of {@link #stop}
     * @throws Failure if the claim is refused for good
     */
    public @Nullable ConsumerReply claim() throws InterruptedException {
        ConsumerAction claim = awaitClaim();
        ConsumerReply reply = claim == null ? null : call(claim, "be claimed");
        if (reply instanceof ConsumerReply.Done) {
            renewer.start();
        }
        return reply;
    }

    private synchronized @Nullable ConsumerAction awaitClaim() throws InterruptedException {
        while (machine.phase() == ClaimMachine.Phase.CLAIMING && !isStopping) {
            ConsumerAction action = machine.next(System.nanoTime());
            if (action != null) {
                return action;
            }
            TimeUnit.NANOSECONDS.timedWait(this, machine.waitNanos(System.nanoTime()));
        }
        return null;
    }

    private ConsumerReply call(ConsumerAction action, String purpose) throws InterruptedException {
        ConsumerReply reply = client.call(action, Duration.ofNanos(ask(ClaimMachine::attemptNanos)));
        change(() -> machine.onReply(reply, System.nanoTime()));
        if (ask(ClaimMachine::isWarningDue)) {
            warn("cannot " + purpose + ", and tries again: " + reply.why());
        }
        return reply;
    }

    private synchronized void change(Runnable input) {
        input.run();
        isLost |= machine.phase() == ClaimMachine.Phase.LOST;
        notifyAll();
        if (machine.phase() != ClaimMachine.Phase.OWNING || machine.waitNanos(System.nanoTime()) == 0) {
            renewer.unpark();
        }
    }

    private void warn(String what) {
        warnings.accept("the consumer '" + client.name() + "' " + what);
    }

    /** An owner that is asked to stop still renews, since its handler may take long to return. */
    private long renewIfDue() {
        try {
            ConsumerAction due;
            synchronized (this) {
                if (machine.phase() != ClaimMachine.Phase.OWNING) {
                    return Scheduler.END;
                }
                due = machine.next(System.nanoTime());
            }
            if (due instanceof ConsumerAction.Renew renewal) {
                ConsumerFault fault = renewal.fault();
                var unused = call(renewal, "renew its lease");
                if (fault != null && fault.isHung() && !fault.position().equals(hungAt)) {
                    hungAt = fault.position();
                    warn("hangs" + (hungAt.isNowhere() ? "" : " at " + hungAt)
                            + (fault.stream().isEmpty() ? "" : " of the stream '" + fault.stream() + "'"));
                }
            }
            return ask(own -> own.waitNanos(System.nanoTime()));
        } catch (InterruptedException ignored) {
            // The claim has ended.
        } catch (RuntimeException | Error e) {
            change(() -> {
                refusal = e instanceof Failure failure ? failure : new Failure("a renewal has failed: " + e, e);
                machine.onFenced();
            });
        }
        return Scheduler.END;
    }

    public synchronized boolean isHeld() {
        return machine.isHeld(System.nanoTime());
    }

    /** Waits while the lease has lapsed. Returns false if the time is up, or if the claim is lost or is to stop. */
    public synchronized boolean awaitHeld(long nanos) throws InterruptedException {
        long begunNanos = System.nanoTime();
        for (long now = begunNanos; !isStopping && !machine.isHeld(now); now = System.nanoTime()) {
            if (machine.phase() != ClaimMachine.Phase.OWNING || now - begunNanos >= nanos) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, nanos - (now - begunNanos));
        }
        return !isStopping;
    }

    public synchronized boolean isLost() {
        return isLost;
    }

    /**
     * @throws Failure.Fenced if the epoch has ended
     * @throws Failure if a renewal was refused for good, for example because the token was withdrawn
     */
    public synchronized void requireNotLost() {
        if (isLost) {
            throw refusal != null ? refusal : new Failure.Fenced("the epoch " + machine.epoch() + " has ended");
        }
    }

    public void onFenced() {
        change(machine::onFenced);
    }

    public synchronized void onHandling(LogPosition value, String stream) {
        machine.onHandling(value, stream, System.nanoTime());
    }

    /** Wakes no thread for an ordinary value. */
    public synchronized void onHandled() {
        machine.onHandled();
        if (machine.waitNanos(System.nanoTime()) == 0) {
            renewer.unpark();
        }
    }

    public void onReturned() {
        change(machine::onReturned);
    }

    public void onFailed(ConsumerFault fault, String message) {
        change(() -> machine.onFailed(fault, message));
    }

    /** Returns as much of an error's message as learners hold. A longer one could make a renewal too large. */
    public static String messageOf(Throwable error) {
        String message = Objects.requireNonNullElse(error.getMessage(), "");
        return message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX));
    }

    /** Describes a failure by its type alone (rule W7). */
    public static ConsumerFault faultOf(LogPosition value, String stream, Throwable error, int attempts) {
        return new ConsumerFault(value, stream,
                OwnerNames.printable(error.getClass().getName(), StreamLimits.NAME_BYTES_MAX), false,
                Math.max(1, attempts));
    }

    /**
     * Parks or unparks a value, and tries until a learner serves or {@link #stop} is called.
     *
     * @throws Failure.Fenced if the epoch has ended
     */
    public void changeParking(LogPosition value, ConsumerAction action) throws InterruptedException {
        while (true) {
            requireNotLost();
            switch (client.call(action, ConsumerClient.ANSWER_MAX)) {
                case ConsumerReply.Done(ConsumerView consumer) -> {
                    change(() -> machine.onParkingChanged(value, action instanceof ConsumerAction.Park, consumer));
                    return;
                }
                case ConsumerReply.Fenced(String why) -> throw new Failure.Fenced(why);
                case ConsumerReply.Unanswered(String why) when isStopping -> throw new Failure.OutcomeUnknown(why);
                case ConsumerReply.Unanswered unused -> TimeUnit.NANOSECONDS.sleep(RETRY_NANOS);
                case ConsumerReply other -> throw new Failure(other.why());
            }
        }
    }

    /** Releases the consumer, and goes on without an epoch. Returns false if the epoch may have ended before. */
    public boolean dropEpoch() {
        ConsumerAction release;
        synchronized (this) {
            release = machine.dropEpoch();
        }
        ConsumerView after = release != null && send(release) == null ? released : null;
        return after != null && after.epoch() == ask(ClaimMachine::epoch);
    }

    /** Ends all waiting. The lease lasts until {@link #close}. */
    public void stop() {
        change(() -> isStopping = true);
    }

    public boolean isStopping() {
        return isStopping;
    }

    /**
     * Gives the thread that has claimed some time to store its position and close. If its handler still
     * runs then, the lease is left to run out, so that no standby begins beside that handler at once.
     *
     * @param endNanos a time of {@link System#nanoTime}
     */
    synchronized void awaitUser(long endNanos) {
        if (user.equals(Thread.currentThread())) {
            return;
        }
        try {
            while (!isClosed && user.isAlive() && System.nanoTime() - endNanos < 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (machine.isHandling()) {
            var unused = machine.release(System.nanoTime());
        }
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    /**
     * Tells a reset or a deletion from a takeover or a skip, after this claim was closed.
     *
     * @param successor the next claim, which tells it if the release got no answer; null if there is none yet
     * @return the consumer after its reset; null if no reset is known
     */
    public @Nullable ConsumerView resetSeen(@Nullable ClaimKeeper successor) {
        ConsumerView later = released != null || successor == null ? released : successor.granted();
        return later != null && ask(own -> own.isResetIn(later)) ? later : null;
    }

    /** Returns the consumer as it was when the claim was granted; null without an epoch. */
    public synchronized @Nullable ConsumerView granted() {
        return machine.granted();
    }

    /** Releases the consumer, also on a thread that is interrupted. If that fails, the lease runs out. */
    @Override
    public void close() {
        ConsumerAction release;
        synchronized (this) {
            release = machine.release(System.nanoTime());
            stop();
        }
        Threads.despiteInterrupt(() -> {
            String failure = release == null ? null : send(release);
            if (failure != null && granted() != null) {
                warn("is not released, so a standby waits for the end of the lease: " + failure);
            }
            renewer.interrupt();
            renewer.awaitEnd();
        });
        change(() -> isClosed = true);
    }

    /** Returns why the release has failed; null if it has not. Only a quick failure is retried. */
    private @Nullable String send(ConsumerAction release) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        boolean wasInterrupted = false;
        String why = "interrupted";
        for (int i = 0; why != null && i < RELEASE_ATTEMPTS && System.nanoTime() - endNanos < 0; i++) {
            try {
                ConsumerReply reply = client.call(release, ConsumerClient.ANSWER_MAX);
                released = reply instanceof ConsumerReply.Done(ConsumerView consumer) ? consumer : null;
                why = released == null ? reply.why() : null;
            } catch (InterruptedException e) {
                wasInterrupted = true;
            } catch (Failure e) {
                why = String.valueOf(e.getMessage());
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return why;
    }
}
