package io.synod.node.learner.repair;

import io.synod.checkpoint.Checkpoint;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CheckpointTransfers;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerSource;
import io.synod.node.policy.exchange.CheckpointExchange;
import io.synod.node.policy.exchange.CheckpointHoldings;
import io.synod.node.policy.exchange.ExchangeEffect;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a learner's {@link CheckpointExchange} on the thread of a {@link Repairer}. Thread-safe.
 */
public final class MissingCheckpoints {

    private static final Logger logger = Logger.of(MissingCheckpoints.class);
    private static final String STOPPED = "this learner is stopping";

    private final CheckpointExchange exchange;
    private final DeliveredLog log;
    private final CheckpointStore store;
    private final CheckpointTransfers transfers;
    private final PeerCalls calls;
    private final Predicate<Runnable> onLoop;
    private final IntConsumer settled;

    private final Repairer repairer;
    /** The callers that wait, each for its doubt. */
    private final Map<Long, CompletableFuture<Optional<String>>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong demands = new AtomicLong();
    private volatile boolean isStopped;
    /** The membership for which the learner is settled, until the learner has been told. */
    private @Nullable Integer untold;
    /** How often the learner has skipped part of the log. Only the loop's thread uses this count. */
    private long skips;
    /** How many of those skips the exchange knows of. */
    private long handledSkips;

    /**
     * @param onLoop has the loop's thread run a task, and returns false if the loop cannot take the task now
     * @param settled tells the learner, on the loop's thread, the membership for which it has the checkpoints of its
     *     peers; 0 for none
     */
    public MissingCheckpoints(CheckpointExchange exchange, DeliveredLog log, CheckpointStore store, PeerCalls calls,
            Repairer repairer, Predicate<Runnable> onLoop, IntConsumer settled) {
        this.exchange = exchange;
        this.log = log;
        this.store = store;
        this.transfers = new CheckpointTransfers(store);
        this.calls = calls;
        this.repairer = repairer;
        this.onLoop = onLoop;
        this.settled = settled;
        repairer.addStep(this::step);
    }

    /**
     * Says that the learner has skipped part of the log. Its checkpoints may have become useless, so it stops vouching
     * for a change of members at once (rule M22). The loop's thread calls it.
     */
    public void skipped() {
        settled.accept(0);
        skips++;
        repairer.post(() -> {
            handledSkips++;
            untold = null;
            exchange.unsettle();
        });
    }

    /**
     * Waits until this learner has the newest checkpoints of some names that any learner that answers has.
     *
     * @return why a copy must not begin with what this learner has now; null if it may
     */
    public @Nullable String refresh(Collection<String> names) throws InterruptedException {
        long id = demands.incrementAndGet();
        CompletableFuture<Optional<String>> doubt = new CompletableFuture<>();
        waiting.put(id, doubt);
        try {
            if (isStopped) {
                return STOPPED;
            }
            repairer.post(() -> exchange.demand(id, names));
            return calls.scheduler().await(doubt, Long.MAX_VALUE).orElse(null);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("no demand ends with an exception", e);
        } finally {
            waiting.remove(id);
        }
    }

    private void step() {
        // The membership is read first, so that the peers are those of this membership or a later one.
        int number = calls.membership().number();
        Map<String, Long> newest = new HashMap<>();
        Map<String, Long> copies = new HashMap<>();
        for (Checkpoint checkpoint : store.newestOfEach()) {
            newest.put(checkpoint.name(), checkpoint.instance());
            if (store.isCopy(checkpoint)) {
                copies.put(checkpoint.name(), checkpoint.timeMillis());
            }
        }
        LogId own = log.hasFormerName() ? LogId.UNKNOWN : log.logId();
        PeerAddresses peers = calls.addresses().get();
        CheckpointHoldings holdings =
                new CheckpointHoldings(own, number, log.first(), newest, copies, store.lostNames());
        for (ExchangeEffect effect : exchange.step(holdings,
                Need.named(peers.members()), Need.named(peers.removed()), calls.scheduler().nanoTime())) {
            switch (effect) {
                case ExchangeEffect.Ask(String peer) -> repairer.call(() -> ask(peer));
                case ExchangeEffect.Fetch fetch -> repairer.call(() -> fetch(fetch, own));
                case ExchangeEffect.Settled(int settledIn) -> untold = settledIn;
                case ExchangeEffect.Answer answer -> answer(answer);
                case ExchangeEffect.Warn(String text) -> logger.warn("{}", text);
            }
        }
        if (untold != null && tellSettled(untold, handledSkips)) {
            untold = null;
        }
    }

    private boolean tellSettled(int number, long afterSkips) {
        return onLoop.test(() -> {
            // If the learner has skipped again while this task waited, the exchange must settle it anew.
            if (skips == afterSkips) {
                settled.accept(number);
            }
        });
    }

    private void answer(ExchangeEffect.Answer answer) {
        CompletableFuture<Optional<String>> doubt = waiting.get(answer.demand());
        if (doubt != null) {
            doubt.complete(Optional.ofNullable(answer.doubt()));
        }
    }

    private Runnable ask(String peer) {
        try {
            PeerSource.Listed listed = calls.at(peer).checkpoints();
            if (!listed.deletions().isEmpty() && listed.log().equals(log.logId())) {
                store.delete(listed.deletions());
            }
            List<CheckpointExchange.Offer> offers = listed.offers().stream()
                    .filter(offer -> !store.isDeleted(offer.name(), offer.instance(), offer.timeMillis())).toList();
            return () -> exchange.onList(peer, listed.log(), offers);
        } catch (IOException | RuntimeException e) {
            return () -> exchange.onNoList(peer, PeerCalls.why(e), e instanceof PeerSource.AheadException);
        }
    }

    private Runnable fetch(ExchangeEffect.Fetch fetch, LogId own) {
        PeerSource peer = calls.at(fetch.peer());
        try {
            if (fetch.extendsOwn()) {
                transfers.extend(peer, own, fetch.offer().name());
            } else {
                transfers.copy(peer, own, fetch.offer());
            }
            logger.debug("Has done {}", fetch);
            return () -> exchange.onFetched(fetch, null, calls.scheduler().nanoTime());
        } catch (IOException | InterruptedException | RuntimeException e) {
            return () -> exchange.onFetched(fetch, PeerCalls.why(e), calls.scheduler().nanoTime());
        }
    }

    /** Ends all waits, since the repairer has stopped. */
    public void stop() {
        isStopped = true;
        waiting.values().forEach(doubt -> doubt.complete(Optional.of(STOPPED)));
    }
}
