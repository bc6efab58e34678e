/** Clusters for the tests of applications. The module is open, because JUnit and Spring use it by reflection. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"}) // some of these jars have no descriptors
open module synod.testing {
    requires transitive synod.embedded;
    // The jar of Testcontainers has no name of its own, so Java derives this name from the name of the file.
    requires transitive testcontainers;
    requires synod.cluster;
    requires synod.common;
    requires com.github.dockerjava.api;
    requires java.net.http;
    requires tools.jackson.databind;
    requires static org.jspecify;
    requires static org.junit.jupiter.api;
    requires static spring.beans;
    requires static spring.context;
    requires static spring.core;
    requires static spring.test;

    exports io.synod.testing;
}
