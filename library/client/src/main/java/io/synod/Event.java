package io.synod;

import java.time.Instant;

/**
 * An event that a command has {@linkplain CommandContext#emit emitted}.
 *
 * @param position the command's position in the log. Several events may have the same position
 * @param time the log's time at the command, or {@link Instant#EPOCH} if the log has no time
 * @param value a duplicate of the emitted object. All listeners share this duplicate
 */
public record Event<E>(Position position, Instant time, E value) {}
