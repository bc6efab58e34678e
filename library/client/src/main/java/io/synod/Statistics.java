package io.synod;

/**
 * What became of what a process submitted: values that it appended, and commands that it called.
 *
 * @param decided how many are in the log
 * @param refused how many are certainly not
 * @param unknown of how many nobody said anything until the deadline
 * @param bytesUnderWay how many bytes have no outcome yet, with 256 more for each value
 */
public record Statistics(long decided, long refused, long unknown, long bytesUnderWay) {}
