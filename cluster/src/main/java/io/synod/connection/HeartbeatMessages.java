package io.synod.connection;

import io.synod.protocol.LogId;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** The bytes of a learner's heartbeat. */
public final class HeartbeatMessages {

    private HeartbeatMessages() {}

    public static ByteBuffer write(LearnerHeartbeat heartbeat) {
        Fields fields = new Fields();
        fields.room(Long.BYTES + 2 * Integer.BYTES).putLong(heartbeat.log().value()).putInt(heartbeat.id())
                .putInt(heartbeat.learners());
        fields.putText(heartbeat.trouble());
        fields.room(Long.BYTES).putLong(heartbeat.timeMillis());
        return fields.take();
    }

    public static LearnerHeartbeat read(ByteBuffer message) throws ProtocolException {
        return Fields.read(message, "the heartbeat",
                in -> new LearnerHeartbeat(new LogId(in.getLong()), in.getInt(), in.getInt(), Fields.text(in),
                        in.hasRemaining() ? in.getLong() : 0));
    }
}
