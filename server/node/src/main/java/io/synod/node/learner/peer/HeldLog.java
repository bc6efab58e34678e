package io.synod.node.learner.peer;

import io.synod.protocol.LogId;
import io.synod.protocol.message.PrefixHash;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A learner's response to {@code GET /peer/holding}.
 *
 * @param learner the id of the learner, which a caller cannot tell from a configured address
 * @param log the learner's log; unknown until the learner has heard an acceptor
 * @param hashes the learner's recent rolling hashes (rule S13); none from a busy learner
 */
public record HeldLog(int learner, LogId log, Holding holding, List<PrefixHash> hashes) {

    private static final String HASH = "hash ";

    /** The log's id is in a header of the response. */
    List<String> toLines() {
        List<String> lines = new ArrayList<>(HoldingLines.of(holding));
        lines.addFirst(Integer.toString(learner));
        hashes.forEach(one -> lines.add(HASH + one.instance() + " " + one.hash()));
        return lines;
    }

    /** Ignores further lines, so that a later version can add some. */
    static HeldLog ofLines(LogId log, List<String> lines) throws IOException {
        Iterator<String> in = lines.iterator();
        try {
            return new HeldLog(Integer.parseInt(in.next()), log, HoldingLines.read(in),
                    lines.stream().filter(line -> line.startsWith(HASH)).limit(Long.SIZE).map(HeldLog::hashIn)
                            .toList());
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IOException("what it says of its log cannot be understood: " + e, e);
        }
    }

    private static PrefixHash hashIn(String line) {
        Iterator<String> in = List.of(line.substring(HASH.length()).split(" ", -1)).iterator();
        return new PrefixHash(Long.parseLong(in.next()), Long.parseLong(in.next()));
    }
}
