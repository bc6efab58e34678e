package io.synod.cli.backup;

import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes what would be lost if a new backup replaced a former backup.
 *
 * @param loss the kind of loss
 * @param words describes the loss for the operator; empty if nothing is lost
 */
record BackupOverwrite(Loss loss, String words) {

    /** The kinds of loss, the mildest first. */
    enum Loss {
        /** The new backup holds all that the former one does. */
        NOTHING,
        /** The cluster's policy of retention has dropped the first instances. */
        EXPIRED,
        /** The former backup may be the last copy of an application's checkpoint. */
        CHECKPOINTS,
        /** The contents of one backup are unknown, or the new backup lacks instances for an unknown reason. */
        UNKNOWN,
        /** The former backup may be the last copy of instances that nobody has asked to drop. */
        INSTANCES
    }

    static final BackupOverwrite HARMLESS = new BackupOverwrite(Loss.NOTHING, "");

    /**
     * Compares two backups.
     *
     * @param former null for files whose note is missing or damaged
     * @param next lists no files if nobody has read them
     * @param cut why the new backup begins where it does
     */
    static BackupOverwrite of(@Nullable Backup former, BackupNote next, Cut cut) throws IOException {
        if (former == null) {
            return new BackupOverwrite(Loss.UNKNOWN,
                    "the former backup has no " + BackupNote.FILE + " that can be read");
        }
        BackupNote note = former.note();
        String both = "the former backup holds " + note.extent() + ", and the learner " + next.extent();
        if (!next.reachesEndOf(note)) {
            long takenOver = next.continues().lastOf(note.continues().log());
            return new BackupOverwrite(Loss.INSTANCES, both + (takenOver == 0 ? ", which is another log"
                    : ", which lacks what came after instance " + takenOver));
        }
        if (next.beginsAfter(note) && cut == Cut.NOT_POLICY) {
            return new BackupOverwrite(Loss.INSTANCES, both + ", and only the cluster's policy may shorten a backup");
        }
        if (next.beginsAfter(note) && cut != Cut.POLICY && !former.isOfSameStoreAs(next)) {
            return new BackupOverwrite(Loss.INSTANCES, both + ", in another store that begins later");
        }
        InstanceRanges onlyHere = next.holes().intersection(note.instances());
        if (!onlyHere.isEmpty()) {
            return new BackupOverwrite(Loss.INSTANCES, "the former backup has " + onlyHere.inWords()
                    + ", which the learner has lost and 'synod repair --from' gives back");
        }
        List<String> foreign = former.foreignFiles();
        if (!foreign.isEmpty()) {
            return new BackupOverwrite(Loss.UNKNOWN,
                    "the former backup has files that no backup wrote, such as " + foreign.getFirst());
        }
        if (next.files().isEmpty()) {
            return new BackupOverwrite(Loss.UNKNOWN,
                    "the new backup is unchecked, and may lack part of what the former backup holds");
        }
        // A jump to a peer's snapshot always leaves such a gap, and the store does not note that it has jumped.
        if (next.first() > note.continues().instance() + 1) {
            return new BackupOverwrite(Loss.UNKNOWN,
                    both + ", and the two do not join: the learner has jumped to a peer's"
                            + " snapshot, or its retention is shorter than the time between backups");
        }
        if (next.beginsAfter(note) && cut == Cut.DOUBTFUL) {
            return new BackupOverwrite(Loss.UNKNOWN, both + ", which may be less than the cluster keeps");
        }
        List<String> lacked = CheckpointFile.notSuperseded(former.present().stream()
                .filter(file -> !isEmpty(note, file)).toList(),
                next.files().keySet().stream().filter(file -> !isEmpty(next, file)).toList());
        if (!lacked.isEmpty()) {
            return new BackupOverwrite(Loss.CHECKPOINTS, "the former backup has " + String.join(", ", lacked)
                    + ", and the learner has no checkpoint of the same name that is at least as recent");
        }
        return next.beginsAfter(note)
                ? new BackupOverwrite(Loss.EXPIRED,
                        "the learner's retention has dropped the instances before " + next.first())
                : HARMLESS;
    }

    /** The file of a list of skipped commands is empty if the learner has lost that list. */
    private static boolean isEmpty(BackupNote note, String file) {
        FileSum sum = note.files().get(file);
        return sum != null && sum.bytes() == 0;
    }
}
