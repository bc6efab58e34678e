package io.synod.cli.backup;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cluster.http.ServiceCalls;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the learner from which a backup is taken. A learner that lags may not have delivered an erasure that was
 * acknowledged, and its copy would hold the erased bytes. So a learner is first asked to catch up.
 */
final class BackupSource {

    private static final String READ_INDEX = "/api/position?wait=5000";
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

    private BackupSource() {}

    /**
     * Returns the first candidate that has delivered all that was acknowledged before the call. If none confirms that,
     * it returns the first candidate and warns, because a cluster without a quorum needs a backup most of all.
     *
     * @param candidates at least one learner, the preferred one first
     * @param say receives the reason for which a learner is passed over, and the warning
     */
    static JsonCalls among(List<NodeResponse> candidates, ServiceCalls calls, Consumer<String> say) {
        JsonCalls preferred = new JsonCalls(candidates.getFirst(), calls);
        String why = whyBehind(preferred);
        if (why == null) {
            return preferred;
        }
        say.accept(preferred.name() + " may be behind: " + why);
        for (NodeResponse candidate : candidates.subList(1, candidates.size())) {
            JsonCalls other = new JsonCalls(candidate, calls);
            if (other.tryGet(READ_INDEX, ANSWER_MAX).isOk()) {
                say.accept("the backup comes from " + other.name() + " instead");
                return other;
            }
        }
        say.accept("the backup may lack the latest values, and may hold values that were erased lately");
        return preferred;
    }

    /** Returns null also for a refusal of the token or of the call, which the request for the copy reports better. */
    private static @Nullable String whyBehind(JsonCalls learner) {
        JsonCalls.Answer answer = learner.ask(READ_INDEX, null, ANSWER_MAX);
        return answer.status() == HttpURLConnection.HTTP_UNAVAILABLE ? answer.problem() : null;
    }
}
