package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.Entry;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Synod;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;

@Timeout(60)
@SpringBootTest(classes = AutoConfigureSynodTests.Application.class,
        properties = {"synod.cluster-file=of-production", "synod.url=of-production"})
@AutoConfigureSynod(members = 3)
class AutoConfigureSynodTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @RepeatedTest(2)
    void eachTestHasAFreshClusterWhateverThePropertiesSay(@Autowired Synod synod, @Autowired TestCluster cluster)
            throws InterruptedException {
        assertThat(synod).isSameAs(cluster.synod());
        Position first = synod.log(Codec.TEXT).append("first").join();
        cluster.kill(cluster.leader());
        try (LogReader<String> reader = synod.log(Codec.TEXT).followAll()) {
            assertThat(reader.poll(Duration.ofSeconds(30))).isEqualTo(new Entry<>(first, "first"));
        }
    }
}
