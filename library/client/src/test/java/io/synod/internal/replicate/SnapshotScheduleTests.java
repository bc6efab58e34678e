package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.ServiceCalls;
import io.synod.internal.read.Learners;
import io.synod.protocol.LogId;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A learner has one snapshot, and the schedule decides when it gets another. */
@Timeout(30)
class SnapshotScheduleTests {

    private static final LogId LOG = new LogId(7);
    private static final int HAS = 200;
    private static final int CREATED = 201;
    private static final int NOT_DELIVERED = 409;

    private final AtomicLong nanos = new AtomicLong(5);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile Duration age = Duration.ZERO;
    private volatile String namedLog = "";
    private volatile int storing = CREATED;
    private final CopyStatus status = new CopyStatus("counter");
    private HttpServer learner;
    private SnapshotSchedule schedule;
    private long last = 10;
    private Runnable check = () -> {};
    private CompletableFuture<Void> agreed = CompletableFuture.completedFuture(null);

    @BeforeEach
    void serve() throws IOException {
        learner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        learner.createContext("/api/checkpoints", this::answer);
        learner.start();
        Learners learners = Learners.at(ServiceCalls.plain(),
                List.of(new PeerAddress("127.0.0.1", learner.getAddress().getPort())));
        schedule = new SnapshotSchedule("counter", new SnapshotStore(learners, "counter"), status, nanos::get);
        schedule.restored(last);
    }

    @AfterEach
    void stop() {
        learner.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        boolean stores = exchange.getRequestMethod().equals("PUT");
        if (stores) {
            namedLog = String.valueOf(exchange.getRequestHeaders().getFirst("Synod-Log"));
        }
        exchange.getResponseHeaders().add("Synod-Instance", "10");
        exchange.getResponseHeaders().add("Last-Modified", DateTimeFormatter.RFC_1123_DATE_TIME
                .format(ZonedDateTime.now(ZoneOffset.UTC).minus(age)));
        exchange.sendResponseHeaders(stores ? storing : HAS, -1);
        exchange.close();
        asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath().replaceAll(".*/", ""));
    }

    /** An instance comes each minute, until so much was asked. */
    private void completeUntil(int requests) throws InterruptedException {
        while (asked.size() < requests) {
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            complete();
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    private void complete() {
        last++;
        schedule.complete(last);
        if (schedule.isDue()) {
            schedule.take(LOG, last, () -> new ObjectMachine.Saved(new byte[3], check), agreed);
        }
    }

    /** Learners drop what is older than a week, also where that is little. */
    @Test
    void ofAQuietObjectLearnersGetASnapshotEachDay() throws Exception {
        completeUntil(2);
        assertThat(asked).containsExactly("HEAD latest", "HEAD latest");
        age = Duration.ofHours(25);
        int before = asked.size();
        completeUntil(before + 2);
        assertThat(asked).last().asString().startsWith("PUT ");
        assertThat(namedLog).isEqualTo(LOG.toString());
    }

    /** Otherwise one whose processes end soon would never have another. */
    @Test
    void aProcessThatHasJustStartedAsksAtOnce() throws Exception {
        age = Duration.ofHours(25);
        while (asked.size() < 2) {
            complete();
            TimeUnit.MILLISECONDS.sleep(1);
        }
        assertThat(asked.getFirst()).isEqualTo("HEAD latest");
        assertThat(asked.get(1)).startsWith("PUT ");
    }

    @Test
    void oneThatNoLearnerTookIsGivenAgainLater() throws Exception {
        storing = NOT_DELIVERED;
        schedule.require();
        completeUntil(5);
        assertThat(asked).allMatch(request -> request.startsWith("PUT "));
        assertThat(asked.get(4)).isNotEqualTo(asked.get(3));
        assertThat(status.warnings()).singleElement().asString().contains("has not stored a snapshot", "409");

        storing = CREATED;
        while (!status.warnings().isEmpty()) {
            completeUntil(asked.size() + 1);
        }
    }

    @Test
    void oneThatDoesNotComeBackOrDiffersFromOtherCopiesIsNotStored() throws Exception {
        check = () -> {
            throw new IllegalArgumentException("a codec loses something");
        };
        takeOne();
        assertThat(status.warnings()).singleElement().asString().contains("a codec loses something");

        check = () -> {};
        agreed = CompletableFuture.failedFuture(new IllegalStateException());
        takeOne();
        assertThat(asked).isEmpty();
    }

    /** A snapshot is checked in the background, while commands go on changing the state. */
    @Test
    void aSoundOneEndsOnlyTheWarningsOfEarlierStates() throws Exception {
        check = () -> status.warnOfState(new IllegalArgumentException("a later command has added a lambda"));
        takeOne();
        assertThat(status.warnings()).singleElement().asString().contains("a later command has added a lambda");

        check = () -> {};
        takeOne();
        assertThat(status.warnings()).isEmpty();
    }

    private void takeOne() throws InterruptedException {
        nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        schedule.require();
        complete();
        while (schedule.isPending()) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }
}
