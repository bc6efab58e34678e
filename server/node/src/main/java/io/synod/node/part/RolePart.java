package io.synod.node.part;

import io.synod.node.status.RoleProbe;
import io.synod.runtime.OutputSink;

/** A role of a node, together with its log lines, its threads, and the calls that it answers. */
public interface RolePart {

    /** Returns the probe that shows the role's state. */
    RoleProbe<?> probe();

    /** Returns the sink that receives the outputs of all roles of the node and acts on those of this part's role. */
    OutputSink outputs();

    /** Starts the part's own threads, once the loop runs. */
    default void start() {}

    /** Ends the part's own threads. The part may never have been started. */
    default void stop() {}
}
