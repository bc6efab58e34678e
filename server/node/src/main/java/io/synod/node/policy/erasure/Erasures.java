package io.synod.node.policy.erasure;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LabeledCopy;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.stream.LabeledValue;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The erasures that a learner has delivered and has not finished. Until the instances are rewritten, readers get them
 * through {@link #mask} (rule E2).
 */
@Deterministic
public final class Erasures {

    private final Map<Bytes, LogPosition> ends;
    private final ErasureRules rules;

    /**
     * @param ends an empty map, which takes for each stream the place before which its values are erased. With a
     *     concurrent map, any thread may call {@link #mask} while one thread adds erasures
     */
    public Erasures(Map<Bytes, LogPosition> ends) {
        this(ends, new ErasureRules());
    }

    Erasures(Map<Bytes, LogPosition> ends, ErasureRules rules) {
        this.ends = ends;
        this.rules = rules;
    }

    /** Adds the erasures of the batch that was decided in an instance, if it has any. */
    public void add(long instance, Bytes batch) {
        for (LogEntry.Erasure erasure : LogEntry.Erasure.allIn(batch)) {
            add(ErasureSpan.limited(erasure, instance));
        }
    }

    /** Adds an erasure that reaches all values of its stream before its position. */
    public void add(LogEntry.Erasure erasure) {
        ends.merge(erasure.stream(), erasure.before(), (one, other) -> one.isBefore(other) ? other : one);
    }

    /** Returns the names of the streams that are being erased, in UTF-8. */
    public Set<Bytes> streams() {
        return ends.keySet();
    }

    /** Returns an instance as readers get it: with its delivered values erased, as far as these erasures reach. */
    public Delivered mask(Delivered delivered) {
        Delivered masked = ends.isEmpty() ? null : rewrite(delivered, unused -> {}, null);
        return masked == null ? delivered : masked;
    }

    /** Returns whether an instance may deliver a value of these streams that stays. */
    public boolean maySpareAt(long instance) {
        return ends.values().stream().anyMatch(before -> before.instance() <= instance);
    }

    ErasureRules rules() {
        return rules;
    }

    /** Returns whether a value belongs to a stream that is being erased, wherever the value is. */
    boolean concerns(LabeledValue value) {
        return rules.streamsThatErase(value.streams()).stream().anyMatch(ends::containsKey);
    }

    private boolean reaches(LabeledValue value, LogPosition position) {
        for (Bytes stream : rules.streamsThatErase(value.streams())) {
            LogPosition before = ends.get(stream);
            if (before != null && rules.reaches(before, position)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Erases the values of an instance that these erasures reach.
     *
     * @param staysBuffered takes each value that stays, belongs to a stream that is being erased, and had waited for
     *     its turn. It is called before {@code erasesOther}
     * @param erasesOther says whether to erase a copy in the batch that this instance does not deliver directly;
     *     null if all those copies stay
     * @return null if nothing changes
     */
    @Nullable
    Delivered rewrite(Delivered delivered, Consumer<LabeledCopy> staysBuffered,
            @Nullable Predicate<LabeledCopy> erasesOther) {
        Bytes batch = delivered.batch();
        Set<Integer> erasedAt = new LinkedHashSet<>();
        Set<Integer> keptAt = new LinkedHashSet<>();
        List<ValueRun> runs = new ArrayList<>();
        for (ValueRun run : delivered.runs()) {
            byte @Nullable [] body = null;
            int offset = 0;
            for (Bytes bytes : run.values()) {
                LabeledValue value = LabeledValue.of(bytes);
                if (value != null && !value.isErased() && concerns(value)) {
                    boolean isReached =
                            reaches(value, new LogPosition(delivered.instance(), run.firstIndex() + offset));
                    if (bytes.offsetIn(batch) >= 0) {
                        (isReached ? erasedAt : keptAt).add(bytes.offsetIn(batch));
                    } else if (isReached) {
                        body = body == null ? run.body().toByteArray() : body;
                        value.eraseIn(body, run.body());
                    } else {
                        staysBuffered.accept(
                                new LabeledCopy(run.session(), run.firstNumber() + offset, value, bytes.length()));
                    }
                }
                offset++;
            }
            runs.add(body == null ? run : run.withBody(Bytes.wrap(body)));
        }
        Bytes rewritten = erasedAt.isEmpty() && erasesOther == null ? null : RewrittenBatch.erase(batch, copy -> {
            int at = copy.value().whole().offsetIn(batch);
            return erasedAt.contains(at) || !keptAt.contains(at) && erasesOther != null && erasesOther.test(copy);
        });
        Delivered erased = new Delivered(delivered.instance(), batch, runs);
        if (rewritten != null) {
            return erased.withBatch(rules.kept(rewritten));
        }
        return runs.equals(delivered.runs()) ? null : erased;
    }
}
