package io.synod.learner;

import io.synod.protocol.stream.Place;

/**
 * A consumer: a name with a position, which the log's state keeps (rule T8).
 *
 * @param position where it reads on
 * @param movedMillis the log's time at its last move, in milliseconds since 1970; 0 if that instance had none
 */
public record ConsumerPosition(String name, Place position, long movedMillis) {}
