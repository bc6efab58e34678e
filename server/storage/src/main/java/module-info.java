/** What the durable stores share. None of it is API. The module is open, as the other modules of Synod are. */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.storage {
    requires synod.cluster;
    requires synod.common;
    // This module has the option for direct I/O.
    requires jdk.unsupported;
    // RocksDB's jar has no name of its own, so Java derives this name from the name of the file.
    requires rocksdbjni;
    requires static com.google.errorprone.annotations;
    requires static org.jspecify;

    exports io.synod.logging to synod.embedded, synod.node;
    exports io.synod.storage to synod.embedded, synod.node;
}
