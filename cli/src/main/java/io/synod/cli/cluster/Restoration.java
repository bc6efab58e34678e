package io.synod.cli.cluster;

import io.synod.cli.backup.Backup;
import io.synod.cli.backup.BackupNote;
import io.synod.cli.backup.Shape;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Disk;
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
 * Puts a backup into a data directory that has no stores, and takes it out again unless the cluster has started. The stores appear whole
 * or not at all, and only after their plan, so a kill leaves either no cluster or one that {@code synod up} starts.
 */
final class Restoration implements AutoCloseable {

    private static final int USUAL_ACCEPTORS = 3;

    private final DataDirectory target;
    private final Consumer<String> say;
    private final Disk disk = new Disk();
    private final Path forming;

    /** The plan's file as it was before, of a cluster that kept no stores; null if there was none. */
    private byte @Nullable [] formerPlan;
    private boolean planned;
    private boolean ended;

    /** @param say is told what became of a restore that failed */
    Restoration(DataDirectory target, Consumer<String> say) {
        this.target = target;
        this.say = say;
        forming = target.path().resolve("store.restoring");
    }

    /**
     * Returns the plan of a cluster of the shape that a backup was made of. Members keep their ids, since the store is bound to one.
     *
     * @param acceptors how many acceptors there are to be as processes of their own; null for the acceptors or replicas of the backup
     */
    static ClusterPlan plan(BackupNote note, @Nullable Integer acceptors, int portOffset) {
        Shape shape = note.shape();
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
    BackupNote copy(Backup backup, NodeType type, String called) throws IOException {
        disk.deleteTree(forming);
        Path learner = target.learnerDirectory(new ServiceName(type, backup.note().learner()));
        Backup copy = backup.copyTo(Files.createDirectories(forming.resolve(target.stores().relativize(learner))));
        BackupNote note = BackupCheck.requireWhole(copy, called);
        disk.syncTree(forming);
        return note;
    }

    /** Makes the copy the store of a cluster. */
    synchronized void place(ClusterPlan plan) throws IOException {
        if (ended) {
            throw LocalCluster.interrupted();
        }
        formerPlan = Files.exists(target.planFile()) ? Files.readAllBytes(target.planFile()) : null;
        planned = true;
        target.write(plan);
        disk.sync(target.planFile());
        disk.sync(target.path());
        disk.move(forming, target.stores());
    }

    /** The cluster has started, and stays. */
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
            disk.deleteTree(forming);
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
            Path aside = Disk.unused(target.path().resolve("failed-restore"));
            disk.move(target.stores(), aside);
            say.accept("the stores of this try are in " + aside + " until you delete them; the backup is unchanged");
        }
        byte[] plan = formerPlan;
        if (plan == null) {
            target.forgetPlan();
        } else {
            Files.write(target.planFile(), plan);
        }
    }
}
