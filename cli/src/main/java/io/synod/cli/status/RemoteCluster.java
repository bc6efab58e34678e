package io.synod.cli.status;

import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.ConfigurationException;
import io.synod.udp.address.MissingPods;
import io.synod.udp.address.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Surveys repeatedly the cluster that a cluster file names. Each survey begins at the members that the previous survey
 * found.
 */
final class RemoteCluster {

    private final LocalServices http;
    private final List<String> remarks = new ArrayList<>();
    private ClusterFile file;
    private List<NodeResponse> members = List.of();

    RemoteCluster(ClusterFile file, LocalServices http) {
        this.file = file;
        this.http = http;
    }

    /** Asks the present members and the client-services. */
    ClusterState look() {
        Roster roster = http.roster(file);
        remarks.clear();
        Stream.ofNullable(roster.whyUnreached()).forEach(remarks::add);
        Stream.ofNullable(whyUnheard(roster)).forEach(remarks::add);
        members = roster.members();
        remarks.addAll(adviceOnPods());
        ClusterState state = ClusterState.read(roster, http);
        // A file that names former members is kept, so that the next look also finds those that still run.
        if (state.former().isEmpty()) {
            file = roster.file();
        }
        return state;
    }

    /** Asks the members that answered the last survey, and returns the names of those that are about to stop. */
    Set<String> stopping() {
        return members.stream().filter(member -> member.hasView() && http.isStopping(member.http()))
                .map(member -> member.node().toString()).collect(Collectors.toSet());
    }

    /** Says how to bring back the pods that the last survey could not reach; nothing outside Kubernetes. */
    List<String> adviceOnPods() {
        List<PeerAddress> all = members.stream().map(NodeResponse::udp).toList();
        return members.stream().filter(member -> member.isSilent() && !member.answer().isLate())
                .flatMap(member -> Stream.ofNullable(MissingPods.advice(member.udp(), all))).distinct().toList();
    }

    /** A survey needs no keys, so the file may name keys that this machine does not have. */
    private static @Nullable String whyUnheard(Roster roster) {
        try {
            String why = roster.whyUnheard();
            return why == null ? null : "values cannot be submitted by this file, since " + why;
        } catch (ConfigurationException _) {
            return null;
        }
    }

    /** Returns a sentence for each fault that the last survey found in the cluster file or among the pods. */
    List<String> remarks() {
        return remarks;
    }
}
