package io.synod.cli.backup;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An application's checkpoint in a backup, as the name of its file describes it.
 *
 * @param path the file's path below the learner's directory
 * @param instance the instance in twenty digits, so that the texts sort as their numbers do
 * @param name the checkpoint's name as the path spells it; empty for none
 */
record CheckpointFile(String path, String instance, String name) {

    private static final Pattern PATH = Pattern.compile("checkpoints/(\\d{20})-?([^/]*)\\.checkpoint");

    /**
     * Returns the former checkpoints that have no successor. A successor is among the next paths, and has the same name
     * and the same or a later instance.
     */
    static List<String> notSuperseded(Collection<String> former, Collection<String> next) {
        List<CheckpointFile> successors = among(next);
        return among(former).stream().filter(file -> successors.stream().noneMatch(file::isSupersededBy))
                .map(CheckpointFile::path).toList();
    }

    /** Returns the checkpoints among some paths. */
    static List<CheckpointFile> among(Collection<String> paths) {
        return paths.stream().map(PATH::matcher).filter(Matcher::matches)
                .map(path -> new CheckpointFile(path.group(), path.group(1), path.group(2))).toList();
    }

    /** Returns the checkpoint's name, which the path spells in hexadecimal digits. */
    String decodedName() {
        return new String(HexFormat.of().parseHex(name), StandardCharsets.UTF_8);
    }

    private boolean isSupersededBy(CheckpointFile other) {
        return name.equals(other.name) && instance.compareTo(other.instance) <= 0;
    }
}
