package io.synod.simulation.reference;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.SubmittedAppends.Judgement;
import io.synod.simulation.reference.SubmittedAppends.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what is to be delivered from the decided log, value by value, in the plainest way that
 * {@code docs/protocol.md} allows (rules S8 and T1 to T4). What learners deliver is checked against it.
 */
public final class ReferenceSessions {

    /** A value's delivery. */
    public record Delivery(SessionId session, long number, Bytes value, boolean isOfAppend) {}

    /** A number of a session. */
    record Slot(SessionId session, long number) {}

    /** The append that took a key, where it did, and whether the protocol level there overlooks a retry's headers. */
    private record First(AtomicAppend append, LogPosition position, boolean overlooksHeaders) {}

    /** A value, and its idempotency key if it has one. */
    private record Value(Bytes bytes, @Nullable Bytes key) {}

    private static final class Session {
        private final long nonceHigh;
        private final long nonceLow;
        private final int window;
        private final TreeMap<Long, Value> buffered = new TreeMap<>();
        private long next = 1;
        private long usedAt;

        Session(LogEntry.OpenSession opening, int window, long instance) {
            this.nonceHigh = opening.nonceHigh();
            this.nonceLow = opening.nonceLow();
            this.window = window;
            this.usedAt = instance;
        }
    }

    private final TreeMap<SessionId, Session> sessions = new TreeMap<>();
    private SessionLimits limits = SessionLimits.DEFAULT;
    /** By idempotency key, the longest unused first: the instance that last named it. */
    private final LinkedHashMap<Bytes, Long> keys = new LinkedHashMap<>();
    private long evictedUsed;
    private long now;
    /** The first instance at a protocol level with streams. */
    private long streamsFrom = Long.MAX_VALUE;
    /** The first instance at a protocol level at which a retry may have another trace and another order of headers. */
    private long overlooksFrom = Long.MAX_VALUE;
    private final ReferenceStreams streams;
    /** By key; it counts only while the key is remembered. */
    private final Map<Bytes, First> firsts = new HashMap<>();
    private final List<Judgement> judgements = new ArrayList<>();
    /** By key, the instance in which a value last took the key. */
    private final Map<Bytes, Long> takenIn = new HashMap<>();
    private final Map<Slot, Long> retries = new HashMap<>();
    private final List<Delivery> passedOver = new ArrayList<>();

    ReferenceSessions(Checks checks) {
        this.streams = new ReferenceStreams(checks);
    }

    ReferenceStreams streams() {
        return streams;
    }

    /** Whether the last instance was at a protocol level with streams. */
    boolean hasStreams() {
        return now >= streamsFrom;
    }

    /** The appends that had their turn in the last instance. */
    List<Judgement> judgements() {
        return judgements;
    }

    /** The values whose turn in the last instance found their key taken, with the instance that had taken it. */
    Map<Slot, Long> retries() {
        return retries;
    }

    /** The values that are decided and wait for their turn. */
    Set<Slot> waiting() {
        Set<Slot> waiting = new HashSet<>();
        sessions.forEach((id, session) -> session.buffered.keySet().forEach(one -> waiting.add(new Slot(id, one))));
        return waiting;
    }

    /** The values that were next in their sessions in the last instance, and delivered nothing. */
    List<Delivery> passedOver() {
        return passedOver;
    }

    /** The open sessions, the oldest first. */
    List<SessionId> ids() {
        return List.copyOf(sessions.keySet());
    }

    /** Returns the number that a session expects next; 1 if the session is not open. */
    long next(SessionId id) {
        Session session = sessions.get(id);
        return session == null ? 1 : session.next;
    }

    /** Returns the first instance from which on every delivered key is certainly remembered. */
    public long keysRememberedSince() {
        return Math.max(now - limits.expiryInstances(), evictedUsed + 1);
    }

    /** Takes the next instance and returns what it delivers, by index. */
    public List<Delivery> apply(long instance, Bytes batch) {
        List<Delivery> deliveries = new ArrayList<>();
        begin(instance);
        noteLevel(batch);
        EntryReader reader = new EntryReader(batch, Levels.OLDEST);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            applyEntry(entry, reader.ordinal(), deliveries);
        }
        return deliveries;
    }

    /** Begins the next instance. */
    void begin(long instance) {
        now = instance;
        judgements.clear();
        retries.clear();
        passedOver.clear();
        keys.values().removeIf(used -> instance - used > limits.expiryInstances());
        sessions.values().removeIf(session -> instance - session.usedAt > limits.expiryInstances());
    }

    /** Takes the next entry of the instance, and adds to what the instance has delivered. */
    void applyEntry(LogEntry entry, int ordinal, List<Delivery> deliveries) {
        switch (entry) {
            case LogEntry.LevelMark _, LogEntry.Timestamp _, LogEntry.Members _, LogEntry.OtherSessions _ -> {}
            case LogEntry.Erasure _, LogEntry.RetentionChange _ -> {}
            case LogEntry.Genesis genesis -> {
                if (now == 1 && ordinal == 0) {
                    limits = genesis.limits();
                }
            }
            case LogEntry.OpenSession opening -> open(opening, new SessionId(now, ordinal));
            case LogEntry.RenewSession renewal -> use(renewal.session(), now);
            case LogEntry.CloseSession closing -> sessions.remove(closing.session());
            case LogEntry.Values values -> deliver(values, null, deliveries);
            case LogEntry.KeyedValue keyed -> deliver(keyed.value(), keyed.key(), deliveries);
        }
    }

    private void noteLevel(Bytes batch) {
        EntryReader reader = new EntryReader(batch, Levels.LEVEL_MARKS);
        if (now == 1 && reader.next() instanceof LogEntry.Genesis && reader.next() instanceof LogEntry.LevelMark) {
            streamsFrom = 1;
            overlooksFrom = reader.next() instanceof LogEntry.LevelMark ? 1 : overlooksFrom;
        }
        LogEntry.Members change = LogEntry.Members.in(batch);
        if (streamsFrom == Long.MAX_VALUE && change != null && change.next().level() >= Levels.STREAMS) {
            streamsFrom = now + change.distance();
        }
        if (overlooksFrom == Long.MAX_VALUE && change != null && change.next().level() >= Levels.BOUND) {
            overlooksFrom = now + change.distance();
        }
    }

    private void open(LogEntry.OpenSession opening, SessionId id) {
        for (Session session : sessions.values()) {
            if (session.nonceHigh == opening.nonceHigh() && session.nonceLow == opening.nonceLow()) {
                session.usedAt = id.instance();
                return;
            }
        }
        if (sessions.size() >= limits.sessionsMax()) {
            sessions.remove(longestIdle());
        }
        sessions.put(id, new Session(opening, Math.min(opening.window(), limits.windowMax()), id.instance()));
    }

    private SessionId longestIdle() {
        Map.Entry<SessionId, Session> longest = sessions.firstEntry();
        for (Map.Entry<SessionId, Session> entry : sessions.entrySet()) {
            if (entry.getValue().usedAt < longest.getValue().usedAt) {
                longest = entry;
            }
        }
        return longest.getKey();
    }

    private @Nullable Session use(SessionId id, long instance) {
        Session session = sessions.get(id);
        if (session != null) {
            session.usedAt = instance;
        }
        return session;
    }

    private void deliver(LogEntry.Values values, @Nullable Bytes key, List<Delivery> deliveries) {
        Session session = use(values.session(), now);
        if (session == null || !ValueBlocks.isWellFormed(values)) {
            return;
        }
        long number = values.firstNumber();
        for (Bytes value : ValueBlocks.valuesIn(values.body())) {
            if (number == session.next) {
                session.buffered.remove(number);
                deliver(values.session(), session, new Value(value, key), deliveries);
            } else if (number > session.next && number < session.next + session.window) {
                session.buffered.putIfAbsent(number, new Value(value, key));
            }
            number++;
        }
        for (Value next = session.buffered.remove(session.next); next != null; next =
                session.buffered.remove(session.next)) {
            deliver(values.session(), session, next, deliveries);
        }
    }

    private void deliver(SessionId id, Session session, Value value, List<Delivery> deliveries) {
        if (value.key != null && keys.containsKey(value.key)) {
            retries.put(new Slot(id, session.next), takenIn.getOrDefault(value.key, 0L));
        }
        AtomicAppend append = AtomicAppend.read(value.bytes);
        List<Bytes> delivered = append != null && value.key != null
                ? takeTurn(append, value.bytes, value.key, new LogPosition(now, deliveries.size()))
                : value.key == null || isFirst(value.key) ? List.of(value.bytes) : List.of();
        if (delivered.isEmpty()) {
            passedOver.add(new Delivery(id, session.next, value.bytes, append != null));
        }
        for (Bytes one : delivered) {
            streams.delivered(one, new LogPosition(now, deliveries.size()));
            deliveries.add(new Delivery(id, session.next, one, append != null));
        }
        session.next++;
    }

    /** Returns what an append delivers: all its values, or none. */
    private List<Bytes> takeTurn(AtomicAppend append, Bytes submitted, Bytes key, LogPosition position) {
        if (!hasStreams()) {
            judgements.add(new Judgement(submitted, now, Verdict.NOT_JUDGED, position));
            return isFirst(key) ? List.of(submitted) : List.of();
        }
        streams.turnAt(position);
        if (append.hasKey() && keys.containsKey(key)) {
            keys.putLast(key, now);
            First first = firsts.get(key);
            judgements.add(first != null && SubmittedAppends.areAlike(append, first.append)
                    ? new Judgement(submitted, now, Verdict.REPEATED, first.position,
                            !first.overlooksHeaders && !SubmittedAppends.areSame(append, first.append))
                    : new Judgement(submitted, now, Verdict.KEY_TAKEN, position));
            return List.of();
        }
        Verdict verdict = streams.judge(append, limits.keysMax());
        judgements.add(new Judgement(submitted, now, verdict, position));
        if (verdict != Verdict.HELD) {
            return List.of();
        }
        if (append.hasKey() && isFirst(key)) {
            firsts.put(key, new First(append, position, now >= overlooksFrom));
        }
        return IntStream.range(0, append.values().size()).mapToObj(append::value).toList();
    }

    private boolean isFirst(Bytes key) {
        boolean known = keys.remove(key) != null;
        if (!known && keys.size() >= limits.keysMax()) {
            evictedUsed = Math.max(evictedUsed, keys.firstEntry().getValue());
            keys.pollFirstEntry();
        }
        keys.put(key, now);
        if (!known) {
            takenIn.put(key, now);
        }
        return !known;
    }
}
