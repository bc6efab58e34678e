package io.synod.torture.workload;

import io.synod.cli.load.generator.DeliveryStats;
import io.synod.model.History;
import io.synod.model.Promise;
import io.synod.model.Violation;
import io.synod.torture.cluster.ClusterShape;
import io.synod.torture.cluster.Endpoints;
import io.synod.torture.workload.user.Tally;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.WorkloadContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A stage without a cluster, on which a test plays the product. */
public final class Scene implements Endpoints, WorkloadContext.Referee {

    static final String LOG = "first";

    final History history = new History();
    final List<String> findings = new ArrayList<>();
    public final User user =
            new User("user", new WorkloadContext(this, history, this, new DeliveryStats()), new Tally());
    public int era;
    public int losses;

    public Scene() {
        history.firstLog(LOG);
    }

    List<Promise> broken() {
        return history.judge().violations().stream().map(Violation::promise).toList();
    }

    @Override
    public void safety(String what) {
        findings.add("safety: " + what);
    }

    @Override
    public void crash(String what) {
        findings.add("crash: " + what);
    }

    @Override
    public int era() {
        return era;
    }

    @Override
    public ClusterShape shape() {
        return ClusterShape.ROLES;
    }

    @Override
    public Path clusterFile() {
        return Path.of("cluster.properties");
    }

    @Override
    public List<Path> stores() {
        return List.of();
    }

    @Override
    public List<Entrance> writers() {
        return List.of();
    }

    @Override
    public List<Entrance> readers() {
        return List.of();
    }

    @Override
    public List<Path> applications() {
        return List.of();
    }

    @Override
    public boolean mayLackBeginning(String reader) {
        return losses > 0;
    }

    @Override
    public int losses() {
        return losses;
    }
}
