package io.synod;

/**
 * Counts the outcomes of the values that a process has appended and of the commands that it has called.
 *
 * @param decided how many are in the log
 * @param refused how many are certainly not in the log
 * @param unknown how many got no answer before the deadline
 * @param bytesUnderWay the size in bytes of those that have no outcome yet, plus 256 bytes for each of them
 */
public record Statistics(long decided, long refused, long unknown, long bytesUnderWay) {}
