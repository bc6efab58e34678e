package io.synod;

/**
 * A value of the log.
 *
 * @param position where it stands
 * @param value the value
 */
public record Entry<T>(Position position, T value) {}
