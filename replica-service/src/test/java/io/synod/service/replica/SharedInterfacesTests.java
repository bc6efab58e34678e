package io.synod.service.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.learner.relay.SessionReport;
import io.synod.node.access.Caller;
import io.synod.node.client.RemoteTables;
import io.synod.node.sharing.Pool;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.service.replica.GuardedReplica.Answer;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each interface of both servers refuses a token that has its share, serves another, and gives back what it has taken.
 */
@Tag("slow")
@Timeout(60)
class SharedInterfacesTests {

    private static final String GAMES = "games";
    private static final String SHOP = "shop";

    @TempDir
    private static Path directory;
    private static GuardedReplica replica;
    private static Sharing sharing;

    private interface Use {
        void by(String team, int port) throws Exception;
    }

    @BeforeAll
    static void start() throws IOException {
        String entry = "T operator write:stream:T write:consumer:T write:object:T";
        replica = new GuardedReplica(directory, entry.replace("T", GAMES), entry.replace("T", SHOP));
        sharing = replica.service.getBean(Sharing.class);
    }

    @AfterAll
    static void stop() {
        replica.close();
    }

    private static Pool.Hold useUp(Resource resource) {
        Pool.Hold hold = sharing
                .shareOf(new Caller(GAMES, HttpRole.READER, Grant.parse(List.of("read:stream:games")), () -> true))
                .open(resource);
        hold.take(sharing.pool(resource).limit() / 4 * 3 + 1);
        return hold;
    }

    private static void check(Resource resource, List<Integer> ports, Use use) throws Exception {
        assertThat(sharing.pools()).contains(sharing.pool(resource));
        for (int port : ports) {
            long refused = sharing.pool(resource).refused();
            try (Pool.Hold _ = useUp(resource)) {
                assertThatThrownBy(() -> use.by(GAMES, port)).isNotNull();
                assertThat(sharing.pool(resource).refused()).isGreaterThan(refused);
                use.by(SHOP, port);
            }
            use.by(GAMES, port);
            awaitGivenBack();
        }
    }

    private static void awaitGivenBack() {
        await().untilAsserted(() -> assertThat(sharing.describe().stream().flatMap(use -> use.holders().stream()))
                .noneMatch(holder -> holder.token().equals(SHOP)));
        await().until(() -> sharing.pool(Resource.CONNECTION_BYTES).used() == 0);
    }

    private static Answer call(String team, int port, String line, String body, String... headers) throws IOException {
        Answer answer = replica.send(port, team, line, body.replace('\'', '"'), headers);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return answer;
    }

    private static String submit(String team, String frame) throws InterruptedException {
        GuardedReplica.Frames frames = new GuardedReplica.Frames();
        WebSocket socket = replica.open(replica.servicePort, team, "/ws/submit", frames);
        try {
            var _ = frames.closed.thenAccept(code -> frames.received.add("closed with " + code));
            socket.sendText(frame.replace('\'', '"'), true).join();
            return frames.received.take();
        } finally {
            socket.abort();
        }
    }

    private static void submitLarge(String team) throws InterruptedException {
        assertThat(submit(team, "{'number':1,'streams':['" + team + "'],'values':['" + "x".repeat(20_000) + "']}"))
                .contains("instance");
    }

    private static SessionReport.Event relay(String team, Bytes value) throws IOException, InterruptedException {
        try (RawConnection connection = new RawConnection(replica.memberPort, team)) {
            return connection.submit(value, "key" + System.nanoTime());
        }
    }

    @Test
    void requestsAndConnections() throws Exception {
        Use request = (team, port) -> call(team, port, "GET /api/position", "");
        check(Resource.HTTP_CONNECTIONS, replica.ports(), request);
        check(Resource.CONNECTION_BYTES, replica.ports(), request);
        check(Resource.CONNECTIONS, replica.ports(), (team, port) -> new RawConnection(port, team).close());
    }

    @Test
    void subscriptions() throws Exception {
        check(Resource.SUBSCRIPTIONS, replica.ports(), (team, port) -> replica
                .open(port, team, "/ws/values?stream=" + team, new GuardedReplica.Frames()).abort());
        check(Resource.SUBSCRIPTIONS, replica.ports(),
                (team, port) -> call(team, port, "GET /api/values?stream=" + team, "", "Accept",
                        "application/x-ndjson"));
        check(Resource.SUBSCRIPTIONS, replica.ports(), (team, port) -> {
            try (RawConnection connection = new RawConnection(port, team)) {
                assertThat(connection.send("GET /peer/subscription?progress=true&stream=" + team, "").status())
                        .isEqualTo(200);
            }
        });
    }

    @Test
    void writes() throws Exception {
        List<Integer> service = List.of(replica.servicePort);
        check(Resource.BODY_BYTES, service, (team, port) -> call(team, port, "POST /api/values?stream=" + team, "v"));
        check(Resource.SUBMIT_SOCKETS, service, (team, _) -> submitLarge(team));
        check(Resource.FRAME_BYTES, service, (team, _) -> submitLarge(team));
        check(Resource.UPLOADS, replica.ports(),
                (team, port) -> call(team, port, "PUT /api/checkpoints/1?name=synod-skips/" + team, "v"));
        check(Resource.ERASURES, replica.ports(),
                (team, port) -> call(team, port, "POST /api/erasures", "{'stream':'" + team + "-gone'}"));
    }

    @Test
    void valuesWaitForTheirTokensRoom() throws Exception {
        checkWait(Resource.SUBMITTED_BYTES, (team, _) -> submitLarge(team));
        checkWait(Resource.RELAYED_BYTES,
                (team, _) -> assertThat(relay(team, new Labels(List.of(team), Map.of()).attachTo(Bytes.ofUtf8("v"))))
                        .isInstanceOf(SessionReport.Placed.class));
    }

    private static void checkWait(Resource resource, Use use) throws Exception {
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            use.by(GAMES, 0);
            return true;
        });
        try (Pool.Hold _ = useUp(resource)) {
            Thread.ofPlatform().start(waiting);
            use.by(SHOP, 0);
            assertThatThrownBy(() -> waiting.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        }
        assertThat(waiting.get()).isTrue();
        awaitGivenBack();
    }

    @Test
    void consumersAndTheirParkedValues() throws Exception {
        int port = replica.servicePort;
        sharing.pool(Resource.CONSUMERS).setLimit(2, () -> 0);
        sharing.pool(Resource.PARKED_VALUES).setLimit(2, () -> 0);
        String claim = "{'name':'games','owner':'one'}";
        call(GAMES, port, "POST /api/consumers/claim", claim);
        String moves = "'moves':[{'consumer':'games-2','from':null,'to':'1:0'}]";
        String refusal = "the token of games holds 1 of 2 consumers";
        Map.of("consumers/claim", "{'name':'games-2','owner':'one'}", "consumers/reset",
                "{'name':'games-2','from':'latest'}", "appends", "{" + moves + "}")
                .forEach((path, body) -> assertThatThrownBy(() -> call(GAMES, port, "POST /api/" + path, body))
                        .hasMessageContainingAll("too-many-consumers", refusal));
        assertThat(submit(GAMES, "{'number':1,'append':{" + moves + "}}")).contains(refusal);
        AtomicAppend.Move move = new AtomicAppend.Move("games-2", LogPosition.NOWHERE, LogPosition.atStartOf(1));
        assertThat(relay(GAMES, AtomicAppend.of(true, List.of(), List.of(move), List.of()).toBytes()).toString())
                .contains(refusal);
        call(SHOP, port, "POST /api/consumers/reset", "{'name':'shop','from':'latest'}");

        String park = "{'name':'games','epoch':"
                + call(GAMES, port, "POST /api/consumers/claim", claim).json().path("epoch") + ",'position':'1:";
        call(GAMES, port, "POST /api/consumers/park", park + "0'}");
        call(GAMES, port, "POST /api/consumers/park", park + "0'}");
        assertThatThrownBy(() -> call(GAMES, port, "POST /api/consumers/park", park + "1'}"))
                .hasMessageContaining("1 of 2 parked values");

        Sharing ofClientService = RemoteTables.newSharing(() -> List.of(new HttpStreamCalls(
                new ServiceCalls(directory.resolve("own"), null), new PeerAddress("127.0.0.1", port))));
        ofClientService.pool(Resource.CONSUMERS).setLimit(2, () -> 0);
        Caller games = new Caller(GAMES, HttpRole.SUBMITTER, Grant.parse(List.of("write:consumer:games")), () -> true);
        assertThatThrownBy(() -> ofClientService.shareOf(games).admitConsumer("games-2")).hasMessageContaining(refusal);
    }

    @Test
    void objects() throws Exception {
        sharing.pool(Resource.OBJECTS).setLimit(2, () -> 0);
        assertThat(relay(GAMES, definitionOf(GAMES))).isInstanceOf(SessionReport.Placed.class);
        assertThat(relay(GAMES, definitionOf("games-2")).toString()).contains("1 of 2 objects");
        assertThat(relay(GAMES, definitionOf(GAMES))).isInstanceOf(SessionReport.Placed.class);
        assertThat(relay(SHOP, definitionOf(SHOP))).isInstanceOf(SessionReport.Placed.class);
    }

    private static Bytes definitionOf(String object) {
        return Bytes.wrap(ByteBuffer.allocate(64).put(ObjectLayout.head(object, true)).putLong(1).putLong(-1)
                .put(new byte[] {2, '#', 2}).array());
    }
}
