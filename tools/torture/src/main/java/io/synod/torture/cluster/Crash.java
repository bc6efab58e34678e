package io.synod.torture.cluster;

/** Says that a process of the cluster has ended by itself, that a role has failed, or that a command has crashed. */
public final class Crash extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Crash(String what) {
        super(what);
    }
}
