/**
 * The protocol, the roles, their loop and UDP. None of it is API. The module is open, because synod-testing and the
 * starter may use it from the class path, and because the node writes its records by reflection.
 */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.common {
    requires static jdk.jfr;
    requires static org.jspecify;

    exports io.synod.acceptor to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.setup to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.state to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.view to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.client to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.output to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.pacing to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.view to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.decision to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.output to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.relay to synod.client, synod.cluster, synod.embedded, synod.node;
    exports io.synod.learner.session to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.setup to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.state to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.view to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.link to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.leader to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.pipeline to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.queue to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.setup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol to synod.client, synod.cluster, synod.embedded, synod.node, synod.spring.boot.starter,
            synod.storage;
    exports io.synod.protocol.codec to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.entry to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.membership to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.message to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.seal to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage,
            synod.testing;
    exports io.synod.protocol.stream to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.role to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.loop to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.peer to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.setup to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.storage to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.thread to synod.client, synod.cluster, synod.embedded, synod.node,
            synod.spring.boot.starter, synod.storage;
    exports io.synod.runtime.transport to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.udp to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
    exports io.synod.udp.address to synod.client, synod.cluster, synod.embedded, synod.node, synod.storage;
}
