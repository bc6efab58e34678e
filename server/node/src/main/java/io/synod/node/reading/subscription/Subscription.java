package io.synod.node.reading.subscription;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadCursor;
import io.synod.node.reading.ReadParameters;
import io.synod.read.ReadEnd;
import io.synod.read.ReadStart;
import java.util.Map;

/**
 * What a subscriber reads.
 *
 * @param progress whether to say up to where everything was sent, when there is nothing more to send
 */
public record Subscription(ReadCursor cursor, boolean progress) {

    /**
     * Reads the query of a WebSocket; a ticket in it was taken before.
     *
     * @throws ProblemException if something is not allowed
     */
    public static Subscription of(Map<String, String[]> query, DeliveredLog log) {
        ReadParameters given =
                new ReadParameters(query, "from", "stream", "header", "client", "log", "progress", "ticket",
                        "consumer", "epoch");
        return new Subscription(
                new ReadCursor(log, given.read(ReadStart.Edge.LATEST), false, ReadEnd.NONE, given.headers()),
                given.flag("progress", false));
    }
}
