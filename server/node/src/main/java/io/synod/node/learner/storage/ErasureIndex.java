package io.synod.node.learner.storage;

import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.erasure.SpanPage;
import io.synod.storage.CheckedLineReader;
import io.synod.storage.CheckedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds spans in an {@link ErasureFile}, and notices if the file has lost any. The index divides the file into a
 * bounded number of blocks, which grow with the file. Not thread-safe.
 */
final class ErasureIndex {

    private static final int BLOCKS_MAX = 4_096;

    /**
     * The lines between two offsets, whose spans lie after one instance and up to another.
     *
     * @param sum the sum of the sound lines' hashes, which shows a line that is missing
     */
    record Block(long start, long end, long after, long through, long sum) {

        private Block and(Block next) {
            return new Block(start, next.end, Math.min(after, next.after), Math.max(through, next.through),
                    sum + next.sum);
        }
    }

    private final List<Block> blocks = new ArrayList<>();
    private ErasureFile file;
    private long blockBytes = 4 << 10;
    private final boolean isTidy;

    /** Reads a whole file, and notes its spans in a record. */
    ErasureIndex(ErasureFile file, ErasureRecord record) throws IOException {
        this.file = file;
        try (CheckedLineReader lines = new CheckedLineReader(file.path(), 0, Long.MAX_VALUE)) {
            long others = 0;
            for (String line = lines.next(); line != null; line = lines.next()) {
                ErasureSpan span = file.spanOf(line);
                add(line, span, lines.position());
                if (span == null) {
                    others++;
                } else {
                    record.note(span);
                }
            }
            isTidy = others == 1 && !lines.isDamaged();
            if (lines.isDamaged()) {
                file.warnOfDamage();
            }
        }
    }

    private void add(String line, @Nullable ErasureSpan span, long end) {
        Block block = new Block(end(), end, span == null ? Long.MAX_VALUE : span.after(),
                span == null ? 0 : span.instance(), line.hashCode());
        boolean fits = !blocks.isEmpty() && end() - blocks.getLast().start < blockBytes;
        blocks.add(fits ? blocks.removeLast().and(block) : block);
        if (blocks.size() == BLOCKS_MAX) {
            for (int i = 0; i < BLOCKS_MAX / 2; i++) {
                blocks.set(i, blocks.get(2 * i).and(blocks.get(2 * i + 1)));
            }
            blocks.subList(BLOCKS_MAX / 2, BLOCKS_MAX).clear();
            blockBytes *= 2;
        }
    }

    /** Returns the offset after the last sound line. */
    long end() {
        return blocks.isEmpty() ? 0 : blocks.getLast().end;
    }

    ErasureFile file() {
        return file;
    }

    List<Block> blocks() {
        return List.copyOf(blocks);
    }

    /** Returns whether the file had nothing but the name of its log and spans that count. */
    boolean isTidy() {
        return isTidy;
    }

    /** Returns whether the file still ends where the index does. */
    boolean endsWithFile() throws IOException {
        return Files.exists(file.path()) && Files.size(file.path()) == end();
    }

    /** Appends to a file in which all spans count. The spans are durable on return. */
    void append(List<ErasureSpan> spans) throws IOException {
        List<String> lines = spans.stream().map(ErasureFile::lineOf).toList();
        CheckedLines.append(file.path(), lines);
        file = new ErasureFile(file.path(), file.log(), ErasureFile.ALL);
        for (int i = 0; i < lines.size(); i++) {
            add(lines.get(i), spans.get(i), end() + CheckedLines.checked(lines.get(i)).length() + 1);
        }
    }

    /** Offers the file's spans to a page, and returns false if any may be missing. */
    boolean offerTo(SpanPage page) throws IOException {
        Consumer<String> offer = line -> {
            ErasureSpan span = file.spanOf(line);
            if (span != null) {
                page.offer(span);
            }
        };
        for (Block block : blocks.stream().filter(one -> page.concerns(one.after, one.through))
                .sorted(Comparator.comparingLong(Block::after)).toList()) {
            if (!page.endsBefore(block.after + 1) && !read(block, offer)) {
                return false;
            }
        }
        return true;
    }

    /** Reads the sound lines of a block, and returns whether they are still the same. */
    boolean read(Block block, Consumer<String> consumer) throws IOException {
        try (CheckedLineReader lines = new CheckedLineReader(file.path(), block.start, block.end)) {
            long sum = 0;
            for (String line = lines.next(); line != null; line = lines.next()) {
                sum += line.hashCode();
                consumer.accept(line);
            }
            return sum == block.sum;
        }
    }
}
