package io.synod.response;

/**
 * The response of a learner that has read the backup for a new log.
 *
 * @param level the protocol level at which the new log begins
 * @param raised whether erasures need that level, although the backup's log was below it where the new log takes over
 */
public record StagedLevel(int level, boolean raised) {}
