package io.synod.peers;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.raft.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * The map of each server of JGroups-raft. Entries begin with eight bytes for the client. An operation on the map
 * follows as a byte, the key and the value; zeros, or nothing, leave the map alone. What it answers begins with its
 * length.
 */
final class JGroupsMap implements StateMachine {

    static final byte PUT = 1;
    static final byte GET = 2;
    /** What an entry has before the value. */
    static final int HEAD_BYTES = Long.BYTES + 1 + Integer.BYTES;

    private static final byte[] NO_VALUE = new byte[Integer.BYTES];

    /** Values with their lengths before them, as they are answered. */
    private final Map<Integer, byte[]> answers = new ConcurrentHashMap<>();

    static boolean isGet(byte[] entry) {
        return operation(entry, 0, entry.length) == GET;
    }

    private static byte operation(byte[] data, int offset, int length) {
        return length < HEAD_BYTES ? 0 : data[offset + Long.BYTES];
    }

    @Override
    public byte @Nullable [] apply(byte[] data, int offset, int length, boolean serialize) {
        byte operation = operation(data, offset, length);
        if (operation == 0) {
            return null;
        }
        int key = ByteBuffer.wrap(data).getInt(offset + Long.BYTES + 1);
        if (operation == GET) {
            return answers.getOrDefault(key, NO_VALUE);
        }
        int valueBytes = length - HEAD_BYTES;
        answers.put(key, ByteBuffer.allocate(Integer.BYTES + valueBytes).putInt(valueBytes)
                .put(data, offset + HEAD_BYTES, valueBytes).array());
        return NO_VALUE;
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
        answers.clear();
        for (int left = in.readInt(); left > 0; left--) {
            int key = in.readInt();
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            answers.put(key, answer);
        }
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
        out.writeInt(answers.size());
        for (Map.Entry<Integer, byte[]> entry : answers.entrySet()) {
            out.writeInt(entry.getKey());
            out.writeInt(entry.getValue().length);
            out.write(entry.getValue());
        }
    }
}
