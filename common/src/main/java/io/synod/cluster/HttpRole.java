package io.synod.cluster;

import java.util.Locale;

/** What a bearer token allows over HTTP. Each role may also do what those before it may. */
public enum HttpRole {
    /** May read the log, checkpoints, and the status of services. */
    READER,
    /** May also submit values. */
    SUBMITTER,
    /** May do everything, such as trim, make acceptors rejoin, store checkpoints and set log levels. */
    OPERATOR;

    /** Returns whether this role may do what another may. */
    public boolean includes(HttpRole other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name of the role as it is written in a configuration. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
