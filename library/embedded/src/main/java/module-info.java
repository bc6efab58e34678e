/**
 * A replica in the application's process. The module is open, because synod-testing uses its internal packages from the
 * class path or as an automatic module.
 */
open module synod.embedded {
    requires transitive synod.client;
    requires synod.common;
    requires synod.node;
    requires synod.storage;
    requires static org.jspecify;

    exports io.synod.embedded;
}
