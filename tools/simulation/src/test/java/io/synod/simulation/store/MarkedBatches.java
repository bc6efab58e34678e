package io.synod.simulation.store;

import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import io.synod.simulation.node.CheckedAcceptorStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** Batches of which any 16 bytes in a file tell the batch. */
public final class MarkedBatches {

    private static final int MAGIC = 0xB47C4ED5;

    private MarkedBatches() {}

    public static Bytes of(int id, int length) {
        ByteBuffer batch = ByteBuffer.allocate(length);
        while (batch.remaining() >= Long.BYTES) {
            batch.putInt(MAGIC).putInt(id);
        }
        return Bytes.wrap(batch.array());
    }

    /** Returns the id of a batch; 0 for one without a mark. */
    public static int idOf(Bytes batch) {
        return batch.length() >= Long.BYTES && batch.intAt(0) == MAGIC ? batch.intAt(Integer.BYTES) : 0;
    }

    /** Returns the ids of the batches that have left bytes in a tree of files. */
    public static Set<Integer> below(Path top) throws IOException {
        Set<Integer> ids = new TreeSet<>();
        for (Path file : StoreFiles.tree(top)) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.isDirectory(file) ? new byte[0] : CheckedAcceptorStore.read(file));
            // A mark that a later write has cut short could pass for another, so two marks in a row must agree.
            for (int at = 0; at <= bytes.limit() - 2 * Long.BYTES; at++) {
                if (bytes.getInt(at) == MAGIC && bytes.getLong(at) == bytes.getLong(at + Long.BYTES)) {
                    ids.add(bytes.getInt(at + Integer.BYTES));
                }
            }
        }
        return ids;
    }
}
