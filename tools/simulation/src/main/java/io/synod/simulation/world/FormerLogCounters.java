package io.synod.simulation.world;

/** What the members that recoveries left out did in their former logs. Written by one thread, the run's. */
public final class FormerLogCounters {

    /** The acceptors, replicas and learners that stayed in a former log with their stores. */
    public long members;
    /** How often such a member outlasted a further recovery. */
    public long outlastedRecoveries;
    /** The instances that logs decided after their end. */
    public long decided;
    public long restarts;
    /** The members that were told of their log's end. */
    public long told;
    /** The restarts of members that had been told. */
    public long restartsAfterTold;

    @Override
    public String toString() {
        return "former logs: " + members + " members stayed (" + outlastedRecoveries
                + " times over a further recovery, " + told + " were told of the end), " + restarts + " restarts ("
                + restartsAfterTold + " after that), " + decided + " instances decided";
    }
}
