package io.synod.node.policy.exchange;

import static io.synod.node.policy.exchange.ExchangePeer.GRACE_NANOS;
import static io.synod.node.policy.exchange.ExchangePeer.INTERVAL_NANOS;
import static io.synod.node.policy.exchange.ExchangePeer.RETRY_NANOS;
import static io.synod.node.policy.exchange.ExchangePeer.TIMEOUT_NANOS;
import static io.synod.node.policy.exchange.ExchangePeer.WARN_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.policy.exchange.ExchangeEffect.Answer;
import io.synod.node.policy.exchange.ExchangeEffect.Ask;
import io.synod.node.policy.exchange.ExchangeEffect.Fetch;
import io.synod.node.policy.exchange.ExchangeEffect.Settled;
import io.synod.node.policy.exchange.ExchangeEffect.Warn;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rules O2 and M22, for a learner whose peers are "a" and "b". */
class CheckpointExchangeTests {

    private static final LogId LOG = new LogId(5);
    private static final String SEATS = ObjectLayout.SNAPSHOTS + "seats";
    private static final String SKIPS = ObjectLayout.SKIPS + "seats";

    private final CheckpointExchange exchange = new CheckpointExchange();
    private final Map<String, Long> newest = new HashMap<>();
    private List<String> members = List.of("a", "b");
    private List<String> removed = List.of();
    private LogId log = LOG;
    private int membership = 2;
    private long first = 1;
    private long nowNanos = -7;

    private List<ExchangeEffect> after(long nanos) {
        nowNanos += nanos;
        return exchange.step(new CheckpointHoldings(log, membership, first, Map.copyOf(newest), Map.of(), List.of()),
                members, removed, nowNanos);
    }

    private void asksBoth(long nanos) {
        assertThat(after(nanos)).containsExactly(new Ask("a"), new Ask("b"));
    }

    private void lists(String peer, Offer... offers) {
        exchange.onList(peer, LOG, List.of(offers));
    }

    private static Fetch copy(String peer, long instance, String name) {
        return new Fetch(peer, new Offer(instance, name, 0), false);
    }

    private void fetches(Fetch fetch) {
        assertThat(after(0)).containsExactly(fetch);
        newest.put(fetch.offer().name(), fetch.offer().instance());
        exchange.onFetched(fetch, null, nowNanos);
    }

    private void settle() {
        asksBoth(0);
        lists("a");
        lists("b");
        assertThat(after(0)).containsExactly(new Settled(membership));
    }

    @Test
    void theNewestSnapshotOfAnyPeerIsTakenAndAnOlderOneNever() {
        settle();
        newest.put(SEATS, 50L);
        asksBoth(INTERVAL_NANOS);
        lists("a", new Offer(60, SEATS, 0));
        lists("b", new Offer(70, SEATS, 0));

        fetches(copy("b", 70, SEATS));
        assertThat(after(0)).isEmpty();
    }

    @Test
    void aPeerWhoseListStaysTheSameIsAskedLessOften() {
        settle();
        for (int intervals : new int[] {1, 2, 4, 4}) {
            assertThat(after(intervals * INTERVAL_NANOS - 1)).isEmpty();
            asksBoth(1);
            lists("a");
            lists("b");
        }
        asksBoth(ExchangePeer.INTERVAL_NANOS_MAX);
        newest.put("books", 30L);
        lists("a", new Offer(30, "books", 0));
        lists("b");

        assertThat(after(INTERVAL_NANOS)).containsExactly(new Ask("a"));
    }

    @Test
    void nothingIsTakenFromAnotherLog() {
        settle();
        asksBoth(INTERVAL_NANOS);
        exchange.onList("a", new LogId(6), List.of(new Offer(60, SEATS, 0)));
        assertThat(after(0)).isEmpty();

        lists("b", new Offer(60, SEATS, 0));
        log = new LogId(7);
        asksBoth(0);
    }

    @Test
    void aSnapshotThatTheOwnLogDoesNotReachIsExtendedFromThePeersLog() {
        first = 500;
        asksBoth(0);
        lists("a", new Offer(10, SKIPS, 0), new Offer(60, SEATS, 0));
        lists("b");
        fetches(copy("a", 10, SKIPS));
        fetches(copy("a", 60, SEATS));

        Fetch extension = new Fetch("a", new Offer(60, SEATS, 0), true);
        for (long reached : new long[] {498, 499}) {
            assertThat(after(0)).containsExactly(extension);
            newest.put(SEATS, reached);
            exchange.onFetched(extension, null, nowNanos);
        }
        assertThat(after(0)).containsExactly(new Settled(2));
    }

    @Test
    void o6AnApplicationsCheckpointIsTakenIfItIsLaterAndTheLogAfterItIsRetained() {
        newest.put("own", 10L);
        newest.put("same", 20L);
        first = 8;
        settle();
        asksBoth(INTERVAL_NANOS);
        lists("a", new Offer(6, "stranded", 0), new Offer(20, "same", 9), new Offer(20, "own", 0));
        lists("b", new Offer(30, "books", 0));

        assertThat(after(0)).containsExactly(copy("a", 20, "own"), copy("b", 30, "books"));
    }

    @Test
    void m22OnlyListsFromAfterAChangeSettleTheLearner() {
        settle();
        asksBoth(INTERVAL_NANOS);
        membership = 3;
        assertThat(after(0)).isEmpty();
        lists("a");
        lists("b");
        asksBoth(0);

        lists("a", new Offer(60, SEATS, 0));
        lists("b");
        fetches(copy("a", 60, SEATS));
        assertThat(after(0)).containsExactly(new Settled(3));
    }

    @Test
    void m22ARemovedLearnerIsAskedUntilTheLearnerIsSettledAndIsNamedIfItIsSilent() {
        settle();
        membership = 3;
        members = List.of("a");
        removed = List.of("b");
        asksBoth(0);
        lists("a");

        assertThat(after(TIMEOUT_NANOS)).containsExactly(new Warn("The change of members goes on without the"
                + " snapshots of objects that only b may have: it does not answer"), new Settled(3));
        exchange.onNoList("b", "timed out", false);
        assertThat(after(WARN_NANOS)).containsExactly(new Ask("a"));
    }

    @Test
    void m22APeerThatIsDownOrHangsIsWaitedForOnlyForAWhile() {
        asksBoth(0);
        exchange.onNoList("a", "refused", false);
        assertThat(after(TIMEOUT_NANOS - 1)).containsExactly(new Ask("a"));
        assertThat(after(1)).containsExactly(new Settled(2));

        assertThat(after(WARN_NANOS)).hasSize(2).hasOnlyElementsOfType(Warn.class);
        assertThat(after(WARN_NANOS)).isEmpty();
    }

    @Test
    void m22ALearnerThatKnowsOfAnObjectAndLacksItStaysUnsettledAndSaysSo() {
        asksBoth(0);
        lists("a", new Offer(60, SEATS, 0));
        lists("b");
        assertThat(after(0)).containsExactly(copy("a", 60, SEATS));
        exchange.onFetched(copy("a", 60, SEATS), "cut off", nowNanos);
        assertThat(after(0)).hasSize(2).hasOnlyElementsOfType(Warn.class);

        exchange.unsettle();
        after(0);
        exchange.onNoList("a", "refused", false);
        lists("b");
        assertThat(after(TIMEOUT_NANOS)).doesNotContain(new Settled(2));

        lists("a", new Offer(60, SEATS, 0));
        lists("b");
        fetches(copy("a", 60, SEATS));
        assertThat(after(0)).containsExactly(new Settled(2));
    }

    @Test
    void anotherPeerStandsInForOneThatHangsInATransfer() {
        settle();
        asksBoth(INTERVAL_NANOS);
        lists("a", new Offer(60, SEATS, 0));
        lists("b", new Offer(60, SEATS, 0));
        assertThat(after(0)).containsExactly(copy("a", 60, SEATS));
        asksBoth(INTERVAL_NANOS);
        lists("b", new Offer(60, SEATS, 0));

        assertThat(after(TIMEOUT_NANOS)).contains(copy("b", 60, SEATS));
    }

    @Test
    void aFailedFetchIsRepeatedAfterGrowingPauses() {
        newest.put(SEATS, 50L);
        settle();
        asksBoth(INTERVAL_NANOS);
        lists("a", new Offer(60, SEATS, 0));
        Fetch fetch = copy("a", 60, SEATS);
        assertThat(after(0)).containsExactly(fetch);
        exchange.onFetched(fetch, "no room", nowNanos);
        assertThat(after(RETRY_NANOS - 1)).singleElement().isInstanceOf(Warn.class);
        assertThat(after(1)).containsExactly(fetch);
        exchange.onFetched(fetch, "no room", nowNanos);
        assertThat(after(2 * RETRY_NANOS - 1)).isEmpty();
        assertThat(after(1)).containsExactly(fetch);
    }

    @Test
    void aDemandIsAnsweredFromFreshListsAfterItsFetch() {
        settle();
        exchange.demand(1, List.of(SEATS));
        asksBoth(0);
        exchange.onNoList("a", "refused", false);
        assertThat(after(0)).isEmpty();
        lists("b", new Offer(60, SEATS, 0));

        fetches(copy("b", 60, SEATS));
        assertThat(after(0)).containsExactly(new Answer(1, null));
    }

    @Test
    void withoutTheBeginningOfTheLogASilentPeerLeavesADoubt() {
        first = 500;
        settle();
        exchange.demand(1, List.of(SEATS));
        exchange.demand(2, List.of(SKIPS));
        asksBoth(0);
        lists("a");

        assertThat(after(TIMEOUT_NANOS)).contains(
                new Answer(1, "b may have the checkpoint, and does not say: it does not answer"), new Answer(2, null));
    }

    @Test
    void aLearnerThatHasNotJoinedItsPeersLetsNoCopyBegin() {
        log = LogId.UNKNOWN;
        assertThat(after(0)).isEmpty();
        exchange.demand(1, List.of(SEATS));
        asksBoth(0);
        exchange.onList("a", LogId.UNKNOWN, List.of());
        exchange.onNoList("b", "refused", false);
        assertThat(after(0)).containsExactly(new Answer(1, null));

        exchange.demand(2, List.of(SEATS));
        asksBoth(0);
        lists("a", new Offer(60, SEATS, 0));
        exchange.onNoList("b", "refused", false);
        assertThat(after(0))
                .containsExactly(new Answer(2, "this learner has not yet heard what a knows: it has log " + LOG));
    }

    @Test
    void noCopyBeginsWithoutAListOfSkippedCommandsThatAPeerFailsToGive() {
        settle();
        exchange.demand(1, List.of(SKIPS));
        asksBoth(0);
        lists("a", new Offer(60, SKIPS, 0));
        lists("b");
        assertThat(after(0)).containsExactly(copy("a", 60, SKIPS));
        exchange.onFetched(copy("a", 60, SKIPS), "it is damaged", nowNanos);

        assertThat(after(0)).contains(new ExchangeEffect.Answer(1, "a has the checkpoint, and does not give it"));
    }

    @Test
    void noDemandWaitsAgainForAPeerThatHasTimedOutUntilThatPeerIsBack() {
        members = List.of("b");
        after(0);
        after(TIMEOUT_NANOS);
        exchange.onNoList("b", "timed out", false);
        exchange.demand(1, List.of(SEATS));
        assertThat(after(0)).containsExactly(new Ask("b"), new Answer(1, null));

        exchange.onNoList("b", "refused", false);
        exchange.demand(2, List.of(SEATS));
        assertThat(after(0)).as("a peer that refuses at once may have just started").containsExactly(new Ask("b"));
    }

    @Test
    void aDemandGivesALatePeerOnlyAGraceAndKeepsTheDoubt() {
        first = 500;
        settle();
        exchange.demand(1, List.of(SEATS));
        asksBoth(0);
        lists("a");
        assertThat(after(GRACE_NANOS - 1)).isEmpty();
        assertThat(after(1))
                .containsExactly(new Answer(1, "b may have the checkpoint, and does not say: it is late"));
    }

    @Test
    void aDemandWaitsForEachPeerWhileAllAreSlow() {
        settle();
        exchange.demand(1, List.of(SEATS));
        asksBoth(0);
        assertThat(after(GRACE_NANOS)).isEmpty();
        lists("a");
        assertThat(after(0)).isEmpty();
    }

    @Test
    void m22APeerThatHasTimedOutIsWaitedForAgainAfterAChange() {
        asksBoth(0);
        lists("a");
        after(TIMEOUT_NANOS);
        exchange.onNoList("b", "timed out", false);
        membership = 3;
        members = List.of("b");
        assertThat(after(0)).containsExactly(new Ask("b"));
    }
}
