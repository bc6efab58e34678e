package io.synod.cluster.key;

import java.util.Locale;

/** The rights that a bearer token grants over HTTP. Each role includes the rights of the roles listed before it. */
public enum HttpRole {
    /** May read the log, checkpoints, and the status of services. */
    READER,
    /** May also submit values. */
    SUBMITTER,
    /** May do everything, such as trimming, making acceptors rejoin, storing checkpoints and setting log levels. */
    OPERATOR;

    /** Returns whether this role has all the rights of the other role. */
    public boolean includes(HttpRole other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name of the role as it is written in a configuration. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
