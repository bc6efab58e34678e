package io.synod.node.learner.call;

import io.synod.backup.FileSum;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages the copies from which backups fetch their files, one directory for each running backup. A copy keeps files on
 * the disk that the learner no longer needs, so the copy of a killed backup is deleted when a later backup begins.
 * Thread-safe.
 */
final class BackupCopies {

    static final int COPIES_MAX = 16;
    static final Duration UNUSED_MAX = Duration.ofHours(1);

    /** A copy that delays an erasure is deleted when its backup has not asked for a file for this long. */
    static final Duration UNUSED_DURING_ERASURE_MAX = Duration.ofMinutes(2);

    private static final Pattern NAME = Pattern.compile("[0-9A-Za-z-]{0,64}");

    private final Path area;
    private final LongSupplier nanos;
    /** The time of each copy's last use, by name, the least recently used first. */
    private final LinkedHashMap<String, Long> usedNanos = new LinkedHashMap<>();
    /** For each copy, the instance up to which erasures had been carried out when the copy was begun. */
    private final Map<String, Long> erasedThrough = new HashMap<>();

    /** For each copy, the files whose checksums come from an earlier backup. */
    private final Map<String, Map<Path, FileSum>> unread = new HashMap<>();
    private final Set<String> locked = new HashSet<>();

    /** @param area the directory for the copies; the copies that an earlier process left there are deleted */
    BackupCopies(Path area, LongSupplier nanos) throws IOException {
        this.area = area;
        this.nanos = nanos;
        if (Files.isDirectory(area)) {
            try (Stream<Path> entries = Files.list(area)) {
                for (Path left : entries.toList()) {
                    StoreFiles.deleteTree(left);
                }
            }
        } else {
            Files.deleteIfExists(area);
        }
    }

    /** Returns whether a text is a valid name for a copy. */
    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Locks a name, waiting while another caller holds it. The name's copy is not evicted until {@link #unlock}. */
    synchronized void lock(String name) throws InterruptedException {
        while (!locked.add(name)) {
            wait();
        }
    }

    /** Releases the name that {@link #lock} took. The release counts as a use of the copy. */
    synchronized void unlock(String name) {
        var unused = use(name);
        locked.remove(name);
        notifyAll();
    }

    /**
     * Returns an empty directory for a copy, in place of a former copy of that name.
     *
     * @param erased supplies the instance up to which the learner has carried out its erasures
     */
    synchronized Path begin(String name, LongSupplier erased) throws IOException {
        drop(name);
        long now = nanos.getAsLong();
        for (String other : List.copyOf(usedNanos.keySet())) {
            boolean unused = now - usedNanos.getOrDefault(other, now) > UNUSED_MAX.toNanos();
            if (!locked.contains(other) && (unused || usedNanos.size() >= COPIES_MAX)) {
                drop(other);
            }
        }
        usedNanos.put(name, now);
        erasedThrough.put(name, erased.getAsLong());
        return Files.createDirectories(directory(name));
    }

    /** Returns the directory of a copy and marks the copy as used; returns null if there is no such copy. */
    synchronized @Nullable Path use(String name) {
        if (!usedNanos.containsKey(name)) {
            return null;
        }
        usedNanos.putLast(name, nanos.getAsLong());
        return directory(name);
    }

    /** Notes the files of a copy that were listed without being read. */
    synchronized void noteUnread(String name, Map<Path, FileSum> files) {
        unread.put(name, files);
    }

    /** Returns the listed checksum of a file that was not read for its copy; null for any other file. */
    synchronized @Nullable FileSum unread(String name, Path file) {
        return unread.getOrDefault(name, Map.of()).get(file);
    }

    /** Deletes a copy, if it is there. */
    synchronized void drop(String name) throws IOException {
        StoreFiles.deleteTree(directory(name));
        usedNanos.remove(name);
        erasedThrough.remove(name);
        unread.remove(name);
    }

    /**
     * Deletes the copies from before an erasure, unless a backup still uses them.
     *
     * @return the instance up to which erasures were carried out in the remaining copies from before the erasure;
     *     {@link Long#MAX_VALUE} if none remains
     */
    synchronized long dropFromBefore(long erasure) throws IOException {
        long through = Long.MAX_VALUE;
        long now = nanos.getAsLong();
        for (Map.Entry<String, Long> copy : Map.copyOf(erasedThrough).entrySet()) {
            if (copy.getValue() >= erasure) {
                continue;
            }
            String name = copy.getKey();
            if (locked.contains(name)
                    || now - usedNanos.getOrDefault(name, now) <= UNUSED_DURING_ERASURE_MAX.toNanos()) {
                through = Math.min(through, copy.getValue());
            } else {
                drop(name);
            }
        }
        return through;
    }

    private Path directory(String name) {
        return area.resolve("copy-" + name);
    }
}
