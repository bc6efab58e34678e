package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.Codec;
import io.synod.Command;
import io.synod.Log;
import io.synod.Position;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.embedded.EmbeddedSynod;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.metadata.SimpleMetadataStore;
import org.springframework.messaging.MessageHandler;

/** What fails in an application shows in its health, and an adapter goes on once it can. */
@Timeout(60)
class FailingPartsTests {

    interface Older {
        @Query
        int count();
    }

    interface Newer extends Older {
        @Command
        void add();
    }

    static final class Counter implements Newer {
        private int count;

        @Override
        public int count() {
            return count;
        }

        @Override
        public void add() {
            count++;
        }
    }

    private final Synod synod = EmbeddedSynod.inMemory();
    private final Log<String> log = synod.log(Codec.TEXT);
    private final List<HealthPart> parts = new CopyOnWriteArrayList<>();
    private final List<Object> received = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        synod.close();
    }

    private Health health() {
        return Objects.requireNonNull(new SynodHealthIndicator(synod, parts::stream).health());
    }

    private LogMessageProducer<String> start(MetadataStore positions, MessageHandler handler) {
        LogMessageProducer<String> adapter = new LogMessageProducer<>(log, positions, "reader");
        DirectChannel channel = new DirectChannel();
        channel.subscribe(handler);
        adapter.setOutputChannel(channel);
        GenericApplicationContext context = new GenericApplicationContext();
        context.refresh();
        adapter.setBeanFactory(context);
        adapter.afterPropertiesSet();
        adapter.start();
        parts.add(adapter);
        return adapter;
    }

    @Test
    void aMessageWhoseHandlerThrowsComesAgainAndHealthIsDownMeanwhile() {
        AtomicBoolean broken = new AtomicBoolean(true);
        LogMessageProducer<String> adapter = start(new SimpleMetadataStore(), message -> {
            if (message.getPayload().equals("b") && broken.get()) {
                throw new IllegalStateException("the database is away");
            }
            received.add(message.getPayload());
        });
        List.of("a", "b", "c").forEach(value -> log.append(value).join());
        await().until(() -> health().getStatus().equals(Status.DOWN));
        assertThat(health().getDetails().toString()).contains("reader");

        broken.set(false);
        await().until(() -> received.contains("c") && health().getStatus().equals(Status.UP));
        adapter.stop();
        assertThat(received).containsExactly("a", "b", "c");
    }

    @Test
    void anAdapterStartsWhileItsPositionCannotBeRead() {
        AtomicBoolean broken = new AtomicBoolean(true);
        LogMessageProducer<String> adapter = start(new SimpleMetadataStore() {
            @Override
            public @Nullable String get(String key) {
                if (broken.get()) {
                    throw new SynodException("nobody answers");
                }
                return super.get(key);
            }
        }, message -> received.add(message.getPayload()));
        log.append("a").join();
        await().until(() -> adapter.problem() != null);

        broken.set(false);
        await().until(() -> received.contains("a"));
        adapter.stop();
    }

    @Test
    void aStopWaitsForTheMessageUnderWayAndStoresItsPosition() throws InterruptedException {
        MetadataStore positions = new SimpleMetadataStore();
        CountDownLatch handling = new CountDownLatch(1);
        LogMessageProducer<String> adapter = start(positions, message -> {
            handling.countDown();
            new CompletableFuture<Boolean>().completeOnTimeout(true, 300, TimeUnit.MILLISECONDS).join();
            received.add(message.getPayload());
        });
        Position position = log.append("a").join();
        handling.await();
        adapter.stop();

        assertThat(received).containsExactly("a");
        assertThat(positions.get("reader")).isEqualTo(position.next().toString());
    }

    @Test
    void aCopyThatHasStoppedShowsInHealthAndMetricsUntilItIsClosed() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new SynodMetrics(synod).bindTo(registry);

        assertThat(health().getStatus()).isEqualTo(Status.UP);

        synod.replicate("counter", Newer.class, new Counter()).call().add();
        Replicated<Older> older = synod.replicate("counter", Older.class, new Counter());
        await().until(() -> health().getStatus().equals(Status.DOWN));
        assertThat(health().getDetails().toString()).contains("'counter' has stopped");
        assertThat(registry.get("synod.copies.stopped").gauge().value()).isEqualTo(1);

        older.close();
        assertThat(health().getStatus()).isEqualTo(Status.UP);
    }
}
