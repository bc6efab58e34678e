package io.synod.boot.http;

import static io.synod.cluster.property.PaxosProperties.ALLOWED_ORIGINS;
import static io.synod.cluster.property.PaxosProperties.HTTP_BUNDLE;

import io.synod.boot.config.ActionLifecycle;
import io.synod.boot.config.HttpAccess;
import io.synod.boot.endpoint.LocalCalls;
import io.synod.cluster.http.RenewableTls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.api.NodeApi;
import io.synod.node.http.Binding;
import io.synod.node.http.CallServer;
import io.synod.node.http.CallTable;
import io.synod.node.http.Guard;
import io.synod.node.part.HttpTokens;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.apache.catalina.core.StandardHost;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.TomcatContextCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Serves the table of HTTP calls in a service, and reports how the port is guarded. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import({ProblemAdvice.class, ProblemErrorController.class})
public class HttpConfiguration {

    private static final Logger log = LoggerFactory.getLogger(HttpConfiguration.class);

    private static final String WARNING =
            "HTTP asks for no token: anyone who reaches this address can read, submit, trim and"
                    + " change log levels (paxos.security.allow-open-http=true)";

    @Bean
    HttpAccess httpAccess(Environment environment, PropertyValues properties) {
        return HttpAccess.of(environment, properties);
    }

    @Bean
    ServiceCalls serviceCalls(PropertyValues properties, ObjectProvider<SslBundles> bundles) {
        String bundle = properties.find(HTTP_BUNDLE);
        return new ServiceCalls(HttpTokens.ownFile(properties),
                bundle == null ? null : tls(bundle, bundles.getIfAvailable()));
    }

    private static SSLContext tls(String name, @Nullable SslBundles bundles) {
        try {
            if (bundles != null) {
                AtomicReference<@Nullable SSLContext> newest = new AtomicReference<>();
                bundles.addBundleUpdateHandler(name, renewed -> {
                    newest.set(renewed.createSslContext());
                    log.info("Calls to other services now use the renewed SSL bundle '{}'", name);
                });
                newest.compareAndSet(null, bundles.getBundle(name).createSslContext());
                return new RenewableTls(() -> Objects.requireNonNull(newest.get()));
            }
        } catch (NoSuchSslBundleException e) {
            // Refused below.
        }
        throw HTTP_BUNDLE.refuse(name,
                "must be the name of a bundle of spring.ssl.bundle.pem or spring.ssl.bundle.jks");
    }

    /** With a management port, Spring Boot has its properties of CORS only in the context of that port. */
    @Bean
    ExposedEndpoints exposedEndpoints(WebEndpointsSupplier discovered, WebEndpointProperties web,
            Environment environment) {
        return new ExposedEndpoints(discovered.getEndpoints(), web.getBasePath(), Binder.get(environment)
                .bindOrCreate("management.endpoints.web.cors", CorsEndpointProperties.class).toCorsConfiguration());
    }

    @Bean
    OpenConnections openConnections() {
        return new OpenConnections();
    }

    @Bean
    Sharing sharing(ServerNode node, OpenConnections connections, Environment environment) {
        int max = environment.getProperty("server.tomcat.max-connections", Integer.class, -1);
        if (max > 0) {
            node.sharing().pool(Resource.HTTP_CONNECTIONS).setLimit(max, connections::count);
        }
        return node.sharing();
    }

    @Bean
    CallServer callServer(CallTable table, Guard guard, LocalCalls calls, ExposedEndpoints endpoints,
            ObjectProvider<HealthEndpoint> health, Environment environment, Sharing sharing) {
        List<Binding> bindings = new ArrayList<>(endpoints.restrict(calls.bindings()));
        if (ManagementPortType.get(environment) == ManagementPortType.DIFFERENT) {
            health.ifAvailable(
                    endpoint -> bindings.add(new Binding(NodeApi.HEALTH_GROUP, new MainPortProbes(endpoint))));
        }
        return new CallServer(table, guard, bindings, sharing);
    }

    @Bean
    FilterRegistrationBean<CallFilter> callFilter(CallServer server, PropertyValues properties,
            ExposedEndpoints endpoints) {
        return new CallFilter(server, properties.get(ALLOWED_ORIGINS), endpoints).registration();
    }

    /** The host adds this valve when it starts, so the valve answers before the one that Spring Boot adds. */
    @Bean
    TomcatContextCustomizer problemValve() {
        return context -> ((StandardHost) context.getParent()).setErrorReportValveClass(ProblemValve.class.getName());
    }

    /** Component {@code http}: how the port is guarded; an open one is no fault, and is shown. */
    @Bean
    HealthIndicator httpHealthIndicator(HttpAccess access) {
        return () -> {
            Health.Builder health = Health.up().withDetail("access", access.label()).withDetail("tls", access.tls());
            if (access.isOpen()) {
                health.withDetail("warning", WARNING);
            }
            return health.build();
        };
    }

    /** {@code http} in {@code /actuator/info}. */
    @Bean
    InfoContributor httpInfoContributor(HttpAccess access) {
        return info -> info.withDetail("http", access);
    }

    /** Says at each start what is wrong. */
    @Bean
    SmartLifecycle httpWarnings(HttpAccess access) {
        return new ActionLifecycle(SmartLifecycle.DEFAULT_PHASE, () -> {
            if (access.isOpen()) {
                log.warn(WARNING);
            } else if (!access.loopback() && !access.tls()) {
                log.warn("HTTP is not encrypted: anyone who sees the traffic can read tokens and values"
                        + " (paxos.security.allow-plain-http=true; server.ssl.bundle encrypts it)");
            }
        }, () -> {});
    }
}
