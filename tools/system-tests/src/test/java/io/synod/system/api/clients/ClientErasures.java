package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.after;
import static io.synod.system.api.clients.Clients.assertRaises;
import static io.synod.system.api.clients.Clients.nextEntries;
import static io.synod.system.api.clients.Clients.values;
import static io.synod.torture.client.ClientError.Type.AUTH;
import static io.synod.torture.client.ClientError.Type.CONFLICT;
import static io.synod.torture.client.ClientError.Type.INVALID_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.torture.client.Call;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Append;
import io.synod.torture.client.Connection.Codec;
import io.synod.torture.client.Connection.Entry;
import io.synod.torture.client.Connection.Erasure;
import io.synod.torture.client.Connection.Listed;
import io.synod.torture.client.Connection.Position;
import io.synod.torture.client.Connection.StreamPage;
import io.synod.torture.client.Connection.Value;
import io.synod.torture.client.Driver;
import java.util.List;
import java.util.Map;

/** The scenario of {@link ClientScenariosIT} in which one client lists streams and erases one of them. */
final class ClientErasures {

    private ClientErasures() {}

    static void listAndErase(SecuredReplicas replicas, Driver driver) throws Exception {
        Connection log = replicas.connect(driver, replicas.guarded().token("submitter"));
        Connection operator = replicas.connect(driver, replicas.guarded().token("operator"));
        String prefix = "person/" + driver + "/";
        String ann = prefix + "änn";
        String all = prefix + "all";
        Position first = log.append(
                new Append(List.of(new Value("old", List.of(ann, all), Map.of("name", "Ann"))), Map.of(), null));
        Position bob = log.append(Append.of("bob", all));
        Position last = log.append(Append.of("new", ann));
        assertThat(log.list(prefix, null, 1)).isEqualTo(new StreamPage(List.of(new Listed(all, bob)), all));
        assertThat(log.list(prefix, all, 2)).isEqualTo(new StreamPage(List.of(new Listed(ann, last)), null));

        assertRaises(AUTH, () -> log.erase(ann, null));
        assertRaises(INVALID_REQUEST, () -> operator.erase(prefix + "*", null));
        assertRaises(INVALID_REQUEST, () -> operator.erase(ann, new Position(last.log(), new Place(1L << 40, 0))));
        assertThat(operator.erase(ann, first).found()).isTrue();
        assertThat(values(log, ann)).containsExactly("new");
        assertThat(values(log, all)).containsExactly("bob");
        // The codec for JSON would raise an error for an empty value.
        try (Call follower = log.with(Codec.JSON).follow(List.of(), first)) {
            Entry erased = nextEntries(follower, 1).getFirst();
            assertThat(erased.isErased()).isTrue();
            assertThat(erased).isEqualTo(new Entry(first, erased.value(), List.of(ann, all), Map.of()));
        }

        assertThat(operator.erase(prefix + "nobody", null).found()).isFalse();
        Position erasure = operator.erase(ann, null).position();
        assertThat(log.awaitErasure(erasure)).isEqualTo(new Erasure(erasure, true, List.of(), null));
        assertThat(log.erasure(erasure).position()).isEqualTo(erasure);
        assertThat(replicas.get("replica-0", "/api/values?from=latest&linearizable=true").path("lastErasure").asLong())
                .isGreaterThanOrEqualTo(erasure.place().instance());
        assertThat(log.list(ann, null, 1).streams()).containsExactly(new Listed(ann, last));
        assertRaises(CONFLICT, () -> log.append(Append.of("stale", ann).ifUnchanged(ann, after(first))));
        log.count(ann).result();
        assertThat(values(log, ann)).containsExactly("0");
    }
}
