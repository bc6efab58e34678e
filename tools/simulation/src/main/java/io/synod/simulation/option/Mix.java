package io.synod.simulation.option;

/** Which part of the space of options seeds are drawn from. */
public enum Mix {
    /** Runs like those of {@link #ERASURES}, in which all clients run commands of aggregates on the same streams. */
    AGGREGATES,
    /** Everything, each fault and each operation on its own; in a tenth of the seeds as {@link #OPERATIONS}. */
    BROAD,
    /** Runs of several other mixes at the newest protocol level, in which applications write by URL. */
    CONNECTIONS,
    /** Small clusters with few instances whose nodes crash and restart often. */
    CRASHES,
    /**
     * Proposers and acceptors that crash and restart all the time, and links that fail, so that leaders change often.
     */
    DUELS,
    /** Several proposers that take the lead from each other all the time. */
    ELECTIONS,
    /** Shorter runs like those of {@link #STREAMS}, some with applications, in which an operator erases streams. */
    ERASURES,
    /** Acceptors on volatile storage that crash while the log is being formed. */
    FORMING,
    /** Acceptors that store little, and a learner that goes down and never returns: values are decided all the same. */
    FULL,
    /**
     * Learners that keep much or all of the log while bits flip, files vanish and peers' calls fail. Some have small
     * disks or none. Members change, and users are those of {@link #ERASURES}.
     */
    HISTORY,
    /**
     * Five acceptors of whom two promise and four decide, and leaders that fail before what they propose is decided: an
     * instance keeps values of several ballots, each at few acceptors.
     */
    LEFTOVERS,
    /**
     * Nodes that are added, removed and replaced all the time, while leaders change; in a quarter of the seeds these
     * are replicas.
     */
    MEMBERS,
    /**
     * All operations in every run: changes of members, rejoins, recoveries, restores, an upgrade, exclusions and reads.
     */
    OPERATIONS,
    /** Runs of several other mixes with streams, in which processes contend for a consumer, and operators reset it. */
    OWNERS,
    /**
     * All acceptors lose their stores, again and again, and another log continues from what learners have; all else as
     * in the broad mix.
     */
    RECOVERIES,
    /** Acceptors that often forget what they knew and are told to rejoin, while leaders change often. */
    REJOINS,
    /** Small windows, soon expiring sessions, resent and forwarded values. */
    SESSIONS,
    /**
     * Learners that often lose their stores, and begin at snapshots of peers that keep little of the log. Users are
     * those of {@link #ERASURES}, and erasures are rare.
     */
    SNAPSHOTS,
    /**
     * Learners whose stores fill up, fail or are of another log, and that give each other wrong batches, while
     * acceptors trim often.
     */
    STORES,
    /**
     * Values with streams, appends with conditions, and consumers, in clusters that are drawn as those of several other
     * mixes.
     */
    STREAMS,
    /** Queues and tables so small that they are often full. */
    TIGHT,
    /** Frequent trims, learners that lag, leaders that were behind. */
    TRIMMING;

    /** Whether every run has streams. */
    boolean isAboutStreams() {
        return this == STREAMS || hasErasures();
    }

    /** Whether an operator erases streams in every run. These runs are shorter. */
    boolean hasErasures() {
        return this == ERASURES || this == HISTORY || this == SNAPSHOTS;
    }
}
