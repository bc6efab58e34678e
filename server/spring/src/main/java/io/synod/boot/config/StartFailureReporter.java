package io.synod.boot.config;

import static io.synod.cluster.property.PaxosProperties.ID;
import static io.synod.cluster.property.PaxosProperties.PORT;
import static io.synod.cluster.property.PaxosProperties.ROLE;

import io.synod.boot.logging.StandardError;
import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.UdpBindException;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.storage.StoreUnusableException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.config.ConfigDataNotFoundException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Says in one line on standard error why a service does not start, when it is something that its user can fix: a
 * property, a port that is taken, a store, or a directory that cannot be written. It goes there and not to the log,
 * since a wrong configuration is found before there is one.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
record StartFailureReporter(@Nullable ConfigurableApplicationContext context) implements SpringBootExceptionReporter {

    @Override
    public boolean reportException(Throwable failure) {
        String line = line(failure);
        if (line == null) {
            return false;
        }
        StandardError.println("Cannot start: " + line.replaceAll("\\s*\\R\\s*", " "));
        return true;
    }

    /** Returns what to say; null when the failure is of another kind. */
    @Nullable
    String line(Throwable failure) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable t = failure; t != null && !chain.contains(t); t = t.getCause()) {
            chain.add(t);
        }
        for (Throwable t : chain) {
            if (t instanceof ConfigurationException || t instanceof StoreUnusableException
                    || t instanceof ConfigDataNotFoundException) {
                return t.getMessage();
            }
            if (t instanceof UdpBindException udp) {
                return udpPort(udp);
            }
            if (t instanceof org.springframework.boot.context.properties.bind.BindException bind
                    && bind.getName().toString().startsWith("paxos")) {
                return binding(bind, chain);
            }
        }
        for (Throwable t : chain) {
            // Boot's exception of the web server, which this library does not depend on; or the socket's own.
            if (t.getClass().getSimpleName().equals("PortInUseException") || t instanceof BindException) {
                return httpPort();
            }
            if (String.valueOf(t.getMessage()).startsWith("Unable to create tempDir")) {
                return "the web server cannot write to the directory for temporary files, "
                        + System.getProperty("java.io.tmpdir") + " (" + chain.getLast().getMessage()
                        + "): make it writable, or name another by -Djava.io.tmpdir=DIR in SYNOD_JAVA_OPTS";
            }
        }
        return null;
    }

    private String udpPort(UdpBindException udp) {
        if (context == null) {
            return String.valueOf(udp.getMessage());
        }
        PropertyValues properties = PaxosEnvironment.bind(context.getEnvironment());
        NodeType role = properties.find(ROLE);
        String property = role != null && role != NodeType.CLIENT && properties.find(PORT) == null
                ? ClusterAddresses.property(NodeId.of(role, properties.get(ID)))
                : PORT.name();
        int port = udp.bind().getPort();
        boolean taken = String.valueOf(udp.getMessage()).contains("in use");
        return property + " says UDP port '" + port + "', and " + (taken
                ? udp.bind().getAddress().getHostAddress() + ":" + port
                        + " is in use: stop the process that holds it (ss -lunp 'sport = :" + port
                        + "' shows it), or set another"
                : udp.getMessage() + "; look at paxos.transport.bind-address");
    }

    private String httpPort() {
        Environment environment = context == null ? null : context.getEnvironment();
        String port = environment == null ? null : environment.getProperty("server.port");
        return "server.port is '" + port + "', and TCP port " + port
                + " is in use: stop the process that holds it (ss -ltnp 'sport = :" + port
                + "' shows it), or set another";
    }

    private static String binding(org.springframework.boot.context.properties.bind.BindException bind,
            List<Throwable> chain) {
        Throwable root = chain.getLast();
        if (root instanceof UnboundConfigurationPropertiesException unbound) {
            ConfigurationProperty first = unbound.getUnboundProperties().iterator().next();
            return first.getName() + " is '" + first.getValue()
                    + "'; ids start at 0 and have no gap, and an earlier entry of the list is missing";
        }
        return bind.getName() + " cannot be read: " + root.getMessage();
    }
}
