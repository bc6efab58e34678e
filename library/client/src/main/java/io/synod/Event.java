package io.synod;

import java.time.Instant;

/**
 * What a command has {@linkplain CommandContext#emit emitted}.
 *
 * @param position where the command stands in the log; several events may have the same
 * @param time the log's time at the command; the beginning of 1970 if the log has no time
 * @param value a copy of what was emitted, which all listeners share
 */
public record Event<E>(Position position, Instant time, E value) {}
