package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import java.util.ArrayList;
import java.util.List;

/**
 * One copy of a labeled value that is not erased. The log may have several copies of a value, and copies that it never
 * delivers: duplicates, and the values of appends that have failed.
 *
 * @param number the value's number in its session; all values of an append have the same number
 * @param value shares the array of the block that holds the copy
 */
public record LabeledCopy(SessionId session, long number, LabeledValue value) {

    /** Returns the copies in the entries of a decided batch, which may be {@linkplain RewrittenBatch rewritten}. */
    public static List<LabeledCopy> allIn(Bytes batch) {
        List<LabeledCopy> copies = new ArrayList<>();
        EntryReader reader = new EntryReader(RewrittenBatch.entriesOf(batch), Levels.BOUND);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            if (entry instanceof LogEntry.Values block) {
                copies.addAll(allIn(block, false));
            } else if (entry instanceof LogEntry.KeyedValue keyed) {
                copies.addAll(allIn(keyed.value(), true));
            }
        }
        return copies;
    }

    /**
     * Returns the copies in a block; none if the block is malformed.
     *
     * @param isKeyed whether the block's one value has a key, so that the value may be an append
     */
    public static List<LabeledCopy> allIn(LogEntry.Values block, boolean isKeyed) {
        if (!ValueBlocks.isWellFormed(block)) {
            return List.of();
        }
        List<LabeledCopy> copies = new ArrayList<>();
        long number = block.firstNumber();
        for (Bytes value : ValueBlocks.valuesIn(block.body())) {
            AtomicAppend append = isKeyed ? AtomicAppend.read(value) : null;
            for (int i = 0; i < (append == null ? 1 : append.values().size()); i++) {
                LabeledValue labeled = LabeledValue.of(append == null ? value : append.value(i));
                if (labeled != null && !labeled.isErased()) {
                    copies.add(new LabeledCopy(block.session(), number, labeled));
                }
            }
            number++;
        }
        return copies;
    }
}
