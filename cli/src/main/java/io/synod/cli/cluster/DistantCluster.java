package io.synod.cli.cluster;

import io.synod.cli.shared.Roster;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.ConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster that a file leads to, looked at again and again. Each look begins at the members that the last one found. */
final class DistantCluster {

    private final LocalServices http;
    private final List<String> remarks = new ArrayList<>();
    private ClusterFile file;

    DistantCluster(ClusterFile file, LocalServices http) {
        this.file = file;
        this.http = http;
    }

    /** Asks the present members and the client-services. */
    ClusterState look() {
        Roster roster = http.roster(file);
        remarks.clear();
        Stream.ofNullable(roster.whyUnreached()).forEach(remarks::add);
        Stream.ofNullable(whyUnheard(roster)).forEach(remarks::add);
        ClusterState state = ClusterState.read(roster, http);
        // A file that names former members is kept, so that the next look also finds those that still run.
        if (state.former().isEmpty()) {
            file = roster.file();
        }
        return state;
    }

    /** Looking needs no keys, so a file may name keys that this machine does not have. */
    private static @Nullable String whyUnheard(Roster roster) {
        try {
            String why = roster.whyUnheard();
            return why == null ? null : "values cannot be submitted by this file, since " + why;
        } catch (ConfigurationException _) {
            return null;
        }
    }

    /** Returns what the last look has found to be wrong with the file, a sentence each. */
    List<String> remarks() {
        return remarks;
    }
}
