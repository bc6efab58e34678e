package io.synod.learner.session;

import io.synod.protocol.LogPosition;

/**
 * A consumer's name and position, as the log's state keeps them (rule T8).
 *
 * @param position the position from which the consumer continues to read
 * @param movedMillis the timestamp of the instance that last changed the consumer's position, in milliseconds since
 *     1970; 0 if that instance had no timestamp
 */
public record ConsumerPosition(String name, LogPosition position, long movedMillis) {}
