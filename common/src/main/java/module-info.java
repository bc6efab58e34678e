/**
 * The protocol and the roles. None of it is API. The module is open, because synod-testing and the starter may use it
 * from the class path, and because the node writes its records by reflection.
 */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.common {
    requires java.net.http;
    requires static jdk.jfr;
    requires static org.jspecify;
    // Only the compiler needs these two modules. At run time, this module uses its own relocated copies.
    requires static org.yaml.snakeyaml;
    requires static tools.jackson.core;

    exports io.synod.acceptor to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.setup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.state to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.acceptor.view to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.answer to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.backup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.checkpoint to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.client to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.output to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.pacing to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.client.view to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.cluster to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.cluster.http to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.cluster.key to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage,
            synod.testing;
    exports io.synod.cluster.property to synod.client, synod.embedded, synod.node,
            synod.spring.boot.starter, synod.storage;
    exports io.synod.connection to synod.client, synod.embedded, synod.node;
    exports io.synod.consumer to synod.client, synod.spring.boot.starter;
    exports io.synod.file to synod.node, synod.storage;
    exports io.synod.health to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.decision to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.output to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.relay to synod.client, synod.embedded, synod.node;
    exports io.synod.learner.session to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.setup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.state to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.learner.view to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.link to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.leader to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.pipeline to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.queue to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.proposer.setup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.protocol.codec to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.entry to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.membership to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.message to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.protocol.seal to synod.client, synod.embedded, synod.node, synod.storage, synod.testing;
    exports io.synod.protocol.stream to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.read to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.retention to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.role to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.loop to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.peer to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.setup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.storage to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.runtime.thread to synod.client, synod.embedded, synod.node,
            synod.spring.boot.starter, synod.storage;
    exports io.synod.runtime.transport to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.submission to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.submission.concurrent to synod.client, synod.embedded, synod.node,
            synod.spring.boot.starter, synod.storage;
    exports io.synod.submission.outcome to synod.client, synod.embedded, synod.node,
            synod.spring.boot.starter, synod.storage;
    exports io.synod.udp to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.udp.address to synod.client, synod.embedded, synod.node, synod.storage;
}
