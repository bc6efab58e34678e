package io.synod.node.learner.call;

import io.synod.learner.relay.Relay;
import io.synod.learner.relay.RelayOutput;
import io.synod.learner.relay.RelayedBlock;
import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Carries the claims and the entries of applications to the learner's {@link Relay}, and back. Thread-safe. */
public final class Relays {

    private static final Duration FULL_MAILBOX_PAUSE = Duration.ofMillis(1);

    private final Relay relay;
    private final Loop loop;
    private final Scheduler scheduler;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Consumer<RelayOutput>> receivers = new ConcurrentHashMap<>();
    private volatile boolean hasEnded;

    public Relays(Relay relay, Loop loop, Scheduler scheduler) {
        this.relay = relay;
        this.loop = loop;
        this.scheduler = scheduler;
        loop.whenEnded(() -> hasEnded = true);
    }

    /**
     * Returns the claim's number, which must be {@linkplain #release released}.
     *
     * @param receiver gets the claim's outputs on the loop's thread, and must not wait
     */
    public long claim(SessionClaim claim, Consumer<RelayOutput> receiver) throws InterruptedException {
        long number = numbers.incrementAndGet();
        receivers.put(number, receiver);
        run(() -> relay.claim(number, claim));
        return number;
    }

    public void submit(long claim, RelayedBlock block) throws InterruptedException {
        run(() -> relay.submit(claim, block));
    }

    /** Submits without waiting, and returns false if the loop has no room. */
    public boolean offer(long claim, RelayedBlock block) {
        return loop.execute((now, effects) -> relay.submit(claim, block));
    }

    public void onReplayed(long claim, List<SessionReport.Event> events) throws InterruptedException {
        run(() -> relay.onReplayed(claim, events));
    }

    public void release(long claim) throws InterruptedException {
        receivers.remove(claim);
        run(() -> relay.release(claim));
    }

    private void run(Runnable task) throws InterruptedException {
        while (!loop.execute((now, effects) -> task.run()) && !hasEnded) {
            scheduler.sleep(FULL_MAILBOX_PAUSE);
        }
    }

    /** Passes an output of the relay on. The loop's thread calls it. */
    public void onOutput(RelayOutput output) {
        Consumer<RelayOutput> receiver = receivers.get(output.claim());
        if (receiver != null) {
            receiver.accept(output);
        }
    }
}
