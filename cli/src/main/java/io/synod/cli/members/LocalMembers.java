package io.synod.cli.members;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.remote.MembersCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.LocalServices;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.response.Members;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members of a running local cluster, and updates the cluster's plan.
 *
 * @param deadline how long one change may take
 * @param mayLoseLog whether a learner may leave with the last copy of a part of the log
 */
public record LocalMembers(DataDirectory data, @Nullable Path tokenFile, Progress progress, Duration deadline,
        boolean mayLoseLog) {

    /** Starts a process unless it runs, and makes it a member; if that is refused, it is stopped again. */
    public Members add(ServiceName service, @Nullable Integer phase1, @Nullable Integer phase2) {
        ClusterPlan plan = data.requirePlan();
        requireType(plan, service.type());
        MembersCalls calls = calls();
        Members before = calls.look();
        if (before.number() == 0) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    "no log is formed yet: the members are those that the cluster is started with");
        }
        boolean planned = plan.services().contains(service);
        boolean member = MembersCalls.isMember(before, service.toString());
        boolean started = data.living(service) == null;
        ClusterPlan next = planned ? plan : plan.changed(service, true, roomy(plan, service));
        if (!planned) {
            data.change(next);
        }
        try {
            if (started) {
                StartUp.prepare(data, next, progress, deadline.toSeconds()).startMissing(List.of(service));
            }
            String put = member ? service.toString() : service + "=" + ClusterPlan.HOST + ":" + next.udpPort(service);
            Members members = calls.change(put, null, phase1, phase2);
            data.change(next.changed(service, true, members.quorums()));
            return members;
        } catch (CommandFailure e) {
            if (member && started && e.status() == ExitStatus.REFUSED) {
                // The process was already a member, and only had to be started.
                return before;
            }
            if (e.status() != ExitStatus.UNKNOWN && !planned && !member) {
                LocalCluster.stop(data, started ? List.of(service) : List.of());
                data.change(plan);
            }
            throw e;
        }
    }

    /** Removes a process from the members, and stops the process when the change is complete. */
    Members remove(ServiceName service, @Nullable Integer phase1, @Nullable Integer phase2) {
        ClusterPlan plan = data.requirePlan();
        requireNoTrimmer(plan, service);
        MembersCalls calls = calls();
        boolean left = plan.services().contains(service)
                && !MembersCalls.isMember(calls.look(), service.toString());
        // An interrupted command may have left the remaining steps undone.
        return end(plan, service, left ? calls.awaitComplete() : calls.change(null, nodeOf(service), phase1, phase2));
    }

    /** Ends a process that is no member any more, and takes it out of the plan. */
    private Members end(ClusterPlan plan, ServiceName service, Members members) {
        LocalCluster.stop(data, List.of(service));
        if (service.type().hosts(RoleType.ACCEPTOR)) {
            data.retire(service, members.number());
        }
        data.change(plan.changed(service, false, members.quorums()));
        return members;
    }

    /** Starts a process under the next id, replaces a member with it, and stops the former member. */
    Members replace(ServiceName former, @Nullable Integer phase1, @Nullable Integer phase2) {
        ClusterPlan plan = data.requirePlan();
        requireType(plan, former.type());
        requireNoTrimmer(plan, former);
        MembersCalls calls = calls();
        Members before = calls.awaitComplete();
        if (!plan.services().contains(former)) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: " + former + " is no member here");
        }
        if (!MembersCalls.isMember(before, former.toString())) {
            // An interrupted command may have left the remaining steps undone.
            return remove(former, phase1, phase2);
        }
        ServiceName next = plan.services().stream()
                .filter(service -> service.type() == former.type()
                        && !MembersCalls.isMember(before, service.toString()))
                .findFirst().orElse(new ServiceName(former.type(), plan.count(former.type())));
        ClusterPlan both = plan.services().contains(next) ? plan : plan.changed(next, true, roomy(plan, next));
        data.change(both);
        Members members;
        try {
            if (data.living(next) == null) {
                StartUp.prepare(data, both, progress, deadline.toSeconds()).startMissing(List.of(next));
            }
            members = new MemberReplacement(calls(), progress, phase1, phase2).replace(nodeOf(former), nodeOf(next),
                    LocalServices.here(both.udpPort(next)));
        } catch (CommandFailure e) {
            if (e.status() != ExitStatus.UNKNOWN && !MembersCalls.isMember(calls.look(), next.toString())) {
                LocalCluster.stop(data, List.of(next));
                data.change(plan);
            }
            throw e;
        }
        return end(both, former, members);
    }

    private static void requireNoTrimmer(ClusterPlan plan, ServiceName service) {
        if (plan.isTrimmer(service)) {
            throw new CommandFailure(ExitStatus.REFUSED, service + " is the only one that asks for trims: "
                    + "./synod stop, then ./synod up --trimmer with another");
        }
    }

    private MembersCalls calls() {
        ClusterFile file = ClusterFile.read(data.planFile());
        return new MembersCalls(file, file.calls(tokenFile), deadline, progress::state).confirming(mayLoseLog)
                .warningTo(progress::line);
    }

    private static NodeId nodeOf(ServiceName service) {
        return NodeId.of(service.type(), service.id());
    }

    private static void requireType(ClusterPlan plan, NodeType type) {
        if (plan.count(type) == 0) {
            throw new CommandFailure(ExitStatus.USAGE, "there are no " + type + "s here: the cluster "
                    + (plan.replicas() > 0 ? "is one of replicas" : "has no replicas"));
        }
    }

    /** Returns quorums that let a process start. The process then uses the quorums in the log. */
    private static Quorums roomy(ClusterPlan plan, ServiceName service) {
        Quorums now = plan.quorums();
        if (!service.type().hosts(RoleType.ACCEPTOR)) {
            return now;
        }
        int acceptors = now.acceptors() + 1;
        return new Quorums(acceptors, Math.max(now.phase1(), acceptors + 1 - now.phase2()), now.phase2());
    }
}
