package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Manual;
import io.synod.system.support.Postgres;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import io.synod.system.support.http.Guarded;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code synod export} and {@code synod import} between real clusters, and from a real PostgreSQL. */
@Tag(Tags.STORAGE)
@Isolated("a million appends keep both cores busy")
class ExportImportIT {

    private static final String PAGE = "operate/export-import.md";
    private static final int EVENTS = 1_000_000;
    /** More than the 262,144 idempotency keys that a log remembers. */
    private static final int KILLED_AFTER = 300_000;
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    private Path directory;

    private ProcessCluster up(String name) throws IOException {
        return ProcessCluster.up(Synod.asShipped(Files.createDirectory(directory.resolve(name)), Map.of()),
                "--replicas", "1");
    }

    @Test
    void aMillionEventsGoIntoANewClusterThroughAKillAndCompareEqual() throws IOException {
        Path made = writeEvents();
        String exported = directory.resolve("exported.jsonl").toString();
        try (ProcessCluster source = up("source")) {
            source.synod().run(LONG, "import", made.toString()).requireOk();
            source.synod().run("submit", "plain").requireOk();
            source.synod().run("submit", "--stream", "user-17", "secret").requireOk();
            source.synod().run("erase", "user-17", "--yes").requireOk();
            assertThat(source.synod().run(LONG, "export", "--skip-erased", exported).requireOk().err())
                    .contains("exported 1,000,001 values", "erased: 1 value");
        }
        assertThat(Files.mismatch(made, Path.of(exported))).as("the first difference").isEqualTo(Files.size(made));

        try (ProcessCluster target = up("target")) {
            Synod synod = target.synod();
            Synod.Running killed = synod.startWithPipe("import", exported);
            Await.until("the import is under way", LONG,
                    () -> target.valuesDelivered("replica-0") > KILLED_AFTER || !killed.process().isAlive());
            killed.process().destroyForcibly();
            assertThat(killed.await(LONG).exit()).as(killed.err()).isEqualTo(137);
            assertThat(target.valuesDelivered("replica-0")).isLessThan(EVENTS);

            Synod.Running rival = synod.startWithPipe("import", exported);
            assertThat(synod.run(LONG, "import", exported).requireOk().err())
                    .contains("1,000,001 values; an earlier import had written");
            rival.await(LONG).requireOk();

            Path again = directory.resolve("again.jsonl");
            synod.run(LONG, "export", again.toString()).requireOk();
            assertThat(Files.mismatch(Path.of(exported), again)).as("the first difference").isEqualTo(-1);
            assertThat(target.get("replica-0", "/api/consumers").json().path("consumers")).hasSize(3)
                    .allSatisfy(consumer -> assertThat(consumer.path("valuesBehind").asLong(-1)).isZero());
            assertThat(target.exceptionsLogged()).isEmpty();
        }
    }

    /** Writes events as an export spells them. Some are binary, and some form appends of three. */
    private Path writeEvents() throws IOException {
        Path file = directory.resolve("made.jsonl");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < EVENTS; i++) {
                out.write("{\"time\":\"" + Instant.ofEpochMilli(1_700_000_000_000L + 7L * i)
                        + "\",\"streams\":[\"order-" + i % 50_000 + "\"],\"headers\":{\"id\":\"" + i + "\"},\"value\":"
                        + (i % 7 == 0 ? "\"/wAB\",\"encoding\":\"base64\"" : "\"é\\n" + i + "\"")
                        + (i % 10 < 2 ? ",\"more\":true}\n" : "}\n"));
            }
        }
        return file;
    }

    @Test
    void theManualMovesATableOfPostgresqlIntoAClusterWithTokensAndTls() throws Exception {
        Requirement.OPENSSL.orSkip(ExportImportIT.class, Commands.exists("openssl"));
        Certificates certificates = Certificates.make(directory);
        Guarded guarded = Guarded.make(directory, certificates.trust());
        Map<String, String> environment = new HashMap<>(guarded.environment());
        environment.putAll(certificates.environment());
        environment.put("SERVER_ADDRESS", "127.0.0.1");
        try (Postgres postgres = new Postgres(ExportImportIT.class, directory);
                ProcessCluster cluster = ProcessCluster.up(new Synod(directory, environment), "--replicas", "1")) {
            environment.putAll(postgres.environment());
            environment.put("SYNOD_TOKEN_FILE", guarded.tokenFile("reader").toString());
            Path script = Files.writeString(directory.resolve("page.sh"),
                    String.join("", Manual.blocks(PAGE, "An events table of PostgreSQL"))
                            .replace("./synod", "'" + Synod.root().resolve("synod") + "'"));
            List<String> printed = Synod.asShipped(Path.of("/bin/sh"), directory, environment)
                    .run("-e", script.toString()).requireOk().out().lines().filter(line -> line.startsWith("{"))
                    .toList();

            assertThat(printed).hasSize(2);
            assertThat(Files.readString(Synod.root().resolve("docs").resolve(PAGE)))
                    .contains("```json\n" + String.join("\n", printed) + "\n```");
            assertThat(cluster.synod().run("export").requireOk().out()).hasLineCount(3);
        }
    }
}
