package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.http.Certificates;
import io.synod.system.support.http.Guarded;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Position;
import io.synod.torture.client.Driver;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Three replicas that demand TLS and tokens, for the clients of other languages. */
record SecuredReplicas(ProcessCluster cluster, Guarded guarded, Certificates certificates) {

    static final List<String> REPLICAS = List.of("replica-0", "replica-1", "replica-2");

    /** @param settings further variables for the services */
    static SecuredReplicas up(Path directory, Map<String, String> settings)
            throws IOException, GeneralSecurityException {
        Certificates certificates = Certificates.make(directory);
        Guarded guarded = Guarded.make(directory, certificates.trust());
        Map<String, String> environment = new HashMap<>(guarded.environment());
        environment.remove("SERVER_ADDRESS");
        environment.putAll(certificates.environment());
        environment.putAll(settings);
        return new SecuredReplicas(ProcessCluster.up(new Synod(directory, environment), "--replicas", "3"), guarded,
                certificates);
    }

    /**
     * Returns a client whose values are texts.
     *
     * @param token empty for none
     * @param ports those in the connection string; none for the ports of all replicas
     */
    Connection connect(Driver driver, String token, Integer... ports) {
        return new Connection(driver, url(token, ports), SOON, Connection.Codec.TEXT);
    }

    String url(String token, Integer... ports) {
        return (ports.length == 0 ? REPLICAS.stream().map(cluster::httpPort) : Stream.of(ports))
                .map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",",
                        "synods://" + (token.isEmpty() ? "" : token + "@"), "?ca=" + certificates.authority()));
    }

    JsonNode get(String replica, String path) {
        return guarded.call(cluster.httpPort(replica), "GET", path, "reader").json();
    }

    /** Waits until a replica leads, and returns it. */
    String leader() {
        List<String> leaders = new ArrayList<>();
        Await.until("a replica leads", SOON, () -> leaders.addAll(REPLICAS.stream().filter(this::leads).toList()));
        return leaders.getFirst();
    }

    private boolean leads(String replica) {
        return get(replica, "/actuator/paxos").at("/roles/proposer/state").asString("").equals("LEADER");
    }

    /** Halts replicas, and returns what lets them go on. */
    AutoCloseable hang(List<String> replicas) {
        replicas.forEach(replica -> cluster.signal(replica, "STOP"));
        return () -> replicas.forEach(replica -> cluster.signal(replica, "CONT"));
    }

    /** Waits until the stored position of a consumer lies after a value. */
    void awaitStored(String consumer, Position value) {
        Await.until(consumer + " has stored a position after " + value, SOON,
                () -> get("replica-0", "/api/consumers").path("consumers").valueStream()
                        .filter(stored -> stored.path("name").asString().equals(consumer))
                        .map(stored -> StringNode.valueOf(value.log() + "/" + stored.path("position").asString()))
                        .anyMatch(stored -> Position.of(stored).place().compareTo(value.place()) > 0));
    }
}
