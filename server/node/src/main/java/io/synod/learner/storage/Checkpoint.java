package io.synod.learner.storage;

import io.synod.protocol.LogId;
import java.nio.charset.StandardCharsets;

/**
 * What is known of a checkpoint: an application's bytes, and with them what the log amounts to there.
 *
 * @param name tells apart the checkpoints of several applications; empty for those without one
 * @param instance the last instance that it includes
 * @param logId the log
 * @param timeMillis when it was stored, in milliseconds since 1970
 * @param bytes how many bytes of the application's it holds
 */
public record Checkpoint(String name, long instance, LogId logId, long timeMillis, long bytes) {

    /** How long a name may be in UTF-8. */
    public static final int NAME_BYTES_MAX = 100;

    /** Returns whether a text may name checkpoints: any that is not too long, also the empty one, which stands for no name. */
    public static boolean isName(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
    }
}
