/**
 * A replica in the application's process. The module is open, because synod-testing may use its internal packages from
 * the class path.
 */
@SuppressWarnings("module") // the module that an export names is compiled later
open module synod.embedded {
    requires transitive synod.client;
    requires synod.cluster;
    requires synod.common;
    requires synod.node;
    requires synod.storage;
    requires static org.jspecify;

    exports io.synod.embedded;

    exports io.synod.embedded.internal to synod.testing;

    provides io.synod.internal.attach.EmbeddedModule with io.synod.embedded.internal.EmbeddedModuleProvider;
}
