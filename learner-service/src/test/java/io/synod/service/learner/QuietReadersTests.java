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
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.web.servlet.MockMvc;

/** The values of other streams cost a waiting reader nothing, through any interface. */
@Timeout(30)
class QuietReadersTests {

    private static final String PAGE = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final long LONG = TimeUnit.MINUTES.toNanos(1);
    /** The log retains only 16 instances, so a reader that stays behind these loses its position. */
    private static final int BUSY_INSTANCES = 100;

    /** Counts the values that readers have compared with their filters. */
    private final AtomicInteger examined = new AtomicInteger();
    private final DeliveredLog log =
            Logs.selectingBy(16, filter -> value -> examined.incrementAndGet() > 0 && filter.matches(value));
    private final LogWatch watch = new LogWatch(log);
    private final Subscribers subscribers = new Subscribers(log, watch, 1_000);
    private final MockMvc mvc = MockService
            .of(new Binding(ReadApi.VALUES, new ValueReads(log, millis -> new ReadIndex(1, log.logId(), log.last()),
                    subscribers, ValueReads.IDLE)));
    private final Set<Thread> readers = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void nameTheLog() {
        log.nameLog(new LogId(0xabc));
    }

    @AfterEach
    void close() {
        subscribers.close();
    }

    private void append(String stream) {
        long instance = log.last() + 1;
        Bytes value = new Labels(List.of(stream), Map.of()).attachTo(Bytes.ofUtf8("of " + stream));
        log.append(Deliveries.of(instance, Deliveries.run(Deliveries.SESSION, instance, 0, value)));
    }

    /** Appends to another stream, and lets the watch scan each value before the log forgets it. */
    private void appendBusy(int instances) throws InterruptedException {
        try (LogWatch.Follower busy = watch.follow(Logs.interestIn(null, StreamFilter.of(List.of("busy"))))) {
            for (int i = 0; i < instances; i++) {
                append("busy");
                assertThat(busy.await(LogPosition.atStartOf(log.last()), LONG)).isNotNull();
            }
        }
    }

    private void awaitIdle(int count) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(20)).until(() -> readers.stream().filter(
                reader -> LockSupport.getBlocker(reader) instanceof LogWatch.Follower)
                .count() == count);
    }

    private Future<String> request(String accept, String query) {
        FutureTask<String> answer = new FutureTask<>(() -> mvc.perform(get("/api/values?" + query).accept(accept))
                .andReturn().getResponse().getContentAsString());
        readers.add(Thread.ofVirtual().start(answer));
        awaitIdle(1);
        return answer;
    }

    private BlockingQueue<String> subscribe(String stream, boolean progress) throws IOException {
        Client client = new Client();
        subscribers.subscribe(
                subscribers.admit(
                        ReadRequest.of(ReadStart.Edge.LATEST, LogId.UNKNOWN, List.of(stream)), progress),
                client, new Frames.Json(client, log), LONG, _ -> {});
        return client.frames;
    }

    @ParameterizedTest
    @ValueSource(strings = {PAGE, LINES})
    void whoWaitsFromAFutureTimeGetsNothingEarlier(String accept) throws Exception {
        Future<String> answer = request(accept,
                "from=1970-01-01T00:00:02Z&limit=1&" + (accept.equals(PAGE) ? "wait=20000" : "follow=true"));

        log.append(Deliveries.timed(Deliveries.of(1, 1, "early"), 1_999));
        log.append(Deliveries.timed(Deliveries.of(2, 2, "in time"), 2_000));

        assertThat(answer.get()).contains("in time").doesNotContain("early");
    }

    @Test
    void aValueWakesOnlyTheWebSocketsOfItsStreamAndTheyReadOnlyThatValue() throws Exception {
        List<BlockingQueue<String>> quiet = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            quiet.add(subscribe("quiet-" + i + (i % 2 == 0 ? "/x" : "/*"), false));
        }
        awaitIdle(200);
        appendBusy(BUSY_INSTANCES);
        for (int i = 6; i <= 7; i++) {
            append("quiet-" + i + "/x");
            assertThat(quiet.get(i).take()).contains("of quiet-" + i);
            awaitIdle(200);
        }
        assertThat(examined).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream=quiet", "stream=qu*", "stream=other&stream=quiet", "stream=quiet&client=1/1"})
    void pagesAndLinesReadOnlyTheirOwnValue(String filter) throws Exception {
        for (String accept : List.of(PAGE, LINES)) {
            String waits = accept.equals(PAGE) ? "wait=60000" : "follow=true";
            Future<String> answer = request(accept, filter + "&from=latest&limit=1&" + waits);
            appendBusy(BUSY_INSTANCES);
            append("quiet");
            assertThat(answer.get()).contains("of quiet").doesNotContain("problem");
            assertThat(examined.getAndSet(0)).isEqualTo(1);
        }
    }

    @Test
    void linesOfOneLogEndWhenTheLearnerTurnsOutToHaveAnother() throws Exception {
        Future<String> answer = request(LINES, "from=1&log=0000000000000abc&follow=true&limit=1");
        log.nameLog(new LogId(0xdef));
        append("quiet");
        assertThat(answer.get()).contains("urn:synod:problem:other-log").doesNotContain("of quiet");
    }

    @Test
    void anEmptyPageContinuesAfterWhatItHasSleptThrough() throws Exception {
        Future<String> answer = request(PAGE, "stream=quiet&from=latest&wait=60000");
        appendBusy(BUSY_INSTANCES);
        // Closing ends the wait as a timeout does.
        watch.close();
        assertThat(answer.get()).contains("\"next\":\"" + (BUSY_INSTANCES + 1) + ":0\"");
        assertThat(examined).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream=quiet", "client=9/9"})
    void linesEndWithTheirLastInstanceThoughItHasNothingForThem(String filter) throws Exception {
        Future<String> answer = request(LINES, filter + "&from=1&follow=true&to=" + BUSY_INSTANCES);
        appendBusy(BUSY_INSTANCES);
        // The wait for a heartbeat would have ended with an empty line.
        assertThat(answer.get()).isEmpty();
    }

    @Test
    void everyWebSocketLearnsOfProgressButNotOfEachInstance() throws Exception {
        List<BlockingQueue<String>> quiet = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            quiet.add(subscribe("quiet-" + i, true));
        }
        awaitIdle(20);
        long startNanos = System.nanoTime();
        // A subscriber that is woken for progress may be slow to read, so the log must retain all these instances.
        int instances = 15;
        appendBusy(instances);
        // The first frame of each subscriber was sent before it waited.
        int frames = -quiet.size();
        for (BlockingQueue<String> each : quiet) {
            while (!each.take().startsWith("{\"next\":" + (instances + 1) + ",")) {
                frames++;
            }
        }
        // One frame in 10 ms is allowed, so a slow machine only raises the bound.
        assertThat(frames).isLessThanOrEqualTo(1 + (int) ((System.nanoTime() - startNanos) / 10_000_000));
    }

    @Test
    void followersThatComeTogetherHaveTheirHeartbeatsApart() {
        int[] inSecond = new int[15];
        Stream.generate(() -> watch.follow(Logs.EVERY_INSTANCE)).limit(1_500)
                .forEach(follower -> inSecond[(int) ((follower.spread(15_000) - 1) / 1_000)]++);
        assertThat(Arrays.stream(inSecond).max().orElseThrow()).isLessThan(210);
    }

    /** A client that needs no pings. */
    private final class Client implements SubscriberSocket {

        final BlockingQueue<String> frames = new LinkedBlockingQueue<>();

        @Override
        public String id() {
            return "quiet";
        }

        @Override
        public Object application() {
            return "quiet";
        }

        @Override
        public boolean isOpen() {
            readers.add(Thread.currentThread());
            return true;
        }

        @Override
        public boolean isRemote() {
            return false;
        }

        @Override
        public void sendText(String frame) {
            frames.add(frame);
        }

        @Override
        public void sendBinary(ByteBuffer frame) {
            throw new UnsupportedOperationException("the client has asked for JSON");
        }

        @Override
        public void flush() {}

        @Override
        public void ping() {}

        @Override
        public void close(int code, String reason) {
            frames.add("closed with " + code + ": " + reason);
        }
    }
}
