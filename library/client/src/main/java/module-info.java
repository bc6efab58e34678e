/**
 * The log with its streams, replicated objects and locks. An application opens the packages of its replicated objects
 * to this module. The module is open itself, because synod-embedded and synod-testing call its private members, also
 * from the class path.
 */
@SuppressWarnings("module") // the modules that the exports name are compiled later
open module synod.client {
    requires synod.cluster;
    requires synod.common;
    requires java.net.http;
    // The library makes stored objects without running their constructors.
    requires jdk.unsupported;
    requires static org.jspecify;
    // Only the compiler needs ASM. At run time, this module uses its own relocated copy.
    requires static org.objectweb.asm;
    requires static org.objectweb.asm.tree;

    exports io.synod;
    exports io.synod.lock;

    exports io.synod.internal to synod.embedded, synod.testing;
    exports io.synod.internal.append to synod.embedded;
    exports io.synod.internal.attach to synod.embedded, synod.spring.boot.starter;
    exports io.synod.internal.read to synod.embedded;
    exports io.synod.internal.read.learner to synod.embedded;
    exports io.synod.internal.read.local to synod.embedded;
    exports io.synod.internal.remote to synod.embedded;
    exports io.synod.internal.replicate to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.admin to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.call to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.copy to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.notice to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.object to synod.embedded, synod.testing;
    exports io.synod.internal.replicate.snapshot to synod.embedded, synod.testing;
    exports io.synod.internal.state to synod.embedded, synod.testing;
    exports io.synod.internal.state.codec to synod.embedded, synod.testing;
    exports io.synod.internal.state.format to synod.embedded, synod.testing;
    exports io.synod.internal.state.memory to synod.embedded, synod.testing;
    exports io.synod.internal.state.reflect to synod.embedded, synod.testing;
}
