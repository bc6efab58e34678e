package io.synod.cli.repair;

import io.synod.cli.cluster.DataOption;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.status.ClusterState;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.HistoryHealth;
import io.synod.protocol.RoleType;
import io.synod.retention.Census;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster that {@code scrub} and {@code repair} work on, as the last look has found it. Not thread-safe. */
final class RepairedCluster {

    static final Duration ANSWER_MAX = Duration.ofMinutes(5);
    private static final Duration LOOK_MAX = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 200;

    private final ClusterOption option;
    private final ServiceCalls calls;
    private Roster roster;

    RepairedCluster(ClusterOption option) {
        ClusterFile file = option.read();
        this.option = option;
        this.calls = option.calls(file);
        this.roster = Roster.survey(file, calls, LOOK_MAX).requireReached();
    }

    void lookAgain() {
        roster = Roster.survey(roster.file(), calls, LOOK_MAX);
    }

    Roster roster() {
        return roster;
    }

    HistoryHealth history() {
        return ClusterState.ofMembers(roster).report().history();
    }

    JsonCalls callsTo(NodeResponse learner) {
        return new JsonCalls(learner, calls);
    }

    /** Returns the learners but those in memory, unless there are no others. It returns at least one. */
    List<NodeResponse> learners() {
        List<NodeResponse> onDisk = roster.with(RoleType.LEARNER).stream()
                .filter(one -> !one.hasView() || one.view().scrub() != null).toList();
        return onDisk.isEmpty() ? List.of(roster.learner(null)) : onDisk;
    }

    /** Returns why a learner can neither scrub nor repair; null if it can. */
    static @Nullable CommandFailure whyUnable(NodeResponse learner) {
        if (!learner.hasView()) {
            return new CommandFailure(learner.answer().wantsToken() ? ExitStatus.REFUSED : ExitStatus.UNREACHABLE,
                    learner.node() + " " + learner.answer().problem() + JsonCalls.hint(learner.answer().status()));
        }
        return learner.view().scrub() != null ? null
                : new CommandFailure(ExitStatus.REFUSED, learner.node()
                        + " keeps its log in memory (paxos.learner.storage), so it has no store to scrub or repair");
    }

    /** @throws CommandFailure unless the answer is a success */
    static JsonCalls.Response require(JsonCalls learner, JsonCalls.Response answer) {
        if (answer.isOk()) {
            return answer;
        }
        throw new CommandFailure(answer.status() / 100 == 4 ? ExitStatus.REFUSED : ExitStatus.FAILED,
                learner + ": " + answer.problem() + (answer.status() == HttpURLConnection.HTTP_NOT_FOUND
                        ? "; management.endpoints.web.exposure.include must name scrub and repair there" : ""));
    }

    /**
     * A learner that has gone back at its start has a sound store, and lacks the end of the log all the same. It may be
     * about to take that end from a file that was put back.
     *
     * @throws CommandFailure if a learner stays before an instance that no learner has
     */
    void requireNoneWaits() {
        long sinceNanos = System.nanoTime();
        for (long awaited = awaitedIn(history().census()); awaited > 0;) {
            if (System.nanoTime() - sinceNanos >= WatchedScrub.HOPELESS_MAX.toNanos()) {
                throw new CommandFailure(ExitStatus.GONE, "a learner waits for instance " + awaited
                        + ", which no answering learner has. 'synod repair --from' takes it from a backup that has it");
            }
            Pause.millis(LOOK_MILLIS);
            lookAgain();
            long before = awaited;
            awaited = awaitedIn(history().census());
            sinceNanos = awaited == before ? sinceNanos : System.nanoTime();
        }
    }

    /** Returns the highest instance for which a learner waits, and which no learner has; 0 if there is none. */
    private static long awaitedIn(Census census) {
        return census.holdings().stream().filter(held -> held.lack().behindThrough() > held.last())
                .mapToLong(held -> held.last() + 1).filter(next -> !census.readable().contains(next)).max().orElse(0);
    }

    /** Returns the failure for instances that no answering learner has. */
    CommandFailure unavailable() {
        Path file = option.file();
        String text = history().problem();
        return new CommandFailure(history().lost().isEmpty() ? ExitStatus.UNREACHABLE : ExitStatus.GONE,
                file == null ? DataOption.hint(text, option.directory()) : ClusterOption.hint(text, file));
    }
}
