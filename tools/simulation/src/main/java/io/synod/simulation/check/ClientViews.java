package io.synod.simulation.check;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.LogEntry;

/**
 * Says what a client must be shown of a batch (rule M26), by the layout that {@code docs/internals/wire-format.md}
 * gives.
 */
final class ClientViews {

    /** The level follows the entry's kind and length, the distance, and the number of the membership. */
    private static final int LEVEL_AT = 1 + 3 * Integer.BYTES;

    private ClientViews() {}

    static Bytes of(Bytes batch) {
        if (LogEntry.Members.in(batch) == null || batch.at(LEVEL_AT) <= Levels.OF_CLIENTS) {
            return batch;
        }
        byte[] view = batch.toByteArray();
        view[LEVEL_AT] = Levels.OF_CLIENTS;
        return Bytes.wrap(view);
    }
}
