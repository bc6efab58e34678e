package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.embedded.internal.InProcessReplicas;
import io.synod.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.support.GenericApplicationContext;

/** An application starts while its cluster is down, and needs no restart when the cluster is back. */
@Timeout(60)
class ClusterDownTests {

    @Test
    @Tag("slow")
    void everyBeanStartsAndRecovers(@TempDir Path directory) {
        try (InProcessReplicas cluster = new InProcessReplicas(1, directory, Map.of("paxos.client.deadline", "1s"));
                Synod synod = cluster.connect();
                SynodLockRegistry locks = new SynodLockRegistry(new Locks(synod, "locks"), Locks.LEASE);
                SynodMetadataStore store = new SynodMetadataStore(synod, "metadata")) {
            List<Object> received = new CopyOnWriteArrayList<>();
            LogMessageProducer<String> adapter = new LogMessageProducer<>(synod.log(Codec.TEXT), store, "reader");
            GenericApplicationContext context = new GenericApplicationContext();
            context.refresh();
            adapter.setBeanFactory(context);
            adapter.setOutputChannel((message, _) -> received.add(message.getPayload()));
            adapter.afterPropertiesSet();
            adapter.start();
            SynodHealthIndicator health = new SynodHealthIndicator(synod, () -> Stream.of(adapter));
            assertThatThrownBy(locks.obtain("a")::tryLock).isInstanceOf(RefusedException.class);
            assertThat(Objects.requireNonNull(health.health()).getStatus()).isEqualTo(Status.DOWN);

            cluster.start(0);

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> Objects.requireNonNull(health.health()).getStatus().equals(Status.UP));
            assertThat(locks.obtain("a").tryLock()).isTrue();
            synod.log(Codec.TEXT).append("a").join();
            await().until(() -> received.contains("a"));
            adapter.stop();
        }
    }
}
