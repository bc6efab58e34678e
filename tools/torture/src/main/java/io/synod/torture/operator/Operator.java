package io.synod.torture.operator;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.Pause;
import io.synod.file.StoreFiles;
import io.synod.model.History;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.torture.cluster.ClusterShape;
import io.synod.torture.cluster.Hosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the manual's procedures on a tortured cluster, and tells the history about the cluster's logs. A method
 * returns when its procedure is complete, and says in words what was done. It throws {@link Stall} if the procedure
 * does not come to its end, and {@link Breach} if it keeps too little. One thread calls the procedures, and any thread
 * may ask about the logs.
 */
public final class Operator {

    private static final int BACKUPS_KEPT = 3;
    /** A hung process sleeps on for this long in the new log, so that it wakes up among decided instances. */
    private static final long OVERSLEEP_MILLIS = 3_000;

    private final Hosts hosts;
    private final History history;
    private final Terminal terminal;
    private final Repairs repairs;
    private final StoreFaults stores;
    private final NewLogProcedures newLogs;
    private final List<String> logs = new CopyOnWriteArrayList<>();
    /** The oldest backup comes first. */
    private final Deque<Backup> backups = new ArrayDeque<>();
    private int backupsMade;
    /** The last instance that the present log took over. */
    private long inherited;
    private @Nullable Backup restored;
    private volatile boolean recovering;

    /**
     * @param lasting a member that is never replaced
     * @param cancelled says whether waiting has lost its point; a procedure then ends by a CancellationException
     */
    public Operator(Hosts hosts, ServiceName lasting, History history, BooleanSupplier cancelled) {
        this.hosts = hosts;
        this.history = history;
        terminal = new Terminal(hosts.clusterFile(), hosts.cluster().directory().resolve("log/operator.log"),
                cancelled);
        repairs = new Repairs(hosts, terminal);
        stores = new StoreFaults(hosts, terminal);
        newLogs = hosts.shape() == ClusterShape.EMBEDDED ? new NewLogsByHand(hosts, terminal, lasting)
                : new NewLogsByCommand(hosts, terminal);
    }

    /** Names the log of the new cluster to the history. */
    public void nameFirstLog() {
        String log = awaitNewLog();
        history.firstLog(log);
        logs.add(log);
    }

    /** Returns the ids of the logs that the history was told, in order. */
    public List<String> logs() {
        return List.copyOf(logs);
    }

    /** Returns whether the history waits for the next log. */
    public boolean isRecovering() {
        return recovering;
    }

    /** Waits until all members are healthy and level, and the cluster takes values. */
    public void awaitHealth() {
        terminal.insist("the cluster does not heal", () -> health().obstacleToHealth());
    }

    /** Restarts a member on empty directories, and lets its acceptor rejoin. */
    public String wipe(ServiceName victim) {
        repairs.wipe(victim);
        return victim + " is back on empty directories";
    }

    /** Replaces a running member by a new host. */
    public String replace(ServiceName former) {
        return repairs.replace(former) + " has replaced " + former + ", which is switched off";
    }

    /** Destroys the host of a member, and replaces the member by a new host. */
    public String replaceLost(ServiceName former) {
        return repairs.replaceLost(former) + " has replaced " + former;
    }

    /** Returns the procedures after which a learner must heal. */
    public StoreFaults stores() {
        return stores;
    }

    /** Makes a backup, and deletes the oldest backup if there are many. */
    public String backUp() {
        Path directory = hosts.cluster().directory().resolve("backups").resolve("backup-" + ++backupsMade);
        StoredPrefixes before = holdings();
        Backup backup = newLogs.backUp(directory);
        before.requireKept(backup.learner(), backup.continues(), directory.getFileName().toString());
        backups.addLast(backup);
        if (backups.size() > BACKUPS_KEPT) {
            delete(backups.removeFirst());
        }
        return "made " + backup;
    }

    private static void delete(Backup backup) {
        try {
            StoreFiles.deleteTree(backup.directory());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Destroys the disks of a majority of the acceptors, and recovers the cluster. No other fault may be under way.
     *
     * @param hung the processes that hang from before the loss until the new log takes values
     */
    public String recover(List<ServiceName> lost, List<ServiceName> hung) {
        awaitHealth();
        StoredPrefixes before = holdings();
        Continuation former = beginLog(hung, () -> {
            hosts.kill(lost).forEach(hosts::wipe);
            return newLogs.recover(lost);
        });
        hosts.present().stream().filter(service -> service.type() != NodeType.CLIENT)
                .filter(member -> member.type().hosts(RoleType.LEARNER) && !lost.contains(member))
                .forEach(survivor -> before.requireKept(survivor.id(), former, "what the recovery took over"));
        return words(former);
    }

    /** Restores the newest backup, as {@link #recover} recovers. */
    public String restoreNewest(List<ServiceName> hung) {
        return restore(backups.getLast(), hung);
    }

    /** Restores the oldest backup that is kept, as {@link #recover} recovers. */
    public String restoreOldest(List<ServiceName> hung) {
        return restore(backups.getFirst(), hung);
    }

    /** Restores the backup that was restored last, as {@link #recover} recovers. No backup may be made in between. */
    public String restoreAgain(List<ServiceName> hung) {
        return restore(Objects.requireNonNull(restored, "no backup was restored"), hung);
    }

    private String restore(Backup backup, List<ServiceName> hung) {
        restored = backup;
        ServiceName source =
                new ServiceName(hosts.shape() == ClusterShape.ROLES ? NodeType.LEARNER : NodeType.REPLICA,
                        backup.learner());
        if (hosts.mayLackBeginning(source.toString())) {
            hosts.present().stream().filter(service -> service.type().hosts(RoleType.LEARNER)).forEach(hosts::forgets);
        }
        awaitHealth();
        Continuation former = beginLog(hung, () -> newLogs.restore(backup));
        backup.requireContinuedBy(former);
        return "restored " + backup.directory().getFileName() + "; " + words(former);
    }

    private Continuation beginLog(List<ServiceName> hung, Supplier<Continuation> procedure) {
        recovering = true;
        history.recovering();
        hung.forEach(service -> hosts.cluster().signal(service, "STOP"));
        try {
            Continuation former = procedure.get();
            String log = awaitNewLog();
            history.recovered(log, former.log().toString(), former.instance());
            logs.add(log);
            inherited = former.instance();
            recovering = false;
            Pause.millis(hung.isEmpty() ? 0 : OVERSLEEP_MILLIS);
            return former;
        } finally {
            hung.forEach(service -> hosts.cluster().signal(service, "CONT"));
        }
    }

    private String words(Continuation former) {
        return "log " + logs.getLast() + " continues " + former.log() + " after instance " + former.instance();
    }

    private StoredPrefixes holdings() {
        return StoredPrefixes.of(hosts.cluster().survey(), logs.getLast(), inherited);
    }

    private String awaitNewLog() {
        return terminal.await("no new log takes values",
                () -> health().leader().map(HealthSurvey::log).filter(log -> !log.isEmpty() && !logs.contains(log)));
    }

    private HealthSurvey health() {
        return new HealthSurvey(hosts.cluster().survey());
    }
}
