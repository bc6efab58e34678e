package io.synod.protocol.codec;

import io.synod.protocol.Ballot;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PromisePage;
import java.util.Collections;
import java.util.List;

/** Computes the size in bytes of a message's body, by counting what {@link MessageEncoder} would write. */
public final class MessageSize {

    private MessageSize() {}

    /** Returns the length of the message's body in bytes, without the header of its frame. */
    public static int of(Message message) {
        WireWriter counter = new WireWriter(null);
        MessageEncoder.encode(message, Levels.OLDEST, counter);
        return counter.length();
    }

    /** Returns the size in bytes of a promise page without entries, given how many acceptors the page lists. */
    public static int ofEmptyPromise(int acceptors) {
        return of(new PromisePage(Ballot.NONE, 1, 1, List.of(), 0, 0, LogId.UNKNOWN, StorageId.UNKNOWN,
                Collections.nCopies(acceptors, StorageId.UNKNOWN)));
    }

    /** Returns how many bytes an entry adds to a promise page, so that pages can be sized to fit a datagram. */
    public static int ofEntry(AcceptedEntry entry) {
        WireWriter counter = new WireWriter(null);
        MessageEncoder.entry(entry, counter);
        return counter.length();
    }
}
