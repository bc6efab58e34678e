package io.synod.simulation.call;

import io.synod.model.Selection;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.Refusal;
import io.synod.simulation.random.SeededRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log, single streams and prefixes at any learner, now and then. The reader keeps its positions through
 * crashes and recoveries, so it also names positions of logs that have ended.
 */
public final class StreamReader implements Application {

    private static final long INTERVAL_NANOS_MIN = 100_000_000L;
    private static final long INTERVAL_NANOS_MAX = 3_000_000_000L;

    private static final List<Selection> SELECTIONS = List.of(Selection.ALL, Selection.of("*"), Selection.of("s1"),
            Selection.of("s1*"), Selection.of("s2", "s3*", "result-*"));

    private final ClientHost host;
    private final Reads reads;
    private final SeededRandom random;
    private final long intervalNanosMean;
    private final Map<Selection, Position> positions = new HashMap<>();

    public StreamReader(ClientHost host, Reads reads, SeededRandom random) {
        this.host = host;
        this.reads = reads;
        this.random = random;
        this.intervalNanosMean = random.logBetween(INTERVAL_NANOS_MIN, INTERVAL_NANOS_MAX);
    }

    @Override
    public void started() {
        host.repeat(intervalNanosMean, random, this::read);
    }

    private void read() {
        Selection selection = random.oneOf(SELECTIONS);
        reads.read(host, random.oneOf(host.learners()), selection, positions.get(selection),
                random.nextBoolean(), answer -> {
                    if (answer instanceof Answer.Ok<Reads.Page>(Reads.Page page)) {
                        positions.put(selection, new Position(page.log(), page.next()));
                    } else if (answer instanceof Answer.Failed<Reads.Page>(Refusal.Reason reason, _)
                            && (reason == Refusal.Reason.GONE || reason == Refusal.Reason.OTHER_LOG)) {
                        positions.remove(selection);
                    }
                });
    }

    /** Returns null, because each read ends at its timeout. */
    @Override
    public @Nullable String openCalls() {
        return null;
    }
}
