package io.synod.service.learner.console;

import io.synod.health.Verdict;
import io.synod.node.api.Cluster;
import io.synod.node.api.NodeApi;
import io.synod.node.http.Handler;
import io.synod.node.http.Request;
import io.synod.protocol.membership.Membership;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/** Answers {@link NodeApi#CLUSTER} with the cluster as this learner can see it, for the console. */
public record ClusterHandler(ClusterView view, String name, Supplier<Membership> membership, String self,
        Abilities abilities, IntSupplier subscribers) implements Handler {

    /**
     * What this learner may do, as it is configured.
     *
     * @param canTrim whether it may ask for a trim
     * @param clientServices how many client-services it may hand values on to; a replica counts as one
     * @param subscribersMax how many may read the log here
     */
    public record Abilities(boolean canTrim, IntSupplier clientServices, int subscribersMax) {}

    @Override
    public void respond(Request request) throws IOException, InterruptedException {
        Membership present = membership.get();
        ClusterView.Look look = view.look();
        Verdict verdict = look.verdict();
        Cluster cluster = new Cluster(name, self, present.quorums().phase1(), present.quorums().phase2(),
                abilities.canTrim(), abilities.clientServices().getAsInt(), subscribers.getAsInt(),
                abilities.subscribersMax(), present.number(), look.members(),
                new Cluster.Verdict(verdict.level().label(), verdict.title(), verdict.text()),
                look.report().leaderName(), look.decideMillis(), look.clientMillis(), look.report().history().copies());
        // The views of the members are trees of Jackson, which only its mapper writes.
        request.json(HttpURLConnection.HTTP_OK, JsonMapper.shared().writeValueAsBytes(cluster));
    }
}
