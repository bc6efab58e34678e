package io.synod.learner.storage;

import io.synod.protocol.LogId;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;

/**
 * Reads a whole copy of a learner's data directory without changing it. A learner finds damage in its store only when
 * it reads the damaged record, so an unread copy may lack values.
 */
public final class CopyCheck {

    private static final int DAMAGED = 3;

    /**
     * The instances that a copy holds.
     *
     * @param log the log of the copy's last instance
     * @param first the first instance
     * @param last the last instance
     */
    public record Held(LogId log, long first, long last) {}

    private CopyCheck() {}

    /**
     * Reads every instance, snapshot and checkpoint.
     *
     * @param directory the copy, on which no learner runs
     * @throws IOException if something is missing or damaged
     */
    public static Held read(Path directory) throws IOException {
        for (Path checkpoint : CheckpointStore.filesIn(directory.resolve(CheckpointStore.DIRECTORY))) {
            CheckpointStore.requireReadable(checkpoint);
        }
        Path store = directory.resolve("store");
        StoreIdentity identity = StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY));
        try (RocksLogTable table = RocksLogTable.openToRead(store.resolve("engine"), identity)) {
            LogTable.Loaded loaded = table.load();
            String fault = KeptRange.fault(loaded);
            if (!fault.isEmpty()) {
                throw new IOException(fault);
            }
            table.requireReadable(loaded.first(), loaded.last());
            return new Held(loaded.logId(), loaded.first(), loaded.last());
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("a record cannot be understood: " + e, e);
        }
    }

    /**
     * Reads the copy in the directory that the only argument names. The command line has no engine, so it starts this
     * program for backups that list no checksums. The program prints {@code LOG FIRST LAST}, or describes the damage
     * and ends with status 3.
     */
    public static void main(String[] args) {
        try {
            Held held = read(Path.of(args[0]));
            System.out.println(held.log() + " " + held.first() + " " + held.last());
        } catch (IOException e) {
            System.out.println(e.getClass() == IOException.class ? e.getMessage() : e.toString());
            System.exit(DAMAGED);
        }
    }
}
