package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Says which sessions have values in a batch. An acceptor makes one outline of each batch, and uses it to find out
 * which parts of that batch each client needs. Immutable.
 */
public final class BatchOutline {

    /** A block of values, and the offsets at which its entry begins and ends in the batch. */
    private record Block(LogEntry.Values values, boolean keyed, int start, int end) {}

    private final Bytes batch;
    private final List<Block> blocks = new ArrayList<>();
    private final TreeSet<SessionId> sessions = new TreeSet<>();
    private boolean hasOnlyValues = true;
    private boolean hasKeys;

    /** Reads the entries of a batch, but not the values in them. The batch may be malformed. */
    public BatchOutline(Bytes batch) {
        this.batch = batch;
        EntryReader reader = new EntryReader(batch, Levels.ENVELOPES);
        int start = 0;
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            if (entry instanceof LogEntry.Values values) {
                add(new Block(values, false, start, reader.position()));
            } else if (entry instanceof LogEntry.KeyedValue keyed) {
                add(new Block(keyed.value(), true, start, reader.position()));
            } else {
                hasOnlyValues &= entry instanceof LogEntry.Timestamp;
            }
            start = reader.position();
        }
        hasOnlyValues &= !reader.isMalformed();
    }

    private void add(Block block) {
        blocks.add(block);
        sessions.add(block.values.session());
        hasKeys |= block.keyed;
        hasOnlyValues &= SessionSets.canHold(block.values.session());
    }

    /**
     * Returns whether the batch concerns a client, given the client's sessions in {@code own}. A batch concerns the
     * client if it holds values of those sessions. A batch that holds anything other than values and a timestamp
     * concerns every client.
     */
    public boolean concerns(List<SessionId> own) {
        for (int i = 0; i < own.size(); i++) {
            if (sessions.contains(own.get(i))) {
                return true;
            }
        }
        return !hasOnlyValues;
    }

    /**
     * Returns whether a client may have to ask a learner for the position of a value in this batch. A client asks if
     * its value has an idempotency key, or follows values of another client.
     */
    public boolean needsLocating() {
        return hasKeys || sessions.size() > 1;
    }

    /**
     * Returns the {@link Envelopes} for one client. A single {@link LogEntry.OtherSessions} entry replaces the blocks
     * of all other sessions, at the place of the first such block. The timestamp is left out.
     *
     * @param own the client's sessions
     * @return null if the batch has no values of other sessions, or cannot be summarized. A batch can be summarized if
     *     it is well-formed, all its session ids are in range, and it holds only values and a timestamp. Other kinds of
     *     entry rule out a summary, because the summary would lose their order relative to the blocks
     */
    public @Nullable Bytes envelopesFor(List<SessionId> own) {
        if (!hasOnlyValues || own.containsAll(sessions)) {
            return null;
        }
        EntryWriter writer = new EntryWriter(0);
        boolean summarized = false;
        for (Block block : blocks) {
            if (own.contains(block.values.session())) {
                Envelopes.write(block.values, block.keyed, batch.slice(block.start, block.end - block.start), writer);
            } else if (!summarized) {
                summarized = true;
                writer.otherSessions(summarizeAllBut(own));
            }
        }
        return writer.take();
    }

    private LogEntry.OtherSessions summarizeAllBut(List<SessionId> own) {
        int count = 0;
        int bytes = 0;
        for (Block block : blocks) {
            if (!own.contains(block.values.session())) {
                count++;
                bytes += block.values.body().length();
            }
        }
        List<SessionId> others = new ArrayList<>(sessions);
        others.removeAll(own);
        return new LogEntry.OtherSessions(others, count, bytes);
    }
}
