package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.Synod;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

class SynodAutoConfigurationTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(
            AutoConfigurations.of(SynodAutoConfiguration.class, SynodIntegrationAutoConfiguration.class));

    @Test
    void anApplicationGetsAConnectionByTheNamesOfServices() {
        runner.withPropertyValues("paxos.cluster.acceptors[0]=127.0.0.1:1", "paxos.cluster.proposers=127.0.0.1:2",
                "paxos.cluster.learners=127.0.0.1:3,127.0.0.1:4", "synod.http.learner-0=127.0.0.1:5").run(context -> {
                    assertThat(context).hasSingleBean(Synod.class).hasSingleBean(HealthIndicator.class);
                    SimpleMeterRegistry registry = new SimpleMeterRegistry();
                    context.getBean(SynodMetrics.class).bindTo(registry);
                    assertThat(registry.get("synod.submissions").tag("outcome", "decided").functionCounter().count())
                            .isZero();
                });
    }

    @Test
    void whatDoesNotDescribeAClusterEndsTheStartInOneLine() {
        runner.withPropertyValues("synod.cluster-file=nowhere.properties").run(context -> assertThat(context)
                .getFailure().rootCause().hasMessageContaining("nowhere.properties"));
        runner.withPropertyValues("paxos.cluster.acceptors=127.0.0.1").run(context -> assertThat(context)
                .getFailure().rootCause().hasMessageContaining("paxos.cluster.acceptors"));
    }

    @Test
    void beansOfSpringIntegrationAreMadeWhenTheyAreAskedFor() {
        runner.run(context -> {
            assertThat(context).getBeanNames(LockRegistry.class).hasSize(1);
            assertThat(context).getBeanNames(MetadataStore.class).containsExactly("metadataStore");
        });
        runner.withClassLoader(new FilteredClassLoader(LockRegistry.class, HealthIndicator.class))
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(Synod.class)
                        .doesNotHaveBean(HealthIndicator.class));
    }
}
