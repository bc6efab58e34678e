package io.synod.cli.local;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterTiming;
import io.synod.protocol.NodeType;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a new cluster. */
final class PlanOptions {

    private static final int NAME_BYTES = 4;

    @Option(names = "--acceptors", paramLabel = "N", description = "how many acceptors (default: 3)")
    private @Nullable Integer acceptors;

    @Option(names = "--proposers", paramLabel = "N", description = "how many proposers (default: 1)")
    private @Nullable Integer proposers;

    @Option(names = "--learners", paramLabel = "N", description = "how many learners (default: 1)")
    private @Nullable Integer learners;

    @Option(names = "--replicas", paramLabel = "N",
            description = "how many replicas to run instead of separate roles. A replica is an acceptor, a proposer "
                    + "and a learner in one process. A single replica needs no client-service")
    private @Nullable Integer replicas;

    @Option(names = "--phase1", paramLabel = "N", description = "acceptors in a phase-1 quorum (default: a majority)")
    private @Nullable Integer phase1;

    @Option(names = "--phase2", paramLabel = "N",
            description = "acceptors in a phase-2 quorum (default: a majority)")
    private @Nullable Integer phase2;

    @Option(names = "--trimmer", paramLabel = "ID",
            description = "the only learner (or replica) that asks for trims; -1 for none")
    private @Nullable Integer trimmer;

    @Option(names = "--port-offset", paramLabel = "N",
            description = "a number to add to every port (default: 0)")
    private @Nullable Integer portOffset;

    @Option(names = "--memory",
            description = "acceptors and learners store nothing on disk; this is faster, but the log is lost when a "
                    + "majority stops")
    private boolean memory;

    @Option(names = "--plain",
            description = "datagrams are neither encrypted nor authenticated")
    private boolean plain;

    /**
     * Refuses an option that contradicts the plan of a running cluster, because that plan cannot change.
     *
     * @throws CommandFailure naming the option
     */
    void requireSameAs(ClusterPlan plan, DataDirectory directory) {
        String until = "; leave the option out, or give it to ./synod up after ./synod stop";
        Integer usual = plan.trimmer();
        requireSame("--acceptors", acceptors, plan.acceptors(), directory, until);
        requireSame("--proposers", proposers, plan.proposers(), directory, until);
        requireSame("--learners", learners, plan.learners(), directory, until);
        requireSame("--replicas", replicas, plan.replicas(), directory, until);
        requireSame("--phase1", phase1, plan.quorums().phase1(), directory, until);
        requireSame("--phase2", phase2, plan.quorums().phase2(), directory, until);
        requireSame("--port-offset", portOffset, plan.portOffset(), directory, until);
        requireSame("--trimmer", trimmer, usual == null ? "not set" : usual, directory, until);
        requireSame("--memory", memory ? true : null, plan.memory(), directory, until);
        requireSame("--plain", plain ? true : null, !plan.sealed(), directory, until);
    }

    private static void requireSame(String option, @Nullable Object given, Object planned, DataDirectory directory,
            String advice) {
        if (given != null && !given.equals(planned)) {
            throw new CommandFailure(ExitStatus.USAGE, option + " is " + given + ", but in the cluster under "
                    + directory.path() + " it is " + planned + advice);
        }
    }

    /** Returns the plan of a new cluster. The cluster gets a new name, so it ignores an earlier cluster's datagrams. */
    ClusterPlan newPlan() {
        String name = "local-" + LocalCluster.randomHex(NAME_BYTES);
        requireEither();
        return replicas != null
                ? new ClusterPlan(name, 0, 0, 0, replicas, or(portOffset, 0), trimmer,
                        ClusterPlan.quorums(replicas, phase1, phase2), timing(), memory, !plain, null, null,
                        replicas == 1 ? Set.of(ClusterPlan.CLIENT_SERVICE) : Set.of())
                : new ClusterPlan(name, or(acceptors, 3), or(proposers, 1), or(learners, 1), 0, or(portOffset, 0),
                        trimmer, ClusterPlan.quorums(or(acceptors, 3), phase1, phase2), timing(), memory,
                        !plain, null, null, Set.of());
    }

    private void requireEither() {
        if (replicas != null && (acceptors != null || proposers != null || learners != null)) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--replicas stands for acceptors, proposers and learners; "
                            + "give either --replicas or the options for those roles");
        }
    }

    /**
     * Returns the plan of a stopped cluster whose acceptors have stores. A setting that no option gives stays as it
     * was. The exception is that datagrams are sealed from now on, which is safe since no process runs.
     *
     * @throws CommandFailure if an option contradicts the stores
     */
    ClusterPlan planOf(ClusterPlan stopped, DataDirectory directory) {
        requireEither();
        String orNewCluster = "; leave the option out, or begin a new cluster with another --data, or delete "
                + directory.path();
        if (memory) {
            throw new CommandFailure(ExitStatus.USAGE, "--memory is given, but the acceptors of the cluster in "
                    + directory.path() + " have stores" + orNewCluster);
        }
        requireSame("--acceptors", acceptors, stopped.acceptors(), orNewCluster);
        requireSame("--replicas", replicas, stopped.replicas(), orNewCluster);
        // A quorum of another size need not intersect the quorums that have decided.
        requireSame("--phase1", phase1, stopped.quorums().phase1(), orNewCluster);
        requireSame("--phase2", phase2, stopped.quorums().phase2(), orNewCluster);
        if (stopped.replicas() > 0 && (proposers != null || learners != null)) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--proposers or --learners is given, but the cluster consists of replicas" + orNewCluster);
        }
        return new ClusterPlan(stopped.name(), stopped.acceptors(), or(proposers, stopped.proposers()),
                or(learners, stopped.learners()), stopped.replicas(), or(portOffset, stopped.portOffset()),
                trimmer != null ? trimmer : stopped.trimmer(), stopped.quorums(), timing(), false,
                !plain, stopped.continuation(), stopped.formingLevel(), stopped.free());
    }

    private static void requireSame(String option, @Nullable Integer given, int formedWith, String orNewCluster) {
        if (given != null && given != formedWith) {
            throw new CommandFailure(ExitStatus.USAGE,
                    option + " is " + given + ", but the cluster's log was formed with " + formedWith + orNewCluster);
        }
    }

    /** Returns a plan as {@link #newPlan()} does, with {@code count} processes of a type unless an option differs. */
    ClusterPlan newPlan(NodeType type, int count) {
        switch (type) {
            case REPLICA -> replicas = or(replicas, count);
            case ACCEPTOR -> acceptors = or(acceptors, count);
            case PROPOSER -> proposers = or(proposers, count);
            case LEARNER -> learners = or(learners, count);
            case CLIENT -> {}
        }
        return newPlan();
    }

    private static ClusterTiming timing() {
        return ClusterTiming.ofEnvironment(System.getenv());
    }

    private static int or(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }
}
