package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.spring.JacksonCodec;
import io.synod.system.support.Manual;
import io.synod.system.support.Postgres;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Runs the manual's queries on the tables of other event stores in a real PostgreSQL, and reads the events back. */
@Tag(Tags.STORAGE)
class OtherStoresIT {

    sealed interface Event {}

    record SeatBooked(int seat, String guest) implements Event {}

    record Closed() implements Event {}

    /** The columns are those of the stores. In each table, the later event of a stream is the earlier row. */
    private static final String TABLES = """
            CREATE TABLE mt_events (seq_id bigint PRIMARY KEY, stream_id uuid, version bigint NOT NULL,
                type varchar(500) NOT NULL, data jsonb NOT NULL, headers jsonb, tenant_id varchar DEFAULT '*DEFAULT*',
                id uuid NOT NULL DEFAULT gen_random_uuid(), mt_dotnet_type varchar, is_archived boolean DEFAULT false,
                timestamp timestamptz NOT NULL DEFAULT '2024-03-01 10:00:00.123+01');
            INSERT INTO mt_events VALUES (2, 'STREAM', 2, 'closed', '{}', NULL, DEFAULT),
                (1, 'STREAM', 1, 'seat_booked', '{"Seat": 7, "Guest": GUEST}', 'META', DEFAULT),
                (3, gen_random_uuid(), 3, 'tombstone', '{}', NULL, DEFAULT),
                (4, 'STREAM', 1, 'closed', '{}', 'null', 'acme');

            CREATE SCHEMA message_store;
            CREATE TABLE message_store.messages (global_position bigserial PRIMARY KEY, stream_name text NOT NULL,
                position bigint NOT NULL, type text NOT NULL, data jsonb, metadata jsonb,
                id uuid NOT NULL DEFAULT gen_random_uuid(), time timestamp NOT NULL DEFAULT '2024-03-01 09:00:00.123');
            INSERT INTO message_store.messages VALUES (2, 'show-1', 1, 'Closed', NULL, NULL),
                (1, 'show-1', 0, 'SeatBooked', '{"seat": 7, "guest": GUEST}', 'META'),
                (3, 'show:command+position-mail', 0, 'Recorded', '{"position": 2}', NULL);

            CREATE TABLE domain_event_entry (global_index bigint PRIMARY KEY,
                aggregate_identifier varchar(255) NOT NULL, sequence_number bigint NOT NULL,
                payload_type varchar(255) NOT NULL, payload oid NOT NULL, meta_data oid, type varchar(255),
                payload_revision varchar(255), event_identifier varchar(255) NOT NULL DEFAULT gen_random_uuid(),
                time_stamp varchar(255) NOT NULL DEFAULT '2024-03-01T09:00:00.123Z');
            INSERT INTO domain_event_entry VALUES (2, 'show-2', 1, 'shows.Events$Closed', lo_from_bytea(0, '{}'), NULL),
                (51, 'show-2', 0, 'shows.SeatBooked', lo_from_bytea(0, convert_to('{"seat": 7,
                    "guest": GUEST}', 'UTF8')), lo_from_bytea(0, 'META'));
            """;
    private static final String STREAM = "018dc56a-0000-4000-8000-000000000017";
    private static final String GUEST = "Zoë \"Z\"\nC:\\new";

    @TempDir
    private Path directory;

    @Test
    void theEventsOfMartenMessageDbAndAxonAreReadBackTyped() throws Exception {
        JsonMapper mapper = new JsonMapper();
        JsonMapper dotNet = mapper.rebuild().propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE).build();
        try (Postgres postgres = new Postgres(OtherStoresIT.class, directory);
                var database = DriverManager.getConnection(postgres.url());
                var statement = database.createStatement();
                ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                var library = io.synod.Synod.connect(cluster.synod().data().resolve("cluster.properties"))) {
            statement.execute(TABLES.replace("STREAM", STREAM).replace("GUEST", mapper.writeValueAsString(GUEST))
                    .replace("META", "{\"user\": \"ann\", \"trace\": {\"hops\": [1]}}"));
            runSection("Marten", postgres);
            runSection("Message DB", postgres);
            runSection("Axon", postgres);

            Map.of(STREAM, dotNet, "show-1", mapper, "show-2", mapper).forEach((stream, json) -> {
                var log = library.log(JacksonCodec.events(json, Event.class));
                assertThat(log.stream(stream).read().values()).as(stream)
                        .containsExactly(new SeatBooked(7, GUEST), new Closed());
            });
            assertThat(cluster.synod().run("import", "--dry-run", "--name", "again",
                    directory.resolve("axon.jsonl").toString()).requireOk().err()).contains("has 2 values");
            assertThat(cluster.synod().run("export").requireOk().out().lines()).hasSize(7)
                    .allMatch(line -> line.contains("2024-03-01T09:00:00.123Z") && line.contains("event-id"))
                    .anyMatch(line -> line.contains("acme/" + STREAM))
                    .filteredOn(line -> line.contains("\"user\":\"ann\"") && line.contains("hops")).hasSize(3);
        }
    }

    private void runSection(String heading, Postgres postgres) throws IOException {
        Map<String, String> environment = new HashMap<>(postgres.environment());
        environment.put("PGTZ", "Asia/Kolkata");
        Path script = Files.writeString(directory.resolve("page.sh"),
                String.join("", Manual.blocks("operate/export-import.md", heading))
                        .replace("./synod", "'" + Synod.root().resolve("synod") + "'"));
        Synod.Result result =
                Synod.asShipped(Path.of("/bin/sh"), directory, environment).run("-e", script.toString()).requireOk();
        assertThat(result.out()).startsWith("value 1: {\"type\":\"SeatBooked\",");
        assertThat(result.err()).doesNotContain("warning: line", "earlier import");
    }
}
