package io.synod.cli.backup;

/** Says why a learner's log begins where it does, as far as its holding tells. */
enum Cut {
    /** The learner has the whole log, or as much as a limit of the cluster's policy allows. */
    POLICY,
    /** The policy has a limit, and nothing suggests another cause. */
    PRESUMED_POLICY,
    /** The learner is well within the policy's limits, and another learner may have earlier instances. */
    DOUBTFUL,
    /** The learner holds less than the policy keeps, or has failed to say what it keeps. */
    NOT_POLICY
}
