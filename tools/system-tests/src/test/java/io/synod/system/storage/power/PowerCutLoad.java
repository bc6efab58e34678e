package io.synod.system.storage.power;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Command;
import io.synod.ConflictException;
import io.synod.Log;
import io.synod.LogGoneException;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.Query;
import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.model.History;
import io.synod.model.ObjectCall;
import io.synod.model.Place;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.model.WriteCall;
import io.synod.system.support.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An application on another host, which keeps running while the cluster has no power. It appends values with keys and
 * with conditions, updates replicated registers, and records all calls in a {@link History}. One thread uses it.
 */
final class PowerCutLoad implements AutoCloseable {

    /** The register that {@link ObjectCall} describes. */
    interface Register {

        record State(long count, String id) {}

        @Command
        State update(String id);

        @Query
        State get();
    }

    static final class InMemory implements Register {

        /** A large checkpoint takes long enough to write that a power cut can hit it. */
        private final byte[] padding = new byte[300_000];
        private long count;
        private String last = "";

        @Override
        public State update(String id) {
            State replaced = new State(++count, last);
            last = id;
            padding[(int) (count % padding.length)]++;
            return replaced;
        }

        @Override
        public State get() {
            return new State(count, last);
        }
    }

    private record Copy(String name, Replicated<Register> register) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = 2_000_000;
    private static final int WRITERS = 3;
    private static final int KEYS_REPEATED = 8;
    private static final String SEAT = "s-seat";
    /** Each append of ballast has 128 KB. Half of them are names of streams, which fill the index of streams. */
    private static final int BALLAST_VALUES = 32;
    private static final int BALLAST_STREAMS = 8;
    private static final int BALLAST_NAME_BYTES = 250;

    private final History history = new History();
    private final PoweredCluster cluster;
    private final Synod synod;
    private final Log<String> log;
    private final List<Thread> threads = new ArrayList<>();
    private final List<Copy> copies = new CopyOnWriteArrayList<>();
    /** The values that were sent with a key, by their numbers from 1. */
    private final Map<Integer, Write> keyed = new ConcurrentHashMap<>();
    private final AtomicInteger keys = new AtomicInteger();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong updated = new AtomicLong();
    private final AtomicReference<@Nullable String> logId = new AtomicReference<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile @Nullable Position seat;
    private volatile boolean isHeavy;
    private volatile boolean isOver;
    private boolean wasCut;

    PowerCutLoad(PoweredCluster cluster) {
        this.cluster = cluster;
        synod = cluster.connect(Map.of());
        log = synod.log(Codec.TEXT);
        IntStream.range(0, WRITERS).forEach(writer -> repeat(() -> appendWithKey("s-" + writer)));
        repeat(this::appendOnCondition);
        repeat(this::update);
        repeat(this::appendBallast);
    }

    private void repeat(Runnable step) {
        threads.add(Thread.ofPlatform().daemon().uncaughtExceptionHandler((_, e) -> failure.set(e)).start(() -> {
            while (!isOver) {
                step.run();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }));
    }

    private Write newWrite(String stream) {
        return Write.of(Write.Value.of("v" + ids.incrementAndGet(), stream));
    }

    private void appendWithKey(String stream) {
        int number = keys.incrementAndGet();
        Write write = newWrite(stream).withKey("key-" + number);
        keyed.put(number, write);
        var _ = append(log, write, null);
    }

    /** Takes the seat if it is unchanged, and then tries the same condition again, which must no longer hold. */
    private void appendOnCondition() {
        Position since = seat;
        Position taken = append(log, newWrite(SEAT), since);
        // An append with an unknown outcome may have changed the seat, so the next append has no condition.
        seat = taken == null ? null : taken.next();
        if (since != null) {
            var _ = append(log, newWrite(SEAT), since);
        }
    }

    /** Returns the value's position; null unless the append was acknowledged. */
    private @Nullable Position append(Log<String> through, Write write, @Nullable Position since) {
        Write.Value value = write.values().getFirst();
        String stream = value.streams().getFirst();
        Append<String> append = Append.of(value.id()).to(stream);
        append = write.key() == null ? append : append.withKey(write.key());
        WriteCall call = history.write("a writer", since == null ? write : write.ifUnchanged(stream, placeOf(since)));
        try {
            Position at = through.append(since == null ? append : append.ifUnchanged(stream, since)).join();
            if (logId.compareAndSet(null, at.log())) {
                history.firstLog(at.log());
            }
            // The library also reports index 0 if no learner has told it the index.
            call.acknowledged(at.log(), at.index() == 0 ? new Place(at.instance(), Place.INDEX_UNKNOWN) : placeOf(at));
            acknowledged.incrementAndGet();
            return at;
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case ConflictException _ -> call.conflicted();
                case RefusedException _, LogGoneException _ -> call.refused();
                case UnknownOutcomeException _ -> {}
                case null, default -> throw e;
            }
            return null;
        }
    }

    private static Place placeOf(Position position) {
        return new Place(position.instance(), position.index());
    }

    private void update() {
        for (Copy copy : copies) {
            String id = "u" + ids.incrementAndGet();
            ObjectCall call = history.update("an updater", copy.name(), id);
            try {
                Register.State state = copy.register().call().update(id);
                call.returned(state.count(), state.id());
                updated.incrementAndGet();
            } catch (RefusedException _) {
                call.refused();
            } catch (SynodException _) {
                // The outcome is unknown.
            }
        }
    }

    /** Ballast is no part of the history. It only makes the log grow. */
    private void appendBallast() {
        if (isHeavy) {
            Append<String> append = Append.empty();
            for (int value = 0; value < BALLAST_VALUES; value++) {
                String prefix = value + "b".repeat(BALLAST_NAME_BYTES);
                append = append.and("b".repeat(BALLAST_STREAMS * BALLAST_NAME_BYTES))
                        .to(IntStream.range(0, BALLAST_STREAMS).mapToObj(i -> i + "-" + prefix).toArray(String[]::new));
            }
            var _ = log.append(append).handle((_, _) -> true).join();
        }
    }

    /** Sets whether the log grows by many megabytes a second, so that learners take snapshots and cut their logs. */
    void heavy(boolean heavy) {
        isHeavy = heavy;
    }

    /** Opens another register. Its copy stores a first checkpoint at once. */
    void addRegister() {
        String name = "register-" + copies.size();
        copies.add(new Copy(name, synod.replicate(name, Register.class, new InMemory())));
    }

    /** Waits until so many more appends have been acknowledged, and an update too if there is a register. */
    void awaitProgress(int appends) {
        long appendsWanted = acknowledged.get() + appends;
        long updatesWanted = copies.isEmpty() ? 0 : updated.get() + 1;
        Await.until("appends and updates are acknowledged", TIMEOUT,
                () -> failure.get() != null || acknowledged.get() >= appendsWanted && updated.get() >= updatesWanted);
        if (failure.get() != null) {
            throw new AssertionError("the load has failed", failure.get());
        }
    }

    /** Returns the last writes with a key, whether their outcome is known or not. */
    List<Write> lastKeyed() {
        int last = keys.get();
        return IntStream.range(last - KEYS_REPEATED, last).mapToObj(keyed::get).filter(Objects::nonNull).toList();
    }

    /** Connects a new application that uses only one learner. All that it finds has come from the disks. */
    private Synod connectTo(int replica) {
        Map<String, String> properties = new HashMap<>();
        for (int id = 0; id < PoweredCluster.REPLICAS; id++) {
            properties.put("synod.http.replica-" + id, "127.0.0.1:" + (cluster.udpPort(replica) + 1_000));
        }
        return cluster.connect(properties);
    }

    /** Records all values that a replica's learner has. */
    void readAt(int replica) {
        try (Synod fresh = connectTo(replica)) {
            Log<String> own = fresh.log(Codec.TEXT);
            // A learner searches its log for a prefix, and asks its index for a single stream.
            List.of("s-*", "s-0", SEAT).forEach(stream -> read("a reader at replica " + replica, own, stream));
        }
    }

    /** Has a new application send writes once more under their keys, and query a new copy of each register. */
    void resumeAt(int replica, List<Write> repeated) {
        try (Synod fresh = connectTo(replica)) {
            Log<String> own = fresh.log(Codec.TEXT);
            for (Write write : repeated) {
                Await.until("a repeated write is acknowledged", TIMEOUT, () -> append(own, write, null) != null);
            }
            for (Copy copy : copies) {
                ObjectCall call = history.query("a new copy at replica " + replica, copy.name());
                Register.State state = fresh.replicate(copy.name(), Register.class, new InMemory()).read().get();
                call.returned(state.count(), state.id());
            }
        }
    }

    private void read(String caller, Log<String> through, String stream) {
        Read read = history.read(caller, Selection.of(stream));
        io.synod.History<String> found = readWhole(through, stream);
        wasCut |= !found.isComplete();
        read.from(found.next().log(), found.isComplete() ? Place.FIRST
                : placeOf(found.entries().isEmpty() ? found.next() : found.entries().getFirst().position()));
        found.entries().forEach(entry -> read.returned(placeOf(entry.position()), entry.value()));
        read.reached(placeOf(found.next()));
        read.endedLinearizable();
    }

    /** A learner that has just started may cut its log between two pages of a read. It does not cut twice so soon. */
    private static io.synod.History<String> readWhole(Log<String> through, String stream) {
        LogStream<String> selected = stream.endsWith("*")
                ? through.streamsWithPrefix(stream.substring(0, stream.length() - 1)) : through.stream(stream);
        try {
            return selected.readRetained();
        } catch (LogGoneException _) {
            return selected.readRetained();
        }
    }

    /** Returns whether a reader has found that retention has dropped the beginning of the log. */
    boolean wasCut() {
        return wasCut;
    }

    /** Judges all that was recorded. A history without an acknowledgement has nothing to judge. */
    History.Verdict judge() {
        return logId.get() == null ? new History.Verdict(List.of(), 0, List.of()) : history.judge();
    }

    /** Lets the calls that are under way end, and makes no more. */
    void stop() {
        isOver = true;
        Await.until("the load ends", TIMEOUT, () -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Override
    public void close() {
        isOver = true;
        synod.close();
    }
}
