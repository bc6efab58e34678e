package io.synod.boot.config;

import static io.synod.cluster.property.PaxosProperties.ALLOW_OPEN_HTTP;
import static io.synod.cluster.property.PaxosProperties.ALLOW_PLAIN_HTTP;
import static io.synod.cluster.property.PaxosProperties.VERBOSITY;

import io.synod.boot.jwt.JwtSettings;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.ValueType;
import io.synod.node.newlog.NewLogNote;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeDescription;
import io.synod.storage.FileBudget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Checks the configuration before anything is built from it, and adds what follows from role, id and verbosity: the
 * HTTP port and the log levels. It takes effect where {@code paxos.role} is set.
 */
public final class PaxosEnvironment implements EnvironmentPostProcessor, Ordered {

    /** After the files are read, which is done ten above the lowest. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        PaxosKeys.check(environment);
        if (!environment.containsProperty("paxos.role")) {
            return;
        }
        NodeDescription node = describe(environment);
        PropertyValues properties = node.properties();
        var _ = JwtSettings.of(properties);
        requireHttpGuarded(environment, "server.address", properties);
        requireHttpGuarded(environment, "management.server.address", properties);
        HttpTokens.read(properties);
        Map<String, Object> derived = new LinkedHashMap<>();
        derived.put("management.endpoint.health.show-details",
                HttpTokens.inForce(properties) ? "when-authorized" : "always");
        derived.put("server.port", node.role().httpPort(node.id()));
        derived.put("synod.http-connections-max", FileBudget.ofThisProcess().connections());
        LoggerLevels.of(properties.get(VERBOSITY))
                .forEach((logger, level) -> derived.put("logging.level." + logger, level));
        environment.getPropertySources().addLast(new MapPropertySource("paxosDerived", derived));
        switch (ManagementPortType.get(environment)) {
            // Spring Boot would open the management port at all addresses.
            case DIFFERENT -> environment.getPropertySources().addLast(new MapPropertySource("paxosManagement",
                    Map.of("management.server.address", environment.getProperty("server.address", "127.0.0.1"))));
            case DISABLED -> throw new ConfigurationException("management.server.port",
                    environment.getProperty("management.server.port"), "must be 0 or more, since commands and other"
                            + " nodes need the endpoints; management.endpoints.web.exposure.exclude hides some");
            case SAME -> {}
        }
        if (!properties.get(ALLOW_PLAIN_HTTP)) {
            requireTls(environment);
        }
    }

    /** Tokens and values must not cross a network unencrypted. A management port takes the same tokens. */
    private static void requireTls(Environment environment) {
        boolean tls = HttpAccess.hasTls(environment, "server");
        if (!tls) {
            requireLoopback(environment, "server");
        }
        // Spring Boot gives a management port the TLS of the main port, unless that port has settings of its own.
        boolean inherited = tls && environment.getProperty("management.server.ssl.enabled", Boolean.class, true);
        if (ManagementPortType.get(environment) == ManagementPortType.DIFFERENT && !inherited
                && !HttpAccess.hasTls(environment, "management.server")) {
            requireLoopback(environment, "management.server");
        }
    }

    private static void requireLoopback(Environment environment, String prefix) {
        String address = environment.getProperty(prefix + ".address");
        if (address != null && !HttpAccess.isLoopback(address)) {
            throw new ConfigurationException(prefix + ".address", address,
                    "without TLS it must be the loopback, since anyone on the path could read tokens and values; "
                            + prefix + ".ssl.bundle turns TLS on, and " + ALLOW_PLAIN_HTTP
                            + "=true allows plain HTTP at any address, in a network that you trust");
        }
    }

    /** Describes the node by its configuration, and by the note that a recovery or a restore has left. */
    private static NodeDescription describe(ConfigurableEnvironment environment) {
        NodeDescription configured = NodeDescription.of(bind(environment));
        Map<String, String> noted = NewLogNote.overrides(configured);
        if (noted.isEmpty()) {
            return configured;
        }
        environment.getPropertySources().addFirst(new MapPropertySource("paxosNewLog", new LinkedHashMap<>(noted)));
        return NodeDescription.of(bind(environment));
    }

    /**
     * Anyone who reaches the HTTP port can submit, trim and change log levels: so it stays on this host, as the
     * datagrams do, unless it asks for tokens. What is not set is the loopback, by the defaults that all services
     * share.
     */
    private static void requireHttpGuarded(Environment environment, String property,
            PropertyValues properties) {
        String address = environment.getProperty(property);
        if (!properties.get(ALLOW_OPEN_HTTP) && !HttpTokens.inForce(properties) && address != null
                && !HttpAccess.isLoopback(address)) {
            throw new ConfigurationException(property, address,
                    "without tokens it must be the loopback, such as 127.0.0.1; with paxos.security.tokens or"
                            + " paxos.security.tokens-file any address is allowed, and"
                            + " paxos.security.allow-open-http=true allows any address"
                            + " without tokens, in a network that you trust");
        }
    }

    /**
     * Returns the properties under {@code paxos} as Spring finds them in all of its sources, with placeholders filled
     * in.
     */
    public static PropertyValues bind(Environment environment) {
        Binder binder = Binder.get(environment);
        Map<String, String> found = new LinkedHashMap<>();
        for (Property<?> property : PaxosProperties.all()) {
            if (property.type() instanceof ValueType.TextList) {
                List<String> elements = binder.bind(property.name(), Bindable.listOf(String.class)).orElse(List.of());
                for (int i = 0; i < elements.size(); i++) {
                    found.put(property + "[" + i + "]", elements.get(i));
                }
            } else {
                binder.bind(property.name(), String.class).ifBound(text -> found.put(property.name(), text));
            }
        }
        return PropertyValues.of(found);
    }
}
