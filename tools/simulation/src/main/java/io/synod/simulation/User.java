package io.synod.simulation;

import io.synod.client.Admission;
import io.synod.client.Client;
import io.synod.client.ClientOutput;
import io.synod.client.RefusalReason;
import io.synod.client.ValueKey;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.Place;
import io.synod.simulation.check.LogMirror;
import io.synod.simulation.check.RunFailure;
import io.synod.simulation.check.SubmittedAppends;
import io.synod.simulation.check.SubmittedAppends.Attempt;
import io.synod.simulation.check.SubmittedValues;
import io.synod.simulation.check.SubmittedValues.Position;
import io.synod.simulation.check.SubmittedValues.Submission;
import io.synod.simulation.option.WorkloadOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Submits values and appends through one client, and checks every outcome against the decided log. */
final class User {

    /** A user with this many open values waits, so that a healed cluster has a bounded amount to work off. */
    private static final int OPEN_MAX = 300;

    /** One of this many of the newest values under keys may be submitted again. */
    private static final int KEYS_RETRIED = 6;

    private record Serial(int lane, long serial) {}

    private final int index;
    private final WorkloadOptions load;
    private final EventQueue events;
    private final SeededRandom random;
    private final SubmittedValues submitted;
    private final SubmittedAppends appends;
    private final AppendMaker appendMaker;
    private final Host host;
    private final int lanes;
    private final List<TreeMap<Long, Submission>> open = new ArrayList<>();
    private final Map<Serial, Attempt> openAppends = new HashMap<>();
    private @Nullable Client client;
    private boolean resting;

    User(
            int index,
            WorkloadOptions load,
            int lanes,
            EventQueue events,
            SeededRandom random,
            LogMirror log,
            Host host) {
        this.index = index;
        this.load = load;
        this.lanes = lanes;
        this.events = events;
        this.random = random;
        this.submitted = log.submitted();
        this.appends = log.appends();
        this.appendMaker = new AppendMaker(load.streams(), random.fork("appends"), log);
        this.host = host;
        for (int lane = 0; lane < lanes; lane++) {
            open.add(new TreeMap<>());
        }
    }

    Host host() {
        return host;
    }

    /** How many values and appends have no outcome yet. */
    int openCount() {
        return open.stream().mapToInt(TreeMap::size).sum() + openAppends.size();
    }

    /** How many of them have no idempotency key. */
    int openWithoutKey() {
        int count = 0;
        for (TreeMap<Long, Submission> lane : open) {
            for (Submission submission : lane.values()) {
                count += submission.key() == null ? 1 : 0;
            }
        }
        return count;
    }

    /** Begins to submit; called once. */
    void start() {
        events.after(random.exponential(load.intervalNanosMean()), this::act);
    }

    /** Submits nothing more on its own. */
    void rest() {
        resting = true;
    }

    /** The client has started. */
    void clientStarted(Client started) {
        client = started;
    }

    /** The client is down and reports no more outcomes. */
    void clientDown() {
        client = null;
        openAppends.clear();
        for (TreeMap<Long, Submission> lane : open) {
            lane.values().forEach(submitted::lost);
            lane.clear();
        }
    }

    private void act() {
        if (resting) {
            return;
        }
        if (appendMaker.isDue() && openCount() < OPEN_MAX) {
            for (int left = random.pick(1, 1, 2, 4); left > 0; left--) {
                append();
            }
            events.after(random.exponential(load.intervalNanosMean()), this::act);
            return;
        }
        if (load.keyedShare() > 0 && random.chance(load.keyedShare()) && openCount() < OPEN_MAX) {
            submitKeyed();
            events.after(random.exponential(load.intervalNanosMean()), this::act);
            return;
        }
        switch (openCount() < OPEN_MAX ? load.pattern() : WorkloadOptions.Pattern.CLOSED_LOOP) {
            case STEADY -> submit(1);
            case BURSTS -> submit(random.between(1, load.burstMax()));
            case CLOSED_LOOP -> submit(Math.max(0, Math.min(8, load.burstMax()) - openCount()));
        }
        events.after(random.exponential(load.intervalNanosMean()), this::act);
    }

    /** Submits some values of any length now, if the client is up. */
    void submit(int count) {
        submit(count, this::valueBytes);
    }

    /** The same with the given lengths, in bytes. */
    void submit(int count, IntSupplier lengths) {
        Client target = client;
        if (target == null || count == 0) {
            return;
        }
        int lane = random.between(0, lanes - 1);
        List<Submission> submissions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            submissions
                    .add(submitted.submit(index, lengths.getAsInt(), appendMaker.streamsOfAValue(), events.nowNanos()));
        }
        // A task is dropped when its host goes down, so the client is still the same.
        host.execute((nowNanos, effects) -> submit(target, lane, submissions, nowNanos));
    }

    /**
     * Submits a value under a key, if the client is up: a new value, one submitted lately, or another value under its
     * key.
     */
    private void submitKeyed() {
        Client target = client;
        if (target == null) {
            return;
        }
        int lane = random.between(0, lanes - 1);
        List<Submission> newest = submitted.lastKeyed(KEYS_RETRIED);
        Submission before =
                newest.isEmpty() || random.chance(0.4) ? null : random.pick(newest.toArray(Submission[]::new));
        Submission submission;
        if (before == null) {
            submission =
                    submitted.submitUnderNewKey(index, valueBytes(), appendMaker.streamsOfAValue(), events.nowNanos());
        } else if (random.chance(0.8)) {
            submission = submitted.submitAgain(before, index, events.nowNanos());
        } else {
            submission = submitted.submitUnderKeyOf(before, index, valueBytes(), events.nowNanos());
        }
        Bytes key = Objects.requireNonNull(submission.key());
        host.execute((nowNanos, _) -> admit(
                target.submit(lane, ValueKey.of(key, submission.value()), submission.value(), nowNanos),
                lane,
                List.of(submission)));
    }

    /** Submits an append, if the client is up. */
    private void append() {
        Client target = client;
        if (target == null) {
            return;
        }
        int lane = random.between(0, lanes - 1);
        Attempt attempt = appendMaker.next();
        host.execute((nowNanos, _) -> {
            Admission admission =
                    target.submit(lane, ValueKey.of(attempt.key(), attempt.bytes()), attempt.bytes(), nowNanos);
            if (admission.isTaken()) {
                openAppends.put(new Serial(lane, admission.firstSerial()), attempt);
            }
        });
    }

    private int valueBytes() {
        int max = Math.max(WorkloadOptions.VALUE_BYTES_MIN, load.valueBytesMax());
        return (int) random.logBetween(WorkloadOptions.VALUE_BYTES_MIN, max);
    }

    private void submit(Client target, int lane, List<Submission> submissions, long nowNanos) {
        List<Bytes> values = submissions.stream().map(Submission::value).toList();
        admit(target.submit(lane, values, nowNanos), lane, submissions);
    }

    private void admit(Admission admission, int lane, List<Submission> submissions) {
        if (!admission.isTaken()) {
            submissions.forEach(submitted::refused);
            return;
        }
        for (int i = 0; i < submissions.size(); i++) {
            open.get(lane).put(admission.firstSerial() + i, submissions.get(i));
        }
    }

    /** The client hands over outcomes or events of its sessions. */
    void output(ClientOutput output) {
        switch (output) {
            case ClientOutput.Decided decided -> {
                for (int i = 0; i < decided.count(); i++) {
                    int at = decided.firstIndex() < 0 ? Position.INDEX_UNKNOWN : decided.firstIndex() + i;
                    settle(new Serial(decided.lane(), decided.firstSerial() + i),
                            value -> submitted.decided(value, new Position(decided.instance(), at)),
                            append -> appends.decided(append, new Place(decided.instance(), at)));
                }
            }
            case ClientOutput.Refused refused -> {
                for (int i = 0; i < refused.count(); i++) {
                    settle(new Serial(refused.lane(), refused.firstSerial() + i),
                            value -> refused(value, refused.reason()),
                            append -> appends.refused(append, refused.reason()));
                }
            }
            case ClientOutput.Unknown unknown -> {
                for (int i = 0; i < unknown.count(); i++) {
                    settle(new Serial(unknown.lane(), unknown.firstSerial() + i), submitted::unknown, _ -> {});
                }
            }
            case ClientOutput.SessionOpened _, ClientOutput.SessionLost _ -> {}
        }
    }

    private void settle(Serial serial, Consumer<Submission> ofValue, Consumer<Attempt> ofAppend) {
        Attempt attempt = openAppends.remove(serial);
        if (attempt == null) {
            ofValue.accept(take(serial.lane, serial.serial));
        } else {
            ofAppend.accept(attempt);
        }
    }

    private void refused(Submission submission, RefusalReason reason) {
        if (reason == RefusalReason.KEY_OF_ANOTHER_VALUE) {
            submitted.refusedForItsKey(submission);
        } else {
            submitted.refused(submission);
        }
    }

    /** Each serial has one outcome; without a key, in the order of the serials of its lane. */
    private Submission take(int lane, long serial) {
        Submission submission = open.get(lane).remove(serial);
        if (submission == null) {
            throw RunFailure.safety("S9", "user %d is given an outcome of serial %d of lane %d, which is not open",
                    index,
                    serial,
                    lane);
        }
        if (submission.key() == null) {
            for (Map.Entry<Long, Submission> before : open.get(lane).headMap(serial).entrySet()) {
                if (before.getValue().key() == null) {
                    throw RunFailure.safety("S9", "user %d is given an outcome of serial %d before %d of lane %d",
                            index,
                            serial,
                            before.getKey(), lane);
                }
            }
        }
        return submission;
    }
}
