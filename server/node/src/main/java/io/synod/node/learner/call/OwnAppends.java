package io.synod.node.learner.call;

import io.synod.learner.relay.Relay;
import io.synod.learner.relay.RelayOutput;
import io.synod.learner.relay.RelayedBlock;
import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Submits a learner's own appends, which have no values and no key. They go through the learner's relay in one session,
 * which is opened for the first of them. Thread-safe.
 */
public final class OwnAppends {

    /** What has become of an append. */
    enum Verdict {
        HOLDS, FAILS, TOO_LARGE, UNKNOWN
    }

    private record Held(Bytes append, CompletableFuture<Verdict> verdict) {}

    private final Relays relays;
    private final Relay relay;
    private final Loop loop;
    private final RandomGenerator random;
    private final Scheduler scheduler;
    private final AtomicReference<@Nullable OwnClaim> present = new AtomicReference<>();

    public OwnAppends(Relays relays, Relay relay, Loop loop, RandomGenerator random, Scheduler scheduler) {
        this.relays = relays;
        this.relay = relay;
        this.loop = loop;
        this.random = random;
        this.scheduler = scheduler;
    }

    /**
     * Submits an append, and waits until this learner has delivered its turn, or until a time of the scheduler.
     *
     * @param holdNanos for how long the append may wait for others, so that they share an instance
     */
    Verdict submit(AtomicAppend append, long holdNanos, long endNanos) throws InterruptedException {
        OwnClaim claim = claim();
        Bytes bytes = append.toBytes();
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        boolean isKnown = scheduler.awaitDone(claim.settled, endNanos - scheduler.nanoTime())
                && loop.execute((now, effects) -> claim.add(new Held(bytes, verdict), holdNanos == 0))
                && (holdNanos == 0 || scheduler.awaitDone(verdict, holdNanos)
                        || loop.execute((now, effects) -> claim.sendHeld()))
                && scheduler.awaitDone(verdict, endNanos - scheduler.nanoTime());
        return isKnown ? verdict.resultNow() : Verdict.UNKNOWN;
    }

    private OwnClaim claim() throws InterruptedException {
        while (true) {
            OwnClaim last = present.get();
            if (last != null && !last.isOver) {
                return last;
            }
            OwnClaim next = new OwnClaim();
            if (present.compareAndSet(last, next)) {
                try {
                    Digest secret = new Digest(random.nextLong(), random.nextLong());
                    var unused =
                            relays.claim(new SessionClaim(secret, LogId.UNKNOWN, null, 0, 0, false), next::onOutput);
                } catch (InterruptedException e) {
                    next.isOver = true;
                    throw e;
                }
                if (last != null) {
                    relays.release(last.number);
                }
                return next;
            }
        }
    }

    /** One session at the relay. Only the loop's thread calls its methods. */
    private final class OwnClaim {

        /** Is complete when the session is open, or never will be. */
        final CompletableFuture<Boolean> settled = new CompletableFuture<>();
        volatile boolean isOver;
        volatile long number;
        private final Map<Long, CompletableFuture<Verdict>> waiting = new LinkedHashMap<>();
        private final List<Held> held = new ArrayList<>();
        private @Nullable SessionId session;
        private long sent;

        void add(Held append, boolean isUrgent) {
            held.add(append);
            if (isUrgent) {
                sendHeld();
            }
        }

        void sendHeld() {
            held.forEach(one -> send(one.append, one.verdict));
            held.clear();
        }

        private void send(Bytes append, CompletableFuture<Verdict> verdict) {
            if (isOver || session == null) {
                verdict.complete(Verdict.UNKNOWN);
                return;
            }
            waiting.put(++sent, verdict);
            EntryWriter entry = new EntryWriter(append.length());
            entry.keyedValue(session, sent, AtomicAppend.STAND_IN_KEY, append);
            relay.submit(number,
                    Objects.requireNonNull(RelayedBlock.read(entry.take(), Integer.MAX_VALUE, RelayedBlock.Gate.OPEN)));
        }

        void onOutput(RelayOutput output) {
            number = output.claim();
            if (output instanceof RelayOutput.Reported reported) {
                reported.report().events().forEach(this::onEvent);
            }
        }

        private void onEvent(SessionReport.Event event) {
            switch (event) {
                case SessionReport.Opened opened -> session = opened.session();
                case SessionReport.Placed placed -> complete(placed.number(), Verdict.HOLDS);
                case SessionReport.Refused refused -> complete(refused.number(), Verdict.FAILS);
                case SessionReport.Unknown unknown -> complete(unknown.number(), Verdict.UNKNOWN);
                case SessionReport.Rejected rejected -> complete(rejected.number(), Verdict.TOO_LARGE);
                case SessionReport.Ended unused -> end();
                case SessionReport.Denied unused -> end();
                case SessionReport.Dropped unused -> end();
            }
            settled.complete(true);
        }

        private void complete(long ofAppend, Verdict verdict) {
            CompletableFuture<Verdict> caller = waiting.remove(ofAppend);
            if (caller != null) {
                caller.complete(verdict);
            }
        }

        private void end() {
            isOver = true;
            waiting.values().forEach(caller -> caller.complete(Verdict.UNKNOWN));
            waiting.clear();
        }
    }
}
