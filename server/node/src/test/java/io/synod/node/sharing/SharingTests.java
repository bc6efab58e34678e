package io.synod.node.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.node.access.Caller;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogPosition;
import io.synod.response.ResourceUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rule at the limit of each kind of resource. */
class SharingTests {

    private final List<String> consumers = new ArrayList<>();
    private final Map<String, Integer> parked = new HashMap<>();
    private long nowNanos;
    private final Sharing sharing = new Sharing(new LogTables() {
        @Override
        public List<String> consumerNames() {
            return consumers;
        }

        @Override
        public Map<String, Integer> parkedBeside(String consumer, LogPosition value) {
            return parked;
        }
    }, () -> nowNanos);
    private final Share games = team("games");
    private final Share shop = team("shop");
    private final Share ops = sharing.shareOf(new Caller("ops", HttpRole.OPERATOR));

    private Share team(String name) {
        return sharing.shareOf(
                new Caller(name, HttpRole.SUBMITTER, Grant.parse(List.of("write:consumer:" + name)), () -> true));
    }

    private Pool limit(Resource resource, long max) {
        sharing.pool(resource).setLimit(max, () -> 0);
        return sharing.pool(resource);
    }

    /** Takes places until one is refused, and at most 2,000. */
    private static List<Holds> leak(Share share, Resource resource) {
        List<Holds> leaked = new ArrayList<>();
        try {
            while (leaked.size() < 2_000) {
                Holds one = new Holds(share);
                one.take(resource, 1);
                leaked.add(one);
            }
        } catch (ProblemException e) {
            assertThat(e.status()).isEqualTo(429);
        }
        return leaked;
    }

    @Test
    void eachTokenGetsThreeQuartersOfWhatTheOthersLeave() {
        Pool pool = limit(Resource.HTTP_CONNECTIONS, 1_024);
        List<Holds> leaked = leak(games, Resource.HTTP_CONNECTIONS);
        assertThat(leaked).hasSize(768);
        assertThat(leak(shop, Resource.HTTP_CONNECTIONS)).hasSize(192);
        leaked.forEach(Holds::close);
        leaked.forEach(Holds::close);
        assertThat(pool.used()).isEqualTo(192);
        assertThat(leak(games, Resource.HTTP_CONNECTIONS)).hasSize(624);
    }

    @Test
    void otherCallersAreLeftToTheOwnersLimit() {
        limit(Resource.CONNECTIONS, 8);
        assertThat(leak(ops, Resource.CONNECTIONS)).hasSize(2_000);
        assertThat(leak(sharing.shareOf(null), Resource.CONNECTIONS)).hasSize(2_000);
        assertThat(sharing.pool(Resource.CONNECTION_BYTES).used()).isZero();
    }

    @Test
    void placesOfAllKindsShareOneMemory() {
        limit(Resource.CONNECTION_BYTES, 8L * Resource.CONNECTIONS.heapBytes);
        assertThat(leak(games, Resource.CONNECTIONS)).hasSize(6);
        assertThat(leak(games, Resource.SUBSCRIPTIONS)).isEmpty();
        assertThat(sharing.pool(Resource.SUBSCRIPTIONS).used()).isZero();
        assertThat(leak(shop, Resource.SUBSCRIPTIONS)).isNotEmpty();
    }

    @Test
    void aTokensOnlyFrameMayHaveAnySize() {
        limit(Resource.FRAME_BYTES, 100);
        Pool.Hold frame = games.open(Resource.FRAME_BYTES);
        frame.take(50);
        frame.take(40);
        assertThatThrownBy(() -> games.open(Resource.FRAME_BYTES).take(1)).hasMessageContaining("games holds 90");
    }

    @Test
    void valuesWaitBeyondTheShareWhateverUnlimitedWritersHold() throws InterruptedException {
        Pool pool = limit(Resource.RELAYED_BYTES, 100);
        assertThat(ops.open(Resource.RELAYED_BYTES).tryTakeRoom(100)).isTrue();
        Pool.Hold room = games.open(Resource.RELAYED_BYTES);
        assertThat(room.tryTakeRoom(74)).isTrue();
        assertThat(room.tryTakeRoom(10)).isTrue();
        assertThat(room.awaitRoom(1, () -> false)).isFalse();
        assertThat(shop.open(Resource.RELAYED_BYTES).tryTakeRoom(5)).isTrue();
        assertThat(room.awaitRoom(1, () -> {
            room.give(10);
            return true;
        })).isTrue();
        assertThat(pool.refused()).isZero();
    }

    @Test
    void aRefusalIsReportedForAMinute() {
        Pool pool = limit(Resource.UPLOADS, 6);
        leak(games, Resource.UPLOADS).forEach(Holds::close);
        ops.open(Resource.UPLOADS).take(5);
        ResourceUse.Holder other = new ResourceUse.Holder("ops", 5, false);
        assertThat(pool.describe().holders()).containsExactly(new ResourceUse.Holder("games", 4, true), other);
        nowNanos += TimeUnit.MINUTES.toNanos(1);
        assertThat(pool.describe().holders()).containsExactly(other);
        assertThat(pool.refused()).isOne();
    }

    @Test
    void consumersCountWhileTheyAreUnderWay() {
        limit(Resource.CONSUMERS, 4_096);
        IntStream.range(0, 3_071).forEach(i -> consumers.add("games-" + i));
        games.admitConsumer("games-last");
        assertThatThrownBy(() -> games.admitConsumer("games-more")).hasMessageContaining("3072 of 4096 consumers");
        games.admitConsumer("games-last");
        games.admitConsumer("games-0");
        shop.admitConsumer("shop-0");
        ops.admitConsumer("games-more");
        nowNanos += TimeUnit.SECONDS.toNanos(10);
        games.admitConsumer("games-more");
    }

    @Test
    void aTokenHoldsTheParkedValuesOfAllItsConsumers() {
        limit(Resource.PARKED_VALUES, 16_000);
        IntStream.range(0, 12).forEach(i -> parked.put("games-" + i, 1_000));
        parked.put("shop-0", 1);
        assertThatThrownBy(() -> games.admitParked("games-12", LogPosition.atStartOf(1)))
                .hasMessageContaining("12000 of 16000 parked values");
        shop.admitParked("shop-0", LogPosition.atStartOf(1));
    }
}
