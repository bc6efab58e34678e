package io.synod.checkpoint;

import io.synod.protocol.LogId;
import java.nio.charset.StandardCharsets;

/**
 * Describes a checkpoint, which holds an application's bytes and, unless it is bare (rule O7), the log's state at the
 * same instance.
 *
 * @param name tells apart the checkpoints of several applications; empty for a checkpoint without a name
 * @param instance the last instance that the checkpoint includes
 * @param logId the log
 * @param timeMillis when the checkpoint was stored, in milliseconds since 1970
 * @param bytes how many bytes of the application the checkpoint holds
 */
public record Checkpoint(String name, long instance, LogId logId, long timeMillis, long bytes) {

    /** The longest name, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 100;

    /** Returns whether a text is short enough to name checkpoints. The empty text stands for no name. */
    public static boolean isName(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
    }
}
