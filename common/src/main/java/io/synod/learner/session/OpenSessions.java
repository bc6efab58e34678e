package io.synod.learner.session;

import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ValueBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedCollection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds open sessions, and puts the values of each session in order: each number gets its turn once, after all lower
 * numbers (rule S8). {@link SessionTable} and {@link ClientSessions} decide which sessions are open, and what becomes
 * of a value at its turn.
 *
 * @param <S> the type of the sessions
 */
public final class OpenSessions<S extends Session> {

    /** Receives what becomes of the values of a block. */
    interface Listener {

        /**
         * Takes values that are next in their session.
         *
         * @param key the key of a single value; null if the values have no key
         */
        void deliver(LogEntry.Values values, @Nullable EntryKey key);

        /** Called after values were buffered, because lower numbers are missing. This call may end any session. */
        void buffered(LogEntry.Values values);
    }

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
    public static final class Counters {
        public long duplicates;
        public long refused;
        public long malformed;
    }

    /**
     * The comparators here are lambdas, because the JVM takes longer to link {@code Comparator.comparing} when a node
     * starts.
     */
    private static final Comparator<Session> LONGEST_IDLE =
            (one, other) -> one.used != other.used ? Long.compare(one.used, other.used) : one.id.compareTo(other.id);
    private static final Comparator<Session> LONGEST_WAITING = (one, other) -> one.bufferedSince != other.bufferedSince
            ? Long.compare(one.bufferedSince, other.bufferedSince) : one.id.compareTo(other.id);

    private final LearnerRules rules;
    private final Listener listener;
    private final LinkedHashMap<SessionId, S> sessions = new LinkedHashMap<>();
    private final LinkedHashMap<Nonce, S> byNonce = new LinkedHashMap<>();
    private final TreeSet<S> byIdleness = new TreeSet<>(LONGEST_IDLE);
    /** The sessions that have buffered values, beginning with the session that has waited longest. */
    private final TreeSet<S> waiting = new TreeSet<>(LONGEST_WAITING);
    private final Counters counters = new Counters();
    private final List<LearnerOutput> events = new ArrayList<>();

    /** The result of {@link #ids()}; null if sessions were added or removed since the last call. */
    private @Nullable List<SessionId> ids;
    private long bufferedCost;
    private long instance;

    OpenSessions(LearnerRules rules, Listener listener) {
        this.rules = rules;
        this.listener = listener;
    }

    Counters counters() {
        return counters;
    }

    /** How many bytes the buffered values of all sessions take, overhead included. */
    long bufferedCost() {
        return bufferedCost;
    }

    /** The open sessions, in the order in which they were opened. */
    Collection<S> all() {
        return sessions.values();
    }

    /** The open sessions, beginning with the session that has been idle for longest. */
    SequencedCollection<S> byIdleness() {
        return byIdleness;
    }

    /** The sessions that have buffered values, beginning with the session that has waited longest. */
    SequencedCollection<S> waiting() {
        return waiting;
    }

    /** The ids of the open sessions, in the order in which the sessions were opened. */
    List<SessionId> ids() {
        if (ids == null) {
            ids = List.copyOf(sessions.keySet());
        }
        return ids;
    }

    /** What has happened to sessions in the present instance, in order. */
    List<LearnerOutput> events() {
        return events;
    }

    @Nullable
    S find(SessionId id) {
        return sessions.get(id);
    }

    /** Returns the open session that has the nonce of an entry; null if there is none. */
    @Nullable
    S withNonceOf(LogEntry.OpenSession open) {
        return byNonce.get(new Nonce(open.nonceHigh(), open.nonceLow()));
    }

    /**
     * Begins the next instance, and ends the sessions that have been idle for too long.
     *
     * @param certain whether all learners end those sessions now
     */
    void begin(long next, SessionLimits limits, boolean certain) {
        instance = next;
        events.clear();
        while (!byIdleness.isEmpty() && instance - byIdleness.first().used > limits.expiryInstances()) {
            end(byIdleness.first(), SessionEnded.Reason.EXPIRED, certain);
        }
    }

    void add(S session) {
        ids = null;
        sessions.put(session.id, session);
        byNonce.put(new Nonce(session.nonceHigh, session.nonceLow), session);
        byIdleness.add(session);
        if (session.firstBuffered() != null) {
            waiting.add(session);
            bufferedCost += session.bufferedCost();
        }
    }

    /** Records that an entry has opened a session, or has named an open session by its nonce. */
    void opened(S session) {
        events.add(new SessionOpened(session.nonceHigh, session.nonceLow, session.id, session.window));
    }

    /** Marks a session as used, because an entry names it. Returns the session, or null if it is not open. */
    @Nullable
    S use(SessionId id) {
        S session = sessions.get(id);
        if (session != null && session.used != instance) {
            byIdleness.remove(session);
            session.used = instance;
            byIdleness.add(session);
        }
        return session;
    }

    /** Returns whether a block can be read, and counts the block as malformed if not. */
    boolean isWellFormed(LogEntry.Values values) {
        boolean isWellFormed = ValueBlocks.isWellFormed(values);
        counters.malformed += isWellFormed ? 0 : 1;
        return isWellFormed;
    }

    /** Returns whether a block has new values that must wait for lower numbers. */
    boolean mustWait(S session, LogEntry.Values values) {
        return values.endNumber() > rules.firstNew(session.next) && rules.waits(values.firstNumber(), session.next);
    }

    /** Delivers, buffers or drops a well-formed block of a session's values. A block with a key has one value. */
    void take(S session, LogEntry.Values values, @Nullable EntryKey key) {
        long next = session.next;
        long firstNew = rules.firstNew(next);
        if (values.endNumber() <= firstNew) {
            counters.duplicates += values.count();
        } else if (rules.waits(values.firstNumber(), next)) {
            buffer(session, values, key);
        } else {
            int known = (int) Math.max(0, firstNew - values.firstNumber());
            counters.duplicates += known;
            listener.deliver(ValueBlocks.cut(values, known, values.count()), key);
            session.next = Math.max(next, values.endNumber());
            deliverBuffered(session);
        }
    }

    /** Buffers those values of a block that lie inside the session's window and are not buffered already. */
    private void buffer(S session, LogEntry.Values values, @Nullable EntryKey key) {
        long end = Math.min(values.endNumber(), session.next + session.window);
        long number = values.firstNumber();
        if (end < values.endNumber()) {
            counters.refused += values.endNumber() - Math.max(number, end);
        }
        // Buffering may exceed the limit that all sessions share. The session that has waited longest is then ended,
        // and that may be this session.
        while (number < end && sessions.containsKey(session.id)) {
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

    private void bufferFree(S session, LogEntry.Values values, @Nullable EntryKey key) {
        if (session.bufferedBytes() + values.body().length() > SessionLimits.BUFFERED_BYTES_MAX) {
            counters.refused += values.count();
            return;
        }
        if (session.firstBuffered() == null) {
            session.bufferedSince = instance;
            waiting.add(session);
        }
        Bytes copy = Bytes.wrap(values.body().toByteArray());
        long before = session.bufferedCost();
        session.buffer(new Session.Buffered(
                new LogEntry.Values(session.id, values.firstNumber(), values.count(), copy), key));
        bufferedCost += session.bufferedCost() - before;
        listener.buffered(values);
    }

    /**
     * Delivers the buffered values that were waiting for the values just delivered. A buffered value that was meanwhile
     * delivered from another block counts as a duplicate.
     */
    private void deliverBuffered(S session) {
        long before = session.bufferedCost();
        deliverInTurn(session);
        bufferedCost += session.bufferedCost() - before;
        if (before > 0 && session.firstBuffered() == null) {
            waiting.remove(session);
        }
    }

    private void deliverInTurn(S session) {
        for (Session.Buffered first = session.firstBuffered(); first != null; first = session.firstBuffered()) {
            LogEntry.Values values = first.values();
            if (values.firstNumber() > session.next) {
                return;
            }
            session.removeFirstBuffered();
            int known = (int) Math.min(values.count(), session.next - values.firstNumber());
            counters.duplicates += known;
            if (known < values.count()) {
                listener.deliver(ValueBlocks.cut(values, known, values.count()), first.key());
                session.next = values.endNumber();
            }
        }
    }

    void end(S session, SessionEnded.Reason reason, boolean certain) {
        remove(session);
        events.add(new SessionEnded(session.id, reason, certain));
    }

    /** Drops a session without an event. */
    void remove(S session) {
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
