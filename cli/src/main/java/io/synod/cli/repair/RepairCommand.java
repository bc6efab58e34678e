package io.synod.cli.repair;

import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.health.HistoryHealth;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.retention.Holding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod repair}: fills the instances that no member has from a copy, within the running log. */
@Command(name = "repair", description = {
        "Fills the instances that no member has, from a backup or a store that was set aside.",
        "The cluster goes on in its log, and erased values stay erased. One learner takes the instances, and the "
                + "others copy them from it. If that learner cannot read the directory on its own host, the command "
                + "sends it the whole store. The learner needs room for that, and deletes it when the command ends.",
        "The exit status is 0 if nothing is lost any more, and 6 if something still is. It is 3 if the directory or "
                + "the request is refused, and 5 if a learner that is needed does not answer."
})
public final class RepairCommand extends Subcommand {

    private static final Duration STORED_MAX = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 200;

    @Mixin
    private final ClusterOption option = new ClusterOption();

    @Option(names = "--from", paramLabel = "DIRECTORY", required = true,
            description = "A backup, or a learner's data directory on which no learner runs, on this machine. It is "
                    + "only read.")
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private Path from;

    @Override
    protected void execute() {
        SourceStore source = SourceStore.in(from);
        RepairedCluster cluster = new RepairedCluster(option);
        Progress progress = newProgress();
        InstanceRanges offered = null;
        for (NodeResponse learner : candidates(cluster, progress)) {
            InstanceRanges needed = neededBy(learner, cluster.history());
            if (!(offered == null ? needed : needed.intersection(offered)).isEmpty()) {
                offered = fill(learner.node(), new LearnerRepair(cluster.callsTo(learner), source, progress), cluster);
            }
        }
        HistoryHealth history = cluster.history();
        if (!history.unavailable().isEmpty()) {
            throw cluster.unavailable();
        }
        cluster.requireNoneWaits();
        out().println(offered
                == null ? "Nothing was filled, since no learner is known to lack what the others lack too."
                        + " 'synod scrub' looks for damage."
                        : history.givenUp().isEmpty() ? "Nothing is lost now. Other learners repair themselves."
                                : "Still lost, and given up: " + history.givenUp().inWords() + ".");
    }

    /** Returns the learners that can repair, the one that needs most first, and names the others. */
    private static List<NodeResponse> candidates(RepairedCluster cluster, Progress progress) {
        HistoryHealth history = cluster.history();
        List<NodeResponse> able = new ArrayList<>();
        List<CommandFailure> unable = new ArrayList<>();
        for (NodeResponse learner : cluster.learners()) {
            CommandFailure why = RepairedCluster.whyUnable(learner);
            if (why != null) {
                unable.add(why);
            } else if (history.holdingOf(learner.node().toString()) == null) {
                unable.add(new CommandFailure(ExitStatus.REFUSED,
                        learner.node() + " delivers no more; 'synod status' says why"));
            } else {
                able.add(learner);
            }
        }
        if (able.isEmpty()) {
            throw unable.getFirst();
        }
        unable.forEach(why -> progress.line("left out: " + why.getMessage()));
        able.sort(Comparator.comparingLong(learner -> -neededBy(learner, history).count()));
        return able;
    }

    private static InstanceRanges neededBy(NodeResponse learner, HistoryHealth history) {
        Holding holding = history.holdingOf(learner.node().toString());
        return holding == null ? InstanceRanges.NONE
                : HistoryHealth.lackedBy(holding).minus(history.census().readable());
    }

    /** Returns what the copy has of the log. */
    private InstanceRanges fill(NodeId learner, LearnerRepair repair, RepairedCluster cluster) {
        InstanceRanges offered;
        try {
            offered = repair.run();
        } catch (CommandFailure e) {
            throw repair.gained().isEmpty() ? e : new CommandFailure(ExitStatus.FAILED,
                    learner + " has filled " + repair.gained().inWords() + ", and then failed: " + e.getMessage(), e);
        }
        out().println(learner + " has filled " + repair.gained().inWords() + " from " + from + ", which has "
                + offered.inWords() + ".");
        // Instances at the end of a log are stored a moment after they are delivered.
        long endNanos = System.nanoTime() + STORED_MAX.toNanos();
        do {
            Pause.millis(LOOK_MILLIS);
            cluster.lookAgain();
        } while (!cluster.history().unavailable().intersection(repair.gained()).isEmpty()
                && System.nanoTime() - endNanos < 0);
        CommandFailure gone = RepairedCluster.whyUnable(cluster.roster().learner(learner.id()));
        if (gone != null) {
            throw gone;
        }
        return offered;
    }
}
