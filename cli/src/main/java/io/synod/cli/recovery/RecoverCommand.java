package io.synod.cli.recovery;

import io.synod.backup.BackupLayout;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.local.UpCommand;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cluster.http.ServiceCalls;
import io.synod.file.StoreFiles;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod recover}: begins a new log from the learners' stores, when a quorum of acceptors is lost for good. */
@Command(name = "recover", description = {
        "Begins a new log from the learners' data, when too many acceptors are lost.",
        "Without --yes the command only reports what would be kept. It refuses if an acceptor, or a learner that is "
                + "down, may hold more of the log. Nothing is deleted: data that the new log leaves out is kept under "
                + "another name.",
        "With --cluster, the services that answer restart in the new log. A member that is lost and does not answer is "
                + "left out of the new log."
})
public final class RecoverCommand extends Subcommand {

    static final int START_SECONDS_MAX = 60;
    private static final long LOOK_MILLIS = 500;
    private static final long SETTLE_NANOS_MAX = Duration.ofSeconds(20).toNanos();

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final RemoteOptions remote = new RemoteOptions();

    @Option(names = "--lost", paramLabel = "ID", split = ",",
            description = "acceptors that are down and lost their data")
    private List<Integer> lost = new ArrayList<>();

    @Option(names = "--lost-learners", paramLabel = "ID", split = ",",
            description = "learners (or replicas) whose data you give up; they start empty")
    private List<Integer> lostLearners = new ArrayList<>();

    @Option(names = "--give-up",
            description = "give up the instances that acceptors have accepted or trimmed but that no learner holds")
    private boolean giveUp;

    @Option(names = "--yes", description = "perform the recovery")
    private boolean yes;

    @Override
    protected void execute() throws IOException {
        Progress progress = newProgress();
        Continuation continuation = remote.isGiven(spec(), List.of("--data"), List.of("--token-file"))
                ? recoverRemotely(progress)
                : recoverHere(progress);
        sayContinued(continuation, progress);
    }

    /** Tells the operator where a new log has begun. */
    static void sayContinued(Continuation continuation, Progress progress) {
        progress.line("The log continues after instance " + continuation.instance() + " (paxos.cluster.continues="
                + continuation + ").");
    }

    private Continuation recoverRemotely(Progress progress) throws IOException {
        Roster first = remote.roster();
        SurvivingLog found = remains(first);
        if (found.state().report().takesValues()) {
            throw new CommandFailure(ExitStatus.REFUSED, ClusterOption.hint(
                    "the cluster takes values, so it needs no new log: ./synod status says what to do",
                    remote.file()));
        }
        requireSilentIfLeftOut(first);
        found.requireRecoverable();
        ServiceCalls calls = remote.calls();
        Supplier<SurvivingLog> look = () -> remains(remote.roster());
        examine(first.learners().stream()
                .filter(learner -> found.checkable().contains(ServiceName.of(learner.node())))
                .map(learner -> new JsonCalls(learner, calls)).toList(), look, leftOut(first), progress);
        SurvivingLog surviving = atRest(look);
        Roster roster = remote.roster();
        if (!leftOut(roster).equals(leftOut(first))) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    "nothing was done, since a member has started or ended meanwhile: run this command again");
        }
        List<NodeResponse> members = roster.members().stream().filter(RecoverCommand::stays).toList();
        for (RoleType role : List.of(RoleType.ACCEPTOR, RoleType.PROPOSER)) {
            if (roster.with(role).stream().noneMatch(NodeResponse::hasView)) {
                throw new CommandFailure(ExitStatus.UNREACHABLE, "nothing was done, since no "
                        + role.name().toLowerCase(Locale.ROOT)
                        + " answers: start one, on an empty directory if need be");
            }
        }
        surviving.account().forEach(progress::line);
        leftOut(roster).forEach(progress::line);
        Continuation continuation = surviving.continuation(roster.continuation());
        remote.follow(new RemoteNewLog(roster, members, continuation, remote.calls(), progress)
                .fromLearners(lostLearners, surviving.level()), progress, out());
        return continuation;
    }

    /** An acceptor that is forming a log has never voted. An interrupted run of this command leaves such acceptors. */
    private SurvivingLog remains(Roster roster) {
        ClusterState state = ClusterState.ofMembers(roster);
        List<Integer> empty = new ArrayList<>(lost);
        state.with(RoleType.ACCEPTOR).stream().filter(acceptor -> acceptor.report().isForming())
                .forEach(acceptor -> empty.add(acceptor.name().id()));
        return new SurvivingLog(state, empty, lostLearners, _ -> true);
    }

    /**
     * All acceptors must answer to form a log. A proposer has nothing to lose, and follows the new log when it is back.
     */
    private static boolean stays(NodeResponse member) {
        return member.hasView() || member.node().type() == NodeType.PROPOSER;
    }

    /** A member that refuses to answer still runs, and would go on in the former log. */
    private static void requireSilentIfLeftOut(Roster roster) {
        for (NodeResponse member : roster.members()) {
            if (!stays(member) && !member.isSilent()) {
                throw new CommandFailure(ExitStatus.REFUSED,
                        "nothing was done: " + member.node() + " at " + member.http() + " "
                                + member.answer().problem()
                                + ". It runs, so it cannot be left out of a new log: repair it, or stop it for good");
            }
        }
    }

    private static List<String> leftOut(Roster roster) {
        return roster.members().stream().filter(member -> !stays(member))
                .map(member -> "left out of the new log, since it does not answer: " + member.node()
                        + "; it must never start with its data again, or it may continue the former log; synod members"
                        + " add brings another")
                .toList();
    }

    /**
     * Has the surviving learners check their stores, and goes on only if the operator has consented to what they hold.
     *
     * @param more further lines that the operator should read before consenting
     */
    private void examine(List<JsonCalls> survivors, Supplier<SurvivingLog> look, List<String> more, Progress progress) {
        SurvivorCheck.run(survivors, progress);
        SurvivingLog found = look.get();
        found.requireRecoverable();
        if (!yes) {
            found.account().forEach(out()::println);
            more.forEach(out()::println);
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was done; "
                    + (found.hasSurplus() ? "--give-up --yes" : "--yes")
                    + " begins the new log, which cannot be undone");
        }
        requireConsent(found);
    }

    private Continuation recoverHere(Progress progress) throws IOException {
        DataDirectory directory = data.directory();
        ClusterPlan plan = directory.requirePlan();
        if (plan.memory()) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    "the learners keep the log in memory (--memory), and nothing of it"
                            + " outlives them: save it by ./synod tail --from earliest");
        }
        LocalServices http = new LocalServices(directory.calls(), Duration.ofSeconds(2));
        Supplier<SurvivingLog> look =
                () -> new SurvivingLog(ClusterState.read(directory, plan, http), lost, lostLearners,
                        learner -> mayHaveStore(directory.learnerDirectory(learner)));
        SurvivingLog found = look.get();
        found.requireRecoverable();
        ServiceCalls calls = directory.calls();
        examine(found.checkable().stream()
                .map(name -> new JsonCalls(name.toString(), LocalServices.here(plan.httpPort(name)), calls)).toList(),
                look, List.of(), progress);
        SurvivingLog surviving = settled(directory, plan, look);
        Continuation continuation = surviving.continuation(plan.continuation());
        surviving.account().forEach(progress::line);
        LocalCluster.stop(directory, directory.started());
        moveAway(directory, plan, continuation, progress);
        ClusterPlan next = plan.continuing(plan.name(), continuation, surviving.level());
        directory.write(next);
        StartUp.prepare(directory, next, progress, START_SECONDS_MAX).startAll();
        UpCommand.print(directory, next, out());
        return continuation;
    }

    /** A store that cannot be read now, or that lies behind a link to a missing volume, may have the longest log. */
    static boolean mayHaveStore(Path learnerDirectory) {
        return Files.isSymbolicLink(learnerDirectory) && !Files.exists(learnerDirectory)
                || !Files.notExists(learnerDirectory.resolve(BackupLayout.STORE), LinkOption.NOFOLLOW_LINKS);
    }

    private void requireConsent(SurvivingLog surviving) {
        if (!giveUp) {
            surviving.requireNoSurplus();
        }
    }

    /**
     * Stops the proposers, waits until the delivered instances are durable, and examines the learners again. The
     * acceptors keep running meanwhile, since learners may still take instances from them.
     */
    private SurvivingLog settled(DataDirectory directory, ClusterPlan plan, Supplier<SurvivingLog> look) {
        List<ServiceName> proposers =
                plan.services().stream().filter(service -> service.type() == NodeType.PROPOSER).toList();
        LocalCluster.stop(directory, proposers);
        try {
            return atRest(look);
        } catch (CommandFailure e) {
            throw proposers.isEmpty() ? e : new CommandFailure(e.status(),
                    e.getMessage()
                            + data.hint(". The proposers were stopped, and ./synod restart proposer starts them"),
                    e);
        }
    }

    private SurvivingLog atRest(Supplier<SurvivingLog> look) {
        long endNanos = System.nanoTime() + SETTLE_NANOS_MAX;
        long before = -1;
        while (true) {
            Pause.millis(LOOK_MILLIS);
            SurvivingLog surviving = look.get();
            surviving.requireRecoverable();
            if (surviving.durable() == surviving.delivered() && surviving.delivered() == before) {
                requireConsent(surviving);
                return surviving;
            }
            if (System.nanoTime() - endNanos > 0) {
                throw new CommandFailure(ExitStatus.FAILED, "the learners have not finished storing the log:"
                        + " one has delivered up to instance " + surviving.delivered() + ", and stored up to instance "
                        + surviving.durable());
            }
            before = surviving.delivered();
        }
    }

    /**
     * Moves stores out of the way. No acceptor may start with its promises from the former log, and no learner that was
     * given up may start with its store.
     */
    private void moveAway(DataDirectory directory, ClusterPlan plan, Continuation former, Progress progress)
            throws IOException {
        List<Path> stores = new ArrayList<>();
        for (ServiceName service : plan.services()) {
            if (service.type().hosts(RoleType.ACCEPTOR)) {
                stores.add(directory.storeDirectory(service));
            }
            if (service.type().hosts(RoleType.LEARNER) && lostLearners.contains(service.id())) {
                stores.add(directory.learnerDirectory(service));
            }
        }
        for (Path store : stores) {
            if (StoreFiles.exists(store)) {
                Path aside =
                        StoreFiles.unused(store.resolveSibling("lost-" + former.log() + "-" + store.getFileName()));
                StoreFiles.move(store, aside);
                progress.line("the former data of " + store.getFileName() + " stays in " + aside);
            }
        }
    }
}
