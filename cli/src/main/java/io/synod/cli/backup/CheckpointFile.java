package io.synod.cli.backup;

import io.synod.backup.BackupLayout;
import io.synod.checkpoint.CheckpointFiles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An application's checkpoint in a backup, as the name of its file describes it.
 *
 * @param path the file's path below the learner's directory
 * @param instance the last instance that the checkpoint includes
 * @param name the checkpoint's name; empty for none
 */
public record CheckpointFile(String path, long instance, String name) {

    private static final String FOLDER = BackupLayout.CHECKPOINTS + "/";

    /**
     * Returns the former checkpoints that have no successor. A successor is among the next paths, and has the same name
     * and the same or a later instance.
     */
    static List<String> notSuperseded(Collection<String> former, Collection<String> next) {
        Map<String, Long> newest =
                among(next).stream().collect(Collectors.toMap(file -> file.name, file -> file.instance, Math::max));
        return among(former).stream().filter(file -> file.instance > newest.getOrDefault(file.name, -1L))
                .map(CheckpointFile::path).toList();
    }

    /** Returns the checkpoints among some paths. */
    public static List<CheckpointFile> among(Collection<String> paths) {
        return paths.stream().flatMap(path -> Stream.ofNullable(of(path))).toList();
    }

    private static @Nullable CheckpointFile of(String path) {
        CheckpointFiles.FileName parsed =
                path.startsWith(FOLDER) ? CheckpointFiles.parseFileName(path.substring(FOLDER.length())) : null;
        return parsed == null ? null : new CheckpointFile(path, parsed.instance(), parsed.name());
    }
}
