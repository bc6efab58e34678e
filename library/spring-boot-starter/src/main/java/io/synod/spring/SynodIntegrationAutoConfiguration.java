package io.synod.spring;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.lock.Locks;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Configures a lock registry and a metadata store for Spring Integration, so that locks and metadata need no database.
 * Both beans are lazy, because each bean loads a copy of its state from the log.
 *
 * <p>Their names in the log have no default. A fixed one would make all applications share their locks and keys. One
 * that is derived from the application's name would leave the data behind when that name changes, and would let old
 * and new processes hold the same lock during the deployment.
 */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@ConditionalOnClass(LockRegistry.class)
public class SynodIntegrationAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean(LockRegistry.class)
    SynodLockRegistry lockRegistry(Synod synod, SynodProperties properties) {
        String name = required(properties.locks().name(), "synod.locks.name", "locks");
        return new SynodLockRegistry(new Locks(synod, name), properties.locks().lease());
    }

    /** This bean has the name under which Spring Integration looks for a metadata store. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean(MetadataStore.class)
    SynodMetadataStore metadataStore(Synod synod, SynodProperties properties) {
        return new SynodMetadataStore(synod,
                required(properties.metadataStore().name(), "synod.metadata-store.name", "metadata"));
    }

    private static String required(@Nullable String name, String property, String kind) {
        if (name == null || name.isBlank()) {
            throw new SynodException(property + " is not set. Give a new application a name of its own, such as 'shop-"
                    + kind + "'. An application that has run without this property keeps its " + kind
                    + " only with the name 'spring-" + kind + "'");
        }
        return name;
    }
}
