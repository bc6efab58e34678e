package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Streams, conditions and consumers as curl and the command line use them, and through a backup. */
@Tag(Tags.SLOW)
@Tag(Tags.API)
class StreamsIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String BEYOND = "5000000:0";
    private static final String LEARNER = "replica-0";
    private static final String CLIENT = "client-0";

    @TempDir
    private Path directory;

    @Test
    void streamsAndConsumersWorkByHttpAndByCommandsAndOutliveARestore() throws Exception {
        Path backup = directory.resolve("backup");
        String beforeCancelling;
        String consumers;
        String streams;
        try (ProcessCluster cluster =
                ProcessCluster.up(Files.createDirectory(directory.resolve("old")), "--replicas", "1")) {
            beforeCancelling = aConditionHoldsOnce(cluster);
            aWebSocketTakesLabelsAndAppends(cluster, beforeCancelling);
            whatExceedsALimitIsRefused(cluster);
            cluster.post(CLIENT, "/api/appends",
                    "{\"values\":[{\"value\":\"one\",\"streams\":[\"first\"]},{\"value\":\"two\"}]}")
                    .requireStatus(201);
            theCommandsWriteAndRead(cluster.synod(), beforeCancelling);
            aConsumerGoesOnAndIsShown(cluster);
            streams = theStreamsAreListed(cluster);
            consumers = cluster.get(LEARNER, "/api/consumers").json().at("/consumers/0/position").asString();
            cluster.synod().run("backup", backup.toString()).requireOk();
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
        try (ProcessCluster cluster =
                ProcessCluster.restored(Files.createDirectory(directory.resolve("new")), backup, "--tokens")) {
            cluster.post(LEARNER, "/api/values", "without a token").requireStatus(401);
            String token = URI.create(Files.readString(cluster.synod().data().resolve("url")).strip()).getUserInfo();
            cluster.useToken(token);
            cluster.post(CLIENT, "/api/appends", cancelling(beforeCancelling)).requireStatus(409);
            assertThat(valuesOf(cluster, "stream=booking-17")).containsExactly("booked", "cancelled");
            assertThat(cluster.get(LEARNER, "/api/consumers").json().at("/consumers/0/position").asString())
                    .isEqualTo(consumers);
            assertThat(cluster.synod().run("streams").requireOk().out()).isEqualTo(streams);
            cluster.synod().run("consumers", "delete", "billing").requireOk();
            assertThat(cluster.synod().run("consumers").requireOk().out()).contains("no consumer");
        }
    }

    private static List<String> valuesOf(ProcessCluster cluster, String query) {
        cluster.get(LEARNER, "/api/position").requireStatus(200);
        return cluster.get(LEARNER, "/api/values?" + query).requireStatus(200).json().path("values").valueStream()
                .map(value -> value.path("value").asString()).toList();
    }

    private static String cancelling(String since) {
        return """
                {"values":[{"value":"cancelled","streams":["booking-17","show-3"],"headers":{"type":"Cancelled"}}],
                 "if":[{"stream":"booking-17","unchangedSince":"SINCE"}]}""".replace("SINCE", since);
    }

    private static String aConditionHoldsOnce(ProcessCluster cluster) {
        cluster.post(LEARNER, "/api/values?stream=booking-17&header=type:Booked", "booked").requireStatus(201);
        cluster.post(CLIENT, "/api/values", "plain").requireStatus(201);
        assertThat(valuesOf(cluster, "stream=booking-17")).containsExactly("booked");
        JsonNode page = cluster.get(LEARNER, "/api/values?stream=booking-17").json();
        assertThat(page.at("/values/0/headers/type").asString()).isEqualTo("Booked");
        assertThat(page.path("complete").asBoolean()).isTrue();
        String read = page.path("next").asString();

        JsonNode place = cluster.post(LEARNER, "/api/appends", cancelling(read)).requireStatus(201).json();
        JsonNode conflict = cluster.post(CLIENT, "/api/appends", cancelling(read)).requireStatus(409).json();
        assertThat(conflict.path("type").asString()).isEqualTo("urn:synod:problem:conflict");
        assertThat(conflict.path("detail").asString()).startsWith(
                "The stream 'booking-17' has a value at " + conflict.at("/conflicts/0/actual").asString() + ".");
        assertThat(conflict.at("/conflicts/0/actual").asString())
                .isEqualTo(place.path("instance").asLong() + ":" + place.path("index").asInt());
        assertThat(valuesOf(cluster, "stream=booking-*&order=newest")).containsExactly("cancelled", "booked");
        assertThat(valuesOf(cluster, "from=" + page.at("/values/0/time").asString())).containsExactly("booked", "plain",
                "cancelled");
        return read;
    }

    private static void aWebSocketTakesLabelsAndAppends(ProcessCluster cluster, String outdated)
            throws InterruptedException {
        BlockingQueue<String> frames = new LinkedBlockingQueue<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                frames.add(text.toString());
                socket.request(1);
                return null;
            }
        };
        try (HttpClient http = HttpClient.newHttpClient()) {
            WebSocket submitting = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + cluster.httpPort(CLIENT) + "/ws/submit"), listener)
                    .join();
            submitting.sendText("{\"number\":1,\"values\":[\"by socket\"],\"streams\":[\"socket\"]}", true).join();
            assertThat(frames.poll(30, TimeUnit.SECONDS)).contains("\"instance\"");
            submitting.sendText("{\"number\":2,\"append\":" + cancelling(outdated) + "}", true).join();
            assertThat(frames.poll(30, TimeUnit.SECONDS)).contains("\"problem\":\"conflict\"", "booking-17");
            submitting.sendText("{\"number\":3,\"append\":" + cancelling(BEYOND) + "}", true).join();
            assertThat(frames.poll(30, TimeUnit.SECONDS)).contains("\"problem\":\"bad-request\"", "beyond the end");
            submitting.abort();
            WebSocket reading = http.newWebSocketBuilder()
                    .buildAsync(URI.create(
                            "ws://127.0.0.1:" + cluster.httpPort(LEARNER) + "/ws/values?from=earliest&stream=socket"),
                            listener)
                    .join();
            assertThat(frames.poll(30, TimeUnit.SECONDS)).contains("by socket", "\"streams\":[\"socket\"]");
            reading.abort();
        }
    }

    private static void whatExceedsALimitIsRefused(ProcessCluster cluster) {
        List<String> before = valuesOf(cluster, "from=1");
        assertThat(cluster.post(CLIENT, "/api/values?stream=" + "n".repeat(256), "x").requireStatus(400).text())
                .contains("255");
        assertThat(cluster
                .post(CLIENT, "/api/appends",
                        "{\"values\":[" + "{\"value\":\"x\"},".repeat(1_000) + "{\"value\":\"x\"}]}")
                .requireStatus(400).text()).contains("1000");
        assertThat(cluster.post(CLIENT, "/api/appends", "{\"values\":[{\"value\":\"x\"}],\"iff\":[]}")
                .requireStatus(400).text()).contains("no other members");
        for (String service : List.of(CLIENT, LEARNER)) {
            assertThat(cluster.post(service, "/api/appends", cancelling(BEYOND)).requireStatus(400).text())
                    .contains("the position " + BEYOND + " lies beyond the end of the log");
        }
        for (Synod.Result refused : List.of(cluster.synod().run("submit", "x", "--if-unchanged", "s=" + BEYOND),
                cluster.synod().run("consumers", "set", "early", BEYOND))) {
            assertThat(refused.exit()).isEqualTo(3);
            assertThat(refused.err()).contains("beyond the end");
        }
        assertThat(valuesOf(cluster, "from=1")).isEqualTo(before);
    }

    private static void theCommandsWriteAndRead(Synod synod, String outdated) {
        Synod.Result late = synod.run("submit", "late", "-s", "booking-17", "--if-unchanged", "booking-17=" + outdated);
        assertThat(late.exit()).isEqualTo(3);
        assertThat(late.err()).contains("nothing was written: the stream 'booking-17' has a value at");

        assertThat(synod.run("tail", "-s", "first", "--format", "raw").requireOk().out()).isEqualTo("one\n");
        assertThat(synod.run("tail", "--reverse", "-n", "1", "--format", "raw").requireOk().out())
                .isEqualTo("two\none\n");

        String read = synod.run("tail", "--stream", "booking-18").requireOk().err()
                .replaceFirst("(?s).*read up to (\\S+).*", "$1");
        synod.run("submit", "new", "-s", "booking-18", "-H", "note:a\u001b[2Jb", "--if-unchanged", "booking-18=" + read)
                .requireOk();
        assertThat(synod.run("tail", "-s", "booking-*", "--reverse", "-n", "1", "--format", "long").requireOk().out())
                .matches("\\d+:0\\t20\\S+Z\\tbooking-18\\t\\{\"note\":\"a\\\\u001[bB]\\[2Jb\"}\\tnew\\n");
    }

    /** Returns the whole list as text. */
    private static String theStreamsAreListed(ProcessCluster cluster) {
        Synod synod = cluster.synod();
        String all = synod.run("streams").requireOk().out();
        assertThat(all.lines()).allMatch(line -> line.matches("\\S+\\t\\d+:\\d+\\t20\\S+Z"))
                .map(line -> line.substring(0, line.indexOf('\t')))
                .containsExactly("booking-17", "booking-18", "first", "show-3", "socket");
        JsonNode page = cluster.get(LEARNER, "/api/streams?prefix=show").requireStatus(200).json();
        assertThat(synod.run("streams", "s", "--after", "first", "-n", "1", "--format", "json").requireOk().out())
                .isEqualTo(page.at("/streams/0").toString().replace("}", ",\"logId\":" + page.path("logId") + "}\n"));
        return all;
    }

    private static void aConsumerGoesOnAndIsShown(ProcessCluster cluster) {
        Synod synod = cluster.synod();
        assertThat(synod.run("tail", "-s", "booking-*", "--consumer", "billing", "-n", "1", "--format", "raw")
                .requireOk().out()).isEqualTo("booked\n");
        assertThat(synod.run("consumers").requireOk().out()).containsPattern("billing +\\d+:1 +6 +0%");
        assertThat(synod.run("status").out()).contains("Values before consumers: 'billing' 6");
        Await.until("the lag is a metric", SOON, () -> cluster.get(LEARNER, "/actuator/prometheus").text().lines()
                .anyMatch(line -> line.matches("paxos_consumer_behind_values\\{.*consumer=\"billing\".* 6.0")));
        assertThat(synod.run("tail", "-s", "booking-*", "--consumer", "billing", "--format", "raw").requireOk().out())
                .isEqualTo("cancelled\nnew\n");
        assertThat(synod.run("consumers", "set", "billing", "earliest").requireOk().out()).contains("reads on at");
    }
}
