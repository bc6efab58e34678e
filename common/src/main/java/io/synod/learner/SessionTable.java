package io.synod.learner;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns decided batches into delivered values. Each value of a session is delivered once, in the order of the values'
 * numbers. Among values with the same idempotency key, only the first is delivered (rule S8). The table depends only on
 * the log. It is specified in {@code docs/protocol.md}, "Sessions" and "Idempotency keys".
 *
 * <p>Inside a client the table has not seen the beginning of the log, so it follows only the sessions that it was told
 * to expect. It does not know the cluster's session limits either, so it assumes the smallest allowed limits. As soon
 * as a learner with those limits could have dropped a session, the client's table gives the session up (treats it as
 * ended). The client's table also does not know which idempotency keys were used. So when this table outputs a value
 * that has a key, the value may be a duplicate. The output means only that the value and all earlier values of its
 * session are decided.
 */
final class SessionTable {

    /** The random number that identifies a session before the session has an id. */
    record Nonce(long high, long low) {

        /**
         * This method and {@code hashCode} are explicit, because the JVM links a record's generated methods on first
         * use, which slows a node's start.
         */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Nonce that && high == that.high && low == that.low;
        }

        @Override
        public int hashCode() {
            return 31 * Long.hashCode(high) + Long.hashCode(low);
        }
    }

    /** How many values were not delivered, and why. */
    static final class Counters {
        long duplicates;
        long refused;
        long malformed;
    }

    /**
     * Determines when a client renews a session to protect it from eviction. A full table evicts a session only to open
     * another, so there is little risk while few sessions are being opened. The client therefore counts the
     * {@code OpenSession} entries decided since the session's last use, and waits until there are
     * {@code sessionsMax / OPENINGS_DIVISOR} of them.
     */
    private static final int OPENINGS_DIVISOR = 8;

    /**
     * The comparators here are lambdas, because the JVM takes longer to link {@code Comparator.comparing} when a node
     * starts.
     */
    private static final Comparator<Session> LONGEST_IDLE =
            (one, other) -> one.used != other.used ? Long.compare(one.used, other.used) : one.id.compareTo(other.id);

    private final LearnerRules rules;
    private final @Nullable SessionUses uses;
    private static final Comparator<Session> LONGEST_WAITING = (one, other) -> one.bufferedSince != other.bufferedSince
            ? Long.compare(one.bufferedSince, other.bufferedSince) : one.id.compareTo(other.id);

    private final LinkedHashSet<Nonce> expected = new LinkedHashSet<>();
    private final LinkedHashMap<SessionId, Session> sessions = new LinkedHashMap<>();
    private final LinkedHashMap<Nonce, Session> byNonce = new LinkedHashMap<>();
    private final TreeSet<Session> byIdleness = new TreeSet<>(LONGEST_IDLE);
    /** The sessions that have buffered values, beginning with the session that has waited longest. */
    private final TreeSet<Session> waiting = new TreeSet<>(LONGEST_WAITING);
    private final RememberedKeys keys;
    private final Counters counters = new Counters();
    private final AppendVerdicts verdicts = new AppendVerdicts();

    /** The table of streams and consumers. It is null until the log's first append, and always null inside a client. */
    private @Nullable StreamTable streams;

    /** The result of {@link #ids()}; null if sessions were added or removed since the last call. */
    private @Nullable List<SessionId> ids;
    private SessionLimits limits;
    private long bufferedCost;
    /**
     * An upper bound on the buffer space that all blocks decided so far could take, in bytes. It is kept only inside a
     * client, for {@link #giveUpWaiting}.
     */
    private long sessionsCost;
    /** The value of {@link #sessionsCost} before the instance that is being applied. */
    private long sessionsCostBefore;

    // The following fields describe the instance that is being applied.
    private int level = Levels.OLDEST;
    private boolean envelopes;
    private Bytes applied = Bytes.EMPTY;
    private long instance;
    private int index;
    private boolean indexKnown;
    private List<Run> runs = List.of();
    private final List<LearnerOutput> events = new ArrayList<>();

    private SessionTable(
            SessionLimits limits, @Nullable SessionUses uses, RememberedKeys keys, LearnerRules rules) {
        this.limits = limits;
        this.uses = uses;
        this.keys = keys;
        this.rules = rules;
    }

    /** The table of a learner that sees the log from its start. */
    static SessionTable ofLog(SessionLimits configured, LearnerRules rules) {
        return new SessionTable(configured, null, new RememberedKeys(), rules);
    }

    /** Rebuilds a table from the contents of a snapshot. */
    static SessionTable restored(
            SessionLimits limits, List<Session> open, RememberedKeys keys, @Nullable StreamTable streams,
            LearnerRules rules) {
        SessionTable table = new SessionTable(limits, null, keys, rules);
        table.streams = streams;
        for (Session session : open) {
            table.add(session);
        }
        return table;
    }

    /** The table of the learner inside a client. */
    static SessionTable ofClient(SessionLimits floor, LearnerRules rules) {
        return new SessionTable(floor, new SessionUses(floor.sessionsMax()), new RememberedKeys(), rules);
    }

    Counters counters() {
        return counters;
    }

    SessionLimits limits() {
        return limits;
    }

    int size() {
        return sessions.size();
    }

    /** How many bytes the buffered values of all sessions take, overhead included. */
    long bufferedCost() {
        return bufferedCost;
    }

    /** The idempotency keys of delivered values; none inside a client. */
    RememberedKeys keys() {
        return keys;
    }

    /** The table of streams and consumers; null until the log's first append. */
    @Nullable
    StreamTable streams() {
        return streams;
    }

    AppendVerdicts verdicts() {
        return verdicts;
    }

    /** The open sessions, in the order in which they were opened. */
    Collection<Session> open() {
        return sessions.values();
    }

    /** The ids of the open sessions, in the order in which the sessions were opened. */
    List<SessionId> ids() {
        if (ids == null) {
            ids = List.copyOf(sessions.keySet());
        }
        return ids;
    }

    /**
     * Makes the table inside a client follow a session that is about to be opened. The nonce identifies the log entry
     * that will open the session. Call this before that entry is sent.
     */
    void expectNonce(long nonceHigh, long nonceLow) {
        expected.add(new Nonce(nonceHigh, nonceLow));
    }

    /** Makes the table inside a client stop following a session. */
    void forget(SessionId id) {
        Session session = sessions.get(id);
        if (session != null) {
            remove(session);
        }
    }

    /**
     * Applies the batch of the next instance.
     *
     * @return the values that are delivered at this instance; {@link #events} then says what happened to sessions
     */
    List<Run> apply(long appliedInstance, Bytes batch) {
        instance = appliedInstance;
        applied = batch;
        index = 0;
        indexKnown = true;
        sessionsCostBefore = sessionsCost;
        runs = List.of();
        events.clear();
        if (uses != null) {
            uses.beginInstance(instance);
        }
        expire();
        keys.expire(instance, limits);
        EntryReader reader = new EntryReader(batch, level, envelopes);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            switch (entry) {
                case LogEntry.LevelMark unused -> {}
                case LogEntry.Timestamp unused -> {}
                case LogEntry.Members unused -> {}
                case LogEntry.Genesis genesis -> genesis(genesis, reader.ordinal());
                case LogEntry.OpenSession open -> open(open, new SessionId(instance, reader.ordinal()));
                case LogEntry.RenewSession renew -> use(renew.session());
                case LogEntry.CloseSession close -> {
                    Session session = use(close.session());
                    if (session != null) {
                        end(session, SessionEnded.Reason.CLOSED, true);
                    }
                }
                case LogEntry.OtherSessions others -> passOver(others);
                case LogEntry.Values values -> values(values, null, reader.leftOutBytes());
                case LogEntry.KeyedValue keyed ->
                        values(keyed.value(), keys.named(keyed.key(), instance), reader.leftOutBytes());
            }
        }
        if (reader.isMalformed()) {
            counters.malformed++;
        }
        if (uses != null) {
            giveUpWaiting();
            askRenewals();
        }
        return runs;
    }

    /**
     * Sets whether the following batches are {@link io.synod.protocol.entry.Envelopes}, which lack the bytes of their
     * values. Only the table inside a client gets envelopes.
     */
    void useEnvelopes(boolean areEnvelopes) {
        envelopes = areEnvelopes;
    }

    /** Sets the protocol level at which the following instances are read. */
    void useLevel(int newLevel) {
        level = newLevel;
    }

    /**
     * Returns the session events of the most recently applied instance, in order. Output these events after the
     * instance's values, because a session may deliver values and then end in the same instance.
     */
    List<LearnerOutput> events() {
        return events;
    }

    private void genesis(LogEntry.Genesis genesis, int ordinal) {
        if (uses == null && instance == 1 && ordinal == 0) {
            limits = rules.limits(genesis.limits(), limits);
        }
    }

    private void open(LogEntry.OpenSession open, SessionId id) {
        if (uses != null) {
            giveUp();
            uses.opening(byIdleness);
        }
        Nonce nonce = new Nonce(open.nonceHigh(), open.nonceLow());
        Session same = byNonce.get(nonce);
        if (same != null) {
            use(same.id);
            opened(same);
            return;
        }
        if (uses != null && !expected.remove(nonce)) {
            uses.used(id, byIdleness);
            return;
        }
        if (uses == null && sessions.size() >= limits.sessionsMax()) {
            end(byIdleness.first(), SessionEnded.Reason.EVICTED, true);
        }
        int window = Math.min(open.window(), limits.windowMax());
        Session session = new Session(id, open.nonceHigh(), open.nonceLow(), window, instance);
        add(session);
        if (uses != null) {
            uses.used(id, byIdleness);
        }
        opened(session);
    }

    private void add(Session session) {
        ids = null;
        sessions.put(session.id, session);
        byNonce.put(new Nonce(session.nonceHigh, session.nonceLow), session);
        byIdleness.add(session);
        if (session.firstBuffered() != null) {
            waiting.add(session);
            bufferedCost += session.bufferedCost();
        }
    }

    private void opened(Session session) {
        events.add(new SessionOpened(session.nonceHigh, session.nonceLow, session.id, session.window));
    }

    /**
     * Marks a session as used, because an entry names it. Returns the session, or null if the session is not open or
     * this table does not follow it.
     */
    private @Nullable Session use(SessionId id) {
        Session session = sessions.get(id);
        if (session != null && session.used != instance) {
            byIdleness.remove(session);
            session.used = instance;
            byIdleness.add(session);
            session.renewalAsked = false;
        }
        if (uses != null) {
            uses.used(id, byIdleness);
        }
        return session;
    }

    /**
     * Applies a summary of other clients' blocks. The table inside a client may get such a summary in place of the
     * blocks' envelopes.
     */
    private void passOver(LogEntry.OtherSessions others) {
        sessionsCost += bufferedCostMax(others.blocks(), others.bytes());
        indexKnown = false;
        others.sessions().forEach(this::use);
    }

    /**
     * Returns an upper bound on the bytes that the given blocks can take in buffers. A block that overlaps buffered
     * values is split into pieces. There are at most twice as many pieces as blocks, so the overhead of two pieces is
     * added for each block.
     */
    private static long bufferedCostMax(int blocks, int bytes) {
        return bytes + 2L * blocks * SessionLimits.BUFFERED_OVERHEAD_BYTES;
    }

    /**
     * Delivers, buffers or drops a block of a session's values. A block with a key has exactly one value.
     *
     * @param leftOutBytes how many bytes of the block are missing because only its envelope was received; 0 for a whole
     *     block
     */
    private void values(LogEntry.Values values, @Nullable Digest key, int leftOutBytes) {
        if (uses != null) {
            sessionsCost += bufferedCostMax(1, values.body().length() + leftOutBytes);
        }
        Session session = use(values.session());
        if (session == null) {
            counters.refused += values.count();
            indexKnown &= uses == null;
            return;
        }
        if (!ValueBlocks.isWellFormed(values)) {
            counters.malformed++;
            return;
        }
        long next = session.next;
        long firstNew = rules.firstNew(next);
        if (values.endNumber() <= firstNew) {
            counters.duplicates += values.count();
        } else if (rules.waits(values.firstNumber(), next) && rules.judgesOnArrival()
                && appendIn(values, key) != null) {
            deliver(values, key);
        } else if (rules.waits(values.firstNumber(), next)) {
            session.leaveOut(values, leftOutBytes);
            if (mayExceedBuffered(session, values)) {
                end(session, SessionEnded.Reason.EVICTED, false);
            } else {
                buffer(session, values, key);
            }
        } else {
            int known = (int) Math.max(0, firstNew - values.firstNumber());
            counters.duplicates += known;
            deliver(ValueBlocks.cut(values, known, values.count()), key);
            session.next = Math.max(next, values.endNumber());
            deliverBuffered(session);
        }
    }

    /**
     * Returns whether a block might overflow the session's buffer at other learners. If so, the client must give up the
     * session. The other learners buffer whole blocks, while a client may get only envelopes (blocks without the bytes
     * of their values). Envelopes do not give the length of each value, so the client cannot tell which values of an
     * overflowing block the other learners keep.
     */
    private static boolean mayExceedBuffered(Session session, LogEntry.Values values) {
        long leftOutBytes = session.leftOutBytes();
        return leftOutBytes > 0 && session.bufferedBytes() + leftOutBytes
                + values.body().length() > SessionLimits.BUFFERED_BYTES_MAX;
    }

    private void deliver(LogEntry.Values values, @Nullable Digest key) {
        AtomicAppend append = appendIn(values, key);
        if (append != null && key != null) {
            judge(append, values, key);
            return;
        }
        if (key != null && uses == null && !isFirst(key, Digest.of(onlyValueOf(values)))) {
            return;
        }
        // The table inside a client does not know whether a value with a key is delivered or is a duplicate. So the
        // indexes in this instance are unknown from here on.
        indexKnown &= uses == null || key == null;
        add(values);
    }

    private void add(LogEntry.Values values) {
        if (runs.isEmpty()) {
            runs = new ArrayList<>();
        }
        runs.add(new Run(values.session(), values.firstNumber(), values.count(), indexKnown ? index : Run.INDEX_UNKNOWN,
                values.body()));
        if (streams != null) {
            streams.delivered(values.body(), instance, index);
        }
        index += values.count();
    }

    private static Bytes onlyValueOf(LogEntry.Values single) {
        return ValueBlocks.valuesIn(single.body()).iterator().next();
    }

    /**
     * Decodes an append from a value that has a key. Returns null if the value is not an append. The result is always
     * null below protocol level 3, and inside a client.
     */
    private @Nullable AtomicAppend appendIn(LogEntry.Values values, @Nullable Digest key) {
        return key == null || uses != null || level < Levels.LINKS ? null : AtomicAppend.read(onlyValueOf(values));
    }

    /**
     * Decides whether an append succeeds, and applies it if so (rules T1 to T4). This method is called when the append
     * is next in its session's order. All values of the append share one number in the session.
     */
    private void judge(AtomicAppend append, LogEntry.Values single, Digest key) {
        if (streams == null) {
            // The new table knows nothing of earlier values, so its floor is the position just before this append.
            streams = new StreamTable(new Place(instance, index - 1), limits, rules);
        }
        StreamTable table = streams;
        boolean holds = table.holds(append);
        boolean isRepeat = append.hasKey() && keys.find(key) != null && rules.looksAtKeyFirst();
        if (append.hasKey() && (holds || isRepeat) && !isFirst(key, append.identity())) {
            return;
        }
        if (!holds || !append.hasKey()) {
            verdicts.add(single.session(), single.firstNumber(),
                    new AppendVerdicts.Verdict(new Place(instance, index), holds));
        }
        if (rules.moves(holds)) {
            append.moves().forEach(move -> table
                    .move(new ConsumerPosition(move.consumer(), move.to(), LogEntry.Timestamp.of(applied))));
        }
        int count = holds ? rules.valuesDelivered(append.values().size(), limits.windowMax()) : 0;
        append.values().subList(0, count)
                .forEach(value -> add(new LogEntry.Values(single.session(), single.firstNumber(), 1, value)));
    }

    /** Returns whether a value is the first value under its key. If so, the key is remembered with this value. */
    private boolean isFirst(Digest key, Digest value) {
        RememberedKeys.Remembered known = keys.find(key);
        if (known != null && !rules.deliversKeyAgain()) {
            keys.use(known, instance);
            if (known.value.equals(value)) {
                counters.duplicates++;
            } else {
                counters.refused++;
            }
            return false;
        }
        boolean forgets = keys.remember(new RememberedKeys.Remembered(key, value, instance, index, instance), limits);
        if (forgets && keys.forgotten() % limits.keysMax() == 1 % limits.keysMax()) {
            events.add(new LearnerNotice.KeysForgotten(keys.forgotten(), limits.keysMax()));
        }
        return true;
    }

    /** Buffers those values of a block that lie inside the session's window and are not buffered already. */
    private void buffer(Session session, LogEntry.Values values, @Nullable Digest key) {
        long end = Math.min(values.endNumber(), session.next + session.window);
        long number = values.firstNumber();
        if (end < values.endNumber()) {
            counters.refused += values.endNumber() - Math.max(number, end);
        }
        // Buffering may exceed the limit that all sessions share. The session that has waited longest is then ended,
        // and that may be this session.
        while (number < end && sessions.get(session.id) == session) {
            Session.Buffered above = session.bufferedAbove(number);
            long free = above == null ? end : Math.min(end, Math.max(number, above.values().firstNumber()));
            if (free > number) {
                int from = (int) (number - values.firstNumber());
                int to = (int) (free - values.firstNumber());
                bufferFree(session, ValueBlocks.cut(values, from, to), key);
            }
            long known = above == null ? end : Math.min(end, above.values().endNumber());
            counters.duplicates += Math.max(0, known - free);
            number = Math.max(free, known);
        }
    }

    private void bufferFree(Session session, LogEntry.Values values, @Nullable Digest key) {
        if (session.bufferedBytes() + values.body().length() > SessionLimits.BUFFERED_BYTES_MAX) {
            counters.refused += values.count();
            return;
        }
        if (session.firstBuffered() == null) {
            session.bufferedSince = instance;
            session.sessionsCostThen = sessionsCostBefore;
            waiting.add(session);
        }
        Bytes copy = Bytes.wrap(values.body().toByteArray());
        long before = session.bufferedCost();
        session.buffer(new Session.Buffered(
                new LogEntry.Values(session.id, values.firstNumber(), values.count(), copy), key));
        bufferedCost += session.bufferedCost() - before;
        if (uses != null) {
            events.add(new ValuesBuffered(session.id, values.firstNumber(), values.count()));
        } else {
            while (rules.exceedsBuffered(bufferedCost)) {
                end(waiting.first(), SessionEnded.Reason.EVICTED, true);
            }
        }
    }

    /**
     * Gives up a client's session if other learners may have ended it for lack of buffer space. The client cannot see
     * the buffers of other sessions, so it uses an upper bound. Learners always end the session that has waited longest
     * for a missing value. So when they end a session, everything in their buffers was decided while that session was
     * waiting. A session is therefore safe as long as all blocks decided during its wait would fit into the shared
     * buffer space.
     */
    private void giveUpWaiting() {
        while (!waiting.isEmpty() && rules.exceedsBuffered(sessionsCost - waiting.first().sessionsCostThen)) {
            end(waiting.first(), SessionEnded.Reason.EVICTED, false);
        }
    }

    /**
     * Delivers the buffered values that were waiting for the values just delivered. A buffered value that was meanwhile
     * delivered from another block counts as a duplicate.
     */
    private void deliverBuffered(Session session) {
        long before = session.bufferedCost();
        deliverInTurn(session);
        bufferedCost += session.bufferedCost() - before;
        if (before > 0 && session.firstBuffered() == null) {
            waiting.remove(session);
        }
    }

    private void deliverInTurn(Session session) {
        for (Session.Buffered first = session.firstBuffered(); first != null; first = session.firstBuffered()) {
            LogEntry.Values values = first.values();
            if (values.firstNumber() > session.next) {
                return;
            }
            session.removeFirstBuffered();
            int known = (int) Math.min(values.count(), session.next - values.firstNumber());
            counters.duplicates += known;
            if (known < values.count()) {
                deliver(ValueBlocks.cut(values, known, values.count()), first.key());
                session.next = values.endNumber();
            }
        }
    }

    /** Ends the sessions that have been idle for too long. */
    private void expire() {
        while (!byIdleness.isEmpty()) {
            Session longest = byIdleness.first();
            if (instance - longest.used <= limits.expiryInstances()) {
                return;
            }
            end(longest, SessionEnded.Reason.EXPIRED, uses == null);
        }
    }

    /**
     * Gives up a client's session if other learners might drop it to make room for a new session. This method assumes
     * that those learners' tables have the smallest allowed size. It is called only inside a client, before each entry
     * that opens a session.
     */
    private void giveUp() {
        List<Session> lost = new ArrayList<>();
        for (Session session : byIdleness) {
            if (session.othersUsed >= limits.sessionsMax() - 1) {
                lost.add(session);
            }
        }
        for (Session session : lost) {
            end(session, SessionEnded.Reason.EVICTED, false);
        }
    }

    /**
     * Asks the client to renew each session that is halfway to expiry, or halfway to eviction from a full table. The
     * risk of eviction counts only once enough new sessions have been opened ({@link #OPENINGS_DIVISOR}), since a full
     * table evicts only to open a session. Without that condition, idle sessions would trigger each other's renewals
     * for ever: each renewal counts as a use, and moves the other sessions closer to eviction.
     */
    private void askRenewals() {
        for (Session session : byIdleness) {
            boolean crowded = session.othersUsed >= limits.sessionsMax() / 2
                    && session.openedSince >= Math.max(1, limits.sessionsMax() / OPENINGS_DIVISOR);
            boolean idle = instance - session.used > limits.expiryInstances() / 2;
            if ((idle || crowded) && !session.renewalAsked) {
                session.renewalAsked = true;
                events.add(new SessionNeedsRenewal(session.id));
            }
        }
    }

    private void end(Session session, SessionEnded.Reason reason, boolean certain) {
        remove(session);
        events.add(new SessionEnded(session.id, reason, certain));
    }

    private void remove(Session session) {
        ids = null;
        sessions.remove(session.id);
        byNonce.remove(new Nonce(session.nonceHigh, session.nonceLow));
        byIdleness.remove(session);
        if (session.firstBuffered() != null) {
            waiting.remove(session);
            bufferedCost -= session.bufferedCost();
        }
    }
}
