package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.system.support.Await;
import io.synod.system.support.Http;
import io.synod.system.support.Postgres;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two processes of {@code examples/bookings} project into one PostgreSQL. Their handler inserts a numbered row for each
 * event, so the table shows any event that is lost, repeated or out of order.
 */
@Tag(Tags.LIBRARY)
@Isolated("a short lease must not run out by itself")
class ProjectionIT {

    private static final Duration SOON = Duration.ofSeconds(40);
    private static final List<String> REPLICAS = List.of("replica-0", "replica-1", "replica-2");

    @TempDir
    private Path directory;

    private final Map<String, Program> processes = new HashMap<>();
    private Postgres postgres;
    private ProcessCluster cluster;
    private String url;
    private Log<String> log;
    private int written;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @BeforeEach
    void startServers() throws IOException {
        postgres = closedLater(new Postgres(ProjectionIT.class, directory));
        cluster = closedLater(ProcessCluster.up(directory, "--replicas", "3"));
        url = Files.readString(directory.resolve("data/url")).strip();
        log = closedLater(io.synod.Synod.connect(url)).log(Codec.TEXT);
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void stop() {
        assertAll(opened.stream().map(resource -> resource::close));
    }

    @Test
    void theTableEqualsTheLogAfterEachFault() throws Exception {
        start("one");
        start("two");
        write(1_000);
        requireTableEqualsLog("the start");

        String killed = inMidTransaction(Program::close);
        requireTableEqualsLog("kill -9");
        start(killed);

        String stopped = inMidTransaction(owner -> owner.signal("STOP"));
        requireTableEqualsLog("a stop in a transaction");
        process(stopped).signal("CONT");

        String idle = inMidTransaction(_ -> {});
        assertThat(idle).as("the owner after a takeover").isNotEqualTo(stopped);
        requireTableEqualsLog("the return of the former owner");
        process(idle).signal("STOP");
        write(1_000);
        requireTableEqualsLog("a stop between transactions");
        process(idle).signal("CONT");

        inMidTransaction(_ -> postgres.crashAndRecover());
        requireTableEqualsLog("a restart of the database");

        String leader = cluster.leader(REPLICAS);
        inMidTransaction(_ -> cluster.kill(leader));
        write(1_000);
        requireTableEqualsLog("the loss of the leader");

        // No fault so far may have been repaired by a rebuild, and the reset must leave no old row.
        assertThat(column("select min(id) from sales")).containsExactly("1");
        String last = column("select max(id) from sales").getFirst();
        String survivor = REPLICAS.get(leader.equals(REPLICAS.getFirst()) ? 1 : 0);
        inMidTransaction(_ -> cluster
                .post(survivor, "/api/consumers/reset", "{\"name\":\"sales\",\"from\":\"earliest\"}")
                .requireStatus(200));
        write(1_000);
        await("the table is emptied", () -> column("select id from sales where id <= " + last + " limit 1").isEmpty());
        assertThat(written).isEqualTo(10_000);
        requireTableEqualsLog("a reset");

        requireReadOfOwnWrite("one", "two");
        requireReadOfOwnWrite("two", "one");
        requireTableEqualsLog("all");
    }

    private void start(String name) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("-jar", ExampleLoad.bookingsJar(), "--server.address=127.0.0.1", "--server.port=0",
                "--logging.pattern.console=%m%n%ex{1}", "--bookings.lease=2s", "--synod.url=" + url,
                "--spring.datasource.url=" + postgres.url() + "&ApplicationName=" + name));
        processes.put(name, closedLater(new Program(directory, command)));
        process(name).awaitLine("Started BookingsServer");
    }

    private Program process(String name) {
        return Objects.requireNonNull(processes.get(name));
    }

    /** Writes plain JSON, as a program in another language would. */
    private void write(int count) {
        IntStream.range(written, written + count).mapToObj(number -> {
            int seat = number / 3 + 1;
            String event = "{\"type\":\"%s\",\"show\":\"tosca\",\"seat\":%d,\"guest\":\"ann\",\"cents\":%d}"
                    .formatted(number % 3 == 1 ? "Cancelled" : "Booked", seat, number);
            return log.append(Append.of(event).to("seat/tosca/" + seat));
        }).toList().forEach(CompletableFuture::join);
        written += count;
    }

    /** Writes 1,000 events, and runs a fault while a lock holds up the owner's inserts. Returns the owner's name. */
    private String inMidTransaction(Consumer<Program> fault) throws SQLException {
        String waiting = "select application_name from pg_locks join pg_stat_activity using (pid)"
                + " where not granted and relation = 'sales'::regclass and backend_type = 'client backend'";
        try (Connection connection = DriverManager.getConnection(postgres.url());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("lock table sales in share mode");
            write(1_000);
            await("the owner inserts", () -> !column(waiting).isEmpty());
            String owner = column(waiting).getFirst();
            fault.accept(process(owner));
            return owner;
        }
    }

    private void requireTableEqualsLog(String after) {
        long began = System.nanoTime();
        await("the table is full after " + after,
                () -> Integer.parseInt(column("select count(*) from sales").getFirst()) >= written);
        System.out.println(written + " rows, " + (System.nanoTime() - began) / 1_000_000 + " ms after " + after);
        List<String> events = log.streamsWithPrefix("seat/").read().values().stream().map(text -> {
            JsonNode event = JsonMapper.shared().readTree(text);
            int sold = event.path("type").asString().equals("Booked") ? 1 : -1;
            return event.path("show").asString() + " " + event.path("seat") + " " + sold + " "
                    + sold * event.path("cents").asLong();
        }).toList();
        assertThat(column("select concat_ws(' ', show, seat, sold, cents) from sales order by id"))
                .as("the table after %s", after).hasSize(written).isEqualTo(events);
    }

    private void requireReadOfOwnWrite(String writer, String reader) {
        for (int round = 1; round <= 5; round++) {
            String seats = (2 * round - 1) + "," + 2 * round;
            String at = call(writer, "PUT", "/shows/" + writer + "/seats/" + seats + "?guest=bob&cents=1").headers()
                    .firstValue("Written-At").orElseThrow();
            written += 2;
            assertThat(call(reader, "GET", "/shows/" + writer + "/takings?after=" + at).body())
                    .contains("\"sold\":" + 2 * round + ",");
        }
    }

    private HttpResponse<String> call(String name, String method, String path) {
        String port = process(name).awaitLine("Tomcat started on port ").replaceFirst(" .*", "");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return Http.send(http, HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(SOON)
                    .method(method, HttpRequest.BodyPublishers.noBody()).build());
        }
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, SOON, condition,
                () -> column("select concat_ws(' ', application_name, state, wait_event, query) from pg_stat_activity"
                        + " where state <> 'idle'") + "\n" + process("one").printed() + process("two").printed());
    }

    private List<String> column(String query) {
        try (Connection connection = DriverManager.getConnection(postgres.url());
                Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            List<String> all = new ArrayList<>();
            while (rows.next()) {
                all.add(rows.getString(1));
            }
            return all;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
