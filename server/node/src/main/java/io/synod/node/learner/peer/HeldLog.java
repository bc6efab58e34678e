package io.synod.node.learner.peer;

import io.synod.protocol.LogId;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * A learner's answer to {@code GET /peer/holding}.
 *
 * @param learner the id of the learner, which a caller cannot tell from a configured address
 * @param log the learner's log; unknown until the learner has heard an acceptor
 */
public record HeldLog(int learner, LogId log, Holding holding) {

    /** The log's id is in a header of the answer. */
    List<String> toLines() {
        return Stream.concat(Stream.of(Integer.toString(learner)), HoldingLines.of(holding).stream()).toList();
    }

    /** Ignores further lines, so that a later version can add some. */
    static HeldLog ofLines(LogId log, List<String> lines) throws IOException {
        Iterator<String> in = lines.iterator();
        try {
            return new HeldLog(Integer.parseInt(in.next()), log, HoldingLines.read(in));
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IOException("what it says of its log cannot be understood: " + e, e);
        }
    }
}
