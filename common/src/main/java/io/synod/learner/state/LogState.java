package io.synod.learner.state;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.learner.session.ConsumerState;
import io.synod.learner.session.RememberedKeys;
import io.synod.learner.session.SessionTable;
import io.synod.learner.session.StreamTable;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.message.PrefixHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that results from the decided log up to a position: the session table, the idempotency keys, the last
 * position of each stream, the consumers, the last change of each replicated object, the last erasure, the policy of
 * retention, the protocol level and the rolling hash. The state depends only on the log. So it can be snapshotted,
 * given to a peer, and rebuilt from a snapshot and the log after it. Not thread-safe.
 */
public final class LogState {

    /** The state remembers the past of so many replicated objects. */
    public static final int OBJECTS_MAX = ObjectTable.OBJECTS_MAX;

    private final SessionTable sessions;
    private final RollingHash hash;
    private final DeliveredChanges changes = new DeliveredChanges();
    private ProtocolLevels level = ProtocolLevels.FIRST;
    private LogRetention retention = LogRetention.NONE;
    /** Is null below protocol level 4. */
    private @Nullable ObjectTable objects;
    private long position;
    private long values;
    private long applied;
    private long appliedBytes;

    private LogState(SessionTable sessions, RollingHash hash, long position, long values) {
        this.sessions = sessions;
        this.hash = hash;
        this.position = position;
        this.values = values;
    }

    /** The state before the first instance. */
    public static LogState empty() {
        return empty(new LearnerRules());
    }

    static LogState empty(LearnerRules rules) {
        return new LogState(SessionTable.ofLog(SessionLimits.DEFAULT, rules), new RollingHash(), 0, 0);
    }

    /**
     * Reads a snapshot.
     *
     * @throws IllegalArgumentException if the snapshot is damaged or of another format
     */
    public static LogState of(LearnerSnapshot snapshot) {
        return of(snapshot, new LearnerRules());
    }

    public static LogState of(LearnerSnapshot snapshot, LearnerRules rules) {
        SnapshotCodec.Content content = SnapshotCodec.read(snapshot.state(), rules);
        LogState state = new LogState(
                SessionTable.restored(content.limits(), rules.restoredSessions(content.sessions()),
                        new RememberedKeys(rules.restoredKeys(content.keys())), content.streams(), rules),
                new RollingHash(content.hash(), content.kept()),
                snapshot.instance(),
                content.values());
        state.level = content.level();
        state.objects = content.objects();
        state.retention = content.retention();
        state.sessions.onErasure(content.lastErasure());
        return state;
    }

    /** Rebuilds the state from a store's snapshot and from the batches after that snapshot. */
    public static LogState of(LearnerRecovery recovery, LearnerRules rules) {
        LearnerSnapshot snapshot = recovery.snapshot();
        LogState state = snapshot == null ? empty(rules) : of(snapshot, rules);
        for (Bytes batch : recovery.since()) {
            state.apply(state.position + 1, batch);
        }
        return state;
    }

    /** The last instance that was applied to this state; 0 if the state is empty. */
    public long position() {
        return position;
    }

    /** Returns the last instance that has an erasure; 0 if the log has none. */
    public long lastErasure() {
        return sessions.lastErasure();
    }

    public ErasureMark erasureMark() {
        StreamTable streams = sessions.streams();
        boolean hasLevel = level() >= Levels.ERASURE_MARK;
        return new ErasureMark(streams == null || !hasLevel ? LogPosition.NOWHERE : streams.mark(), lastErasure(),
                position, hasLevel && consumerCount() < ErasureMark.CONSUMERS_MAX,
                streams != null && streams.isMarkWanted());
    }

    /** Returns the values that are decided and wait for earlier values of their sessions. */
    public List<LogEntry.Values> bufferedValues() {
        return sessions.bufferedValues();
    }

    /**
     * Applies the batch of the next instance as a learner has stored it, so it may be rewritten.
     *
     * @return the values that are delivered at this instance
     */
    public List<ValueRun> apply(long instance, Bytes batch) {
        return apply(instance, RewrittenBatch.checksumOf(batch), batch);
    }

    /**
     * Applies the batch of the next instance.
     *
     * @param checksum the checksum with which the batch was decided ({@link RewrittenBatch#checksumOf})
     * @return the values that are delivered at this instance
     */
    public List<ValueRun> apply(long instance, long checksum, Bytes batch) {
        if (instance != position + 1) {
            throw new IllegalArgumentException("instance " + instance + " does not follow " + position);
        }
        position = instance;
        applied++;
        appliedBytes += batch.length();
        changes.delivered(instance, batch);
        level = level.at(instance, RewrittenBatch.entriesOf(batch));
        sessions.useLevel(level.present());
        List<ValueRun> runs = sessions.apply(instance, batch);
        for (int i = 0; i < runs.size(); i++) {
            values += runs.get(i).count();
        }
        if (objects == null && level.present() >= Levels.BOUND) {
            objects = new ObjectTable(instance - 1, false);
        }
        if (objects != null) {
            objects.apply(instance, batch, runs);
            if (!LogEntry.Erasure.allIn(batch).isEmpty()) {
                sessions.onErasure(instance);
            }
        }
        if (level.present() >= Levels.RETENTION) {
            retention = retention.after(instance, batch);
        }
        StreamTable streams = sessions.streams();
        hash.add(instance, streams == null ? checksum : checksum ^ streams.hash(), runs);
        return runs;
    }

    /**
     * How many instances were applied to this object. If it was read from a snapshot, only the instances after the
     * snapshot count.
     */
    public long applied() {
        return applied;
    }

    /** How many bytes the {@link #applied()} instances have. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** How many values were delivered up to the position. */
    public long values() {
        return values;
    }

    /** Returns the protocol level at which the last instance was read. */
    public int level() {
        return level.present();
    }

    /**
     * Returns the protocol level at which the next instance will be read. A log that takes over the instances up to the
     * position begins at this level.
     */
    public int nextLevel() {
        return level.at(position + 1, Bytes.EMPTY).present();
    }

    /** Returns what the log says about retention. The result is the same object until that changes. */
    public LogRetention retention() {
        // After an upgrade, an idle log has no instance of the new level yet, and its next one may change the policy.
        boolean isDue = position > 0 && level.next() >= Levels.RETENTION && position + 1 >= level.start();
        return isDue && !retention.isInLog() ? LogRetention.UPGRADED : retention;
    }

    /** Returns the consumers, sorted by name. */
    public List<ConsumerState> consumers() {
        StreamTable streams = sessions.streams();
        return streams == null ? List.of() : streams.consumerNames().stream().map(this::consumer).toList();
    }

    /** Returns the state of a consumer, which need not exist. */
    public ConsumerState consumer(String name) {
        StreamTable streams = sessions.streams();
        return streams == null ? ConsumerState.unknown(name) : streams.stateOf(name);
    }

    public int consumerCount() {
        StreamTable streams = sessions.streams();
        return streams == null ? 0 : streams.consumerCount();
    }

    /** Returns how many replicated objects the state remembers. */
    public int objectCount() {
        return objects == null ? 0 : objects.size();
    }

    /** Returns what this state of a log knows about a replicated object; null below protocol level 4. */
    public @Nullable ObjectHistory historyOf(String object, LogId logId) {
        return objects == null ? null : objects.historyOf(object, logId, position);
    }

    /** Returns a snapshot of the state as it is now. */
    public LearnerSnapshot snapshot(LogId logId) {
        return whole(beginSnapshot(), logId);
    }

    /**
     * Returns a snapshot for libraries, which see at most protocol level 4. It lacks the policy of retention and the
     * owners of consumers, which affect neither the values nor the hashes.
     */
    public LearnerSnapshot snapshotForClients(LogId logId) {
        ProtocolLevels shown = new ProtocolLevels(Math.min(level.present(), Levels.BOUND),
                Math.min(level.next(), Levels.BOUND), level.start());
        return whole(new SnapshotWriter(shown, objects, lastErasure(), LogRetention.NONE, values, hash, sessions),
                logId);
    }

    private LearnerSnapshot whole(SnapshotWriter writer, LogId logId) {
        writer.write(Integer.MAX_VALUE);
        return writer.snapshot(position, logId);
    }

    /** Begins a snapshot of the current state. No batch may be applied until the snapshot is completely written. */
    public SnapshotWriter beginSnapshot() {
        return new SnapshotWriter(level, objects, lastErasure(), retention, values, hash, sessions);
    }

    /** An upper bound on the size of a snapshot, in bytes. */
    public long snapshotBytesMax() {
        return SnapshotCodec.lengthMax(objects, hash, sessions);
    }

    public SessionTable sessions() {
        return sessions;
    }

    public DeliveredChanges changes() {
        return changes;
    }

    /** The rolling hashes that are kept, by rising instance (rule S13). */
    public List<PrefixHash> hashes() {
        return hash.kept();
    }

    /** The rolling hashes at the position and at up to 62 earlier instances, by rising instance (rule S13). */
    public List<PrefixHash> recentHashes() {
        return hash.recent(position);
    }
}
