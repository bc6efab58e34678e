package io.synod.cli.recovery;

import io.synod.backup.FileSum;
import io.synod.cli.backup.Backup;
import io.synod.cli.backup.BackupCheck;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.ClusterReport;
import io.synod.health.ServiceReport;
import io.synod.health.Verdict;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.response.StagedLevel;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Begins a new log on services that run on other machines. Every service completes a step before any service begins the
 * next step. Until the last step, a restart of the services undoes everything. If the command is interrupted, running
 * it again finishes the work.
 */
final class RemoteNewLog {

    private static final String PATH = "/actuator/continue";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    /** A learner reads all of a backup before it answers. */
    private static final Duration STAGE_MAX = Duration.ofHours(1);
    private static final Duration START_MAX = Duration.ofMinutes(3);
    private static final Duration LOOK_MAX = Duration.ofSeconds(2);
    private static final long LOOK_MILLIS = 500;
    private static final int NOT_FOUND = 404;

    private final Roster roster;
    private final List<NodeResponse> members;
    private final Continuation continuation;
    private final ServiceCalls calls;
    private final Progress progress;
    private final ObjectNode order = JsonNodeFactory.instance.objectNode();

    /** @param members the members of the new log. Only a proposer may be silent; it follows the new log by itself */
    RemoteNewLog(Roster roster, List<NodeResponse> members, Continuation continuation, ServiceCalls calls,
            Progress progress) {
        this.roster = roster;
        this.members = members.stream().filter(NodeResponse::hasView).toList();
        this.continuation = continuation;
        this.calls = calls;
        this.progress = progress;
        int acceptors = (int) members.stream().filter(member -> member.node().type().hosts(RoleType.ACCEPTOR)).count();
        Quorums quorums = acceptors == roster.quorums().acceptors() ? roster.quorums() : Quorums.majority(acceptors);
        order.put("continues", continuation.toString()).put("phase1", quorums.phase1()).put("phase2", quorums.phase2())
                .put("members", members.stream().map(member -> member.node() + "=" + roster.innerAddress(member))
                        .collect(Collectors.joining(",")));
    }

    /**
     * Continues from what the learners have stored.
     *
     * @param emptied the ids of the learners that begin empty
     * @param level the protocol level that the former log has reached
     * @return the members, once they take values
     */
    Roster fromLearners(List<Integer> emptied, int level) {
        order.put("level", level);
        Function<NodeResponse, String> data = member -> emptied.contains(member.node().id()) ? "none" : "own";
        members.forEach(member -> step(member, "check", data, "nothing was changed"));
        return begin(data);
    }

    /**
     * Continues from a backup, which is copied to each learner.
     *
     * @param lastCheck runs just before the members halt, which may be long after this call began; if it throws, the
     *     members stay as they are
     * @return the members, once they take values
     */
    Roster fromBackup(Backup backup, Runnable lastCheck) throws IOException {
        Map<String, FileSum> files = backup.files();
        long bytes = files.values().stream().mapToLong(FileSum::bytes).sum();
        order.put("bytes", bytes);
        Function<NodeResponse, String> data = _ -> "backup";
        members.forEach(member -> step(member, "check", data, "nothing was changed"));
        List<NodeResponse> learners =
                members.stream().filter(member -> member.node().type().hosts(RoleType.LEARNER)).toList();
        AtomicLong sent = new AtomicLong();
        try (var _ = progress.during("sending the backup", sent, bytes)) {
            // Each file goes to all learners while it is in the system's cache, so the disk is read only once.
            files.forEach((file, sum) -> {
                learners.forEach(learner -> upload(new JsonCalls(learner, calls), backup.path(), file, sum));
                sent.addAndGet(sum.bytes());
            });
        }
        int level = Levels.OLDEST;
        for (NodeResponse learner : learners) {
            try (var _ = progress.during(() -> learner.node() + " reads the backup")) {
                StagedLevel staged = step(learner, "stage", data, "nothing was changed").as(StagedLevel.class);
                // Each learner knows of its own erasures.
                if (staged.raised() && staged.level() > level) {
                    progress.line(BackupCheck.LEVEL_RAISED);
                }
                level = Math.max(level, staged.level());
                progress.line(learner.node() + " has the backup, and has read it");
            }
        }
        order.put("level", level);
        lastCheck.run();
        return begin(data);
    }

    private void upload(JsonCalls learner, Path backup, String file, FileSum sum) {
        String path = "/actuator/restore?file=" + URLEncoder.encode(file, StandardCharsets.UTF_8) + "&sha256="
                + sum.sha256();
        try {
            require(learner, learner.upload(path, backup.resolve(file), ANSWER_MAX), "nothing was changed");
        } catch (IOException e) {
            throw unreachable(learner, e, "nothing was changed");
        }
    }

    private Roster begin(Function<NodeResponse, String> data) {
        members.forEach(member -> step(member, "halt", data,
                "some services may be halted: run this command again, or restart them to go on as before"));
        // The log forms as soon as its last acceptor has begun, and no other member may still be halted then.
        members.stream().sorted(Comparator.comparing(member -> member.node().type().hosts(RoleType.ACCEPTOR)))
                .forEach(member -> step(member, "begin", data,
                        "run this command again, unless 'synod status' says that the cluster takes values"));
        progress.line("the services start again; their former stores stay in former-* in their data directories");
        return awaitValues();
    }

    /** @param otherwise describes the state in which the cluster is left if the step fails */
    private JsonCalls.Response step(NodeResponse member, String step, Function<NodeResponse, String> data,
            String otherwise) {
        JsonCalls rest = new JsonCalls(member, calls);
        String request = order.deepCopy().put("step", step).put("learner", data.apply(member)).toString();
        try {
            JsonCalls.Response answer = rest.post(PATH, request, step.equals("stage") ? STAGE_MAX : ANSWER_MAX);
            require(rest, answer, otherwise);
            return answer;
        } catch (IOException e) {
            throw unreachable(rest, e, otherwise);
        }
    }

    private static void require(JsonCalls rest, JsonCalls.Response answer, String otherwise) {
        if (answer.status() == NOT_FOUND) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    rest.name() + " is embedded, and begins"
                            + " a new log only by hand (docs/operate/recovery.md,"
                            + " docs/operate/backup.md); " + otherwise);
        }
        if (!answer.isOk()) {
            throw new CommandFailure(answer.status() / 100 == 4 ? ExitStatus.REFUSED : ExitStatus.FAILED,
                    rest.name() + ": " + answer.problem() + "; " + otherwise);
        }
    }

    private static CommandFailure unreachable(JsonCalls rest, IOException cause, String otherwise) {
        return new CommandFailure(ExitStatus.UNREACHABLE,
                rest.name() + " does not answer: " + CommandFailure.text(cause) + "; " + otherwise, cause);
    }

    private Roster awaitValues() {
        LocalServices http = new LocalServices(calls, LOOK_MAX);
        long endNanos = System.nanoTime() + START_MAX.toNanos();
        while (true) {
            Pause.millis(LOOK_MILLIS);
            Roster now = http.roster(roster.file());
            String waitsFor = waitsFor(now);
            if (waitsFor == null) {
                progress.clear();
                progress.line(
                        "A new log knows no addresses from the former one. Give applications and client-services the"
                                + " present cluster file if theirs lacks a member.");
                return now;
            }
            if (System.nanoTime() - endNanos > 0) {
                throw new CommandFailure(ExitStatus.UNKNOWN, ClusterState.ofMembers(now).report().takesValues()
                        ? "the new log takes values, so do not run this command again, but it is not complete: "
                                + waitsFor + " The logs of the services say why"
                        : "the new log takes no values after " + START_MAX.toSeconds() + " s: " + waitsFor
                                + " The logs of the services say why, and this command can be run again");
            }
            progress.state("waiting for the new log to start: " + waitsFor);
        }
    }

    private @Nullable String waitsFor(Roster now) {
        List<NodeId> late = members.stream().filter(former -> now.members().stream()
                .noneMatch(member -> member.node().equals(former.node()) && hasBegun(member, former)))
                .map(NodeResponse::node).toList();
        if (!late.isEmpty()) {
            return late + " have not started in it.";
        }
        ClusterReport report = ClusterState.ofMembers(now).report();
        return report.takesValues() && report.with(RoleType.ACCEPTOR).stream().allMatch(ServiceReport::votes) ? null
                : Verdict.of(report, null).toString();
    }

    private boolean hasBegun(NodeResponse now, NodeResponse former) {
        return now.answer().ready() && !now.view().node().incarnation().equals(former.view().node().incarnation())
                && (now.node().type() == NodeType.PROPOSER || continuation.equals(now.continuation()));
    }
}
