package io.synod.node.reading.subscription;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Interest;
import io.synod.node.learner.log.ObjectSelection;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadParameters;
import io.synod.protocol.SessionId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a WebSocket asks for.
 *
 * @param start where to begin
 * @param client the session whose values are wanted, or null for all
 * @param logId names the log that the position is one of; null if the client did not say
 * @param progress whether to say up to where everything was sent, when there is nothing more to send
 */
public record Subscription(ReadParameters.Start start, @Nullable SessionId client, @Nullable String logId,
        boolean progress, ReadFence fence) {

    /**
     * Reads the query; a ticket in it was taken before.
     *
     * @throws ProblemException if something is not allowed
     */
    public static Subscription of(Map<String, String[]> query, DeliveredLog log) {
        ReadParameters parameters = new ReadParameters(query, "from", "stream", "client", "log", "progress", "ticket",
                "consumer", "epoch");
        return new Subscription(parameters.start(log, "latest"), parameters.client(), parameters.log(),
                parameters.flag("progress"), parameters.fence(log));
    }

    /** Returns a subscription that begins at the same position, and gets only the values of a replicated object. */
    public Subscription ofObject(String name) {
        return new Subscription(
                new ReadParameters.Start(start.position(), false, null, new ObjectSelection(name), true, false), null,
                logId,
                true, fence);
    }

    /** Returns the replicated object whose values are wanted; null for none. */
    @Nullable
    String object() {
        return start.selection() instanceof ObjectSelection(String name) ? name : null;
    }

    /** Returns what wakes the subscriber. */
    Interest interest() {
        return new Interest(client, start.streams(), progress, Long.MAX_VALUE, object());
    }
}
