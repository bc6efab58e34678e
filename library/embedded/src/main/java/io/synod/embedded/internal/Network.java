package io.synod.embedded.internal;

import io.synod.cluster.http.ServiceCalls;
import io.synod.embedded.internal.http.HttpPort;
import io.synod.embedded.internal.http.InProcessPorts;
import io.synod.node.part.Placement;
import io.synod.runtime.transport.InProcessHost;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What carries a replica's datagrams and HTTP calls. It is all that tells a member of a test's cluster from a member in
 * production.
 *
 * @param binder opens the replica's HTTP port; null for a single node, which has no port
 * @param calls makes what calls other learners, given the file of the replica's token
 * @param tls null for plain HTTP
 */
record Network(Placement placement, HttpPort.@Nullable Binder binder, Function<@Nullable Path, ServiceCalls> calls,
        @Nullable SSLContext tls) {

    /** Returns the sockets of the operating system. */
    static Network ofSockets(@Nullable SSLContext tls) {
        return new Network(Placement.embedded(), ServerSocket::new, token -> new ServiceCalls(token, tls), tls);
    }

    /** Returns the network of a single node, which reaches only the clients beside it. */
    static Network none() {
        return new Network(Placement.alone(), null, token -> ServiceCalls.plain(), null);
    }

    /** Returns a host's access to a network inside this process. */
    static Network inProcess(InProcessHost host, InProcessPorts ports) {
        return new Network(Placement.inProcess(host), ports.binderAt(host),
                token -> ServiceCalls.over(ports.connectorAt(host), token), null);
    }
}
