package io.synod.simulation.world;

import io.synod.protocol.NodeId;
import io.synod.role.Output;
import io.synod.role.Write;
import java.nio.ByteBuffer;
import java.util.List;

/** Is told at once what hosts do. It may throw a {@link io.synod.simulation.failure.RunFailure} to end the run. */
public interface HostObserver {

    /** A datagram leaves the host; the bytes are valid only during the call. */
    default void sent(Host host, NodeId to, ByteBuffer datagram) {}

    /** The node has taken a datagram; {@code actedOn} says whether a role was given a message of it. */
    default void received(Host host, Packet packet, boolean actedOn) {}

    /** Writes have become durable, in this order; on volatile storage until the next crash. */
    default void durable(Host host, List<Write> writes) {}

    /** The host crashes in the middle of a commit. */
    default void commitTorn(Host host, List<Write> writes) {}

    /** A commit fails; the node is about to be told. */
    default void commitFailed(Host host, List<Write> writes) {}

    /** The host has crashed or stopped. */
    default void down(Host host) {}

    /** A role hands an output to the service around it. */
    void output(Host host, Output output);

    /** A round has ended, or the node has failed in it. */
    void roundEnded(Host host);
}
