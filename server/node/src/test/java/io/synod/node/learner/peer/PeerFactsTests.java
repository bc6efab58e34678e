package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.ServiceCalls;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.Quorums;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.PrefixHash;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer says of its copies and erasures comes whole, and counts only if it is of this log and not in doubt. */
@Timeout(60)
class PeerFactsTests {

    private static final LogId LOG = new LogId(0xABC);
    private static final Holding HOLDING = Holding.onDisk(1, 9, InstanceRanges.of(5, 5), Retention.ALL);
    private static final List<PrefixHash> HASHES = List.of(new PrefixHash(8, 77));
    private static final ErasureRecord.Gap GAP = new ErasureRecord.Gap(0, 3);

    private final DeliveredLog log = Logs.inMemory(8, 1 << 20);
    private final KeptErasures record = mock();
    private HttpServer server;
    private PeerSource peer;

    @BeforeEach
    void serve() throws IOException {
        log.nameLog(LOG);
        log.append(Deliveries.of(1));
        PeerSeals seals = new PeerSeals(() -> null, 1, new SplittableRandom(1));
        PeerMembership membership = new PeerMembership(() -> Memberships.configured(LOG,
                Membership.configured(Levels.OLDEST, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1)),
                Levels.OWN);
        PeerServer served = new PeerServer(log, mock(), Checkpoints.NONE, seals, membership, 0);
        LearnerPart learner = mock(LearnerPart.class, RETURNS_DEEP_STUBS);
        when(learner.calls().peerServer()).thenReturn(served);
        when(learner.held().holding()).thenReturn(HOLDING);
        when(learner.holdings().answer()).thenReturn(new HeldLog(2, LOG, HOLDING, HASHES));
        when(learner.erasureRecord()).thenReturn(record);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/peer", exchange -> {
            try {
                byte[] body = BufferedExchange.ask(learner, exchange);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            } catch (ProblemException e) {
                exchange.sendResponseHeaders(e.status(), -1);
            } finally {
                exchange.close();
            }
        });
        server.start();
        peer = new PeerCalls(() -> new PeerAddresses(List.of(), List.of()), ServiceCalls.plain(), seals, membership,
                Scheduler.SYSTEM).at("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aPeerTellsItsHolesAndHasStoredTheLogOnlyUpToTheFirst() throws IOException {
        assertThat(peer.held(LOG)).isEqualTo(new HeldLog(2, LOG, HOLDING, HASHES));
        assertThat(peer.stored(LOG)).isEqualTo(4);
        assertThat(peer.fetch(LOG, new Range(1, 1), 100).instances()).containsExactly(log.get(1));
    }

    @Test
    void theErasuresOfAllPagesComeOnce() throws IOException {
        when(record.spans(anyLong(), eq(3L), anyInt())).then(call -> List.of(spanAfter(call.getArgument(0))));
        List<ErasureSpan> taken = new ArrayList<>();

        peer.forEachErasure(LOG, GAP, taken::add);

        assertThat(taken).containsExactly(spanAfter(0), spanAfter(1), spanAfter(2));
    }

    private static ErasureSpan spanAfter(long instance) {
        return new ErasureSpan(instance, instance + 1, 1_000,
                List.of(new LogEntry.Erasure(Bytes.ofUtf8("ann"), LogPosition.atStartOf(instance + 1))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingCountsOfALogInDoubtOrOfAnotherLog(boolean isInDoubt) {
        if (isInDoubt) {
            log.availability().stop("a hash differs", true);
        } else {
            log.nameLog(new LogId(7));
        }

        assertThatIOException().isThrownBy(() -> peer.held(LOG));
        assertThatIOException().isThrownBy(() -> peer.stored(LOG));
        assertThatIOException().isThrownBy(() -> peer.forEachErasure(LOG, GAP, _ -> {}));
        assertThatIOException().isThrownBy(() -> peer.fetch(LOG, new Range(1, 1), 100));
    }
}
