package io.synod.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.synod.Synod;
import io.synod.spring.observation.ObservedTracing;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.log.LogAccessor;

/** Configures the application's connection to the cluster, with a health indicator, metrics and tracing. */
@AutoConfiguration
@EnableConfigurationProperties({SynodProperties.class, ConnectionProperties.class, SynodEmbeddedProperties.class})
public class SynodAutoConfiguration {

    static {
        if (String.valueOf(SpringBootVersion.getVersion()).matches("[23]\\..*")) {
            new LogAccessor(SynodAutoConfiguration.class).warn("Synod's starter needs Spring Boot 4. With "
                    + SpringBootVersion.getVersion() + ", health shows neither the cluster nor the listeners");
        }
    }

    @Bean
    @ConditionalOnMissingBean
    Synod synod(SynodProperties properties, ConnectionProperties connection, SynodEmbeddedProperties embedded,
            Environment environment, ObjectProvider<SynodConnectionDetails> details,
            ObjectProvider<SynodTokenSupplier> tokens, ObjectProvider<SslBundles> bundles) {
        ClusterSettings settings = new ClusterSettings(properties, connection, tokens.getIfAvailable(), environment);
        SynodConnectionDetails given = details.getIfAvailable();
        if (given != null) {
            return settings.connect(given);
        }
        return embedded.isSet() ? settings.embed(embedded, bundles.getIfAvailable()) : settings.connect();
    }

    /** The registry may need the meters of a connection, so the two are joined only after both exist. */
    @Bean
    SmartInitializingSingleton synodTracing(ObjectProvider<Synod> connections,
            ObjectProvider<ObservationRegistry> registries) {
        return () -> registries
                .ifUnique(registry -> connections.forEach(synod -> synod.traceWith(new ObservedTracing(registry))));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "synodHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("synod")
        HealthIndicator synodHealthIndicator(Synod synod, ObjectProvider<HealthPart> parts) {
            return new SynodHealthIndicator(synod, parts::stream);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({MeterRegistry.class, MeterBinder.class})
    static class MetricsConfiguration {

        @Bean
        SynodMetrics synodMetrics(Synod synod) {
            return new SynodMetrics(synod);
        }
    }
}
