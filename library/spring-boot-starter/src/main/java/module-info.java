/**
 * The Spring Boot starter. The module is open, because Spring makes its beans and binds its properties by reflection.
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"}) // Spring's jars have no descriptors
open module synod.spring.boot.starter {
    requires transitive synod.client;
    // An application that reads one automatic module reads all of them, and so all of Spring.
    requires transitive spring.boot.autoconfigure;
    requires java.sql;
    requires synod.cluster;
    requires synod.common;
    // Spring's own jars cannot say that they need this module.
    requires org.apache.commons.logging;
    requires micrometer.commons;
    requires micrometer.observation;
    requires spring.aop;
    requires spring.beans;
    requires spring.boot;
    requires spring.context;
    requires spring.core;
    requires static com.fasterxml.jackson.annotation;
    requires static micrometer.core;
    requires static org.jspecify;
    requires static spring.boot.health;
    requires static spring.integration.core;
    requires static spring.jdbc;
    requires static spring.messaging;
    requires static spring.tx;
    requires static synod.embedded;
    requires static tools.jackson.databind;

    exports io.synod.spring;
    exports io.synod.spring.listener;

    uses io.synod.internal.attach.EmbeddedModule;
}
