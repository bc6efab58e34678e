package io.synod.node.client;

import io.synod.client.output.RefusalReason;
import io.synod.logging.Logger;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks a learner about the idempotency keys of values that have come by HTTP, before they are submitted (rule U6).
 * While the log's table is far from forgetting a key, a learner is asked only twice a second. Thread-safe.
 */
public final class OldKeys {

    private static final Logger logger = Logger.of(OldKeys.class);
    /** Learners that cannot be reached take at most this fraction of the writers' time. */
    private static final int SILENCE_DIVISOR = 20;

    private static final KeyFindings NOT_LOOKED_UP = KeyFindings.none(LogId.UNKNOWN, KeyFindings.State.NO_INDEX);
    private static final Duration RETRY = Duration.ofMillis(250);
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<? extends List<? extends StreamCalls>> learners;
    private final BooleanSupplier ping;
    private final long waitNanosMax;
    private final HedgedCalls calls = new HedgedCalls();
    private final PeriodicTask watch = new PeriodicTask("paxos-old-keys");
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    /** This object's monitor guards the machine, and the next field publishes its state. */
    private final LookupNeed machine = new LookupNeed();
    private volatile LookupNeed.State need = LookupNeed.State.UNKNOWN;
    private volatile long nextQuestionNanos = System.nanoTime();
    private volatile long askedNanos = System.nanoTime();

    /**
     * @param ping sends each learner a datagram, and says whether a learner has just answered one
     * @param waitNanosMax how long a value waits for the first answer of a learner
     */
    public OldKeys(Supplier<? extends List<? extends StreamCalls>> learners, BooleanSupplier ping, long waitNanosMax) {
        this.learners = learners;
        this.ping = ping;
        this.waitNanosMax = waitNanosMax;
    }

    /** Keeps asking while no keys come, so that the need is known when the learners fall silent. */
    void start() {
        watch.start(this::refresh, Duration.ZERO, Duration.ofSeconds(1));
    }

    void stop() {
        watch.close();
    }

    private void refresh() {
        try {
            if (need == LookupNeed.State.UNKNOWN || System.nanoTime() - askedNanos >= REFRESH_NANOS) {
                var unused = ask(List.of());
            }
        } catch (IOException e) {
            logger.debug("No learner says whether idempotency keys must be looked up: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** As {@link #outcomesOf}, for one value or encoded append. Returns null if it is to be submitted. */
    public @Nullable ValueOutcome outcomeOf(@Nullable Bytes key, Supplier<Bytes> value) throws InterruptedException {
        return key == null ? null : outcomesOf(List.of(key), any -> value.get()).get(0);
    }

    /**
     * Returns the outcomes of the values that must not be submitted, by their indexes. The call may wait for seconds.
     *
     * @param keys up to 4,096
     */
    public SortedMap<Integer, ValueOutcome> outcomesOf(List<Bytes> keys, IntFunction<Bytes> values)
            throws InterruptedException {
        SortedMap<Integer, ValueOutcome> outcomes = new TreeMap<>();
        if (need == LookupNeed.State.NONE && System.nanoTime() - nextQuestionNanos < 0) {
            return outcomes;
        }
        List<Digest> digests = keys.stream().map(QuotedKey::digest).toList();
        try {
            KeyFindings found = lookUp(digests);
            for (int i = 0; i < keys.size(); i++) {
                KeyOriginal original = found.originals().get(digests.get(i));
                if (original != null) {
                    outcomes.put(i, original.isRepeatedBy(values.apply(i))
                            ? new ValueOutcome.Decided(found.log(), original.instance(), original.index())
                            : new ValueOutcome.Refused(RefusalReason.KEY_OF_ANOTHER_VALUE));
                }
            }
        } catch (IOException e) {
            ValueOutcome refused = new ValueOutcome.Refused(RefusalReason.NOT_SENT, StreamCalls.why(e));
            IntStream.range(0, keys.size()).forEach(i -> outcomes.put(i, refused));
        }
        return outcomes;
    }

    /** @throws IOException if the keys may be old ones, and no learner says whether they are */
    private KeyFindings lookUp(List<Digest> keys) throws IOException, InterruptedException {
        for (long endNanos = System.nanoTime() + waitNanosMax;; Thread.sleep(RETRY)) {
            long begunNanos = System.nanoTime();
            try {
                return ask(keys);
            } catch (IOException e) {
                if (need == LookupNeed.State.NONE) {
                    return goWithout(StreamCalls.why(e), System.nanoTime() - begunNanos);
                }
                if (need == LookupNeed.State.NEEDED || System.nanoTime() - endNanos >= 0) {
                    throw new IOException(
                            "No learner says whether the idempotency key was used before (" + e.getMessage() + ").", e);
                }
            }
        }
    }

    private KeyFindings ask(List<Digest> keys) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        askedNanos = begunNanos;
        if (need == LookupNeed.State.UNKNOWN) {
            // The answer to this ping arrives while the calls wait for their timeouts.
            var unused = ping.getAsBoolean();
        }
        List<? extends StreamCalls> all = learners.get();
        Set<StreamCalls> withoutIndex = ConcurrentHashMap.newKeySet();
        boolean isAnyUnready = false;
        String why = "";
        // The learner of this process is asked alone, which needs no other thread.
        for (boolean isOwn : List.of(true, false)) {
            List<? extends StreamCalls> some =
                    all.stream().filter(one -> isOwn == (one instanceof StreamCalls.InThisProcess)).toList();
            if (some.isEmpty()) {
                continue;
            }
            for (var outcome : calls.<StreamCalls, KeyFindings>first(some, one -> askOne(one, keys, withoutIndex))) {
                if (outcome instanceof HedgedCalls.Answered<StreamCalls, KeyFindings> answered) {
                    return adopt(answered.answer(), begunNanos);
                }
                if (outcome instanceof HedgedCalls.Failed<StreamCalls, KeyFindings> failed) {
                    why = failed.node() + ": " + StreamCalls.why(failed.why());
                    isAnyUnready |= failed.why() instanceof StreamCalls.NotReadyException;
                }
            }
        }
        if (withoutIndex.size() == all.size()) {
            return adopt(NOT_LOOKED_UP, System.nanoTime());
        }
        onNoAnswer(!isAnyUnready && need == LookupNeed.State.UNKNOWN && ping.getAsBoolean());
        throw new IOException(why);
    }

    private KeyFindings adopt(KeyFindings answer, long begunNanos) {
        onAnswer(answer.state() == KeyFindings.State.SEARCHED);
        nextQuestionNanos = begunNanos + KeyFindings.FRESH_NANOS;
        return answer;
    }

    private synchronized void onAnswer(boolean isNeeded) {
        machine.onAnswer(isNeeded);
        need = machine.state();
    }

    private synchronized void onNoAnswer(boolean isOnlyHttpLacked) {
        machine.onNoAnswer(isOnlyHttpLacked, System.nanoTime());
        need = machine.state();
    }

    private KeyFindings askOne(StreamCalls learner, List<Digest> keys, Set<StreamCalls> withoutIndex)
            throws IOException, InterruptedException {
        KeyFindings found = learner.findKeys(keys);
        if (found.state() == KeyFindings.State.NO_INDEX) {
            withoutIndex.add(learner);
            throw new IOException("it keeps no index of keys");
        }
        if (found.state() == KeyFindings.State.BEHIND) {
            onAnswer(true);
            throw new IOException("it has no quorum, or its index of keys is not ready");
        }
        return found;
    }

    private KeyFindings goWithout(String why, long tookNanos) {
        if (!hasWarned.getAndSet(true)) {
            logger.warn("While no learner answers about old idempotency keys, a late retry may be written again: {}",
                    why);
        }
        nextQuestionNanos = System.nanoTime() + Math.max(KeyFindings.FRESH_NANOS, SILENCE_DIVISOR * tookNanos);
        return NOT_LOOKED_UP;
    }
}
