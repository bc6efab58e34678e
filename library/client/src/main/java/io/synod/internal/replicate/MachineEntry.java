package io.synod.internal.replicate;

import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How the log holds a command: a mark, the machine's name, who called, and the command. Other values, and those of other machines, are passed
 * over.
 */
public final class MachineEntry {

    /** Drawn at random once, so that no value of an application begins with it; the last byte is the version of what follows. */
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

    /** Whether a value is the command of a replicated object, of whichever name. */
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

    /** Returns what follows the name; null if the value is no command of this machine. */
    @Nullable
    StateReader read(ByteBuffer value) {
        if (!startsWith(value, head)) {
            return null;
        }
        return new StateReader(value.array(), value.arrayOffset() + value.position() + head.length,
                value.remaining() - head.length);
    }
}
