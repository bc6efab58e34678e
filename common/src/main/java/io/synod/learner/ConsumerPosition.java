package io.synod.learner;

import io.synod.protocol.stream.Place;

/**
 * A consumer's name and position, as the log's state keeps them (rule T8).
 *
 * @param position the position from which the consumer continues to read
 * @param movedMillis the log's time when the consumer was last moved, in milliseconds since 1970; 0 if the instance of
 *     that move had no timestamp
 */
public record ConsumerPosition(String name, Place position, long movedMillis) {}
