package io.synod.cli.cluster;

import io.synod.cli.shared.ClusterOption;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.MembersCalls;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.TextTable;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.Ranges;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code synod members}: who belongs to a cluster, and changes of it while it runs. */
@Command(name = "members", description = {
        "Says who belongs to the cluster, or changes that while it runs.",
        "\"add ROLE ID\" starts a process here and adds it; with HOST:PORT it adds one that you started. An acceptor that is added "
                + "has an empty directory.",
        "\"remove ROLE ID\" ends it when it may go; one that runs elsewhere may be switched off when the command returns.",
        "\"move ROLE ID HOST:PORT\" says where a member is now."
})
public final class MembersCommand implements Callable<Integer> {

    /** What is done about a member. */
    enum Action {
        add, remove, move
    }

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}")
    private @Nullable Action action;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = "acceptor, proposer, learner, replica")
    private @Nullable NodeType type;

    @Parameters(index = "2", arity = "0..1", paramLabel = "ID", description = "the id of the member")
    private @Nullable Integer id;

    @Parameters(index = "3", arity = "0..1", paramLabel = "HOST:PORT", description = "where its datagrams go")
    private @Nullable String address;

    @Option(names = "--phase1", paramLabel = "N",
            description = "acceptors in a phase-1 quorum from then on (default: a majority if it was one)")
    private @Nullable Integer phase1;

    @Option(names = "--phase2", paramLabel = "N", description = "the same of a phase-2 quorum")
    private @Nullable Integer phase2;

    @Option(names = "--deadline", paramLabel = "TIME", converter = Durations.class,
            description = "how long to wait until a change is complete (default: 60s)")
    private Duration deadline = Duration.ofSeconds(60);

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "json: an object in a line (default: text)")
    private OutputFormat format = OutputFormat.TEXT;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public Integer call() {
        Progress progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        JsonNode members = action == null ? calls(progress).look() : change(action, progress);
        progress.clear();
        print(members);
        return ExitStatus.OK.code();
    }

    private MembersCalls calls(Progress progress) {
        ClusterFile file = cluster.read();
        return new MembersCalls(file, cluster.calls(file), deadline, progress::state);
    }

    private JsonNode change(Action what, Progress progress) {
        NodeType role = type;
        Integer number = id;
        String where = address;
        if (role == null || role == NodeType.CLIENT || number == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    what + " takes a role (acceptor, proposer, learner, replica) and an id");
        }
        ServiceName service = new ServiceName(role, Ranges.within("ID", number, 0, NodeType.IDS_MAX - 1));
        if (what == Action.remove && where != null || what == Action.move && where == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    what + " takes " + (where == null ? "the new" : "no") + " HOST:PORT");
        }
        if (!cluster.isElsewhere() && where == null) {
            LocalMembers local =
                    new LocalMembers(DataDirectory.of(cluster.directory()), cluster.tokenFile(), progress, deadline);
            return what == Action.add ? local.add(service, phase1, phase2) : local.remove(service, phase1, phase2);
        }
        if (what == Action.add && where == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "add takes the HOST:PORT of the datagrams of " + service + ", which you have started there");
        }
        Map<String, @Nullable Object> request = new HashMap<>();
        String node = NodeId.of(role, number).toString();
        request.put(what == Action.remove ? "remove" : "put", where == null ? node : node + "=" + where);
        request.put("phase1", phase1);
        request.put("phase2", phase2);
        return calls(progress).change(request);
    }

    private void print(JsonNode members) {
        PrintWriter out = spec.commandLine().getOut();
        if (format == OutputFormat.JSON) {
            out.println(members);
            out.flush();
            return;
        }
        TextTable table = new TextTable("NODE", "ADDRESS", "STORE");
        for (String role : new String[] {"acceptors", "proposers", "learners"}) {
            members.path(role).forEach(member -> table.row(member.path("node").asString(""),
                    member.path("address").asString("as configured"), member.path("storageId").asString("-")));
        }
        table.print(out);
        JsonNode quorums = members.path("quorums");
        out.println("membership " + members.path("number").asInt(0) + ", from instance "
                + members.path("start").asLong(1)
                + " on; quorums: " + quorums.path("phase1").asInt() + " promise, " + quorums.path("phase2").asInt()
                + " accept");
        String waitsFor = members.path("waitsFor").asString("");
        if (!waitsFor.isEmpty()) {
            out.println("not complete: " + waitsFor);
        }
        out.flush();
    }
}
