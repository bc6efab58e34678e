package io.synod.simulation.learner;

import io.synod.backup.BackupLayout;
import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.state.BufferedValues;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.world.Host;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Looks at the checkpoints that the product keeps for a learner, and has each change of them checked. */
public final class StoredCheckpoints {

    private final Surroundings around;
    private final Host host;
    private final LearnerDisk disk;
    private final LearnerPart part;
    private final Checkpoints store;
    /** The application's bytes of the checkpoints at the last look; empty for a damaged checkpoint. */
    private final Map<Checkpoint, Bytes> contents = new HashMap<>();
    private List<Checkpoint> seen = List.of();
    private LogId seenIn = LogId.UNKNOWN;

    StoredCheckpoints(Surroundings around, OpenedStore opened, LearnerPart part) {
        this.around = around;
        this.host = opened.life().host();
        this.disk = opened.disk();
        this.part = part;
        this.store = part.hasDisk() ? part.checkpoints() : Checkpoints.NONE;
    }

    /** The checkpoints that are valid in the learner's log, the oldest first. */
    List<Checkpoint> all() {
        return store.all();
    }

    /**
     * Stores a checkpoint as an application does.
     *
     * @param named the log that the checkpoint was made from (rule O3)
     */
    public Checkpoint upload(String name, LogId named, long instance, Bytes bytes) throws IOException {
        around.keepingCheck().uploading(name, instance, bytes);
        return part.calls().checkpoints()
                .put(name, instance, named.toString(), _ -> new ByteArrayInputStream(bytes.toByteArray()))
                .checkpoint();
    }

    /** Checks the checkpoints that were stored since the last call. */
    void checkChanges() {
        List<Checkpoint> now = all();
        // Checkpoints also appear when the learner finds out which log it has.
        boolean areStored = part.log().logId().equals(seenIn);
        seenIn = part.log().logId();
        if (now.equals(seen)) {
            return;
        }
        for (Checkpoint checkpoint : now) {
            if (!contents.containsKey(checkpoint)) {
                contents.put(checkpoint, read(checkpoint));
                if (areStored && !disk.damagedCheckpoints().contains(checkpoint)) {
                    checkStored(checkpoint, now);
                }
            }
        }
        contents.keySet().retainAll(Set.copyOf(now));
        seen = now;
    }

    private Bytes read(Checkpoint checkpoint) {
        return disk.damagedCheckpoints().contains(checkpoint) ? Bytes.EMPTY : LearnerDisk.read(() -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            store.writeTo(checkpoint, out);
            return Bytes.wrap(out.toByteArray());
        });
    }

    private void checkStored(Checkpoint added, List<Checkpoint> now) {
        around.trace().print(() -> host + " stores " + added);
        List<Checkpoint> before = seen.stream().filter(one -> one.name().equals(added.name())).toList();
        Checkpoint base = before.isEmpty() ? null : before.getLast();
        KeepingCheck check = around.keepingCheck();
        Bytes bytes = Objects.requireNonNull(contents.get(added));
        check.added(host, added, bytes, before, now, part.store().first(), part.log().last());
        check.contents(host, added, bytes, base, contents.getOrDefault(base, Bytes.EMPTY));
        Path file = disk.directory().resolve(BackupLayout.CHECKPOINTS)
                .resolve(CheckpointFiles.fileName(added.name(), added.instance()));
        around.erasureCheck().written(host, file);
        LearnerSnapshot state = LearnerDisk.read(() -> CheckpointFiles.head(file)).state();
        around.faults().erasures.checkpoints += !state.isBare() && BufferedValues.areErasedIn(state) ? 1 : 0;
    }

    Map<String, Long> usableSnapshots() {
        StoreDamage damage = part.store().damage();
        long earliest = Math.max(part.log().first() - 1, damage == null ? 0 : damage.last());
        Map<String, Long> usable = new TreeMap<>();
        for (Checkpoint newest : store.newestOfEach()) {
            if (newest.name().startsWith(ObjectLayout.SNAPSHOTS) && newest.instance() >= earliest) {
                usable.put(newest.name(), newest.instance());
            }
        }
        return usable;
    }

    /** Whether the learner has a checkpoint of a name with the log after it, or had one that turned out damaged. */
    boolean hasFetched(String name) {
        Checkpoint newest = store.newest(name);
        return newest != null && newest.instance() + 1 >= part.log().first()
                || disk.damagedCheckpoints().stream().anyMatch(damaged -> damaged.name().equals(name));
    }
}
