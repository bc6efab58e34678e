package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Http;
import io.synod.system.support.Synod;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the examples busy at a new cluster, of which they know only the connection string. A guest books one seat after
 * the other at {@code examples/bookings}, and {@code examples/ledger} runs again and again. No call is repeated, and no
 * call may fail.
 */
public final class ExampleLoad implements AutoCloseable {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final Path directory;
    private final String url;
    private final List<String> wrapper;
    private final Program bookings;
    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger seats = new AtomicInteger();
    private final AtomicInteger deposits = new AtomicInteger();
    private final List<Future<?>> writers;
    private volatile String base = "";
    private volatile boolean isOver;

    /** @param wrapper the command, if any, that starts each example */
    public ExampleLoad(Path directory, String url, List<String> wrapper) throws IOException {
        this.directory = directory;
        this.url = url;
        this.wrapper = wrapper;
        this.bookings = java("-jar", bookingsJar(), "--server.address=127.0.0.1", "--server.port=0",
                "--logging.pattern.console=%m%n");
        this.writers = List.of(threads.submit(this::book), threads.submit(() -> {
            while (!isOver) {
                deposit();
            }
            return null;
        }));
    }

    static String bookingsJar() {
        String name = Synod.archive(".jar").getFileName().toString().replace("synod-", "synod-example-bookings-");
        return Synod.root().resolve("examples/bookings/target").resolve(name).toString();
    }

    private Program java(String... arguments) throws IOException {
        return new Program(directory,
                Stream.of(wrapper, List.of("env", "SYNOD_URL=" + url), Synod.quickJava(), List.of(arguments))
                        .flatMap(List::stream).toList());
    }

    private void book() {
        base = "http://127.0.0.1:" + bookings.awaitLine("Tomcat started on port ").replaceFirst(" .*", "");
        while (!isOver) {
            call("PUT", "/shows/tosca/seats/" + (seats.get() + 1) + "?guest=ann&cents=1").requireStatus(204);
            seats.incrementAndGet();
        }
    }

    /** Each run is a new process, so its balance shows whether all earlier deposits are in the log once. */
    private void deposit() throws IOException, InterruptedException {
        Path libraries = Program.libraries();
        try (Program ledger =
                java("-cp", libraries.resolveSibling("classes") + ":" + libraries + "/*", "ledger.Ledger")) {
            double balance = 5.0 * (deposits.get() + 1);
            assertThat(ledger.end(0)).contains("made it " + balance + "; the balance is " + balance + "\n");
            deposits.incrementAndGet();
        }
    }

    private Http.Answer call(String method, String path) {
        return Http.call(http, HttpRequest.newBuilder(URI.create(base + path)).timeout(SOON)
                .method(method, HttpRequest.BodyPublishers.noBody()).build());
    }

    /** Waits until both examples have completed calls that began after this call. */
    public void awaitProgress() throws Exception {
        int seatsWanted = seats.get() + 10;
        int depositsWanted = deposits.get() + 2;
        Await.until("the examples go on", SOON, () -> writers.stream().anyMatch(Future::isDone)
                || (seats.get() >= seatsWanted && deposits.get() >= depositsWanted));
        for (Future<?> writer : writers) {
            if (writer.isDone()) {
                writer.get();
            }
        }
    }

    /** Ends the load, and requires that each booking and each deposit is there once, and was counted once. */
    public void requireEachOnce() throws Exception {
        isOver = true;
        for (Future<?> writer : writers) {
            writer.get();
        }
        deposit();
        assertThat(call("GET", "/guests/ann").json().valueStream().map(event -> event.path("seat").asInt()).toList())
                .isEqualTo(IntStream.rangeClosed(1, seats.get()).boxed().toList());
        // The projection counts in order, so it has passed all of Ann's seats once it has counted this one.
        call("PUT", "/shows/last/seats/1?guest=bob&cents=1").requireStatus(204);
        Await.until("the last booking is counted", SOON, () -> sold("last") == 1);
        assertThat(sold("tosca")).isEqualTo(seats.get());
        assertThat(directory).as("no example has embedded a node").isDirectoryNotContaining("glob:**-data");
        System.out.println(seats + " bookings and " + deposits + " deposits are there once");
    }

    private int sold(String show) {
        return call("GET", "/shows/" + show + "/takings").requireStatus(200).json().path("sold").asInt();
    }

    @Override
    public void close() {
        isOver = true;
        threads.shutdownNow();
        bookings.close();
        threads.close();
        http.shutdownNow();
    }
}
