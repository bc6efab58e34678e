package io.synod.node.learner.record;

import io.synod.protocol.InstanceRanges;

/** An instance's record was durable, but cannot be read any more. The message names the damage and its place. */
public final class RecordDamagedException extends RuntimeException {

    private final long instance;
    private final InstanceRanges.Range hole;
    private final boolean isLost;

    public RecordDamagedException(long instance, String what, Throwable cause) {
        this(instance, new InstanceRanges.Range(instance, instance), what, cause);
    }

    /** @param hole the unreadable instances around this one, as far as they are known */
    public RecordDamagedException(long instance, InstanceRanges.Range hole, String what, Throwable cause) {
        super("what is stored of instance " + instance + " is damaged: " + what, cause);
        this.instance = instance;
        this.hole = hole;
        this.isLost = false;
    }

    private RecordDamagedException(RecordDamagedException here, InstanceRanges.Range lost) {
        super(here.getMessage(), here.getCause());
        this.instance = here.instance;
        this.hole = lost;
        this.isLost = true;
    }

    /** Returns the same damage, with a hole that no learner can fill. */
    public RecordDamagedException asLost(InstanceRanges.Range lost) {
        return new RecordDamagedException(this, lost);
    }

    /** Returns whether it is known that no learner has the hole's instances. */
    public boolean isLost() {
        return isLost;
    }

    /** Returns the unreadable instances around the damaged one, as far as they are known. */
    public InstanceRanges.Range hole() {
        return hole;
    }

    /** Returns the instance whose record is damaged. */
    public long instance() {
        return instance;
    }
}
