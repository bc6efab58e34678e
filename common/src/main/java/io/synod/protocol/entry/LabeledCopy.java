package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a labeled value, which may be erased. The log may have several copies of a value, and copies that
 * it never delivers: duplicates, and the values of appends that have failed.
 *
 * @param number the value's number in its session; all values of an append have the same number
 * @param value shares the array of the block that holds the copy
 * @param length how many bytes the copy takes in its block, also if it is erased
 */
public record LabeledCopy(SessionId session, long number, LabeledValue value, int length) {

    /** Gives the bytes that replace a copy, which have its length; null if the copy stays. */
    @FunctionalInterface
    public interface Edit {
        @Nullable
        Bytes of(LabeledCopy copy);
    }

    /** Returns the edit that erases the chosen copies. Only those that are not erased yet are offered. */
    public static Edit erasing(Predicate<LabeledCopy> erases) {
        return copy -> {
            if (copy.value.isErased() || !erases.test(copy)) {
                return null;
            }
            byte[] erased = copy.value.whole().toByteArray();
            copy.value.eraseIn(erased, copy.value.whole());
            return Bytes.wrap(erased);
        };
    }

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
                Bytes bytes = append == null ? value : append.value(i);
                LabeledValue labeled = LabeledValue.of(bytes);
                if (labeled != null) {
                    copies.add(new LabeledCopy(block.session(), number, labeled, bytes.length()));
                }
            }
            number++;
        }
        return copies;
    }
}
