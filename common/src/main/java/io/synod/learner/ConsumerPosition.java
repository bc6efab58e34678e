package io.synod.learner;

import io.synod.protocol.stream.Place;

/**
 * A consumer's name and position, as the log's state keeps them (rule T8).
 *
 * @param position the position from which the consumer continues to read
 * @param movedMillis the log's time at its last move, in milliseconds since 1970; 0 if that instance had none
 */
public record ConsumerPosition(String name, Place position, long movedMillis) {}
