package io.synod.client;

import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.client.pacing.ResendTimeout;
import io.synod.client.view.ClientView;
import io.synod.learner.ClientLearner;
import io.synod.learner.output.Decided;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.LearnerRestored;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStarted;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionNeedsRenewal;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.output.TrimOutcome;
import io.synod.learner.output.ValueRun;
import io.synod.learner.output.ValuesBuffered;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.ClientMessage;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerMessage;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.SubmitRefused;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Output;
import io.synod.role.ProposerChoice;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The client opens sessions, numbers values, sends them in blocks, resends them, and gives each value its outcome. It
 * has a learner of its own, from which it learns what is delivered. The client's behavior is specified in
 * {@code docs/protocol/sessions.md}, "Sessions" and "Clients".
 *
 * <p>A client has one or more <i>producers</i>. Each producer has one session at a time, and its values are delivered
 * in the order in which they were submitted. There is no order between producers. A value is identified by its producer
 * and its <i>serial</i>. The serials of a producer count from 1 without a gap, across sessions.
 *
 * <p>A client <i>leaves</i> when {@link ClientSettings#idleNanos} have passed without a new value. The client closes
 * its sessions, and its learner deregisters, so that acceptors stop sending it the votes for other clients' values. The
 * client becomes active again with the next submitted value or read.
 */
public final class Client implements Role {

    /** If the client's learner has to stop, the client waits this long before it starts a new learner. */
    private static final long LEARNER_RESTART_NANOS = 1_000_000_000L;

    private final ClientSettings settings;
    private final RandomGenerator random;
    private final ProposerChoice proposers;
    private final ResendTimeout resendTimeout;
    private final ClientCounters counters = new ClientCounters();
    private final SubmitAttempts attempts;
    private final Locator locator;
    private final List<DatagramProducer> producers;
    private final TreeMap<SessionId, DatagramProducer> bySession = new TreeMap<>();
    private final ClientCatchUp catchUp = new ClientCatchUp(LEARNER_RESTART_NANOS);
    private final Effects learnerEffects = new Effects();

    private @Nullable Memberships memberships;
    private Links links = Links.NONE;
    private ClientLearner learner;
    private boolean learnerStarted;
    private LogId startedIn = LogId.UNKNOWN;
    /** The logs for which appends or values of objects have waited since the learner last ran. */
    private final Set<LogId> expectedLogs = new LinkedHashSet<>();
    private long learnerRestartNanos = Long.MAX_VALUE;
    private boolean away;
    private boolean follows;
    /**
     * Whether the producers should open sessions. The flag is cleared when an idle client closes its sessions, and the
     * next submitted value sets it again. A read does not set it, because reads need no session.
     */
    private boolean submits = true;
    private long usedNanos;

    /** The number of the newest read while that read has no answer, otherwise 0. */
    private long openRead;

    /**
     * Creates a client, without starting it.
     *
     * @param random draws the nonces of sessions and the random waits
     */
    public Client(ClientSettings settings, RandomGenerator random) {
        this(settings, random, new ClientRules());
    }

    Client(ClientSettings settings, RandomGenerator random, ClientRules rules) {
        this.settings = settings;
        this.random = random;
        this.proposers = new ProposerChoice(
                settings.layout(), settings.proposer(), settings.leaderTimeoutNanos());
        this.attempts = new SubmitAttempts(proposers, counters);
        this.resendTimeout = new ResendTimeout(settings.resendNanosMin(), settings.resendNanosMax());
        this.locator = new Locator(settings.locates() ? settings.layout().learnerNodes() : List.of());
        this.learner = newLearner();
        List<DatagramProducer> all = new ArrayList<>(settings.producers());
        for (int i = 0; i < settings.producers(); i++) {
            all.add(new DatagramProducer(i, settings, rules, counters, proposers, resendTimeout, attempts, locator,
                    random));
        }
        this.producers = List.copyOf(all);
    }

    private ClientLearner newLearner() {
        ClientLearner made = new ClientLearner(settings.learner(), random);
        made.showDecided(follows);
        made.useLinks(links);
        return made;
    }

    @Override
    public void useLinks(Links newLinks) {
        links = newLinks;
        proposers.useLinks(links);
        learner.useLinks(links);
    }

    @Override
    public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
        memberships = newMemberships;
        proposers.use(newMemberships.newest().layout());
        locator.use(settings.locates() ? newMemberships.newest().layout().learnerNodes() : List.of());
        if (!away) {
            learner.onMemberships(newMemberships, nowNanos, learnerEffects);
            takeFromLearner(nowNanos, effects);
        }
    }

    @Override
    public RoleType type() {
        return RoleType.CLIENT;
    }

    /** The id of the cluster's log; unknown until the client's learner has received it from an acceptor. */
    public LogId logId() {
        return learner.logId();
    }

    /**
     * Sets whether the application follows the log, which means that it reads every instance. The client then outputs
     * every instance from {@link #next} on as {@link Decided}. If the learner has to restart or to catch up,
     * {@link LearnerStarted} says where the output continues. While the application follows the log, the client keeps
     * its sessions even when idle.
     */
    public void follow(boolean followed) {
        follows = followed;
        learner.showDecided(followed);
    }

    /** The instance that the client's learner delivers next; 0 while the learner has not found its first instance. */
    public long next() {
        return learnerStarted ? learner.delivered() + 1 : 0;
    }

    /**
     * Says that the host answers each {@link EnvelopesNeeded} by {@link #onEnvelopes} or {@link #onNoEnvelopes}.
     * Otherwise a trim that passes the client leaves the outcomes of its outstanding values unknown.
     */
    public void enableCatchUp() {
        catchUp.enable();
    }

    /** Takes a learner's answer, which begins at the requested instance of the requested log. */
    public void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {
        catchUp.onPage(request, page);
    }

    /** Says why no learner has answered a request. */
    public void onNoEnvelopes(EnvelopesNeeded request, String why) {
        catchUp.onFailed(request, why);
    }

    /** How many producers there are. */
    public int producers() {
        return producers.size();
    }

    /**
     * Submits values. The client takes either all of the values or none. The values are sent at the end of the round,
     * and each value gets its outcome as a {@link ClientOutput}.
     *
     * @param producer the producer, from 0
     * @param values the values in order, at least one; the caller must not change them afterwards
     */
    public Admission submit(int producer, List<Bytes> values, long nowNanos) {
        return admitted(producers.get(producer).submit(values, null, nowNanos), nowNanos);
    }

    /**
     * Takes a value with an idempotency key, and sends it at the end of the round. The log may still remember an
     * earlier value that was delivered under this key. If the two values are equal, the outcome reports the position of
     * the earlier value. If they differ, the new value is refused.
     *
     * @param producer the producer, from 0
     * @param value the value; the caller must not change it afterwards
     */
    public Admission submit(int producer, ValueKey key, Bytes value, long nowNanos) {
        return admitted(producers.get(producer).submit(List.of(value), key, nowNanos), nowNanos);
    }

    /**
     * Says that the next append, or the next value of a replicated object, may reach only the given log (rules T11,
     * O4). Returns false if the client is in another log; it must then not be submitted. A client that has yet to find
     * its log returns true, and refuses such waiting values if it finds another one.
     */
    public boolean expectLog(LogId log) {
        if (learnerStarted) {
            return startedIn.equals(log);
        }
        expectedLogs.add(log);
        return true;
    }

    private Admission admitted(Admission admission, long nowNanos) {
        if (admission.isTaken()) {
            submits = true;
            use(nowNanos);
        }
        return admission;
    }

    private void use(long nowNanos) {
        usedNanos = nowNanos;
        if (away) {
            away = false;
            learnerRestartNanos = nowNanos;
        }
    }

    /**
     * Starts a read, which must see every value that any learner has delivered so far. Returns a number that identifies
     * the read. The client later outputs a {@link ReadIndex} with that number, unless its learner has to stop first.
     */
    public long askReadIndex(long nowNanos) {
        use(nowNanos);
        if (nowNanos >= learnerRestartNanos) {
            restartLearner(nowNanos);
        }
        openRead = learner.askReadIndex();
        return openRead;
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        usedNanos = nowNanos;
        proposers.onStart(nowNanos);
        learner.onStart(nowNanos, learnerEffects);
        takeFromLearner(nowNanos, effects);
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        if (message instanceof LearnerMessage forLearner) {
            if (message instanceof AcceptorBeacon beacon) {
                proposers.onBeacon(beacon, nowNanos);
            }
            toLearner(from, forLearner, nowNanos, effects);
        } else if (message instanceof ClientMessage own) {
            onMessage(from, own, nowNanos, effects);
        }
    }

    private void onMessage(Sender from, ClientMessage message, long nowNanos, Effects effects) {
        switch (message) {
            case SubmitRefused refused -> onRefused(from, refused, nowNanos);
            case LeaderHint hint -> proposers.onHint(from.id(), hint.leaderId(), nowNanos);
            case Located located -> {
                locator.onLocated(located);
                releaseOutcomes(effects);
            }
            case KeyLocated located -> {
                DatagramProducer producer = locator.onLocated(located) ? null : bySession.get(located.session());
                if (producer != null) {
                    producer.onUnasked(located);
                }
                releaseOutcomes(effects);
            }
        }
    }

    private void toLearner(Sender from, LearnerMessage message, long nowNanos, Effects effects) {
        if (away) {
            return;
        }
        learner.onMessage(from, message, nowNanos, learnerEffects);
        takeFromLearner(nowNanos, effects);
    }

    private void onRefused(Sender from, SubmitRefused refused, long nowNanos) {
        counters.refusals++;
        proposers.onRefused(from.id(), refused.reason(), refused.leaderId(), nowNanos);
        RefusalReason reason = RefusalReason.of(refused.reason());
        List<Block> blocks = attempts.refuse(refused.attempt());
        if (!blocks.isEmpty()) {
            // One value that is too large must not fail the blocks that shared its message. Each is resent alone.
            RefusalReason ofEach = blocks.size() > 1 && reason.isOfContents() ? RefusalReason.NOT_SENT : reason;
            blocks.forEach(block -> producers.get(block.producer).onRefused(block, refused.attempt(), ofEach,
                    nowNanos));
            return;
        }
        for (DatagramProducer producer : producers) {
            producer.onControlRefused(reason, nowNanos);
        }
    }

    @Override
    public void onRound(long nowNanos, Effects effects) {
        if (nowNanos >= learnerRestartNanos) {
            restartLearner(nowNanos);
        }
        if (!away) {
            learn(nowNanos, effects);
        }
        proposers.useLog(learner.logId());
        for (int i = 0; i < producers.size() && !catchUp.isRunning(); i++) {
            DatagramProducer producer = producers.get(i);
            if (producer.state() == DatagramProducer.State.IDLE && learnerStarted && submits) {
                producer.begin(nowNanos);
                learner.expectNonce(producer.nonceHigh(), producer.nonceLow());
            }
            producer.onRound(learner.membersLevel(), nowNanos, effects);
        }
        locator.onRound(nowNanos, effects);
        releaseOutcomes(effects);
        if (isIdle(nowNanos)) {
            goAway(nowNanos, effects);
        }
    }

    private void learn(long nowNanos, Effects effects) {
        EnvelopePage page = catchUp.takePage();
        if (page != null) {
            learnFrom(page, nowNanos, effects);
        }
        learner.allowCatchUp(catchUp.isAllowed(isAwaited()));
        learner.onRound(nowNanos, learnerEffects);
        takeFromLearner(nowNanos, effects);
        if (catchUp.isRunning() || learner.needsPeer()) {
            // The proposer is not silent: the client sends it nothing, and cannot see what it has decided.
            proposers.onAnswer(nowNanos);
            producers.forEach(producer -> producer.expire(nowNanos, effects));
            catchUp.onRound(learner, isAwaited(), nowNanos, learnerEffects, effects);
            takeFromLearner(nowNanos, effects);
        }
    }

    private void learnFrom(EnvelopePage page, long nowNanos, Effects effects) {
        long before = learner.delivered();
        // The acceptors may have supplied the first instances of the page meanwhile.
        for (long next = before + 1; next - page.first() < page.instances().size(); next++) {
            EnvelopePage.Instance instance = page.instances().get((int) (next - page.first()));
            if (!learner.learn(instance, nowNanos, learnerEffects)) {
                catchUp.onUnfit(next);
                break;
            }
            locator.usePlaces(instance.places());
            takeFromLearner(nowNanos, effects);
        }
        locator.usePlaces(null);
        if (follows && learner.delivered() > before) {
            effects.output(new LearnerStarted(learner.logId(), learner.delivered() + 1));
        }
    }

    /** Whether a value that was sent has no outcome yet. */
    private boolean isAwaited() {
        for (int i = 0; i < producers.size(); i++) {
            if (producers.get(i).isAwaited()) {
                return true;
            }
        }
        return false;
    }

    private void releaseOutcomes(Effects effects) {
        for (int i = 0; i < producers.size(); i++) {
            producers.get(i).releaseOutcomes(effects);
        }
    }

    private boolean isIdle(long nowNanos) {
        if (away || follows || nowNanos - usedNanos < settings.idleNanos()) {
            return false;
        }
        for (int i = 0; i < producers.size(); i++) {
            // If an idle client became active again only for a read, it has no sessions to check.
            if (openRead != 0 || submits && !producers.get(i).isIdle()) {
                // The client is not idle while a read or a value has no outcome, or a session is being opened or
                // closed.
                usedNanos = nowNanos;
                return false;
            }
        }
        return true;
    }

    private void goAway(long nowNanos, Effects effects) {
        if (submits) {
            for (DatagramProducer producer : producers) {
                producer.leave(effects);
            }
        }
        bySession.clear();
        catchUp.end();
        learner.onStop(nowNanos, learnerEffects);
        takeFromLearner(nowNanos, effects);
        learnerStarted = false;
        learnerRestartNanos = Long.MAX_VALUE;
        submits = false;
        away = true;
    }

    private void restartLearner(long nowNanos) {
        learnerRestartNanos = Long.MAX_VALUE;
        // Restart the clock that measures how long the proposer has been silent. The client sent nothing while it had
        // no learner, so the proposer had nothing to answer.
        proposers.onAnswer(nowNanos);
        openRead = 0;
        learner = newLearner();
        if (memberships != null) {
            learner.onMemberships(memberships, nowNanos, learnerEffects);
        }
        learner.onStart(nowNanos, learnerEffects);
    }

    @Override
    public long nextDeadlineNanos() {
        long deadline = Math.min(learnerRestartNanos, locator.nextDeadlineNanos());
        if (!away) {
            deadline = Math.min(deadline, learner.nextDeadlineNanos());
            if (!follows && settings.idleNanos() != Long.MAX_VALUE) {
                deadline = Math.min(deadline, usedNanos + settings.idleNanos());
            }
        }
        for (int i = 0; i < producers.size(); i++) {
            DatagramProducer producer = producers.get(i);
            deadline = Math.min(deadline, catchUp.isRunning() ? producer.expiryNanos() : producer.nextDeadlineNanos());
        }
        return catchUp.isRunning() ? Math.min(deadline, catchUp.nextDeadlineNanos(isAwaited())) : deadline;
    }

    @Override
    public void onStop(long nowNanos, Effects effects) {
        for (DatagramProducer producer : producers) {
            producer.onStop(effects);
        }
        if (!away) {
            learner.onStop(nowNanos, learnerEffects);
            takeFromLearner(nowNanos, effects);
        }
    }

    /** Passes on the learner's messages, and handles its outputs. */
    private void takeFromLearner(long nowNanos, Effects effects) {
        if (learnerEffects.isEmpty()) {
            return;
        }
        effects.now().addAll(learnerEffects.now());
        effects.afterCommit().addAll(learnerEffects.afterCommit());
        if (learnerEffects.memberships() != null) {
            effects.adopt(learnerEffects.memberships());
        }
        List<Output> outputs = learnerEffects.outputs();
        for (int i = 0; i < outputs.size(); i++) {
            if (outputs.get(i) instanceof LearnerOutput output) {
                onLearnerOutput(output, nowNanos, effects);
            }
        }
        learnerEffects.clear();
    }

    private void onLearnerOutput(LearnerOutput output, long nowNanos, Effects effects) {
        switch (output) {
            case Decided decided -> effects.output(decided);
            case Delivered delivered -> onDelivered(delivered, nowNanos, effects);
            case ValuesBuffered buffered -> onBuffered(buffered, nowNanos);
            case SessionOpened opened -> onOpened(opened, nowNanos, effects);
            case SessionEnded ended -> onEnded(ended, effects);
            case SessionNeedsRenewal idle -> onNeedsRenewal(idle, nowNanos);
            case LearnerStarted started -> {
                learnerStarted = true;
                locator.useLog(started.logId());
                expectedLogs.remove(started.logId());
                if (!expectedLogs.isEmpty() || startedIn.isKnown() && !startedIn.equals(started.logId())) {
                    producers.forEach(producer -> producer.onOtherLog(!expectedLogs.isEmpty(), effects));
                }
                expectedLogs.clear();
                startedIn = started.logId();
                effects.output(started);
            }
            case LearnerStopped stopped -> {
                onLearnerStopped(nowNanos, effects);
                effects.output(stopped);
            }
            case LearnerNotice notice -> effects.output(notice);
            case ReadIndex readIndex -> {
                if (readIndex.question() >= openRead) {
                    openRead = 0;
                }
                effects.output(readIndex);
            }
            // These outputs need no handling. A client's learner stores nothing, copies nothing from other learners,
            // and is never asked to trim.
            case LearnerSnapshot unused -> {}
            case LearnerRestored unused -> {}
            case TrimOutcome unused -> {}
            case ErasureOutcome unused -> {}
        }
    }

    private void onDelivered(Delivered delivered, long nowNanos, Effects effects) {
        List<ValueRun> runs = delivered.runs();
        for (int i = 0; i < runs.size(); i++) {
            ValueRun run = runs.get(i);
            DatagramProducer producer = bySession.get(run.session());
            if (producer != null
                    && !producer.onDelivered(run, delivered.instance(), learner.logId(), nowNanos, effects)) {
                // The log delivered values that the producer did not expect, such as values that a proposer had
                // refused. The producer's record of this session can no longer be trusted.
                abandon(producer, run.session(), effects);
            }
        }
    }

    private void onBuffered(ValuesBuffered buffered, long nowNanos) {
        DatagramProducer producer = bySession.get(buffered.session());
        if (producer != null) {
            producer.onBuffered(buffered.firstNumber(), buffered.count(), nowNanos);
        }
    }

    private void onOpened(SessionOpened opened, long nowNanos, Effects effects) {
        for (DatagramProducer producer : producers) {
            if (producer.hasNonce(opened.nonceHigh(), opened.nonceLow())) {
                producer.onOpened(opened.session(), opened.window(), nowNanos, effects);
                bySession.put(opened.session(), producer);
                return;
            }
        }
    }

    private void onEnded(SessionEnded ended, Effects effects) {
        DatagramProducer producer = bySession.remove(ended.session());
        if (producer != null) {
            producer.onEnded(ended.certain(), effects);
        }
    }

    private void onNeedsRenewal(SessionNeedsRenewal idle, long nowNanos) {
        DatagramProducer producer = bySession.get(idle.session());
        if (producer != null) {
            producer.onNeedsRenewal(nowNanos);
        }
    }

    private void abandon(DatagramProducer producer, SessionId session, Effects effects) {
        bySession.remove(session);
        learner.forgetSession(session);
        producer.onEnded(false, effects);
    }

    /**
     * Gives up all sessions, because without a learner the client cannot see the outcomes of its values. A new learner
     * is started later, and skips the instances that are decided by then.
     */
    private void onLearnerStopped(long nowNanos, Effects effects) {
        if (learnerStarted && producers.stream().anyMatch(DatagramProducer::hasWaitingObjectValue)) {
            expectedLogs.add(startedIn);
        }
        learnerStarted = false;
        learnerRestartNanos = nowNanos + LEARNER_RESTART_NANOS;
        catchUp.end();
        bySession.clear();
        for (DatagramProducer producer : producers) {
            producer.onEnded(false, effects);
        }
    }

    /** Returns the client's state now. */
    public ClientView view(long nowNanos) {
        List<ClientView.ProducerView> views = producers.stream().map(DatagramProducer::view).toList();
        return new ClientView(
                away,
                proposers.current(),
                proposers.leader(),
                resendTimeout.srttNanos(),
                resendTimeout.nanosAfter(0),
                views,
                counters.snapshot(proposers.moves()),
                learner.view(nowNanos));
    }
}
