package io.synod.spring;

import io.synod.Synod;
import io.synod.lock.Locks;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Configures a lock registry and a metadata store for Spring Integration, so that locks and metadata need no database.
 * Both beans are lazy, because each bean loads a copy of its state from the log.
 */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@ConditionalOnClass(LockRegistry.class)
public class SynodIntegrationAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean(LockRegistry.class)
    SynodLockRegistry lockRegistry(Synod synod, SynodProperties properties, Environment environment) {
        String name = properties.locks().name();
        return new SynodLockRegistry(new Locks(synod, name), properties.locks().lease(),
                new SharedLeaderWarning(name, environment)::onObtained);
    }

    /** This bean has the name under which Spring Integration looks for a metadata store. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean(MetadataStore.class)
    SynodMetadataStore metadataStore(Synod synod, SynodProperties properties) {
        return new SynodMetadataStore(synod, properties.metadataStore().name());
    }
}
