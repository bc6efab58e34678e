package io.synod.cli.recovery;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.cli.backup.Backup;
import io.synod.cli.backup.CheckpointFile;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the replicated objects that a restore cannot bring back as they were, because it leaves checkpoints out. */
final class RestoredObjects {

    /**
     * A checkpoint of an object in the backup.
     *
     * @param isTakenOver whether the new log has the instance of the checkpoint
     */
    private record Held(long instance, boolean isTakenOver) {}

    private RestoredObjects() {}

    /**
     * Returns a sentence for each object that is not restored with a snapshot, or not with all its skipped commands.
     *
     * @param first the first instance in the backup
     * @param continuation the part of the backup that the new log takes over
     */
    static List<String> warnings(Backup backup, long first, Continuation continuation) throws IOException {
        List<String> warnings = new ArrayList<>();
        for (CheckpointFile file : CheckpointFile.among(backup.ownFiles())) {
            if (CheckpointFiles.isLostList(backup.path().resolve(file.path()))) {
                warnings.add(objectOf(file.name()) + " had lost its list of skipped commands at instance "
                        + file.instance() + ", and no copy of it starts without a later list");
            }
        }
        checkpoints(backup, continuation).forEach((name, held) -> {
            String object = objectOf(name);
            Held newest = held.stream().max(Comparator.comparingLong(Held::instance)).orElseThrow();
            if (name.startsWith(ObjectLayout.SKIPS)) {
                if (!newest.isTakenOver) {
                    warnings.add(object + " no longer skips the commands that an operator had it skip after instance "
                            + continuation.instance() + ": repeat synod objects skip for those that are restored");
                }
            } else if (held.stream().noneMatch(one -> one.isTakenOver && one.instance + 1 >= first)) {
                warnings.add(withoutSnapshot(object, held, first, continuation.instance()));
            }
        });
        return warnings;
    }

    private static String objectOf(String name) {
        return "the object '" + name.substring(name.indexOf('/') + 1).replaceAll("\\p{Cc}", "?") + "'";
    }

    private static String withoutSnapshot(String object, List<Held> held, long first, long last) {
        if (first <= 1) {
            return object + " has no snapshot up to instance " + last + ". If it existed then, run it with all its"
                    + " migrations before learners drop the beginning of the log, from which it is rebuilt";
        }
        String later = held.stream().map(Held::instance).filter(instance -> instance > last).min(Long::compare)
                .map(instance -> ". Its next snapshot is at instance " + instance).orElse("");
        return object + " cannot be restored: the backup's log begins with instance " + first
                + ", and the backup has no snapshot of the object from there up to instance " + last + later;
    }

    private static Map<String, List<Held>> checkpoints(Backup backup, Continuation continuation) throws IOException {
        Map<String, List<Held>> byName = new TreeMap<>();
        for (CheckpointFile file : CheckpointFile.among(backup.ownFiles())) {
            String name = file.name();
            if (ObjectLayout.isCheckpointOfObject(name)
                    && !CheckpointFiles.isLostList(backup.path().resolve(file.path()))) {
                // A store that a learner has set aside may include checkpoints of logs that ended earlier.
                CheckpointFiles.Header header = CheckpointFiles.header(backup.path().resolve(file.path()));
                boolean isTakenOver = header.instance() <= continuation.lastOf(header.logId());
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Held(header.instance(), isTakenOver));
            }
        }
        return byName;
    }
}
