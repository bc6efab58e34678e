package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.synod.learner.output.ReadIndex;
import io.synod.node.api.ReadApi;
import io.synod.node.api.ValueReads;
import io.synod.node.http.Binding;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.Logs;
import io.synod.node.reading.subscription.Subscribers;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Only a write shows that the reader of an HTTP stream has left, so a stream must never stay silent. */
@Timeout(30)
class DepartedReadersTests {

    private final DeliveredLog log = Logs.inMemory(8_192, 1_000_000);

    private static HttpServletResponse presentResponse() {
        return Objects.requireNonNull(
                ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getResponse());
    }

    @ParameterizedTest
    @ValueSource(strings = {"from=1", "from=1&stream=quiet", "from=1&client=9/9", "from=2100-01-01T00:00:00Z"})
    void aStreamWritesEmptyLinesWhileTheLogGrowsWithoutAValueForIt(String query) throws Exception {
        CompletableFuture<MockHttpServletResponse> begun = new CompletableFuture<>();
        try (Subscribers subscribers = new Subscribers(log, new LogWatch(log), 1)) {
            ValueReads reads = new ValueReads(log, millis -> new ReadIndex(1, log.logId(), log.last()),
                    subscribers, Duration.ofMillis(200));
            MockMvc mvc = MockService.of(new Binding(ReadApi.VALUES, request -> {
                begun.complete((MockHttpServletResponse) presentResponse());
                reads.respond(request);
            }));
            Thread.ofVirtual().start(new FutureTask<>(
                    () -> mvc.perform(get("/api/values?follow=true&" + query).accept("application/x-ndjson"))));
            MockHttpServletResponse answer = begun.get();

            await().pollInterval(Duration.ofMillis(5)).pollInSameThread().untilAsserted(() -> {
                log.append(Deliveries.of(log.last() + 1));
                assertThat(answer.getContentAsString()).startsWith("\n\n");
            });
        }
    }
}
