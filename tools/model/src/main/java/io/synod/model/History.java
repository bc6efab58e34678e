package io.synod.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records what applications asked of one cluster and what they were told, and judges that by every {@link Promise}.
 *
 * <p>Record each call before the product can know of it, and each answer after it has arrived. The order of recording
 * is then an order in real time, and the history needs no clock. Recording late only makes the judgement milder.
 * Thread-safe. The same events give the same judgement.
 */
public final class History {

    /**
     * The judgement of a history.
     *
     * @param violations the first hundred broken promises; empty if all were kept
     * @param entries how many values the present log is known to have
     * @param unread the values that were acknowledged in the present log and that no reader has returned. Their loss
     *     would not have shown, so a test ends by reading all that the learners have.
     */
    public record Verdict(List<Violation> violations, int entries, List<String> unread) {}

    private final Clock clock = new Clock();
    private final Logs logs = new Logs();
    private final Answers answers = new Answers();
    private final Map<String, List<ObjectCall>> objects = new LinkedHashMap<>();
    private final Map<String, List<LockCall>> locks = new LinkedHashMap<>();
    private final Map<Write.Consumer, Owners> owners = new LinkedHashMap<>();
    private final List<CommandCall> commands = new ArrayList<>();
    private long recoveryBegan = Clock.NEVER;

    /**
     * Names the log with which the cluster began. Calls may be recorded before that.
     *
     * @throws IllegalStateException if a log has been named
     */
    public void firstLog(String id) {
        synchronized (clock) {
            if (!logs.all().isEmpty()) {
                throw new IllegalStateException("the history has a first log");
            }
            logs.add(new Log(id, 0, null, 0), 0);
        }
    }

    /**
     * An operator is about to recover the cluster or to restore a backup. Until {@link #recovered}, a call may be
     * served by the present log or by the next one. Saying this again before then changes nothing.
     */
    public void recovering() {
        synchronized (clock) {
            recoveryBegan = Math.min(recoveryBegan, clock.tick());
        }
    }

    /**
     * The former log can decide nothing more, and a new log has taken its place.
     *
     * @param continued the log from which the new one inherits; after a restore this need not be the former log
     * @param instancesInherited the new log has the instances of {@code continued} up to this one
     * @throws IllegalStateException without {@link #recovering} before, or if {@code continued} is not in the history
     */
    public void recovered(String id, String continued, long instancesInherited) {
        synchronized (clock) {
            Log parent = logs.find(continued);
            if (parent == null || recoveryBegan == Clock.NEVER) {
                throw new IllegalStateException("no recovery from the log " + continued + " has begun");
            }
            logs.add(new Log(id, recoveryBegan, parent, instancesInherited), clock.tick());
            recoveryBegan = Clock.NEVER;
        }
    }

    /**
     * Records an attempt to write. A further attempt passes an equal write, whose turn alone may differ.
     *
     * @param caller names the application and its interface, for reports
     * @throws IllegalArgumentException if a different write has one of the values
     */
    public WriteCall write(String caller, Write write) {
        synchronized (clock) {
            WriteCall call = new WriteCall(clock, caller, write);
            answers.add(call);
            return call;
        }
    }

    /**
     * Records an attempt to erase a stream.
     *
     * @param before the values before this place are erased; null for all that are known by now
     */
    public ErasureCall erase(String caller, String stream, @Nullable Place before) {
        synchronized (clock) {
            ErasureCall call = new ErasureCall(clock, caller, stream, before);
            answers.erasures.computeIfAbsent(stream, _ -> new ArrayList<>()).add(call);
            return call;
        }
    }

    /** Records that a reader asks for values. */
    public Read read(String reader, Selection selection) {
        synchronized (clock) {
            Read read = new Read(clock, answers, reader, selection);
            answers.reads.add(read);
            return read;
        }
    }

    /** Records that a command of an aggregate is called. */
    public CommandCall command(String caller, String stream) {
        return command(caller, stream, null);
    }

    /** Records that a command is called with an idempotency key, which its writes must have too. */
    public CommandCall command(String caller, String stream, @Nullable String key) {
        synchronized (clock) {
            CommandCall call = new CommandCall(clock, caller, stream, key);
            commands.add(call);
            return call;
        }
    }

    /** Records an update of a {@linkplain ObjectCall register}. No other update of the object may have the id. */
    public ObjectCall update(String caller, String object, String id) {
        return call(caller, object, id);
    }

    /** Records a linearizable query of a {@linkplain ObjectCall register}. */
    public ObjectCall query(String caller, String object) {
        return call(caller, object, null);
    }

    private ObjectCall call(String caller, String object, @Nullable String update) {
        synchronized (clock) {
            ObjectCall call = new ObjectCall(clock, caller, update);
            objects.computeIfAbsent(object, _ -> new ArrayList<>()).add(call);
            return call;
        }
    }

    /** Records that a caller asks for a lock. */
    public LockCall acquire(String caller, String lock) {
        synchronized (clock) {
            LockCall call = new LockCall(clock, caller);
            locks.computeIfAbsent(lock, _ -> new ArrayList<>()).add(call);
            return call;
        }
    }

    /** Returns the record of a consumer's owners. */
    public Owners ownersOf(Write.Consumer consumer) {
        synchronized (clock) {
            return owners.computeIfAbsent(consumer, _ -> new Owners(clock, consumer));
        }
    }

    /**
     * Judges everything that has been recorded. Recording waits meanwhile, for a time that grows with the number of
     * values times the number of logs.
     *
     * @throws IllegalStateException if the first log has not been named, or a recovery is under way
     */
    public Verdict judge() {
        synchronized (clock) {
            if (logs.all().isEmpty() || recoveryBegan != Clock.NEVER) {
                throw new IllegalStateException("the history does not know the present log");
            }
            Violations violations = new Violations();
            answers.broken.list().forEach(violations::add);
            Reconstruction known = new Reconstruction(logs, answers, violations);
            List<Entry> entries = List.of();
            for (Log log : logs.all()) {
                entries = known.entries(log);
                judge(new Content(log, entries), known, violations);
            }
            List<String> unread = new ArrayList<>(known.unplaced(logs.all().getLast()));
            entries.stream().filter(entry -> !entry.read()).map(Entry::toString).forEach(unread::add);
            return new Verdict(violations.list(), entries.size(), List.copyOf(unread));
        }
    }

    private void judge(Content content, Reconstruction known, Violations violations) {
        WriteJudge.judge(content, logs, violations);
        ConflictJudge.judge(content, known, logs, answers.writes, violations);
        ErasureJudge erasures = new ErasureJudge(content, logs, answers);
        erasures.judge(violations);
        ConsumerJudge.judge(content, known, erasures, violations);
        answers.reads.stream().filter(read -> read.log.equals(content.log.id))
                .forEach(read -> ReadJudge.judge(read, content, known, logs, erasures, violations));
        if (!commands.isEmpty()) {
            commands.forEach(new CommandJudge(content, known, logs, answers, violations)::judge);
        }
        objects.forEach((object, calls) -> ObjectJudge.judge(object, calls, content, logs, violations));
        locks.forEach((lock, calls) -> LockJudge.judge(Promise.LOCK, lock, calls, content, logs, violations));
        owners.values().forEach(one -> new OwnerJudge(one, content, logs, erasures, violations).judge());
    }
}
