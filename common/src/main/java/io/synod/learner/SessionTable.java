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
 * Turns decided batches into deliveries: each value of a session once, in the order of their numbers, and of those that have
 * an idempotency key only the first of each (rule S8). It follows from the log only. {@code docs/protocol.md}, "Sessions"
 * and "Idempotency keys", is its specification.
 *
 * <p>Inside a client it did not see the log from its start. There it follows only the sessions that it was told to expect, goes by
 * the smallest limits that a cluster may have, and gives up a session as soon as a table of those limits could have dropped it. It does
 * not know the keys: of a value that has one it says only that its turn came.
 */
final class SessionTable {

    /** Names a session before it is open. */
    record Nonce(long high, long low) {}

    /** How many values were not delivered, and why. */
    static final class Counters {
        long duplicates;
        long refused;
        long malformed;
    }

    /** A session needs no renewal before the log had openings for this part of the table: only openings drop sessions. */
    private static final int OPENINGS_DIVISOR = 8;

    private static final Comparator<Session> LONGEST_IDLE =
            Comparator.comparingLong((Session session) -> session.used).thenComparing(session -> session.id);

    private final LearnerRules rules;
    private final @Nullable SessionUses uses;
    private static final Comparator<Session> LONGEST_WAITING =
            Comparator.comparingLong((Session session) -> session.bufferedSince).thenComparing(session -> session.id);

    private final LinkedHashSet<Nonce> expected = new LinkedHashSet<>();
    private final LinkedHashMap<SessionId, Session> sessions = new LinkedHashMap<>();
    private final LinkedHashMap<Nonce, Session> byNonce = new LinkedHashMap<>();
    private final TreeSet<Session> byIdleness = new TreeSet<>(LONGEST_IDLE);
    /** Those that have buffered values. */
    private final TreeSet<Session> waiting = new TreeSet<>(LONGEST_WAITING);
    private final RememberedKeys keys;
    private final Counters counters = new Counters();
    private final AppendVerdicts verdicts = new AppendVerdicts();

    /** Is null until the log has had an append, and inside a client. */
    private @Nullable StreamTable streams;

    private SessionLimits limits;
    private long bufferedCost;
    /** What the values of all sessions in the log could have cost, buffered; counted only inside a client. */
    private long sessionsCost;
    /** The same before the instance that is applied now. */
    private long sessionsCostBefore;

    // Of the instance that is applied now.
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

    /** The table that a snapshot remembers. */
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

    /** What the buffered values of all sessions count against their bound. */
    long bufferedCost() {
        return bufferedCost;
    }

    /** The idempotency keys of delivered values; none inside a client. */
    RememberedKeys keys() {
        return keys;
    }

    /** What is known of streams and consumers; null until the log has had an append. */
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

    /** Inside a client: the session opened by this nonce is its own. To be called before the opening is sent. */
    void expectNonce(long nonceHigh, long nonceLow) {
        expected.add(new Nonce(nonceHigh, nonceLow));
    }

    /** Inside a client: this session is not followed any more. */
    void forget(SessionId id) {
        Session session = sessions.get(id);
        if (session != null) {
            remove(session);
        }
    }

    /**
     * Applies the batch of the next instance.
     *
     * @return what is delivered at this instance; {@link #events} has what became of sessions in it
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

    /** Inside a client: says whether the batches from now on are {@link io.synod.protocol.entry.Envelopes}. */
    void useEnvelopes(boolean areEnvelopes) {
        envelopes = areEnvelopes;
    }

    /** Says which protocol level governs the instances from now on. */
    void useLevel(int newLevel) {
        level = newLevel;
    }

    /**
     * What became of sessions in the instance applied last, in order. It is to be handed out after the deliveries of that
     * instance: a session that ended in it may have delivered values before.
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

    /** Marks the session that an entry names as used; returns null if it is not open, or not followed. */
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
     * Takes values of a session; if there is a key, it is one value.
     *
     * @param leftOutBytes how much longer they are in the batch, of which these are the envelopes
     */
    private void values(LogEntry.Values values, @Nullable Digest key, int leftOutBytes) {
        if (uses != null) {
            // What is buffered already may cut new values into pieces, but over all there are no more than twice as many.
            sessionsCost += values.body().length() + leftOutBytes + 2 * SessionLimits.BUFFERED_OVERHEAD_BYTES;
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

    /** Envelopes do not say how long each value is, so near the bound they do not show which part of a block is buffered. */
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
        // Whether a value with a key is among the deliveries is not known inside a client.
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

    /** Returns the append that a value with a key is; null for any other value, below level 3, and inside a client. */
    private @Nullable AtomicAppend appendIn(LogEntry.Values values, @Nullable Digest key) {
        return key == null || uses != null || level < Levels.LINKS ? null : AtomicAppend.read(onlyValueOf(values));
    }

    /** Reaches the verdict of an append whose turn has come (rules T1 to T4). Its values all have the append's one number. */
    private void judge(AtomicAppend append, LogEntry.Values single, Digest key) {
        if (streams == null) {
            // No stream is remembered yet, so any may have a value just before this place.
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

    /** Whether a value is the first under its key, which is remembered for it then. */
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

    /** Buffers what of a block lies inside the window and is not buffered already. */
    private void buffer(Session session, LogEntry.Values values, @Nullable Digest key) {
        long end = Math.min(values.endNumber(), session.next + session.window);
        long number = values.firstNumber();
        if (end < values.endNumber()) {
            counters.refused += values.endNumber() - Math.max(number, end);
        }
        // The session may end itself, as the one that has waited longest.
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
     * Inside a client, which does not know what others wait for: gives up the sessions that may have been ended for it. A session can be the
     * longest waiting of too much only when as much has come since it began to wait.
     */
    private void giveUpWaiting() {
        while (!waiting.isEmpty() && rules.exceedsBuffered(sessionsCost - waiting.first().sessionsCostThen)) {
            end(waiting.first(), SessionEnded.Reason.EVICTED, false);
        }
    }

    /** Delivers what waited for the values just delivered. A buffered value that came again meanwhile is a duplicate. */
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

    /** Inside a client, before an opening: gives up the sessions that the smallest table could drop for it. */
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
     * Inside a client: says which sessions are halfway to being lost. Only an opening drops a session from a full table. So while
     * there are no openings no renewal is asked for: idle sessions would otherwise renew each other for ever.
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
        sessions.remove(session.id);
        byNonce.remove(new Nonce(session.nonceHigh, session.nonceLow));
        byIdleness.remove(session);
        if (session.firstBuffered() != null) {
            waiting.remove(session);
            bufferedCost -= session.bufferedCost();
        }
    }
}
