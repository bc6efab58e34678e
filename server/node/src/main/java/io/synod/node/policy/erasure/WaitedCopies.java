package io.synod.node.policy.erasure;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.learner.state.BufferedValues;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LabeledCopy;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.stream.LabeledValue;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts back the copies from which a replay takes the values of instances that return to a store (rule E3). A value that
 * had waited for its turn has its copy in an earlier batch, and an {@link ErasurePass} cannot tell that this copy is
 * needed while the value's instance is lost. The caller goes through the log downwards. Not thread-safe.
 */
@Deterministic
public final class WaitedCopies {

    private record Turn(SessionId session, long number) {}

    /** The values of an append share one turn, and come in the same order in each copy of the append. */
    private final Map<Turn, List<LabeledValue>> values = new LinkedHashMap<>();

    /** Takes an instance that returns, without the values that are erased. */
    public void add(Delivered returned) {
        for (ValueRun run : returned.runs()) {
            long number = run.firstNumber();
            for (Bytes bytes : run.body().offsetIn(returned.batch()) < 0 ? run.values() : List.<Bytes>of()) {
                Turn turn = new Turn(run.session(), number++);
                LabeledValue value = LabeledValue.of(bytes);
                if (value != null) {
                    values.computeIfAbsent(turn, any -> new ArrayList<>()).add(value);
                }
            }
        }
    }

    /** Returns whether nothing earlier can lack a copy. */
    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Returns what replaces an instance; null if the instance stays as it is. */
    public @Nullable Delivered visit(Delivered stored) {
        Map<Turn, Integer> seen = new LinkedHashMap<>();
        Bytes batch = RewrittenBatch.rewrite(stored.batch(), copy -> original(copy, seen));
        return batch == null ? null : stored.withBatch(batch);
    }

    /** Returns what replaces a snapshot; null if it stays. A value that does not wait there has no earlier copy. */
    public @Nullable LearnerSnapshot visit(LearnerSnapshot snapshot) {
        Map<Turn, Integer> seen = new LinkedHashMap<>();
        LearnerSnapshot whole = BufferedValues.rewrite(snapshot, copy -> original(copy, seen));
        values.keySet().retainAll(seen.keySet());
        return whole;
    }

    private @Nullable Bytes original(LabeledCopy copy, Map<Turn, Integer> seen) {
        Turn turn = new Turn(copy.session(), copy.number());
        List<LabeledValue> delivered = values.get(turn);
        if (delivered == null) {
            return null;
        }
        LabeledValue value = delivered.get((seen.merge(turn, 1, Integer::sum) - 1) % delivered.size());
        return copy.value().isErased() && !value.isErased() && value.whole().length() == copy.length()
                && value.streams().equals(copy.value().streams()) ? value.whole() : null;
    }
}
