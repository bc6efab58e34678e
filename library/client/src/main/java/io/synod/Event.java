package io.synod;

import java.time.Instant;

/**
 * An event that a command has {@linkplain CommandContext#emit emitted}.
 *
 * @param position the command's position in the log. Several events may have the same position
 * @param time the command's {@linkplain CommandContext#now time in the log}, or {@link Instant#EPOCH} if the log
 *     recorded no time for the command
 * @param value a duplicate of the emitted object. All listeners share this duplicate
 */
public record Event<E>(Position position, Instant time, E value) {}
