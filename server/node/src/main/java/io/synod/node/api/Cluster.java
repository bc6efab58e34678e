package io.synod.node.api;

import io.synod.response.HistoryCopies;
import io.synod.response.JsonDoc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to {@link NodeApi#CLUSTER}: the cluster as a learner sees it. */
@JsonDoc(name = "Cluster", keywords = "'required':['verdict','members']")
public record Cluster(
        String name,
        @JsonDoc("The member that answers") String self,
        @JsonDoc("The quorum of phase 1") int phase1,
        @JsonDoc("The quorum of phase 2") int phase2,
        @JsonDoc("Whether this learner may ask for a trim") boolean canTrim,
        @JsonDoc("How many client-services this learner knows") int clientServices,
        @JsonDoc("How many are connected here") int subscribers,
        int subscribersMax,
        @JsonDoc("Counts the memberships of the log") int membership,
        @JsonDoc(value = "The members and the configured client-services, each with its view or its problem. A learner"
                + " also has lag, the number of instances that it lacks, and behind, which says whether that is too"
                + " many", opaque = true) List<?> members,
        @JsonDoc("The worst that is true of the cluster, and what to do about it") Verdict verdict,
        @JsonDoc("The member that leads, such as proposer-0") @Nullable String leader,
        @JsonDoc("The time until a quorum has accepted what the leader proposes; null if it decided nothing in the last"
                + " five seconds") @Nullable Double decideMillis,
        @JsonDoc("The time from sending a value to its delivery, at the slowest client-service that had a value decided"
                + " in the last five seconds") @Nullable Double clientMillis,
        @JsonDoc(value = "The copies of the least protected range of the log; null while no disk has an instance",
                optional = true) @Nullable HistoryCopies copies) {

    /** A verdict in the form that {@code synod status} gives it too. */
    public record Verdict(
            @JsonDoc(keywords = "'enum':['good','warn','bad']") String level,
            @JsonDoc(keywords = "'examples':['Healthy.']") String title,
            @JsonDoc(keywords = "'examples':['proposer-0 leads, 3 of 3 acceptors vote.']") String text) {}
}
