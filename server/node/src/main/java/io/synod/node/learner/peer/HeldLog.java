package io.synod.node.learner.peer;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A learner's answer to {@code GET /peer/holding}.
 *
 * @param learner the id of the learner, which a caller cannot tell from a configured address
 * @param log the learner's log; unknown until the learner has heard an acceptor
 */
public record HeldLog(int learner, LogId log, Holding holding) {

    /** The log's id is in a header of the answer. */
    List<String> toLines() {
        Holding.Lack lack = holding.lack();
        return List.of(Integer.toString(learner), Boolean.toString(holding.hasDisk()), Long.toString(holding.first()),
                Long.toString(holding.last()), lack.holes().toString(), Long.toString(lack.behindThrough()),
                Long.toString(lack.givenUpThrough()), line(holding.policy().toLimits()),
                line(holding.ordered()), line(holding.limits().toLimits()), line(holding.reach()));
    }

    private static String line(ChosenLimits limits) {
        return limits.ageMillis() + " " + limits.bytes() + " " + limits.instances();
    }

    /** Ignores further lines, so that a later version can add some. */
    static HeldLog ofLines(LogId log, List<String> lines) throws IOException {
        Iterator<String> in = lines.iterator();
        try {
            return new HeldLog(Integer.parseInt(in.next()), log,
                    new Holding(Boolean.parseBoolean(in.next()), Long.parseLong(in.next()), Long.parseLong(in.next()),
                            new Holding.Lack(InstanceRanges.parse(in.next()), Long.parseLong(in.next()),
                                    Long.parseLong(in.next())),
                            Retention.of(limits(in.next())), limits(in.next()),
                            Retention.of(limits(in.next())), limits(in.next())));
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IOException("what it says of its log cannot be understood: " + e, e);
        }
    }

    private static ChosenLimits limits(String line) {
        Iterator<String> in = List.of(line.split(" ", -1)).iterator();
        return new ChosenLimits(Long.parseLong(in.next()), Long.parseLong(in.next()), Long.parseLong(in.next()));
    }
}
