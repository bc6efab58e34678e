package io.synod.learner.state;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.session.EntryKey;
import io.synod.learner.session.Session;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LabeledCopy;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.LabeledValue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Erases values in a snapshot. A snapshot has the bytes of the values that waited for earlier values of their sessions.
 * Only the sessions of the snapshot are decoded, since its keys and streams may take a hundred megabytes.
 */
public final class BufferedValues {

    private BufferedValues() {}

    /**
     * Returns a snapshot in which the chosen copies are erased; null if no copy is to be erased.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    public static @Nullable LearnerSnapshot erase(LearnerSnapshot snapshot, Predicate<LabeledCopy> erases) {
        return rewrite(snapshot, LabeledCopy.erasing(erases));
    }

    /** As {@link #erase}, for any edit. */
    public static @Nullable LearnerSnapshot rewrite(LearnerSnapshot snapshot, LabeledCopy.Edit edit) {
        Bytes state = snapshot.state();
        SnapshotCodec.Sessions part = SnapshotCodec.sessionsIn(state);
        boolean isChanged = false;
        int length = 0;
        for (Session session : part.sessions()) {
            length += SnapshotCodec.SESSION_BYTES;
            for (Session.Buffered piece : List.copyOf(session.buffered())) {
                Session.Buffered edited = rewrite(piece, edit);
                if (edited != null) {
                    session.replace(edited);
                    isChanged = true;
                }
                length += SnapshotCodec.length(edited == null ? piece : edited);
            }
        }
        if (!isChanged) {
            return null;
        }
        ByteBuffer sessions = ByteBuffer.allocate(length);
        for (Session session : part.sessions()) {
            SnapshotCodec.write(session, sessions);
            session.buffered().forEach(piece -> SnapshotCodec.write(piece, sessions));
        }
        return new LearnerSnapshot(snapshot.instance(), snapshot.logId(), List.of(state.slice(0, part.start()),
                Bytes.wrap(sessions.array()), state.slice(part.end(), state.length() - part.end())));
    }

    private static Session.@Nullable Buffered rewrite(Session.Buffered piece, LabeledCopy.Edit edit) {
        LogEntry.Values block = piece.values();
        EntryKey key = piece.key();
        byte @Nullable [] body = null;
        for (LabeledCopy copy : LabeledCopy.allIn(block, key != null)) {
            Bytes replacement = edit.of(copy);
            if (replacement != null) {
                body = body == null ? block.body().toByteArray() : body;
                replacement.copyTo(body, copy.value().whole().offsetIn(block.body()));
            }
        }
        return body == null ? null : new Session.Buffered(
                new LogEntry.Values(block.session(), block.firstNumber(), block.count(), Bytes.wrap(body)),
                key == null || key.original() != null
                        ? key
                        : new EntryKey(key.digest(), RewrittenBatch.digestsOfKeyed(block)));
    }

    /**
     * Returns whether a value that waits in a snapshot is erased.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    public static boolean areErasedIn(LearnerSnapshot snapshot) {
        return SnapshotCodec.sessionsIn(snapshot.state()).sessions().stream()
                .flatMap(session -> session.buffered().stream()).anyMatch(BufferedValues::hasErased);
    }

    private static boolean hasErased(Session.Buffered piece) {
        EntryKey key = piece.key();
        if (key != null) {
            return key.original() != null;
        }
        for (Bytes value : ValueBlocks.valuesIn(piece.values().body())) {
            LabeledValue labeled = LabeledValue.of(value);
            if (labeled != null && labeled.isErased()) {
                return true;
            }
        }
        return false;
    }
}
