package io.synod.boot.http;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.AbstractProtocol;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/** Counts Tomcat's connections, including the idle ones. Thread-safe. */
final class OpenConnections implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

    private final List<AbstractProtocol<?>> ports = new CopyOnWriteArrayList<>();

    /** A replica with a second port has its own factory, to which Spring Boot gives no customizers of connectors. */
    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        factory.addConnectorCustomizers(this::add);
    }

    private void add(Connector connector) {
        if (connector.getProtocolHandler() instanceof AbstractProtocol<?> port) {
            ports.add(port);
        }
    }

    /** Each port has the limit to itself, so the fullest one counts. */
    long count() {
        long most = 0;
        for (AbstractProtocol<?> port : ports) {
            most = Math.max(most, port.getConnectionCount());
        }
        return most;
    }
}
