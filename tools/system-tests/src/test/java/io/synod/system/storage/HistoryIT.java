package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Reads with an end in time and a filter on headers, through HTTP, {@code tail} and {@code export}. */
@Tag(Tags.STORAGE)
@Tag(Tags.SLOW)
class HistoryIT {

    private static final String REPLICA = "replica-0";

    @TempDir
    private static Path directory;

    private static ProcessCluster cluster;

    /** The log's time at the value b. */
    private static String second;

    @BeforeAll
    static void start() throws IOException {
        cluster = ProcessCluster.up(directory, "--replicas", "1");
        write("a", "Booked");
        write("b", "Paid");
        second = page("stream=customer&order=newest&limit=1").at("/values/0/time").asString();
        Await.until("the log's time moves on", Duration.ofSeconds(10), () -> {
            cluster.post(REPLICA, "/api/values", "other").requireStatus(201);
            return !page("order=newest&limit=1").at("/values/0/time").asString().equals(second);
        });
        write("c", "Paid");
        write("d", "Refunded");
        Path old = Files.writeString(directory.resolve("old.jsonl"),
                "{\"time\":\"2020-02-04T10:00:00Z\",\"streams\":[\"old\"],\"value\":\"e\"}\n");
        cluster.synod().run("import", old.toString()).requireOk();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void write(String value, String type) {
        cluster.post(REPLICA, "/api/values?stream=customer&header=type:" + type, value).requireStatus(201);
    }

    private static JsonNode page(String query) {
        return cluster.get(REPLICA, "/api/values?" + query).requireStatus(200).json();
    }

    /** Reads pages of one value until one is empty. */
    private static List<String> paged(String query) {
        List<String> values = new ArrayList<>();
        for (JsonNode page = page(query + "&limit=1"); !page.path("values").isEmpty(); page =
                page(query + "&limit=1&from=" + page.path("next").asString())) {
            assertThat(page.path("values")).hasSize(1);
            values.add(page.at("/values/0/value").asString());
        }
        return values;
    }

    private static Synod.Result run(String line) {
        return cluster.synod().run(line.split(" ", -1));
    }

    @Test
    void pagesAreFilteredInBothDirections() {
        assertThat(paged("header=type:Paid&header=type:Refunded")).containsExactly("b", "c", "d");
        assertThat(paged("header=type:Paid&order=newest")).containsExactly("c", "b");
        assertThat(paged("header=type:Paid&to=" + second)).containsExactly("b");
        assertThat(paged("header=type:Paid&header=other:x")).isEmpty();
        assertThat(cluster.get(REPLICA, "/api/values?header=Paid").status()).isEqualTo(400);
    }

    @Test
    void theCommandsTakeTheSameFilters() {
        assertThat(run("tail --format raw --from 2020-01-01 --header type:Paid --to " + second).requireOk().out())
                .isEqualTo("b\n");
        assertThat(run("tail --format raw --follow --from earliest -s customer --to " + second).requireOk().out())
                .isEqualTo("a\nb\n");
        assertThat(run("tail --format raw -r -n 1 --header type:Booked").requireOk().out()).isEqualTo("a\n");
        assertThat(run("export --from " + second + " --to 2999-01-01 --header type:Paid").requireOk().out().lines())
                .hasSize(2);
        assertThat(run("export -s customer --to " + second).requireOk().out().lines()).hasSize(2);
        assertThat(run("tail --format raw --follow -s nobody --to " + second).requireOk().out()).isEmpty();
        assertThat(run("export --from 2020-01-02 --to 2020-01-01").err()).contains("--to is before --from");
        assertThat(run("tail --to tuesday").err()).contains("--to is 'tuesday'");
    }

    @Test
    void aReadByTimeSaysThatImportedValuesHaveAnotherTime() {
        JsonNode thatDay = page("stream=old&from=2020-02-04&to=2020-02-04");

        assertThat(thatDay.path("values")).isEmpty();
        assertThat(thatDay.path("otherTimes").asBoolean()).isTrue();
        assertThat(page("stream=customer&from=2020-02-04").has("otherTimes")).isFalse();
        assertThat(page("stream=old").has("otherTimes")).isFalse();
        assertThat(run("tail -s old --to 2020-02-04").requireOk().err()).contains("has imported values");
        assertThat(run("export -s old --to 2020-02-04").requireOk().err()).contains("has imported values");
    }
}
