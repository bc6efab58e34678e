package io.synod;

import java.time.Instant;

/**
 * A stream in a {@link StreamPage}.
 *
 * @param position the position of the stream's last value
 * @param time the log's time when that value was appended, or {@link Instant#EPOCH} if the value has no time
 */
public record StreamSummary(String name, Position position, Instant time) {}
