package io.synod.node.policy.erasure;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.BufferedValues;
import io.synod.protocol.Digest;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LabeledCopy;
import io.synod.protocol.entry.LogEntry;
import io.synod.role.Deterministic;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a learner's log up to one instance, the <i>horizon</i>, for the erasures up to there (rule E3). Of all
 * copies of a stream's values, only those stay from which a replay takes a value that is not erased.
 *
 * <p>The caller visits every retained instance that has a copy of those streams or delivers a value of them, from the
 * horizon downwards, and then every snapshot. The order matters: a value that had to wait for its turn is delivered
 * later than it was decided, so the pass knows by then whether the decided copy is needed. A pass that was broken off
 * is simply begun again. Not thread-safe.
 */
@Deterministic
public final class ErasurePass {

    private record Needed(SessionId session, long number, Digest bytes) {

        static Needed of(LabeledCopy copy) {
            return new Needed(copy.session(), copy.number(), Digest.of(copy.value().whole()));
        }
    }

    private final Erasures erasures;
    private final Set<Needed> needed = new LinkedHashSet<>();

    /** For each session, the first and the end number of each piece that waits at the horizon. */
    private final Map<SessionId, TreeMap<Long, Long>> waiting = new LinkedHashMap<>();

    private long visited;

    /**
     * @param erasures the unfinished erasures up to the horizon; nothing may be added to them during the pass
     * @param buffered the values that wait for their turn at the horizon
     */
    public ErasurePass(Erasures erasures, long horizon, List<LogEntry.Values> buffered) {
        this.erasures = erasures;
        this.visited = horizon + 1;
        for (LogEntry.Values piece : buffered) {
            waiting.computeIfAbsent(piece.session(), session -> new TreeMap<>()).put(piece.firstNumber(),
                    piece.endNumber());
        }
    }

    /**
     * Returns what replaces an instance; null if the instance stays as it is.
     *
     * @param stored the instance as it is stored, without a {@linkplain Erasures#mask mask}
     * @throws IllegalArgumentException if the instance is not below those that were visited, or is above the horizon
     */
    public @Nullable Delivered visit(Delivered stored) {
        if (stored.instance() >= visited) {
            throw new IllegalArgumentException("instance " + stored.instance() + " is not below " + visited);
        }
        visited = stored.instance();
        return erasures.rewrite(stored, copy -> needed.add(Needed.of(copy)), this::isSuperfluous);
    }

    /**
     * Returns what replaces a snapshot; null if the snapshot stays as it is. The result is right only if the snapshot
     * is not above the horizon, and all instances between the two were retained during the pass.
     */
    public @Nullable LearnerSnapshot visit(LearnerSnapshot snapshot) {
        return BufferedValues.erase(snapshot, this::isSuperfluous);
    }

    private boolean isSuperfluous(LabeledCopy copy) {
        return erasures.concerns(copy.value()) && erasures.rules().erasesUndelivered()
                && !(erasures.rules().sparesBuffered() && (waits(copy) || needed.contains(Needed.of(copy))));
    }

    private boolean waits(LabeledCopy copy) {
        TreeMap<Long, Long> pieces = waiting.get(copy.session());
        Map.Entry<Long, Long> piece = pieces == null ? null : pieces.floorEntry(copy.number());
        return piece != null && copy.number() < piece.getValue();
    }
}
