package io.synod.backup;

import java.util.List;

/**
 * Names the folders and files of a backup. Below {@link #LEARNER} a backup is a learner's data directory with a
 * {@link BackupNote}, so a learner and its store use the same names.
 */
public final class BackupLayout {

    /** The folder of a backup's directory that has the note and the {@link #FOLDERS}. */
    public static final String LEARNER = "learner";
    /** The folder of a node's store. */
    public static final String STORE = "store";
    /** The folder of a learner's checkpoints. */
    public static final String CHECKPOINTS = "checkpoints";
    /** The folders of a learner's data directory that a backup has. */
    public static final List<String> FOLDERS = List.of(STORE, CHECKPOINTS);
    /** The name of the file that tells one store from another. */
    public static final String IDENTITY_FILE = "identity.properties";
    /** The path of that file, as a note lists it. */
    public static final String IDENTITY = STORE + "/" + IDENTITY_FILE;

    private BackupLayout() {}
}
