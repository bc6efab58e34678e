package io.synod;

/**
 * Counts the values and commands that a process has submitted, grouped by outcome.
 *
 * @param decided how many values and commands are in the log
 * @param refused how many values and commands are certainly not in the log
 * @param unknown how many values and commands got no answer before the deadline
 * @param bytesUnderWay the size in bytes of the values and commands that have no outcome yet, plus 256 bytes for each
 *     of them
 */
public record Statistics(long decided, long refused, long unknown, long bytesUnderWay) {}
