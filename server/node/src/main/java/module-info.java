/**
 * A node with any set of roles. None of it is API. The module is open, because synod-testing may use it from the
 * class path.
 */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.node {
    requires synod.cluster;
    requires synod.common;
    requires synod.storage;
    requires com.fasterxml.jackson.annotation;
    requires rocksdbjni;
    requires tools.jackson.core;
    requires static com.google.errorprone.annotations;
    requires static jdk.management;
    requires static org.jspecify;

    exports io.synod.node to synod.embedded;
    exports io.synod.node.acceptor to synod.embedded;
    exports io.synod.node.access to synod.embedded;
    exports io.synod.node.api to synod.embedded;
    exports io.synod.node.client to synod.embedded;
    exports io.synod.node.connection to synod.embedded;
    exports io.synod.node.http to synod.embedded;
    exports io.synod.node.learner to synod.embedded;
    exports io.synod.node.learner.call to synod.embedded;
    exports io.synod.node.learner.checkpoint to synod.embedded;
    exports io.synod.node.learner.index to synod.embedded;
    exports io.synod.node.learner.log to synod.embedded;
    exports io.synod.node.learner.peer to synod.embedded;
    exports io.synod.node.learner.record to synod.embedded;
    exports io.synod.node.learner.repair to synod.embedded;
    exports io.synod.node.learner.storage to synod.embedded;
    exports io.synod.node.part to synod.embedded;
    exports io.synod.node.policy.ownership to synod.embedded;
    exports io.synod.node.problem to synod.embedded;
    exports io.synod.node.proposer to synod.embedded;
    exports io.synod.node.reading to synod.embedded;
    exports io.synod.node.reading.subscription to synod.embedded;
    exports io.synod.node.report to synod.embedded;
    exports io.synod.node.schema to synod.embedded;
    exports io.synod.node.sharing to synod.embedded;
    exports io.synod.node.status to synod.embedded;
}
