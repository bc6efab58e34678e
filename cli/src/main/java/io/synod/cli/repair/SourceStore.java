package io.synod.cli.repair;

import io.synod.backup.BackupLayout;
import io.synod.backup.StoreListing;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/**
 * The store on this machine from which a repair takes.
 *
 * @param path the folder with the store's identity
 */
record SourceStore(Path path, StoreListing listing) {

    /**
     * Finds the store in a backup, in a learner's data directory, or in a folder that was set aside.
     *
     * @throws CommandFailure if there is none, it cannot be read, or a node runs on it
     */
    static SourceStore in(Path directory) {
        Path found = Stream.of(directory.resolve(BackupLayout.LEARNER).resolve(BackupLayout.STORE),
                directory.resolve(BackupLayout.STORE), directory)
                .filter(one -> Files.exists(one.resolve(BackupLayout.IDENTITY_FILE))).findFirst()
                .orElseThrow(() -> new CommandFailure(ExitStatus.USAGE, "--from is " + directory
                        + "; must be a backup or a learner's former data directory, on this machine"));
        try {
            Path store = found.toRealPath();
            // A folder that was set aside beside a running learner's store is not covered by that learner's lock.
            if (store.endsWith(BackupLayout.STORE) && isLocked(store.resolveSibling("lock"))) {
                throw new CommandFailure(ExitStatus.REFUSED, "a node runs on " + directory + ", so its files change."
                        + " Members repair each other without a command; stop any other node first");
            }
            return new SourceStore(store, StoreListing.of(store));
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, directory + " cannot be read: " + e, e);
        }
    }

    private static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}
