package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.Synod;
import io.synod.system.support.Images;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.testing.SynodCluster;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The example of {@code library/testing/README.md}: what the test of an application may look like. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag(Tags.CONTAINERS)
@Isolated("building images takes the processors")
class ExampleIT {

    @Test
    void anOrderIsTakenWhileAnAcceptorIsDown() {
        Requirement.DOCKER.orSkip(ExampleIT.class, Images.arePossible());
        Images.build(List.of("acceptor", "proposer", "learner", "client"));

        try (SynodCluster cluster = SynodCluster.builder().start()) {
            cluster.kill("acceptor-1");
            long instance = cluster.submit("an order").instance();
            cluster.awaitDelivered("learner-0", instance);
            assertThat(cluster.delivered("learner-0")).anyMatch(line -> line.contains("an order"));

            try (Synod synod = Synod.connect(cluster.url())) {
                assertThat(synod.log(Codec.TEXT).append("by URL").join().instance()).isGreaterThan(instance);
            }
        }
    }
}
