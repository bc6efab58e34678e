package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.spring.MemberPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Instances of an application that share one log. */
@Timeout(60)
abstract class Applications {

    static final Duration PATIENCE = Duration.ofSeconds(20);

    private final int port = MemberPorts.next();
    Synod synod;
    Log<String> log;
    Path logDirectory;
    final Map<String, Object> properties = new HashMap<>();
    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

    @BeforeEach
    void open(@TempDir Path directory) {
        logDirectory = directory;
        synod = EmbeddedSynod.member(0, "127.0.0.1:" + port).directory(directory)
                .property("paxos.learner.retention.bytes", "1MB").property("paxos.learner.memory-bytes", "4MB").start();
        log = synod.log(Codec.TEXT);
    }

    /** Replaces the log by a new one that continues a former log, and whose acceptor's folder is gone. */
    void continueLog(Path directory, String continues) {
        synod = EmbeddedSynod.member(0, "127.0.0.1:" + port).directory(directory)
                .property("paxos.cluster.continues", continues).property("paxos.cluster.forming-level", "5").start();
        log = synod.log(Codec.TEXT);
    }

    Synod connect() {
        return Synod.connect("synod://127.0.0.1:" + (port + 1_000));
    }

    /** Makes an operator's call about a value of the consumer {@code c}. */
    void operate(String call, Position value) {
        URI address = URI.create("http://127.0.0.1:" + (port + 1_000) + "/api/consumers/" + call);
        String body = "{\"name\":\"c\",\"position\":\"" + value.instance() + ":" + value.index() + "\"}";
        HttpRequest request = HttpRequest.newBuilder(address).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        }
    }

    @AfterEach
    void close() {
        contexts.forEach(AnnotationConfigApplicationContext::close);
        synod.close();
    }

    SynodListeners start(Object... beans) {
        return startAt(synod, beans);
    }

    /** Each bean is an object or a class. */
    SynodListeners startAt(Synod cluster, Object... beans) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        contexts.add(context);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.getBeanFactory().registerSingleton("synod", cluster);
        for (int i = 0; i < beans.length; i++) {
            if (beans[i] instanceof Class<?> type) {
                context.register(type);
            } else {
                context.getBeanFactory().registerSingleton("bean" + i, beans[i]);
            }
        }
        context.register(SynodListenerAutoConfiguration.class);
        context.refresh();
        return context.getBean(SynodListeners.class);
    }

    /** Appends the values atomically to the stream {@code s}. */
    Position append(String... values) {
        Append<String> append = Append.empty();
        for (String value : values) {
            append = append.and(value);
        }
        return log.append(append.allTo("s")).join();
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE).until(condition);
    }

    static void reach(SynodListeners listeners, Position written) {
        assertThat(listeners.await("c", written, PATIENCE)).as(() -> listeners.status("c").toString()).isTrue();
    }

    static void awaitProblem(SynodListeners listeners, String... parts) {
        await().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE)
                .untilAsserted(() -> assertThat(listeners.status("c").problem()).contains(parts));
    }
}
