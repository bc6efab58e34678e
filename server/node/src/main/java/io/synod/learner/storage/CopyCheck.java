package io.synod.learner.storage;

import io.synod.protocol.LogId;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;

/**
 * Reads all of a copy of a learner's data directory, and changes nothing in it. A learner finds damage in its store only where somebody
 * reads, so a copy that nobody has read may lack values.
 */
public final class CopyCheck {

    private static final int DAMAGED = 3;

    /**
     * What a copy holds.
     *
     * @param log the log of its last instance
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
     * Reads the copy in the directory that the only argument names. The command line, which has no engine, starts this for backups that
     * list no checksums. It prints {@code LOG FIRST LAST}, or what is damaged and ends with status 3.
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
