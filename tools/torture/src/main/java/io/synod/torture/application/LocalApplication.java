package io.synod.torture.application;

import static io.synod.torture.application.LibraryFailures.guarded;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Erasure;
import io.synod.History;
import io.synod.Log;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.Replicated;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.model.Place;
import io.synod.model.Selection;
import io.synod.model.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Makes the calls of an {@link Application} in this process, through the public classes of the library alone. */
public final class LocalApplication implements Application, AutoCloseable {

    private static final String REGISTER = "register";
    private static final String LOCKS = "locks";
    /** A lease is shorter than most faults, so that holders lose the lock. */
    private static final Duration LEASE = Duration.ofSeconds(1);
    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);

    private final Synod synod;
    private final Log<String> log;
    private final Subscriptions subscriptions;
    private final LocalAggregate aggregate;
    private final OpenCopy<Replicated<Register>> register;
    private final OpenCopy<Locks> locks;
    /** The leases that were not released, by their fencing numbers. */
    private final Map<Long, Lease> leases = new ConcurrentHashMap<>();
    /** The last update of each caller. */
    private final Map<String, UpdateRun> updates = new ConcurrentHashMap<>();
    private final Object consuming = new Object();
    private @Nullable ConsumerRun consumerRun;

    /** @param synod is closed together with this application */
    public LocalApplication(Synod synod) {
        this.synod = synod;
        this.log = synod.log(Codec.TEXT).withErased();
        this.subscriptions = new Subscriptions(log);
        this.aggregate = new LocalAggregate(log);
        this.register = new OpenCopy<>(synod, REGISTER,
                () -> synod.replicate(REGISTER, Register.class, new Register.InMemory()), Replicated::close);
        this.locks = new OpenCopy<>(synod, LOCKS, () -> new Locks(synod, LOCKS), Locks::close);
    }

    @Override
    public List<Outcome> append(List<Write> writes, String logId) throws CallFailure, InterruptedException {
        List<CompletableFuture<Position>> positions =
                guarded(() -> writes.stream().map(write -> begin(write, logId)).toList());
        List<Outcome> outcomes = new ArrayList<>();
        for (CompletableFuture<Position> position : positions) {
            outcomes.add(outcomeOf(position));
        }
        return outcomes;
    }

    private CompletableFuture<Position> begin(Write write, String logId) {
        String key = write.key();
        Write.Value first = write.values().getFirst();
        if (write.values().size() == 1 && first.streams().isEmpty() && write.conditions().isEmpty()) {
            return key == null ? log.append(Payload.of(first.id())) : log.append(Payload.of(first.id()), key);
        }
        Append<String> append = appendOf(write);
        for (Write.Condition condition : write.conditions()) {
            append = append.ifUnchanged(condition.stream(), positionOf(new Mark(logId, condition.unchangedSince())));
        }
        return log.append(append);
    }

    /** Returns the values and the key of a write. */
    static Append<String> appendOf(Write write) {
        Append<String> append = Append.empty();
        for (Write.Value value : write.values()) {
            append = append.and(Payload.of(value.id())).to(value.streams().toArray(String[]::new));
        }
        String key = write.key();
        return key == null ? append : append.withKey(key);
    }

    private static Outcome outcomeOf(CompletableFuture<Position> future) throws InterruptedException {
        try {
            return acknowledgedAt(future.get());
        } catch (ExecutionException e) {
            return LibraryFailures.of(e.getCause() instanceof RuntimeException cause ? cause
                    : new IllegalStateException(e)).outcome();
        }
    }

    @Override
    public Mark position() throws CallFailure, InterruptedException {
        return guarded(() -> markOf(synod.position().join()));
    }

    @Override
    public Page read(Selection selection, Mark from) throws CallFailure, InterruptedException {
        return pageOf(guarded(() -> viewOf(selection).read(positionOf(from))));
    }

    @Override
    public Seen readStreams(Selection streams) throws CallFailure, InterruptedException {
        History<String> history = guarded(() -> viewOf(streams).readRetained());
        return seenOf(history, history.isComplete());
    }

    @Override
    public Step beginUpdate(String caller, Selection streams, Form form, Mark from)
            throws CallFailure, InterruptedException {
        UpdateRun run = new UpdateRun(guarded(() -> viewOf(streams)), form, from);
        UpdateRun former = updates.put(caller, run);
        if (former != null) {
            former.close();
        }
        return run.next();
    }

    @Override
    public Step decide(String caller, Decision decision, String id) throws CallFailure, InterruptedException {
        UpdateRun run = updates.get(caller);
        if (run == null) {
            throw new CallFailure(Outcome.Kind.REFUSED, "the process that began the update has ended");
        }
        run.decide(decision, id);
        return run.next();
    }

    @Override
    public Ended command(String stream, Decision decision, Write write) {
        return aggregate.command(stream, decision, write);
    }

    @Override
    public Told request(String stream, Decision decision, Write write) throws CallFailure {
        return aggregate.request(stream, decision, write);
    }

    private LogStream<String> viewOf(Selection selection) {
        return viewOf(log, selection);
    }

    static LogStream<String> viewOf(Log<String> log, Selection selection) {
        return selection.streams().stream()
                .map(one -> one.endsWith("*") ? log.streamsWithPrefix(one.substring(0, one.length() - 1))
                        : log.stream(one))
                .reduce(LogStream::and).orElseGet(log::stream);
    }

    @Override
    public Page follow(Selection selection, Mark from) throws CallFailure, InterruptedException {
        return guarded(() -> subscriptions.follow(selection, from));
    }

    @Override
    public @Nullable Mark lastOf(String stream) throws CallFailure, InterruptedException {
        return guarded(() -> log.listStreams(stream, null, 1)).streams().stream()
                .filter(listed -> listed.name().equals(stream)).map(listed -> markOf(listed.position())).findFirst()
                .orElse(null);
    }

    @Override
    public Mark erase(String stream, @Nullable Mark upTo) throws CallFailure, InterruptedException {
        Erasure erasure = guarded(() -> upTo == null ? log.erase(stream) : log.erase(stream, positionOf(upTo)));
        return new Mark(position().log(), new Place(erasure.instance(), 0));
    }

    @Override
    public @Nullable Input consume(Write.Consumer consumer, Write.@Nullable Value result)
            throws CallFailure, InterruptedException {
        synchronized (consuming) {
            ConsumerRun run = consumerRun;
            if (run == null || !run.isOf(consumer)) {
                stopConsuming();
                run = new ConsumerRun(log, consumer);
                consumerRun = run;
            }
            try {
                return run.next(result);
            } catch (CallFailure e) {
                stopConsuming();
                throw e;
            }
        }
    }

    @Override
    public void stopConsuming() {
        synchronized (consuming) {
            if (consumerRun != null) {
                consumerRun.close();
                consumerRun = null;
            }
        }
    }

    @Override
    public Register.State update(String id) throws CallFailure, InterruptedException {
        return register.call(copy -> copy.call().update(id));
    }

    @Override
    public Register.State query() throws CallFailure, InterruptedException {
        return register.call(copy -> copy.read().state());
    }

    @Override
    public void closeRegister() {
        register.close();
    }

    @Override
    public long acquire(boolean renewed) throws CallFailure, InterruptedException {
        return locks.call(copy -> {
            Lease lease = copy.tryAcquire("all", LOCK_WAIT, LEASE, renewed);
            if (lease == null) {
                return 0L;
            }
            // A lease that was abandoned stays open until it has certainly run out.
            leases.values().stream().filter(former -> !former.isHeld()).map(Lease::fencingNumber).toList()
                    .forEach(this::release);
            leases.put(lease.fencingNumber(), lease);
            return lease.fencingNumber();
        });
    }

    @Override
    public boolean isHeld(long fence) {
        Lease lease = leases.get(fence);
        return lease != null && lease.isHeld();
    }

    @Override
    public void release(long fence) {
        Lease lease = leases.remove(fence);
        if (lease != null) {
            lease.close();
        }
    }

    @Override
    public void closeLocks() {
        locks.close();
    }

    static Outcome acknowledgedAt(Position at) {
        return Outcome.acknowledged(at.log(),
                new Place(at.instance(), at.hasIndex() ? at.index() : Place.INDEX_UNKNOWN));
    }

    /** A history that does not pass for whole claims nothing about the log before its first value. */
    static Seen seenOf(History<String> history, boolean isWhole) {
        Page page = pageOf(history);
        Mark first = page.items().isEmpty() ? page.next() : page.items().getFirst().at();
        return new Seen(isWhole ? new Mark(first.log(), Place.FIRST) : first, page);
    }

    static Page pageOf(History<String> history) {
        return new Page(history.entries().stream().map(LocalApplication::itemOf).toList(), markOf(history.next()));
    }

    static Item itemOf(StreamEntry<String> entry) {
        return new Item(markOf(entry.position()), entry.isErased() ? null : Payload.idOf(entry.value()),
                entry.streams());
    }

    static Mark markOf(Position position) {
        return new Mark(position.log(), new Place(position.instance(), position.index()));
    }

    static Position positionOf(Mark mark) {
        return new Position(mark.log(), mark.place().instance(), mark.place().index());
    }

    /** Waits for a call of the lock or of the consumer that is under way, so interrupt the callers first. */
    @Override
    public void close() {
        try {
            subscriptions.close();
            updates.values().forEach(UpdateRun::close);
            stopConsuming();
            locks.close();
        } finally {
            try {
                synod.close();
            } catch (SynodException _) {
                // A call that broke off has left appends behind, which the history has as unknown.
            }
        }
    }
}
