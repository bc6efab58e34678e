package io.synod.simulation.learner;

import io.synod.learner.CheckpointExchange;
import io.synod.learner.CheckpointExchange.Offer;
import io.synod.learner.CheckpointHoldings;
import io.synod.learner.ExchangeEffect;
import io.synod.learner.Learner;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.ObjectBase;
import io.synod.retention.ObjectTails;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a learner's {@link CheckpointExchange}, and makes its calls to the other learners (rules O2 and M22). */
final class Fetcher {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long FETCH_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long FETCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final int INSTANCES_AN_ANSWER_MAX = 2_000;

    private final CheckpointExchange exchange;
    private final Learner learner;
    private final ServedLog log;
    private final StoredCheckpoints checkpoints;
    private final Peers peers;
    private final Life life;
    private final SeededRandom random;
    private final Trace trace;
    private final Map<Long, Consumer<Optional<String>>> waiting = new HashMap<>();
    private long demands;
    private long skips;

    Fetcher(CheckpointExchange exchange, Learner learner, ServedLog log, StoredCheckpoints checkpoints, Peers peers,
            Life life, SeededRandom random, Trace trace) {
        this.exchange = exchange;
        this.learner = learner;
        this.log = log;
        this.checkpoints = checkpoints;
        this.peers = peers;
        this.life = life;
        this.random = random;
        this.trace = trace;
    }

    /** Call this before the learner starts. */
    void start() {
        learner.checkpointsSettled(0);
        life.after(0, this::tick);
    }

    private void tick() {
        step();
        life.after(STEP_NANOS, this::tick);
    }

    /** The learner has skipped part of the log, so it stops vouching for a change of members at once. */
    void skipped() {
        learner.checkpointsSettled(0);
        skips++;
        exchange.unsettle();
    }

    void refresh(List<String> names, Consumer<Optional<String>> doubt) {
        waiting.put(++demands, doubt);
        exchange.demand(demands, names);
        life.after(0, this::step);
    }

    private void step() {
        Map<String, Long> newest = new HashMap<>();
        checkpoints.newestOfEach().forEach(checkpoint -> newest.put(checkpoint.name(), checkpoint.instance()));
        LogId own = log.hasFormerName() ? LogId.UNKNOWN : log.logId();
        List<String> members = peers.members();
        List<String> removed = peers.all().stream().filter(peer -> !members.contains(peer)).toList();
        CheckpointHoldings holdings =
                new CheckpointHoldings(own, life.host().node().memberships().number(), log.firstKept(), newest);
        for (ExchangeEffect effect : exchange.step(holdings, members, removed, life.host().localNanos())) {
            trace.print(() -> life.host() + ": " + effect);
            switch (effect) {
                case ExchangeEffect.Ask(String peer) -> ask(peer);
                case ExchangeEffect.Fetch fetch ->
                        life.after(random.logBetween(FETCH_NANOS_MIN, FETCH_NANOS_MAX), () -> fetch(fetch, own));
                case ExchangeEffect.Settled(int membership) -> settle(membership);
                case ExchangeEffect.Answer answer -> Objects.requireNonNull(waiting.remove(answer.demand()))
                        .accept(Optional.ofNullable(answer.doubt()));
                case ExchangeEffect.Warn(String text) -> trace.record(life.host() + " warns: " + text);
            }
        }
    }

    private void settle(int membership) {
        long afterSkips = skips;
        life.host().execute((_, _) -> {
            if (skips == afterSkips) {
                learner.checkpointsSettled(membership);
            }
        });
    }

    private void ask(String peer) {
        peers.listCheckpoints(peer, reply -> {
            switch (reply.answer()) {
                case Answer.Ok<List<Offer>>(var offers) -> exchange.onList(peer, reply.log(), offers);
                case Answer.Failed<List<Offer>> failed -> exchange.onNoList(peer, failed.detail(), reply.isAhead());
            }
            step();
        });
    }

    private void fetch(ExchangeEffect.Fetch fetch, LogId own) {
        String name = fetch.offer().name();
        Checkpoint base = checkpoints.newest(name);
        if (!fetch.extendsOwn()) {
            transfer(fetch, own, peer -> peer.checkpoint(fetch.offer()), theirs -> checkpoints.put(name,
                    new LearnerSnapshot(theirs.instance(), own, theirs.state().state()), theirs.bytes()));
        } else if (base == null) {
            end(fetch, "the checkpoint that was to be extended is gone");
        } else {
            int instances = random.between(1, INSTANCES_AN_ANSWER_MAX);
            transfer(fetch, own, peer -> peer.log(base.instance() + 1, instances),
                    batches -> extend(base, batches, own));
        }
    }

    private void extend(Checkpoint base, List<Bytes> batches, LogId own) {
        if (batches.isEmpty()) {
            throw new Refusal(Refusal.Reason.NOT_DELIVERED, "it has no instance after " + base.instance());
        }
        ObjectTails tails = new ObjectTails(List.of(new ObjectBase(base.name(), base.instance())));
        LogState state = LogState.of(base.state());
        batches.forEach(batch -> tails.add(batch, state.apply(tails.last() + 1, batch)));
        checkpoints.append(tails.tails().getFirst(), state.snapshot(own));
    }

    private <T> void transfer(ExchangeEffect.Fetch fetch, LogId own, Function<PeerAnswers, T> request,
            Consumer<T> store) {
        peers.call(fetch.peer(), request, reply -> end(fetch, switch (reply.answer()) {
            case Answer.Ok<T>(var body) -> reply.log().equals(own) ? failureOf(() -> store.accept(body))
                    : "it has another log, " + reply.log();
            case Answer.Failed<T> failed -> failed.detail();
        }));
    }

    private static @Nullable String failureOf(Runnable work) {
        try {
            work.run();
            return null;
        } catch (Refusal refusal) {
            return String.valueOf(refusal.getMessage());
        }
    }

    private void end(ExchangeEffect.Fetch fetch, @Nullable String failure) {
        exchange.onFetched(fetch, failure, life.host().localNanos());
        step();
    }
}
