/**
 * How programs describe, call and assess a cluster. None of it is API. The module is open, because synod-testing and
 * the starter may use it from the class path, and because the node writes its records by reflection.
 */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.cluster {
    requires synod.common;
    requires java.net.http;
    requires static org.jspecify;
    // Only the compiler needs these two modules. At run time, this module uses its own relocated copies.
    requires static org.yaml.snakeyaml;
    requires static tools.jackson.core;

    exports io.synod.response to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.backup to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.checkpoint to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.cluster to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.cluster.http to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.cluster.key to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage,
            synod.testing;
    exports io.synod.cluster.property to synod.client, synod.embedded, synod.node, synod.spring.boot.starter,
            synod.storage;
    exports io.synod.connection to synod.client, synod.embedded, synod.node;
    exports io.synod.consumer to synod.client, synod.spring.boot.starter;
    exports io.synod.file to synod.node, synod.storage;
    exports io.synod.health to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.read to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.retention to synod.client, synod.embedded, synod.node, synod.storage;
    exports io.synod.submission to synod.client, synod.embedded, synod.node, synod.spring.boot.starter, synod.storage;
    exports io.synod.submission.concurrent to synod.client, synod.embedded, synod.node, synod.spring.boot.starter,
            synod.storage;
    exports io.synod.submission.outcome to synod.client, synod.embedded, synod.node, synod.spring.boot.starter,
            synod.storage;
}
