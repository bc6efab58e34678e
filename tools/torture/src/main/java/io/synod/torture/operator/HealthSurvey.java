package io.synod.torture.operator;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.health.ClusterReport;
import io.synod.health.ServiceReport;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.RoleType;
import io.synod.retention.Holding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Answers an operator's questions from one survey of a cluster. An obstacle is empty if there is none. */
record HealthSurvey(ClusterState state) {

    /** Returns what keeps the cluster from being healthy, with every learner whole and close to the end of the log. */
    String obstacleToHealth() {
        ClusterReport report = state.report();
        List<String> obstacles = new ArrayList<>();
        if (!report.takesValues()) {
            obstacles.add("it takes no values");
        }
        for (ServiceState service : state.services()) {
            service.report().complaints().forEach(complaint -> obstacles.add(service.name() + " " + complaint));
            if (!service.runs() || !service.report().ready()) {
                obstacles.add(service.name() + " is " + service.word());
            } else if (report.isBehind(service.report())) {
                obstacles.add(service.name() + " is behind");
            }
        }
        report.history().census().holdings().stream().filter(held -> held.first() > 1 || !held.holes().isEmpty())
                .forEach(held -> obstacles.add("a learner " + held.inWords()));
        return String.join("; ", obstacles);
    }

    /** Returns why a part of the log might be lost for good together with the disks of a process. */
    String obstacleToLosing(ServiceName victim) {
        if (!victim.type().hosts(RoleType.LEARNER)) {
            return "";
        }
        boolean covered = state.report().takesValues() && state.with(RoleType.LEARNER).stream()
                .anyMatch(other -> !other.name().equals(victim) && holdsAllTrimmed(other));
        return covered ? "" : "no other learner is known to hold what the acceptors have trimmed";
    }

    /** Returns whether a healthy learner has on its disk all that acceptors have trimmed, from instance 1 on. */
    boolean holdsAllTrimmed(ServiceState learner) {
        long trimmed = state.with(RoleType.ACCEPTOR).stream().mapToLong(ServiceState::trimmed).max().orElse(0);
        Holding held = state.report().history().holdingOf(learner.report().name());
        return learner.report().isHealthy() && learner.durable() >= Math.max(1, trimmed) && held != null
                && held.sound().equals(InstanceRanges.of(1, held.last()));
    }

    /** Returns the answer of a member; empty if the process is no member. */
    Optional<ServiceState> of(ServiceName name) {
        return state.services().stream().filter(service -> service.name().equals(name)).findFirst();
    }

    /** Returns whether a member answers, even if it is not ready. */
    boolean answers(ServiceName name) {
        return of(name).filter(service -> !service.view().isNone()).isPresent();
    }

    /** Returns the leader, if the cluster takes values. */
    Optional<ServiceState> leader() {
        ClusterReport report = state.report();
        ServiceReport leader = report.leader();
        return leader == null || !report.takesValues() ? Optional.empty()
                : of(new ServiceName(leader.type(), leader.id()));
    }

    /** Returns the id of the log that a process follows; empty if it names none. */
    static String log(ServiceState service) {
        return Objects.toString(service.view().cluster().log(), "");
    }

    /** Returns the protocol level that a process speaks. */
    static int level(ServiceState service) {
        return service.view().cluster().level();
    }
}
