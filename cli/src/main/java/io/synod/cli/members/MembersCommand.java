package io.synod.cli.members;

import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.MembersCalls;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.cli.site.Site;
import io.synod.cli.status.LocalServices;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.response.MemberInfo;
import io.synod.response.Members;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code synod members}: lists the members of a cluster, and changes them while the cluster runs. */
@Command(name = "members", description = {
        "Lists the members of the cluster, or changes them while the cluster runs.",
        "\"add ROLE ID\" starts a local process and adds it as a member. With HOST:PORT it adds a process that you "
                + "started. A new acceptor must have an empty data directory.",
        "\"remove ROLE ID\" removes a member, and stops its process once that is safe. If the member runs elsewhere, "
                + "you may switch it off when the command returns.",
        "\"move ROLE ID HOST:PORT\" tells the cluster a member's new address. A running member can get another name "
                + "for its present address.",
        "\"replace ROLE ID\" starts a local process that replaces the member, whether the member is dead or alive. "
                + "With HOST:PORT it uses a process that you started. After synod init --add, HOST alone is enough.",
        "\"lead ID\" makes the leader hand over to the proposer or replica with that id."
})
public final class MembersCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);
    private static final int PORT_MAX = 65_535;

    /** The changes that the command can make to a member. */
    enum Action {
        add, remove, move, replace, lead
    }

    /** The words that a shell offers for the role. */
    static final class RoleNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("acceptor", "proposer", "learner", "replica").iterator();
        }
    }

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}")
    private @Nullable Action action;

    /** After {@code lead}, the id may stand in this place. */
    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", completionCandidates = RoleNames.class,
            description = "acceptor, proposer, learner, replica")
    private @Nullable String roleName;

    @Parameters(index = "2", arity = "0..1", paramLabel = "ID", description = "the id of the member")
    private @Nullable Integer id;

    @Parameters(index = "3", arity = "0..1", paramLabel = "HOST:PORT", description = "the member's UDP address")
    private @Nullable String address;

    @Option(names = "--phase1", paramLabel = "N",
            description = "acceptors in a phase-1 quorum after the change (default: a majority if both quorums were "
                    + "majorities, otherwise unchanged)")
    private @Nullable Integer phase1;

    @Option(names = "--phase2", paramLabel = "N",
            description = "acceptors in a phase-2 quorum after the change (default: a majority if both quorums were "
                    + "majorities, otherwise unchanged)")
    private @Nullable Integer phase2;

    @Option(names = "--yes", description = "let a learner or replica leave with the last copy of a part of the log")
    private boolean confirmed;

    @Option(names = "--deadline", paramLabel = "TIME", converter = Durations.class,
            description = "how long to wait until a change is complete (default: 60s)")
    private Duration deadline = Duration.ofSeconds(60);

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "the output format; json prints one object per line (default: text)")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() throws IOException {
        Progress progress = newProgress();
        ClusterFile file = cluster.read();
        if (confirmed && (action == null || action == Action.add || action == Action.lead)) {
            throw new CommandFailure(ExitStatus.USAGE, "only remove, replace and move take --yes");
        }
        MembersCalls calls = new MembersCalls(file, cluster.calls(file), deadline, progress::state)
                .confirming(confirmed).warningTo(progress::line);
        Members members = action == null ? calls.look()
                : action == Action.lead ? calls.lead(leaderId()) : change(action, calls, progress);
        // The file of a cluster on this host has just been changed with the members.
        Roster roster = cluster.isRemote() ? calls.roster() : Roster.find(cluster.read(), cluster.calls(file));
        progress.clear();
        String catchingUp = MembersCalls.catchingUp(roster);
        if (!catchingUp.isEmpty()) {
            progress.line(catchingUp + "'synod status' shows the progress");
        }
        Path elsewhere = cluster.file();
        if (action != null && action != Action.lead && elsewhere != null) {
            Site.follow(elsewhere, roster, progress::line);
        }
        print(withAddresses(members, roster));
    }

    private int leaderId() {
        String text = id == null ? roleName : (roleName + " " + id).replaceFirst("(?i)^(proposer|replica) ", "");
        if (text == null || !text.matches("[0-9]{1,9}") || phase1 != null || phase2 != null) {
            throw new CommandFailure(ExitStatus.USAGE, "lead takes only the id of a proposer or replica, as in lead 1");
        }
        return Ranges.within("ID", Integer.parseInt(text), 0, NodeType.IDS_MAX - 1);
    }

    private Members change(Action what, MembersCalls calls, Progress progress) throws IOException {
        NodeType role = Arrays.stream(NodeType.values()).filter(type -> type.name().equalsIgnoreCase(roleName))
                .findFirst().orElse(null);
        if (role == null || role == NodeType.CLIENT || id == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    what + " takes a role (acceptor, proposer, learner, replica) and an id");
        }
        ServiceName service = new ServiceName(role, Ranges.within("ID", id, 0, NodeType.IDS_MAX - 1));
        NodeId node = NodeId.of(role, id);
        if (what == Action.remove && address != null || what == Action.move && address == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    what + " takes " + (address == null ? "the new" : "no") + " HOST:PORT");
        }
        if (!cluster.isRemote() && address == null) {
            LocalMembers local = new LocalMembers(DataDirectory.of(cluster.directory()), cluster.tokenFile(), progress,
                    deadline, confirmed);
            return what == Action.add ? local.add(service, phase1, phase2)
                    : what == Action.replace ? local.replace(service, phase1, phase2)
                            : local.remove(service, phase1, phase2);
        }
        if (what != Action.remove && address == null) {
            throw new CommandFailure(ExitStatus.USAGE, what + " takes the HOST:PORT of the datagrams of "
                    + (what == Action.add ? service : "the new " + role) + ", which you have started there");
        }
        if (what == Action.replace && address != null) {
            PeerAddress udp = successor(address);
            NodeId next =
                    MemberReplacement.identify(udp, role, new LocalServices(cluster.calls(cluster.read()), ANSWER_MAX),
                            deadline, progress);
            return new MemberReplacement(calls, progress, phase1, phase2).replace(node, next, udp);
        }
        return what == Action.remove
                ? calls.change(null, node, phase1, phase2)
                : calls.change(node + "=" + address, null, phase1, phase2);
    }

    /**
     * Reads the address of a new member. A host alone is looked up among the folders that {@code synod init} has
     * written.
     */
    private PeerAddress successor(String text) throws IOException {
        Path file = cluster.file();
        Site site = file == null ? null : Site.of(file);
        PeerAddress known = site == null ? null : site.addressOf(text);
        try {
            PeerAddress udp = known != null ? known : PeerAddress.parse(text);
            Ranges.within("PORT", udp.port(), 1, PORT_MAX - NodeType.HTTP_ABOVE_UDP);
            return udp;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE,
                    e.getMessage() + ", and no host that synod init --add has written a folder for", e);
        }
    }

    /** The log has no address for a founding member, so that address comes from the members' own lists. */
    private static Members withAddresses(Members members, Roster roster) {
        return new Members(members.number(), members.level(), members.start(), members.quorums(), members.trimQuorum(),
                withAddresses(members.acceptors(), roster), withAddresses(members.proposers(), roster),
                withAddresses(members.learners(), roster), members.leads(), members.leader(), members.waitsFor(),
                members.leaving());
    }

    private static List<MemberInfo> withAddresses(List<MemberInfo> members, Roster roster) {
        return members.stream().map(member -> roster.members().stream()
                .filter(one -> member.address() == null && one.node().toString().equals(member.node())).findAny()
                .map(one -> new MemberInfo(member.node(), roster.innerAddress(one).toString(), member.storageId()))
                .orElse(member)).toList();
    }

    /** Returns a row for each node. A replica is in the list of each role. */
    private static TextTable table(Members members) {
        Map<String, MemberInfo> nodes = new LinkedHashMap<>();
        Map<String, String> roles = new HashMap<>();
        BiConsumer<MemberInfo, String> add = (member, role) -> {
            nodes.putIfAbsent(member.node(), member);
            roles.merge(member.node(), role, (first, next) -> first + ", " + next);
        };
        members.acceptors().forEach(member -> add.accept(member, "acceptor"));
        members.proposers().forEach(member -> add.accept(member,
                member.node().endsWith("-" + members.leader()) ? "proposer (leads)" : "proposer"));
        members.learners().forEach(member -> add.accept(member, "learner"));
        TextTable table = new TextTable("NODE", "ADDRESS", "STORE", "ROLE");
        nodes.forEach((node, member) -> table.row(node, Objects.toString(member.address(), "-"),
                Objects.toString(member.storageId(), "-"), roles.getOrDefault(node, "")));
        return table;
    }

    private void print(Members members) {
        PrintWriter out = out();
        if (format == OutputFormat.JSON) {
            out.println(JsonMapper.shared().writeValueAsString(members));
            return;
        }
        table(members).print(out);
        out.println("membership " + members.number() + ", from instance " + members.start() + " on; quorums: "
                + members.quorums().phase1() + " promise, " + members.quorums().phase2() + " accept");
        String waitsFor = MembersCalls.waitsFor(members);
        if (!waitsFor.isEmpty()) {
            out.println("not complete: " + waitsFor);
        }
    }
}
