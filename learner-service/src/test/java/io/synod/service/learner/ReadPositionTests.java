package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.learner.Learner;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.role.Sender;
import io.synod.runtime.loop.EventLoop;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The whole service; what acceptors say is put into its learner. */
@Timeout(60)
@Tag("slow")
class ReadPositionTests {

    private static final LogId LOG = new LogId(0xABC);
    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 1, 1, false);

    private final HttpClient http = HttpClient.newHttpClient();
    private ConfigurableApplicationContext service;

    @BeforeEach
    void start() {
        service = SpringApplication.run(LearnerApplication.class, "--paxos.transport.port=0", "--server.port=0",
                "--paxos.learner.storage=memory");
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            say(acceptor, new LearnerRegistered(LOG, 0, 0, acceptor == 0));
        }
        decide(1);
    }

    @AfterEach
    void stop() {
        service.close();
        http.close();
    }

    private void say(int acceptor, Message message) {
        Learner learner = service.getBean(LearnerPart.class).role();
        service.getBean(EventLoop.class).call((nowNanos, effects) -> {
            learner.onMessage(new Sender(LAYOUT.acceptor(acceptor), 1_000 + acceptor), message, nowNanos, effects);
            return true;
        }, TimeUnit.SECONDS.toNanos(10));
    }

    private void decide(long instance) {
        for (int acceptor = 0; acceptor < 2; acceptor++) {
            say(acceptor, new Accepted(new Ballot(1, 0, 9), instance, Bytes.EMPTY.checksum(), Bytes.EMPTY));
        }
    }

    /** Two acceptors answer a question. */
    private void answer(long question, long highest) {
        for (int acceptor = 0; acceptor < 2; acceptor++) {
            say(acceptor, new ReadIndexResponse(question, LOG, new StorageId(1, acceptor), highest));
        }
    }

    /** Answers as many questions as a hundred reads can need. */
    private void answerAllAfter(long question, long highest) {
        for (long next = question + 1; next <= question + 100; next++) {
            answer(next, highest);
        }
    }

    /** Asks for a read of its own, and returns the number of its question: what comes later waits for the next. */
    private long ask() {
        Learner learner = service.getBean(LearnerPart.class).role();
        return service.getBean(EventLoop.class).call((_, _) -> learner.askReadIndex(), TimeUnit.SECONDS.toNanos(10));
    }

    private long questions() {
        Learner learner = service.getBean(LearnerPart.class).role();
        return service.getBean(EventLoop.class).call((nowNanos, _) -> learner.view(nowNanos).counters().readQuestions(),
                TimeUnit.SECONDS.toNanos(10));
    }

    private CompletableFuture<HttpResponse<String>> position(String query) {
        URI uri = URI.create("http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port")
                + "/api/position" + query);
        return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void requestsAreAnsweredOnceAllIsDeliveredThatWasAcceptedBefore() {
        long own = ask();
        List<CompletableFuture<HttpResponse<String>>> reads =
                Stream.generate(() -> position("")).limit(100).toList();
        answer(own, 1);
        answerAllAfter(own, 2);
        assertThat(reads).noneMatch(CompletableFuture::isDone);
        decide(2);
        while (!reads.stream().allMatch(CompletableFuture::isDone)) {
            answerAllAfter(own, 2);
        }
        assertThat(reads).allSatisfy(read -> assertThat(read.join().body())
                .isEqualTo("{\"log\":\"0000000000000abc\",\"instance\":2}"));
    }

    @Test
    void whereNoAnswerComesInTimeTheProblemSaysWhatWasMissing() {
        HttpResponse<String> silent = position("?wait=50").join();
        assertThat(silent.statusCode()).isEqualTo(503);
        assertThat(silent.body()).contains("problem:no-quorum",
                "within 50 ms only 0 of the 2 required acceptors told this learner what they accepted");
        answer(ask() - 1, 7);
        assertThat(position("?wait=50").join().body()).contains("problem:not-delivered",
                "within 50 ms this learner has delivered up to instance 1, and must have delivered instance 7");
        service.getBean(DeliveredLog.class).availability().pause("its disk is full");
        assertThat(position("?wait=50").join().body()).contains("must have delivered instance 7; its disk is full");
        assertThat(position("?wait=0").join().statusCode()).isEqualTo(400);
        assertThat(position("?weight=1").join().statusCode()).isEqualTo(400);
    }

    @Test
    void whoWaitsDoesNotHoldUpTheEndOfTheService() {
        CompletableFuture<HttpResponse<String>> read = position("");
        await().until(() -> questions() > 0);
        service.close();
        assertThat(read.join().body()).contains("problem:unavailable", "the service is about to end");
    }
}
