package io.synod.internal.replicate;

import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the value that holds a command in the log: a mark, the object's name, the caller, and the command. Reading passes over other
 * values, and over the commands of other objects.
 */
public final class MachineEntry {

    /** The mark was drawn at random, so that no value of an application begins with it. Its last byte is the version of what follows. */
    private static final byte[] MARK = {(byte) 0xB3, 0x1E, (byte) 0x97, 0x5C, 0x08, (byte) 0xE4, 0x62, 1};

    private final byte[] head;

    MachineEntry(String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        if (text.length == 0 || text.length > 100) {
            throw new IllegalArgumentException("the name '" + name + "' must have 1 to 100 bytes");
        }
        head = Arrays.copyOf(MARK, MARK.length + 1 + text.length);
        head[MARK.length] = (byte) text.length;
        System.arraycopy(text, 0, head, MARK.length + 1, text.length);
    }

    /** Returns whether a value is the command of any replicated object. */
    public static boolean isCommand(ByteBuffer value) {
        return startsWith(value, MARK);
    }

    private static boolean startsWith(ByteBuffer value, byte[] start) {
        boolean same = value.remaining() >= start.length;
        for (int i = 0; same && i < start.length; i++) {
            same = value.get(value.position() + i) == start[i];
        }
        return same;
    }

    byte[] write(long caller, long number, byte[] command) {
        StateWriter out = new StateWriter();
        out.writeRaw(head);
        out.writeLong(caller);
        out.writeLong(number);
        out.writeRaw(command);
        return out.toByteArray();
    }

    /** Returns a reader of what follows the name; null if the value is no command of this object. */
    @Nullable
    StateReader read(ByteBuffer value) {
        if (!startsWith(value, head)) {
            return null;
        }
        return new StateReader(value.array(), value.arrayOffset() + value.position() + head.length,
                value.remaining() - head.length);
    }
}
