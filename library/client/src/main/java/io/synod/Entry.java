package io.synod;

/**
 * A value of the log, together with its position.
 *
 * @param position the value's position in the log
 * @param value the value
 */
public record Entry<T>(Position position, T value) {}
