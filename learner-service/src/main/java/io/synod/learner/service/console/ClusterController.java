package io.synod.learner.service.console;

import io.synod.health.Verdict;
import io.synod.protocol.membership.Membership;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** {@code GET /api/cluster}: the cluster as this learner can see it, for the console. */
@RestController
public final class ClusterController {

    /**
     * The cluster.
     *
     * @param name its name
     * @param self this learner, such as {@code learner-0}
     * @param phase1 how many acceptors make a phase-1 quorum
     * @param phase2 how many acceptors make a phase-2 quorum
     * @param canTrim whether this learner may ask for a trim
     * @param clientServices how many client-services it may hand values on to; a replica counts as one
     * @param subscribers who reads the log here
     * @param subscribersMax how many may
     * @param membership counts the changes of members; 0 before the log is formed
     * @param members everyone that belongs to it, and the configured client-services
     * @param verdict how the cluster is
     * @param leader the member that leads; null if none does
     * @param decideMillis see {@link Latencies#decideMillis}
     * @param clientMillis see {@link Latencies#clientMillis}
     */
    record Cluster(
            String name,
            String self,
            int phase1,
            int phase2,
            boolean canTrim,
            int clientServices,
            int subscribers,
            int subscribersMax,
            int membership,
            List<ClusterView.Member> members,
            VerdictJson verdict,
            @Nullable String leader,
            @Nullable Double decideMillis,
            @Nullable Double clientMillis) {}

    /** A verdict in the form that {@code synod status} gives it too, with the level in lower case. */
    record VerdictJson(String level, String title, String text) {}

    private final ClusterView view;
    private final String name;
    private final Supplier<Membership> membership;
    private final String self;
    private final Abilities abilities;
    private final IntSupplier subscribers;

    /**
     * What this learner may do, as it is configured.
     *
     * @param canTrim whether it may ask for a trim
     * @param clientServices how many client-services it may hand values on to; a replica counts as one
     * @param subscribersMax how many may read the log here
     */
    public record Abilities(boolean canTrim, IntSupplier clientServices, int subscribersMax) {}

    public ClusterController(
            ClusterView view, String name, Supplier<Membership> membership, String self, Abilities abilities,
            IntSupplier subscribers) {
        this.view = view;
        this.name = name;
        this.membership = membership;
        this.self = self;
        this.abilities = abilities;
        this.subscribers = subscribers;
    }

    @GetMapping("/api/cluster")
    Cluster cluster() throws InterruptedException {
        Membership present = membership.get();
        ClusterView.Look look = view.look();
        Verdict verdict = look.verdict();
        return new Cluster(
                name,
                self,
                present.quorums().phase1(),
                present.quorums().phase2(),
                abilities.canTrim(),
                abilities.clientServices().getAsInt(),
                subscribers.getAsInt(),
                abilities.subscribersMax(),
                present.number(),
                look.members(),
                new VerdictJson(verdict.level().label(), verdict.title(), verdict.text()),
                look.report().leaderName(),
                look.decideMillis(),
                look.clientMillis());
    }
}
