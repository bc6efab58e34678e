package io.synod.cli.repair;

import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.protocol.RoleType;
import io.synod.response.HistoryStatus;
import io.synod.response.ScrubBegun;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod scrub}: has learners check their stores now, and says what they find and repair. */
@Command(name = "scrub", description = {
        "Has the learners read all that they have stored, and repair what is damaged.",
        "Learners also do that by themselves, but more slowly. The command waits for the pass and for the repair. If "
                + "it is interrupted, the learners go on.",
        "The exit status is 0 if all damage is repaired or given up, 1 if the learners' logs differ, and 6 if no "
                + "member has some instances. Otherwise it is 3 if a learner cannot scrub, 4 if one makes no progress, "
                + "and 5 if one does not answer.",
        "Running acceptors check their stores too. The status is also 1 if the next start of a node would meet damage."
})
public final class ScrubCommand extends Subcommand {

    private static final long LOOK_MILLIS = 500;

    @Mixin
    private final ClusterOption option = new ClusterOption();

    @Option(names = {"-l", "--learner"}, paramLabel = "ID",
            description = "The only learner (or replica) to scrub. Default: all that have a disk.")
    private @Nullable Integer learner;

    /** A learner that fails keeps no other from being checked. */
    private final List<CommandFailure> failures = new ArrayList<>();

    @Override
    protected void execute() {
        RepairedCluster cluster = new RepairedCluster(option);
        Progress progress = newProgress();
        List<WatchedScrub> running = new ArrayList<>();
        for (NodeResponse one : learner == null ? cluster.learners() : List.of(cluster.roster().learner(learner))) {
            try {
                running.add(begin(one, cluster.callsTo(one)));
            } catch (CommandFailure e) {
                failures.add(e);
            }
        }
        nodesOf(cluster).forEach(node -> checkNode(cluster.callsTo(node)));
        cluster.lookAgain();
        while (!running.isEmpty()) {
            progress.state(running.stream().map(WatchedScrub::state).collect(Collectors.joining("; ")));
            Pause.millis(LOOK_MILLIS);
            cluster.lookAgain();
            progress.clear();
            running.removeIf(scrub -> hasEnded(scrub, cluster));
        }
        try {
            cluster.requireNoneWaits();
        } catch (CommandFailure e) {
            failures.add(e);
        }
        for (NodeResponse node : nodesOf(cluster)) {
            String damage = node.view().descriptor().node().startDamage();
            if (damage != null) {
                failures.add(new CommandFailure(ExitStatus.FAILED,
                        node.node() + " would meet damage at its next start: " + damage));
            }
        }
        if (!cluster.history().unavailable().isEmpty()) {
            failures.addFirst(cluster.unavailable());
        }
        String difference = cluster.history().difference();
        if (!difference.isEmpty()) {
            failures.addFirst(new CommandFailure(ExitStatus.FAILED, difference));
        }
        if (!failures.isEmpty()) {
            throw new CommandFailure(failures.getFirst().status(),
                    failures.stream().map(CommandFailure::getMessage).collect(Collectors.joining("\n")));
        }
        Stream.of(cluster.history().note(), cluster.history().problem()).filter(line -> !line.isEmpty())
                .forEach(out()::println);
    }

    private List<NodeResponse> nodesOf(RepairedCluster cluster) {
        Stream<NodeResponse> asked = learner != null ? Stream.of(cluster.roster().learner(learner))
                : Stream.of(RoleType.ACCEPTOR, RoleType.LEARNER).flatMap(role -> cluster.roster().with(role).stream());
        return asked.distinct().filter(NodeResponse::hasView).toList();
    }

    private void checkNode(JsonCalls calls) {
        try {
            JsonCalls.Response response = calls.ask("/actuator/scrub/node", "{}", RepairedCluster.ANSWER_MAX);
            if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                err().println(calls + " checks no acceptor's store and no write-ahead log: it does not expose the"
                        + " endpoint scrub");
            } else {
                var _ = RepairedCluster.require(calls, response);
            }
        } catch (CommandFailure e) {
            failures.add(e);
        }
    }

    private static WatchedScrub begin(NodeResponse learner, JsonCalls calls) {
        HistoryStatus.ScrubStatus before = Objects.requireNonNull(statusOf(learner).scrub());
        JsonCalls.Response response = calls.ask("/actuator/scrub", "{}", RepairedCluster.ANSWER_MAX);
        return new WatchedScrub(learner.node(), RepairedCluster.require(calls, response).as(ScrubBegun.class).pass(),
                before, System.nanoTime());
    }

    private boolean hasEnded(WatchedScrub scrub, RepairedCluster cluster) {
        try {
            if (!scrub.isOver(statusOf(cluster.roster().learner(scrub.node().id())), cluster.history().census(),
                    System.nanoTime())) {
                return false;
            }
            out().println(scrub.outcome());
        } catch (CommandFailure e) {
            failures.add(e);
        }
        return true;
    }

    private static HistoryStatus statusOf(NodeResponse learner) {
        CommandFailure unable = RepairedCluster.whyUnable(learner);
        if (unable != null) {
            throw unable;
        }
        return Objects.requireNonNull(learner.view().descriptor().history());
    }
}
