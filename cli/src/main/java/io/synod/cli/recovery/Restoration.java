package io.synod.cli.recovery;

import io.synod.backup.BackupNote;
import io.synod.backup.Topology;
import io.synod.cli.backup.Backup;
import io.synod.cli.backup.BackupCheck;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.file.StoreFiles;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts a backup into a data directory that has no stores, and takes the backup out again if the cluster does not start.
 * The plan is written first, and then the stores appear whole or not at all. So a killed command leaves either no
 * cluster, or a cluster that {@code synod up} can start.
 */
final class Restoration implements AutoCloseable {

    private static final int USUAL_ACCEPTORS = 3;

    private final DataDirectory target;
    private final Consumer<String> say;
    private final Path forming;

    /** The earlier content of the plan's file, if a cluster without stores was here; otherwise null. */
    private byte @Nullable [] formerPlan;
    private boolean planned;
    private boolean ended;

    /** @param say receives a message about the files of a restore that has failed */
    Restoration(DataDirectory target, Consumer<String> say) {
        this.target = target;
        this.say = say;
        forming = target.path().resolve("store.restoring");
    }

    /**
     * Returns the plan of a cluster that has the shape in a backup's note. Members keep their ids, since a store is
     * bound to an id.
     *
     * @param acceptors how many separate acceptor processes to plan; null to keep the backup's acceptors or replicas
     */
    static ClusterPlan plan(BackupNote note, @Nullable Integer acceptors, int portOffset) {
        Topology shape = note.topology();
        Set<ServiceName> members = new TreeSet<>();
        if (shape != null) {
            shape.members().forEach(node -> members.add(ServiceName.of(node)));
        }
        Quorums quorums;
        if (shape != null && acceptors == null) {
            quorums = shape.quorums();
        } else {
            quorums = ClusterPlan.quorums(acceptors == null ? USUAL_ACCEPTORS : acceptors, null, null);
            members.removeIf(member -> member.type().hosts(RoleType.ACCEPTOR));
            if (members.isEmpty()) {
                members.add(new ServiceName(NodeType.PROPOSER, 0));
                members.add(new ServiceName(NodeType.LEARNER, note.learner()));
            }
            IntStream.range(0, quorums.acceptors()).forEach(id -> members.add(new ServiceName(NodeType.ACCEPTOR, id)));
        }
        return ClusterPlan.of(note.cluster(), members, quorums, portOffset);
    }

    /**
     * Copies a backup, and checks the copy.
     *
     * @param type whether a learner or a replica is to start on the copy
     * @return the backup's note, with the first instance
     * @throws CommandFailure if it is damaged
     */
    BackupNote copy(Backup backup, NodeType type, String called, Progress progress) throws IOException {
        StoreFiles.deleteTree(forming);
        Path learner = target.learnerDirectory(new ServiceName(type, backup.note().learner()));
        Path copy = StoreFiles.createUnsyncedDirectories(forming.resolve(target.stores().relativize(learner)));
        BackupNote note = BackupCheck.copyWhole(backup, copy, called, progress);
        try (var _ = progress.during(() -> "syncing the copy")) {
            StoreFiles.syncTree(forming);
        }
        return note;
    }

    /** Makes the copy the store of a cluster. */
    synchronized void place(ClusterPlan plan) throws IOException {
        if (ended) {
            throw Pause.interrupted();
        }
        formerPlan = StoreFiles.exists(target.planFile()) ? Files.readAllBytes(target.planFile()) : null;
        planned = true;
        target.write(plan);
        StoreFiles.move(forming, target.stores());
    }

    /** Records that the cluster has started, so that {@link #close} leaves it in place. */
    synchronized void succeed() {
        ended = true;
    }

    /** Undoes a restore that has not succeeded. Any thread may call it. */
    @Override
    public synchronized void close() {
        if (ended) {
            return;
        }
        ended = true;
        try {
            if (planned) {
                removeCluster();
            }
            StoreFiles.deleteTree(forming);
        } catch (IOException | CommandFailure e) {
            say.accept("what the restore has left in " + target.path() + " could not be removed: " + e.getMessage());
        }
    }

    private void removeCluster() throws IOException {
        // After a signal the start may get one more process under way while the others are stopped.
        do {
            LocalCluster.stop(target, target.started());
        } while (!target.living().isEmpty());
        if (Files.exists(target.stores())) {
            // The stores are not deleted, since the services that did start may have taken values already.
            Path aside = StoreFiles.unused(target.path().resolve("failed-restore"));
            StoreFiles.move(target.stores(), aside);
            say.accept("the stores of this try are in " + aside + " until you delete them; the backup is unchanged");
        }
        if (formerPlan == null) {
            target.forgetPlan();
        } else {
            StoreFiles.write(target.planFile(), formerPlan);
        }
    }
}
