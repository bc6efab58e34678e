package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.metadata.MetadataStore;

/** Applications share locks and metadata only if they say so. */
@Timeout(60)
class OwnNamesTests {

    private static final Synod synod = EmbeddedSynod.inMemory();

    record Locking(SynodLockRegistry locks) {}

    record Remembering(MetadataStore store) {}

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(SynodAutoConfiguration.class, SynodIntegrationAutoConfiguration.class))
            .withInitializer(context -> context.getBeanFactory().registerSingleton("synod", synod))
            .withPropertyValues("spring.application.name=billing");

    @AfterAll
    static void stop() {
        synod.close();
    }

    @Test
    void anApplicationStartsOnlyWithTheNamesOfTheBeansThatItUses() {
        runner.run(context -> assertThat(context).hasNotFailed());
        runner.withBean(Locking.class).run(context -> assertThat(context).getFailure().rootCause()
                .hasMessageContainingAll("synod.locks.name", "'spring-locks'"));
        runner.withBean(Remembering.class).withPropertyValues("synod.metadata-store.name=")
                .run(context -> assertThat(context).getFailure().rootCause()
                        .hasMessageContainingAll("synod.metadata-store.name", "'spring-metadata'"));
        runner.withBean(Locking.class).withPropertyValues("synod.locks.name=billing-locks")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void theFormerDefaultsKeepTheDataAndExcludeAnOlderProcessWhileOtherNamesShareNothing() throws Exception {
        try (Locks older = new Locks(synod, "spring-locks");
                SynodMetadataStore stored = new SynodMetadataStore(synod, "spring-metadata")) {
            assertThat(older.tryAcquire("leader", Duration.ZERO)).isNotNull();
            stored.put("key", "value");
            runner.withPropertyValues("synod.locks.name=spring-locks", "synod.metadata-store.name=spring-metadata")
                    .run(context -> {
                        assertThat(context.getBean(SynodLockRegistry.class).obtain("leader").tryLock()).isFalse();
                        assertThat(context.getBean(MetadataStore.class).get("key")).isEqualTo("value");
                    });
            runner.withPropertyValues("synod.locks.name=shop-locks", "synod.metadata-store.name=shop-metadata")
                    .run(context -> {
                        assertThat(context.getBean(SynodLockRegistry.class).obtain("leader").tryLock()).isTrue();
                        assertThat(context.getBean(MetadataStore.class).get("key")).isNull();
                    });
        }
    }

    @Test
    void aKeyThatWouldNameAnotherLockInEachProcessIsRefused() {
        try (SynodLockRegistry locks = new SynodLockRegistry(new Locks(synod, "keys"), Locks.LEASE)) {
            assertThatIllegalArgumentException().isThrownBy(() -> locks.obtain(new Object()))
                    .withMessageContaining("toString");
            UUID id = UUID.randomUUID();
            assertThat(locks.obtain(id)).isSameAs(locks.obtain(id.toString()));
        }
    }
}
