package io.synod.node.client;

import io.synod.client.output.RefusalReason;
import io.synod.logging.Logger;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.submission.StreamCalls;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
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

    private final Supplier<? extends List<? extends StreamCalls>> learners;
    private final HedgedCalls calls = new HedgedCalls();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isNeeded;
    private volatile long nextQuestionNanos = System.nanoTime();

    public OldKeys(Supplier<? extends List<? extends StreamCalls>> learners) {
        this.learners = learners;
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
        if (!isNeeded && System.nanoTime() - nextQuestionNanos < 0) {
            return outcomes;
        }
        List<Digest> digests = keys.stream().map(QuotedKey::digest).toList();
        try {
            KeyFindings found = ask(digests);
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

    private KeyFindings ask(List<Digest> keys) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        List<? extends StreamCalls> all = learners.get();
        Set<StreamCalls> withoutIndex = ConcurrentHashMap.newKeySet();
        String why = "";
        // The learner of this process is asked alone, which needs no other thread.
        for (boolean isOwn : List.of(true, false)) {
            List<? extends StreamCalls> some =
                    all.stream().filter(one -> isOwn == (one instanceof StreamCalls.InThisProcess)).toList();
            HedgedCalls.Outcome<StreamCalls, KeyFindings> last = some.isEmpty() ? null
                    : calls.<StreamCalls, KeyFindings>first(some, one -> askOne(one, keys, withoutIndex)).getLast();
            if (last instanceof HedgedCalls.Answered<StreamCalls, KeyFindings> answered) {
                nextQuestionNanos = begunNanos + KeyFindings.FRESH_NANOS;
                isNeeded = answered.answer().state() == KeyFindings.State.SEARCHED;
                return answered.answer();
            }
            if (last instanceof HedgedCalls.Failed<StreamCalls, KeyFindings> failed) {
                why = failed.node() + ": " + StreamCalls.why(failed.why());
            }
        }
        goWithout(withoutIndex.size() == all.size(), why, System.nanoTime() - begunNanos);
        return KeyFindings.none(LogId.UNKNOWN, KeyFindings.State.NO_INDEX);
    }

    private KeyFindings askOne(StreamCalls learner, List<Digest> keys, Set<StreamCalls> withoutIndex)
            throws IOException, InterruptedException {
        KeyFindings found = learner.findKeys(keys);
        if (found.state() == KeyFindings.State.NO_INDEX) {
            withoutIndex.add(learner);
            throw new IOException("it keeps no index of keys");
        }
        if (found.state() == KeyFindings.State.BEHIND) {
            isNeeded = true;
            throw new IOException("it has no quorum, or its index of keys is not ready");
        }
        return found;
    }

    /** A service that is set up without HTTP to its learners must go on taking values with keys. */
    private void goWithout(boolean noneHasIndex, String why, long tookNanos) throws IOException {
        if (noneHasIndex) {
            isNeeded = false;
        } else if (isNeeded) {
            throw new IOException("No learner says whether the idempotency key was used before (" + why + ").");
        } else if (!hasWarned.getAndSet(true)) {
            logger.warn("While no learner answers about old idempotency keys, a late retry may be written again: {}",
                    why);
        }
        nextQuestionNanos = System.nanoTime() + Math.max(KeyFindings.FRESH_NANOS, SILENCE_DIVISOR * tookNanos);
    }
}
