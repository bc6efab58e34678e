package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.after;
import static io.synod.system.api.clients.Clients.appendsOf;
import static io.synod.system.api.clients.Clients.assertRaises;
import static io.synod.system.api.clients.Clients.nextEvent;
import static io.synod.system.api.clients.Clients.numbers;
import static io.synod.system.api.clients.Clients.positions;
import static io.synod.torture.client.ClientError.Type.CONFLICT;
import static io.synod.torture.client.ClientError.Type.DECODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Synod;
import io.synod.torture.client.Call;
import io.synod.torture.client.Client;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Append;
import io.synod.torture.client.Connection.Codec;
import io.synod.torture.client.Connection.Position;
import io.synod.torture.client.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** The scenarios of {@link ClientScenariosIT} about the owners of consumers, for one client. */
record ClientOwners(SecuredReplicas replicas, Driver driver) {

    /** No scenario waits so long, so only a release hands such a consumer over. */
    private static final Duration LONG_LEASE = Duration.ofHours(1);
    private static final Duration SHORT_LEASE = Duration.ofSeconds(3);

    void handOver(Path logs) throws Exception {
        String name = "handed-" + driver;
        Connection log = connect(driver);
        log.append(Append.of("0", name));
        try (Driver other = startAnother(logs)) {
            Call first = log.forEach(name, name, LONG_LEASE);
            long firstEpoch = epochOfNext(first, "0");
            Call second = connect(other).forEach(name, name, LONG_LEASE);
            connect(other).append(Append.of("1", name));
            assertThat(epochOfNext(first, "1")).isEqualTo(firstEpoch).isEqualTo(state(name).path("epoch").asLong());
            first.close();
            first.result();
            log.append(Append.of("2", name));
            assertThat(epochOfNext(second, "2")).isGreaterThan(firstEpoch);
            assertThat(state(name).path("owner").asString()).matches(".+:\\d+/\\p{XDigit}+");
            assertThat(other.end(Clients.SOON)).isTrue();
            assertThat(other.complaints()).isEmpty();
            assertThat(state(name).has("owner")).as("an owner after its log was closed").isFalse();
        }
    }

    void kill(Path logs) throws Exception {
        String name = "orphaned-" + driver;
        Connection log = connect(driver);
        Position first = log.append(Append.of("0", name));
        Call standby;
        long epoch;
        try (Driver victim = startAnother(logs)) {
            epoch = epochOfNext(connect(victim).forEach(name, name, SHORT_LEASE), "0");
            standby = log.forEach(name, name);
            assertThat(standby.poll(SHORT_LEASE.plusSeconds(1))).isNull();
            replicas.awaitStored(name, first);
            assertThat(state(name).path("epoch").asLong()).as("the epoch of an owner that renews").isEqualTo(epoch);
        }
        try (standby) {
            log.append(Append.of("1", name));
            assertThat(epochOfNext(standby, "1")).isGreaterThan(epoch);
        }
    }

    void resetAndDelete() throws Exception {
        String name = "reset ä+" + driver;
        Connection log = connect(driver);
        Position first = log.append(Append.of("0", name));
        Call owner = log.forEach(name, name, LONG_LEASE);
        long epoch = epochOfNext(owner, "0");
        Call standby = log.forEach(name, name, LONG_LEASE);
        log.resetConsumer(name, "earliest");
        log.append(Append.of("1", name));
        assertRaises(CONFLICT, () -> nextEvent(owner));
        for (String value : numbers(2)) {
            assertThat(epochOfNext(standby, value)).isGreaterThan(epoch);
        }
        log.deleteConsumer(name);
        assertRaises(CONFLICT, () -> nextEvent(standby));
        log.deleteConsumer(name);
        assertThat(log.consumerPosition(name)).isNull();
        log.resetConsumer(name, after(first).toString());
        assertThat(log.consumerPosition(name)).isEqualTo(after(first));
    }

    void skip() throws Exception {
        String name = "stuck-" + driver;
        Position bad = positions(connect(driver).append(appendsOf(List.of("{", "1"), name))).getFirst();
        Connection log = connect(driver).with(Codec.JSON);
        assertRaises(DECODE, () -> nextEvent(log.forEach(name, name, LONG_LEASE)));
        JsonNode failure = state(name).path("failure");
        assertThat(List.of("stuck", "position", "stream", "error")).map(member -> failure.path(member).asString(""))
                .containsExactly("true", bad.place().toString(), name, "DecodeError");
        String skip = "{\"name\":\"" + name + "\",\"position\":\"" + bad.place() + "\"}";
        JsonNode skipped = replicas.guarded()
                .call(replicas.cluster().httpPort("replica-1"), "POST", "/api/consumers/skip", "operator", skip).json();
        try (Call again = log.forEach(name, name)) {
            assertThat(epochOfNext(again, "1")).isGreaterThan(skipped.required("epoch").asLong());
        }
    }

    private Driver startAnother(Path logs) throws IOException {
        return Client.valueOf(driver.toString().toUpperCase(Locale.ROOT)).start(Synod.root(),
                Files.createTempDirectory(logs, "instance"));
    }

    private Connection connect(Driver process) {
        return replicas.connect(process, replicas.guarded().token("submitter"));
    }

    private JsonNode state(String name) {
        return replicas.get("replica-0", "/api/consumers/state?name=" + name);
    }

    /** Requires that a consumer's next entry has a value, and returns the epoch that its handler has seen. */
    private static long epochOfNext(Call consumer, String value) throws IOException, InterruptedException {
        JsonNode event = nextEvent(consumer);
        assertThat(event.path("value").asString()).isEqualTo(value);
        return event.required("epoch").asLong();
    }
}
