package io.synod.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.Synod;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Gives an application its connection to the cluster, and shows its state. */
@AutoConfiguration
@EnableConfigurationProperties(SynodProperties.class)
public class SynodAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    Synod synod(SynodProperties properties, Environment environment) {
        return ClusterSettings.connect(properties, environment);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "synodHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("synod")
        HealthIndicator synodHealthIndicator(Synod synod) {
            return new SynodHealthIndicator(synod);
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
