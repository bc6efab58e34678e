package io.synod.cli.backup;

import io.synod.cli.remote.CatchUp;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cluster.http.ServiceCalls;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The learner from which a backup is taken. A learner that lags lacks acknowledged values, and its copy may hold the
 * bytes of an acknowledged erasure. So a learner is first asked to catch up.
 */
record BackupSource(JsonCalls learner, CatchUp catchUp) {

    /**
     * Returns the first candidate that has delivered all that was acknowledged before the call. If none confirms that,
     * it returns the first candidate, because a cluster without a quorum needs a backup most of all.
     *
     * @param candidates at least one learner, the preferred one first
     * @param say receives the reason for which a learner is passed over
     */
    static BackupSource among(List<NodeResponse> candidates, ServiceCalls calls, Consumer<String> say) {
        JsonCalls first = new JsonCalls(candidates.getFirst(), calls);
        BackupSource preferred = new BackupSource(first, CatchUp.at(first));
        // The request for the copy reports a refusal of the token better.
        if (preferred.catchUp.answer().status() != HttpURLConnection.HTTP_UNAVAILABLE) {
            return preferred;
        }
        say.accept(first.name() + " may be behind: " + preferred.catchUp.answer().problem());
        for (NodeResponse candidate : candidates.subList(1, candidates.size())) {
            JsonCalls other = new JsonCalls(candidate, calls);
            CatchUp outcome = CatchUp.tryAt(other);
            if (outcome.isConfirmed()) {
                say.accept("the backup comes from " + other.name() + " instead");
                return new BackupSource(other, outcome);
            }
        }
        return preferred;
    }

    /** Says why a copy that ends with an instance may lack the latest values; null if it has them. */
    @Nullable
    String doubtAboutEnd(long last) {
        if (!catchUp.isConfirmed()) {
            return "It may lack values after instance " + last + ", and may hold values that were erased since,"
                    + " because " + learner.name() + " " + catchUp.doubt()
                    + ". Back up again when the cluster has a quorum";
        }
        return last >= catchUp.readIndex() ? null
                : "It lacks instances " + (last + 1) + " to " + catchUp.readIndex() + ", which the learner had not"
                        + " stored; check its disk, or name another learner";
    }
}
