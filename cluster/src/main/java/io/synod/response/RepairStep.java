package io.synod.response;

/**
 * The response to {@code POST /actuator/repair}. Instances are named as in {@code 4-7,12}.
 *
 * @param needsFiles whether the copy's files must be sent, since the learner does not see them on its own host
 * @param offered what the copy has of the learner's log
 * @param gained what the learner has taken in this step
 * @param hasMore whether the learner would take more in a further step
 */
public record RepairStep(boolean needsFiles, String offered, String gained, boolean hasMore) {}
