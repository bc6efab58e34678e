package io.synod.spring.listener;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.spring.SynodAutoConfiguration;
import io.synod.submission.AppendWatch;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Runs the methods with {@link SynodListener}, with a health indicator and metrics. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
public class SynodListenerAutoConfiguration {

    @Bean
    static DeafListenerCheck synodDeafListenerCheck() {
        return new DeafListenerCheck();
    }

    @Bean
    SynodListeners synodListeners(ConfigurableListableBeanFactory beans) {
        return new SynodListeners(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.transaction.TransactionManager")
    static class TransactionConfiguration {

        @Bean
        SmartInitializingSingleton synodRollbackWarning() {
            return () -> AppendWatch.set(new RollbackWarning());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "synodListenersHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("synod-listeners")
        HealthIndicator synodListenersHealthIndicator(SynodListeners listeners) {
            return new ListenerHealthIndicator(listeners);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({MeterRegistry.class, MeterBinder.class})
    static class MetricsConfiguration {

        @Bean
        MeterBinder synodListenerMetrics(SynodListeners listeners) {
            return new ListenerMetrics(listeners);
        }
    }
}
