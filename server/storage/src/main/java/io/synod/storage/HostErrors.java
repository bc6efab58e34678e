package io.synod.storage;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells errors of the host from damage, and words them for an operator. An error of the host says nothing about the
 * bytes of a file, so nobody may delete, replace or give up a file because of it (rule G7).
 *
 * <p>Only the types of exceptions decide what is damage. The system's words depend on its language, so they choose
 * only between remedies.
 */
public final class HostErrors {

    /** A disk with fewer free bytes may refuse even an empty file. */
    private static final long NO_ROOM_BYTES = 1 << 20;

    /** A write that has filled the disk leaves at most so many bytes free when its unfinished file is deleted. */
    private static final long UNFINISHED_BYTES_MAX = 32 << 20;

    /** The causes that have a remedy, with the words of Linux, macOS and Windows for them. */
    private enum Cause {
        OPEN_FILES("Too many open files", "No file descriptors available"),
        PERMISSION("Permission denied", "Operation not permitted", "Access is denied"),
        READ_ONLY("Read-only file system", "The media is write protected"),
        QUOTA("Disk quota exceeded", "Disc quota exceeded", "Quota exceeded"),
        NO_SPACE("No space left on device", "not enough space on the disk"),
        DEVICE("Input/output error", "I/O error", "I/O device error"),
        UNKNOWN;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> words;

        Cause(String... words) {
            this.words = List.of(words);
        }

        static Cause of(Throwable failure) {
            if (has(failure, AccessDeniedException.class::isInstance)) {
                return PERMISSION;
            }
            return Stream.of(values())
                    .filter(cause -> has(failure,
                            one -> cause.words.stream().anyMatch(String.valueOf(one.getMessage())::contains)))
                    .findFirst().orElse(UNKNOWN);
        }
    }

    private HostErrors() {}

    /**
     * Returns whether a read has failed for a reason that is not in the file: the file could not be opened, or the
     * thread was interrupted. A missing file is damage, and so is a failed read of an open file. A failed write or sync
     * is never damage, so nobody need ask about it.
     */
    public static boolean isOfTheHost(@Nullable Throwable failure) {
        return has(failure, one -> one instanceof ResourceExhaustedException || one instanceof FileNotFoundException
                || one instanceof ClosedChannelException || one instanceof InterruptedIOException
                || one instanceof FileSystemException
                        && !(one instanceof NoSuchFileException || one instanceof NotDirectoryException));
    }

    /** Returns whether the process has too many open files, which passes as soon as it has closed some. */
    public static boolean lacksFileDescriptors(Throwable failure) {
        return Cause.of(failure) == Cause.OPEN_FILES;
    }

    /** Returns whether a failure is due to a lack of room that the free bytes of its disk show. */
    static boolean isDiskFull(Throwable failure, long freeBytes) {
        boolean isOfAName = has(failure, FileSystemException.class::isInstance);
        return switch (Cause.of(failure)) {
            case NO_SPACE -> freeBytes < (isOfAName ? NO_ROOM_BYTES : StoreOpening.ROOM_BYTES);
            case UNKNOWN -> has(failure, IOException.class::isInstance)
                    && freeBytes < (isOfAName ? NO_ROOM_BYTES : UNFINISHED_BYTES_MAX);
            case OPEN_FILES, PERMISSION, READ_ONLY, QUOTA, DEVICE -> false;
        };
    }

    /**
     * Returns a failure in one line without a full stop, followed by its remedy if that is known. The remedy holds for
     * every way of running a node.
     *
     * @param directory the directory in which the failed call worked
     */
    public static String explain(Path directory, Throwable failure) {
        long freeBytes;
        try {
            freeBytes = StoreDirectory.freeBytes(directory);
        } catch (IOException unknown) {
            freeBytes = Long.MAX_VALUE;
        }
        return explain(directory, failure, freeBytes);
    }

    static String explain(Path directory, Throwable failure, long freeBytes) {
        // The message of some exceptions is only a path.
        boolean isTelling = failure.getClass() == IOException.class || failure instanceof ResourceExhaustedException;
        String what = isTelling && failure.getMessage() != null ? failure.getMessage() : failure.toString();
        if (isDiskFull(failure, freeBytes)) {
            return what + "; the disk is full, with " + freeBytes + " free bytes: make room";
        }
        return what + switch (Cause.of(failure)) {
            case OPEN_FILES -> "; raise the limit of open files";
            case PERMISSION -> "; this process lacks the permission" + ownerIn(directory, failure) + ": give "
                    + directory + " and all in it to the user of this process, " + System.getProperty("user.name");
            case READ_ONLY -> "; mount the file system for writing. The system may have made it read-only after errors"
                    + " of the disk";
            case QUOTA -> "; raise the quota of bytes or files. The disk's free bytes do not show it, and a start needs"
                    + " up to " + (UNFINISHED_BYTES_MAX >> 20) + " MB";
            case NO_SPACE -> has(failure, FileSystemException.class::isInstance)
                    ? "; the disk has free bytes, but no inode for another file (see df -i): delete files of others,"
                            + " or enlarge the file system"
                    : "; the disk shows free bytes, so it lacks inodes (see df -i) or has a quota: raise that limit";
            case DEVICE -> "; check the disk, and move the directory to another disk if this one keeps failing";
            case UNKNOWN -> "";
        };
    }

    private static String ownerIn(Path directory, Throwable failure) {
        String file = chain(failure).filter(AccessDeniedException.class::isInstance)
                .map(denied -> ((AccessDeniedException) denied).getFile()).filter(Objects::nonNull).findFirst()
                .orElse(null);
        try {
            return file == null ? "" : " for that file of " + Files.getOwner(directory.getFileSystem().getPath(file));
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    private static boolean has(@Nullable Throwable failure, Predicate<Throwable> test) {
        return chain(failure).anyMatch(test);
    }

    private static Stream<Throwable> chain(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
