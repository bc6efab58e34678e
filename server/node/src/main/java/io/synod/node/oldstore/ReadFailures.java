package io.synod.node.oldstore;

import io.synod.storage.HostErrors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Tells an error of the host from a missing or damaged file, also among RocksDB's errors. */
final class ReadFailures {

    /** RocksDB says which call failed, also on Windows. The system's own words depend on the locale. */
    private static final Pattern OF_THE_DISK = Pattern.compile("[Ww]hile pread|ReadFile failed");
    private static final String ABSENT = "No such file or directory";

    private ReadFailures() {}

    /** Returns whether a failure says nothing about a file's bytes, as with a lock, a permission or a full disk. */
    static boolean isOfTheHost(@Nullable Throwable failure) {
        if (failure instanceof RocksDBException rocks) {
            // An opening reports an SST file that it may not read as corruption, and quotes the real error.
            String message = String.valueOf(rocks.getMessage());
            return (rocks.getStatus() != null && rocks.getStatus().getCode() == Status.Code.IOError
                    || message.contains("IO error")) && !message.contains(ABSENT) && !mayPass(message);
        }
        return HostErrors.isOfTheHost(failure) || failure != null && isOfTheHost(failure.getCause());
    }

    /** Returns whether the disk failed to give bytes that it may give at another try. */
    private static boolean mayPass(String message) {
        return OF_THE_DISK.matcher(message).find();
    }
}
