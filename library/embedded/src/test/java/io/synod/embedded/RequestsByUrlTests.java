package io.synod.embedded;

import static io.synod.embedded.RequestTap.CLAIM;
import static io.synod.embedded.RequestTap.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.History;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which requests the library's calls make by URL. The simulation's {@code RoundTripTests} count what each request
 * costs: two round trips for a claim, for entries and for a linearizable read, and one for the level.
 */
@Timeout(60)
class RequestsByUrlTests {

    private static final String SEARCH = "POST /peer/streams";

    @TempDir
    static Path directory;

    private static Members members;

    private RequestTap tap;
    private Synod synod;
    private Log<String> log;

    @BeforeAll
    static void start() {
        members = new Members(directory, 3);
        members.startAll(UnaryOperator.identity());
        members.synod(1).log(Codec.TEXT).append(Append.of("first").to("s")).join();
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    @BeforeEach
    void connect() throws IOException {
        tap = new RequestTap(members.httpPort(1));
        synod = Synod.connect(tap.url());
        log = synod.log(Codec.TEXT);
    }

    @AfterEach
    void disconnect() throws IOException {
        tap.close();
        synod.close();
    }

    /**
     * Returns the requests of a call on a connection in use. A process that has written nothing for two seconds asks
     * first (rule T11). The machine may stall for so long, so the call gets up to three tries to do without that.
     */
    private List<String> requestsOf(Runnable before, Runnable call) {
        tap.release();
        List<String> requests = List.of(SEARCH);
        for (int tries = 0; tries < 3 && requests.getFirst().equals(SEARCH); tries++) {
            log.append(Append.of("v").to("other").ifUnchanged(log.stream("other").read())).join();
            before.run();
            var _ = tap.takeRequests();
            call.run();
            requests = tap.takeRequests();
        }
        return requests;
    }

    @Test
    void theFirstAppendClaimsItsSessionWhileItAsksAboutItsPosition() throws Exception {
        Append<String> append = Append.of("v").to("t").ifUnchanged(members.synod(1).log(Codec.TEXT).stream("t").read());
        FutureTask<Position> appended = new FutureTask<>(() -> log.append(append).join());
        Thread.ofPlatform().daemon().start(appended);

        assertThat(Arrays.asList(tap.awaitRequest(), tap.awaitRequest())).as("before any answer")
                .containsExactlyInAnyOrder(CLAIM, SEARCH);
        tap.release();
        var _ = appended.get();

        assertThat(tap.takeRequests()).containsExactly(ENTRIES);
    }

    @Test
    void aReaderClaimsNoSession() {
        tap.release();

        var _ = log.stream("s").read();
        assertThat(log.consumer("nobody").position()).isNull();

        assertThat(tap.takeRequests()).contains(SEARCH).doesNotContain(CLAIM);
    }

    @Test
    void anAppendIsOneRequest() {
        assertThat(requestsOf(() -> {}, () -> log.append(Append.of("v").to("s")).join())).containsExactly(ENTRIES);
    }

    @Test
    void aCommandIsOneRequestAndAnUpdateReadsWithoutAQuorum() {
        tap.release();
        Aggregate<Long, String> counts = log.aggregateFrom(() -> 0L, (count, _) -> count + 1);
        Runnable update = () -> log.stream("updated").update(_ -> Append.of("v"));
        // The first update asks for an erasure mark, and a later one finds it.
        await().until(() -> requestsOf(() -> {}, update).equals(List.of("GET /peer/local-values", ENTRIES)));

        for (String key : Arrays.asList(null, "key")) {
            assertThat(requestsOf(() -> counts.update("counted", _ -> Append.of("v")),
                    () -> counts.update("counted", key == null ? null : key + UUID.randomUUID(), _ -> Append.of("v"))))
                    .containsExactly(ENTRIES);
        }
    }

    @Test
    void aConflictIsOneRequestAndSaysWhatASearchWouldSay() {
        tap.release();
        History<String> old = log.stream("s").read();
        Position changed = log.append(Append.of("first change").to("s")).join();
        log.append(Append.of("second change").to("s")).join();
        Append<String> late = Append.of("late").to("s").ifUnchanged(old);
        List<Throwable> failures = new ArrayList<>();

        assertThat(requestsOf(() -> {}, () -> failures.add(catchThrowable(() -> log.append(late).join()))))
                .containsExactly(ENTRIES);

        ConflictException searched = (ConflictException) Objects.requireNonNull(
                catchThrowable(() -> members.synod(1).log(Codec.TEXT).append(late).join()).getCause());
        assertThat(searched.conflicts()).extracting(ConflictException.Conflict::actual).containsExactly(changed);
        assertThat(failures.getLast().getCause()).hasMessage(searched.getMessage()).isInstanceOfSatisfying(
                ConflictException.class, proved -> assertThat(proved.conflicts()).isEqualTo(searched.conflicts()));
    }

    @Test
    void aConflictWithoutAProofIsSearched() {
        tap.release();
        Append<String> late = Append.of("late").to("s").ifUnchanged(log.stream("s").read())
                .ifUnchanged(log.stream("unchanged").read());
        log.append(Append.of("change").to("s")).join();

        assertThat(requestsOf(() -> {}, () -> assertThat(catchThrowable(() -> log.append(late).join()))
                .hasCauseInstanceOf(ConflictException.class).hasMessageNotContaining("unchanged")))
                .containsExactly(ENTRIES, SEARCH);
    }
}
