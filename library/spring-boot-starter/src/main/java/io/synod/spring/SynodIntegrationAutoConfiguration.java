package io.synod.spring;

import io.synod.Synod;
import io.synod.lock.Locks;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * What Spring Integration keeps in a database otherwise. Both beans are made when something asks for them, since each brings a copy of what is in
 * the log.
 */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@ConditionalOnClass(LockRegistry.class)
public class SynodIntegrationAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean(LockRegistry.class)
    SynodLockRegistry lockRegistry(Synod synod, SynodProperties properties) {
        return new SynodLockRegistry(new Locks(synod, properties.locks().name()), properties.locks().lease());
    }

    /** Of the name by which Spring Integration finds it. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean(MetadataStore.class)
    SynodMetadataStore metadataStore(Synod synod, SynodProperties properties) {
        return new SynodMetadataStore(synod, properties.metadataStore().name());
    }
}
