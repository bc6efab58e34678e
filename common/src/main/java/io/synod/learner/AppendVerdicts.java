package io.synod.learner;

import io.synod.protocol.SessionId;
import io.synod.protocol.stream.Place;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the verdicts of the newest appends, for clients that ask for them. Verdicts are not part of the log's
 * state, so a learner may not know a verdict.
 */
final class AppendVerdicts {

    /** This many are enough, because a client asks within a round trip and has at most 4,096 questions open. */
    private static final int VERDICTS_MAX = 1 << 15;

    private record Submitted(SessionId session, long number) {}

    /** @param place where the append's turn came */
    record Verdict(Place place, boolean holds) {}

    private final LinkedHashMap<Submitted, Verdict> verdicts = new LinkedHashMap<>();

    void add(SessionId session, long number, Verdict verdict) {
        verdicts.put(new Submitted(session, number), verdict);
        if (verdicts.size() > VERDICTS_MAX) {
            verdicts.pollFirstEntry();
        }
    }

    @Nullable
    Verdict find(SessionId session, long number) {
        return verdicts.get(new Submitted(session, number));
    }
}
