package io.synod.torture.cluster;

import java.util.Locale;

/** Says which processes host the roles of a tortured cluster. */
public enum Shape {
    /** Three acceptors, two proposers, two learners and a client-service, each a process of its own. */
    ROLES,
    /** Three replica-services and a client-service. */
    REPLICAS,
    /** Three applications, each with an embedded member. No process takes values over HTTP. */
    EMBEDDED;

    /** Returns the word by which the command line names this shape. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
