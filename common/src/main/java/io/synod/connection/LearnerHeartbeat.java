package io.synod.connection;

import io.synod.protocol.LogId;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * What a learner says about itself when a connection begins, and then once a second.
 *
 * @param log its log; unknown until the cluster has formed one
 * @param learners how many learners the cluster has
 * @param trouble why the learner delivers nothing, so that another may serve better; empty if it follows the log
 */
public record LearnerHeartbeat(LogId log, int id, int learners, String trouble) {

    public ByteBuffer toMessage() {
        Fields fields = new Fields();
        fields.room(Long.BYTES + 2 * Integer.BYTES).putLong(log.value()).putInt(id).putInt(learners);
        fields.putText(trouble);
        return fields.take();
    }

    public static LearnerHeartbeat read(ByteBuffer message) throws ProtocolException {
        return Fields.read(message, "the heartbeat",
                in -> new LearnerHeartbeat(new LogId(in.getLong()), in.getInt(), in.getInt(), Fields.text(in)));
    }
}
