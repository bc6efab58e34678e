package io.synod.cli.log;

import io.synod.acceptor.view.RejoinRemedy;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.MembersCalls;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.RoleType;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.response.Members;
import io.synod.response.Problem;
import io.synod.response.RejoinStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod rejoin acceptor}: brings back an acceptor that lost what it knew, and waits until it votes. */
@Command(
        name = "rejoin",
        description = {
                "Lets an acceptor vote again after it was restarted without its store, or on an empty directory.",
                "The leader replaces the acceptor's lost store with the new store, in a change of members.",
                "The command waits until that change is complete, and prints what it is waiting for. It refuses if the "
                        + "acceptor does not need to rejoin, or if the acceptor's directory must be emptied first."
        })
public final class RejoinCommand extends Subcommand {

    private static final String PATH = "/actuator/rejoin";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 100;
    private static final int CONFLICT = 409;
    private static final List<Integer> REFUSED = List.of(401, 403, CONFLICT);

    /** What can be told to rejoin. */
    enum Role {
        acceptor, replica
    }

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", paramLabel = "ROLE", description = "acceptor or replica.")
    private Role role = Role.acceptor;

    @Parameters(index = "1", paramLabel = "ID", description = "The id of the acceptor (or replica).")
    private int id;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            converter = Durations.class,
            description = "How long to wait (default: 60s). After that, the rejoin continues by itself.")
    private Duration deadline = Duration.ofSeconds(60);

    private String told = "";

    @Override
    protected void execute() throws InterruptedException {
        ClusterFile given = cluster.read();
        Roster roster = cluster.roster(given);
        ClusterFile file = roster.file();
        JsonCalls rest = new JsonCalls(roster.node(RoleType.ACCEPTOR, "ID", id), cluster.calls(file));
        long endNanos = System.nanoTime() + deadline.toNanos();
        while (!tell(rest, file)) {
            await(endNanos);
        }
        RejoinStatus standing = look(rest, file);
        while (!isVoting(standing)) {
            await(endNanos);
            standing = look(rest, file);
        }
        out().println(role + " " + id + " votes again, as " + standing.storageId());
    }

    /** Tells it to rejoin; returns false if it does not know yet what it has lost. */
    private boolean tell(JsonCalls rest, ClusterFile file) {
        JsonCalls.Response response = rest.ask(PATH, "{}", ANSWER_MAX);
        if (response.isOk()) {
            return true;
        }
        Problem problem = response.as(Problem.class);
        if (response.status() == CONFLICT && problem.acceptorStatus() == AcceptorBeacon.Status.FORMING) {
            say(response.problem());
            return false;
        }
        if (response.status() == CONFLICT && problem.remedy() == RejoinRemedy.ADD) {
            // It is not among the members any more, so it is added like a new one.
            new MembersCalls(file, cluster.calls(file), deadline, this::say)
                    .change(Map.of("put", file.addresses().layout().acceptor(id).toString()));
            return true;
        }
        throw new CommandFailure(
                REFUSED.contains(response.status()) ? ExitStatus.REFUSED : ExitStatus.FAILED, response.problem());
    }

    private RejoinStatus look(JsonCalls rest, ClusterFile file) {
        JsonCalls.Response response = rest.ask(PATH, null, ANSWER_MAX);
        if (!response.isOk()) {
            throw new CommandFailure(ExitStatus.FAILED, response.problem());
        }
        RejoinStatus standing = response.as(RejoinStatus.class);
        if (!isVoting(standing)) {
            say(standing.reason() + (standing.last() == 0 ? leaderWaitsFor(file) : ""));
        }
        return standing;
    }

    /** Only proposers know why no change is made. Returns words to add; none if they do not say. */
    private String leaderWaitsFor(ClusterFile file) {
        try {
            Members members = new MembersCalls(file, cluster.calls(file), deadline, this::say).look();
            if (!members.leads()) {
                return "; no proposer leads, and 'synod status' says why";
            }
            String waitsFor = MembersCalls.waitsFor(members);
            return waitsFor.isEmpty() ? "" : "; a change of members is under way: " + waitsFor;
        } catch (CommandFailure _) {
            return "";
        }
    }

    private static boolean isVoting(RejoinStatus standing) {
        return standing.status() == AcceptorBeacon.Status.VOTING;
    }

    private void say(String progress) {
        if (!progress.equals(told)) {
            told = progress;
            err().println(role + " " + id + ": " + progress);
        }
    }

    private void await(long endNanos) throws InterruptedException {
        if (System.nanoTime() >= endNanos) {
            throw new CommandFailure(
                    ExitStatus.UNKNOWN, role + " " + id + " is not back after " + deadline.toMillis() / 1_000
                            + " s: " + told);
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
}
