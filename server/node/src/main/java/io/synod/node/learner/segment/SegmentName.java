package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name of a file with records. No two files of a store ever have the same name, so a file that comes back cannot
 * take the place of the file that has replaced it (rule G5).
 *
 * @param first the instance at which a segment begins, or the instance of a snapshot
 * @param serial rises with each new segment; for a snapshot, it is the number of the first state that lists the file
 * @param log the log of the store when the file was written
 */
record SegmentName(boolean isSnapshot, long first, long serial, LogId log) {

    private static final Pattern NAME =
            Pattern.compile("0(\\d{18})-([1-9]\\d{0,17})-([0-9a-f]{16})\\.(segment|snapshot)");

    /** Returns null for the name of any other file. */
    static @Nullable SegmentName of(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        return name.matches() && Long.parseLong(name.group(1)) > 0
                ? new SegmentName(name.group(4).equals("snapshot"), Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)), new LogId(HexFormat.fromHexDigitsToLong(name.group(3))))
                : null;
    }

    /** Lists the segments and snapshots in a directory, in the order of their serial numbers. */
    static List<SegmentName> allIn(Path directory) throws IOException {
        return StoreFiles.list(directory).stream().flatMap(file -> Stream.ofNullable(of(file)))
                .sorted(Comparator.comparingLong(SegmentName::serial)).toList();
    }

    Path in(Path directory) {
        return directory.resolve(String.format(Locale.ROOT, "%019d-%d-%016x.%s", first, serial, log.value(),
                isSnapshot ? "snapshot" : "segment"));
    }
}
